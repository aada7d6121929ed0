//! Tests of transactions, paths and ACLs.

use super::*;

fn header(zxid: u64) -> TxnHeader {
    TxnHeader { session: 1, zxid, time: zxid, lax: false }
}

fn create(path: &str, kind: ZnodeKind, sequential: bool) -> WriteOp {
    let acl = vec![AclEntry { perms: Perms::ALL, id: AuthId::anyone() }];
    WriteOp::Create { path: path.into(), data: None, acl, kind, sequential }
}

fn delete(path: &str, version: i32) -> WriteOp {
    WriteOp::Delete { path: path.into(), version }
}

/// Prepares transactions immediately and applies them on demand.
#[derive(Clone, Default)]
struct TestLeader {
    tree: DataTree,
    outstanding: OutstandingChanges,
    prepared: Vec<(TxnHeader, TreeTxn)>,
    applied: usize,
}

impl TestLeader {
    fn prepare(&mut self, request: WriteRequest) -> &TreeTxn {
        let header = header(self.prepared.len() as u64 + 1);
        let txn = self.outstanding.prepare(&self.tree, &header, &[], &request);
        self.prepared.push((header, txn));
        &self.prepared[self.prepared.len() - 1].1
    }

    fn apply_next(&mut self) -> Option<TxnResult> {
        let (header, txn) = self.prepared.get(self.applied)?;
        self.applied += 1;
        let done = self.tree.apply(header, txn, &mut |_| {});
        self.outstanding.applied(header.zxid);
        Some(done)
    }
}

#[test]
fn a_request_sees_pending_transactions() {
    let mut leader = TestLeader::default();
    let child = create("/a/n-", ZnodeKind::Ephemeral, true);
    assert_eq!(leader.prepare(WriteRequest::One(child.clone())), &TreeTxn::Error(Some(ErrorCode::NoNode)));
    leader.prepare(WriteRequest::One(create("/a", ZnodeKind::Persistent, false)));
    for number in ["/a/n-0000000000", "/a/n-0000000001"] {
        let txn = leader.prepare(WriteRequest::One(child.clone()));
        assert!(matches!(txn, TreeTxn::Create { path, .. } if &**path == number), "{txn:?}");
    }
    assert_eq!(leader.prepare(WriteRequest::One(delete("/a", -1))), &TreeTxn::Error(Some(ErrorCode::NotEmpty)));
    assert_eq!(leader.tree.node("/a"), None, "no transaction is applied yet");
    // Closing the session also deletes ephemeral znodes whose creation is still pending.
    let txn = leader.prepare(WriteRequest::CloseSession).clone();
    assert_eq!(txn, TreeTxn::CloseSession { paths: vec!["/a/n-0000000000".into(), "/a/n-0000000001".into()] });
    leader.prepare(WriteRequest::One(delete("/a", 0)));
    while leader.apply_next().is_some() {}
    assert_eq!((leader.tree.node("/a"), leader.tree.last()), (None, 7));
}

#[test]
fn a_failed_multi_rolls_back_and_reports_the_failing_operation() {
    let mut leader = TestLeader::default();
    leader.prepare(WriteRequest::One(create("/p", ZnodeKind::Persistent, false)));
    let ops = vec![
        create("/p/n-", ZnodeKind::Persistent, true),
        delete("/none", -1),
        create("/p/n-", ZnodeKind::Persistent, true),
    ];
    let parts = [None, Some(ErrorCode::NoNode), Some(ErrorCode::RuntimeInconsistency)].map(TreeTxn::Error);
    assert_eq!(leader.prepare(WriteRequest::Multi(ops)), &TreeTxn::Multi(parts.to_vec()));
    let txn = leader.prepare(WriteRequest::One(create("/p/n-", ZnodeKind::Persistent, true)));
    assert!(
        matches!(txn, TreeTxn::Create { path, .. } if &**path == "/p/n-0000000000"),
        "no number is used up: {txn:?}"
    );
}

