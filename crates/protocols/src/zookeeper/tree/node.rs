//! A znode and its stat.

use super::{Acl, Text};
use rpds::RedBlackTreeSetSync;
use siphasher::sip::SipHasher24;
use std::hash::Hasher;

/// The owner of a znode, which determines its lifetime.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Owner {
    /// A persistent znode, which exists until it is deleted.
    #[default]
    Nobody,
    /// An ephemeral znode, which is deleted when this session ends.
    Session(u64),
    /// A container, which is removed some time after its last child is deleted.
    Container,
    /// A znode that is deleted once it has no children and its data is older than this number of milliseconds.
    Ttl(u64),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Znode {
    /// `None` is ZooKeeper's `null`, which differs from empty data.
    pub data: Option<Text>,
    pub acl: Acl,
    pub owner: Owner,
    /// The (zxid, time) of the znode's creation.
    pub created: (u64, u64),
    /// The (zxid, time) of the last data change.
    pub modified: (u64, u64),
    /// The zxid of the last creation or deletion of a child.
    pub pzxid: u64,
    /// The number of data changes.
    pub version: i32,
    /// The number of children ever created, which is also the next sequence number. Unlike [`Stat::cversion`], it does
    /// not count deletions.
    pub creates: i32,
    /// The number of ACL changes.
    pub aversion: i32,
    /// The names of the children.
    pub children: RedBlackTreeSetSync<Text>,
}

impl Znode {
    pub(super) fn new(data: Option<Text>, acl: Acl, owner: Owner, (zxid, time): (u64, u64)) -> Self {
        let (created, modified) = ((zxid, time), (zxid, time));
        let children = RedBlackTreeSetSync::new_sync();
        Self { data, acl, owner, created, modified, pzxid: zxid, version: 0, creates: 0, aversion: 0, children }
    }

    /// Returns a digest of the znode and its path, excluding its children.
    pub(super) fn digest(&self, path: &str) -> u64 {
        let mut hasher = SipHasher24::new_with_keys(0, 0);
        let mut text = |text: &str| {
            hasher.write(&(text.len() as u64).to_le_bytes());
            hasher.write(text.as_bytes());
        };
        text(path);
        text(self.data.as_deref().unwrap_or("\0"));
        for entry in self.acl.entries() {
            [&*entry.id.scheme, &*entry.id.id, &entry.perms.to_string()].into_iter().for_each(&mut text);
        }
        let (kind, owner) = match self.owner {
            Owner::Nobody => (0, 0),
            Owner::Session(session) => (1, session),
            Owner::Container => (2, 0),
            Owner::Ttl(ttl) => (3, ttl),
        };
        let counts = [self.version, self.creates, self.aversion].map(|count| u64::from(count.cast_unsigned()));
        let numbers = [kind, owner, self.created.0, self.modified.0, self.pzxid].into_iter().chain(counts);
        numbers.for_each(|number| hasher.write(&number.to_le_bytes()));
        hasher.finish()
    }

    pub fn stat(&self) -> Stat {
        let children = self.children.size() as i32;
        Stat {
            czxid: self.created.0,
            ctime: self.created.1,
            mzxid: self.modified.0,
            mtime: self.modified.1,
            pzxid: self.pzxid,
            version: self.version,
            // Creations plus deletions, where deletions = creations - children.
            cversion: self.creates.wrapping_mul(2).wrapping_sub(children),
            aversion: self.aversion,
            ephemeral_owner: match self.owner {
                Owner::Session(session) => session,
                _ => 0,
            },
            data_length: self.data.as_ref().map_or(0, |data| data.len()),
            num_children: children,
        }
    }
}

/// The metadata of a znode, as clients see it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Stat {
    /// The zxid of the znode's creation.
    pub czxid: u64,
    /// The time of the znode's creation.
    pub ctime: u64,
    /// The zxid of the last data change.
    pub mzxid: u64,
    /// The time of the last data change.
    pub mtime: u64,
    /// The zxid of the last creation or deletion of a child.
    pub pzxid: u64,
    /// The number of data changes.
    pub version: i32,
    /// The number of child creations and deletions.
    pub cversion: i32,
    /// The number of ACL changes.
    pub aversion: i32,
    /// The owning session, or 0 if the znode is not ephemeral.
    pub ephemeral_owner: u64,
    /// The length of the data, in bytes.
    pub data_length: usize,
    pub num_children: i32,
}
