//! ZooKeeper's error codes (`KeeperException.Code`).

/// The reason why a request failed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Code {
    /// An earlier operation of the same multi failed.
    RuntimeInconsistency,
    /// The connection was lost. The request may or may not have been executed.
    ConnectionLoss,
    /// The path or another argument is invalid.
    BadArguments,
    /// The znode or its parent does not exist.
    NoNode,
    /// The client lacks the required permission.
    NoAuth,
    /// The znode's version differs from the expected version.
    BadVersion,
    /// An ephemeral znode cannot have children.
    NoChildrenForEphemerals,
    NodeExists,
    /// The znode has children.
    NotEmpty,
    SessionExpired,
    /// The ACL is empty or has an unknown scheme or an invalid ID.
    InvalidAcl,
    /// The server does not know the authentication scheme.
    AuthFailed,
    /// The session has moved to another server. Callers never see this code, because the connection is closed.
    SessionMoved,
    /// The client has no matching watch on the path.
    NoWatcher,
}

impl Code {
    /// Returns ZooKeeper's number for the error.
    pub fn number(self) -> i32 {
        match self {
            Code::RuntimeInconsistency => -2,
            Code::ConnectionLoss => -4,
            Code::BadArguments => -8,
            Code::NoNode => -101,
            Code::NoAuth => -102,
            Code::BadVersion => -103,
            Code::NoChildrenForEphemerals => -108,
            Code::NodeExists => -110,
            Code::NotEmpty => -111,
            Code::SessionExpired => -112,
            Code::InvalidAcl => -114,
            Code::AuthFailed => -115,
            Code::SessionMoved => -118,
            Code::NoWatcher => -121,
        }
    }

    /// Returns the name that the client library prints after `KeeperErrorCode = `.
    pub fn name(self) -> &'static str {
        match self {
            Code::RuntimeInconsistency => "RuntimeInconsistency",
            Code::ConnectionLoss => "ConnectionLoss",
            Code::BadArguments => "BadArguments",
            Code::NoNode => "NoNode",
            Code::NoAuth => "NoAuth",
            Code::BadVersion => "BadVersion",
            Code::NoChildrenForEphemerals => "NoChildrenForEphemerals",
            Code::NodeExists => "NodeExists",
            Code::NotEmpty => "Directory not empty",
            Code::SessionExpired => "Session expired",
            Code::InvalidAcl => "InvalidACL",
            Code::AuthFailed => "AuthFailed",
            Code::SessionMoved => "Session moved",
            Code::NoWatcher => "No such watcher",
        }
    }
}