/// Random requests produce the same transactions and the same tree, whether they are applied early or late. Debug
/// assertions in the tree check that each transaction is applicable.
#[test]
fn results_do_not_depend_on_when_transactions_are_applied() {
    let mut seed = 7_u64;
    let mut draw = |below: u64| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) % below
    };
    let (mut early, mut late) = (TestLeader::default(), TestLeader::default());
    let mut failed = 0;
    for _ in 0..20_000 {
        let names = ["/a", "/b", "/a/c", "/a/d", "/a/c/e"];
        let path = names[draw(5) as usize];
        let mut op = || match draw(8) {
            0..=3 => create(
                path,
                [ZnodeKind::Persistent, ZnodeKind::Ephemeral, ZnodeKind::Container][draw(3) as usize],
                draw(3) == 0,
            ),
            4..=5 => delete(path, -1),
            6 => WriteOp::SetData { path: path.into(), data: Some("x".into()), version: draw(3) as i32 - 1 },
            _ => WriteOp::Check { path: path.into(), version: draw(3) as i32 },
        };
        let ops = vec![op(), op()];
        let request = match draw(40) {
            0 => WriteRequest::CloseSession,
            1..=9 => WriteRequest::Multi(ops),
            _ => WriteRequest::One(ops[0].clone()),
        };
        let txn = early.prepare(request.clone()).clone();
        early.apply_next();
        failed += u32::from(matches!(txn, TreeTxn::Error(_)));
        assert_eq!(late.prepare(request.clone()), &txn, "{request:?}");
        if draw(3) > 0 {
            late.apply_next();
        }
    }
    while late.apply_next().is_some() {}
    assert_eq!(early.tree, late.tree);
    assert!((2_000..18_000).contains(&failed) && early.tree.len() > 10, "{failed} failed, {} nodes", early.tree.len());
}

#[test]
fn validates_paths_like_zookeeper() {
    for path in ["/", "/a", "/a b", "/.a", "/a.", "/...", "/a/..b", "/蓝色"] {
        assert_eq!(check_path(path), Ok(()), "{path}");
    }
    for (path, why) in [
        ("", "Path length must be > 0"),
        ("a/b", "Path must start with / character"),
        ("/a/", "Path must not end with / character"),
        ("/a//b", "Invalid path string \"/a//b\" caused by empty node name specified @3"),
        ("/a/..", "Invalid path string \"/a/..\" caused by relative paths not allowed @4"),
        ("/./b", "Invalid path string \"/./b\" caused by relative paths not allowed @1"),
        ("/a\u{7}", "Invalid path string \"/a\u{7}\" caused by invalid character @2"),
        ("/a🙂", "Invalid path string \"/a🙂\" caused by invalid character @2"),
    ] {
        assert_eq!(check_path(path).as_ref().map_err(String::as_str), Err(why), "{path}");
    }
}

#[test]
fn acl_entries_match_only_their_identities() {
    let entry = |scheme: &str, id: &str| AclEntry { perms: Perms::READ, id: AuthId::new(scheme, id) };
    let ann = digest("ann:pw");
    let known = [AuthId::new("ip", "10.1.2.3"), ann.clone()];
    for (scheme, id, fits) in [
        ("world", "anyone", true),
        ("ip", "10.1.2.3", true),
        ("ip", "10.1.0.0/16", true),
        ("ip", "10.1.2.4", false),
        ("ip", "0.0.0.0/0", true),
        ("digest", &*ann.id, true),
        ("digest", "ann:pw", false),
        ("auth", "", true),
    ] {
        let acl = Acl::from_request(&[entry(scheme, id)], &known).expect("a valid ACL");
        assert_eq!(acl.allows(Perms::READ, &known), fits, "{scheme}:{id}");
        assert!(!acl.allows(Perms::WRITE, &known));
    }
    for (scheme, id) in [("world", "ann"), ("ip", "10.1.2"), ("ip", "10.1.2.3/33"), ("digest", "ann"), ("foo", "x")] {
        assert_eq!(Acl::from_request(&[entry(scheme, id)], &known), Err(ErrorCode::InvalidAcl), "{scheme}:{id}");
    }
    assert_eq!(
        Acl::from_request(&[entry("auth", "")], &known[..1]),
        Err(ErrorCode::InvalidAcl),
        "`auth` needs a digest ID"
    );
    assert_eq!(Acl::from_request(&[], &known), Err(ErrorCode::InvalidAcl));
}
