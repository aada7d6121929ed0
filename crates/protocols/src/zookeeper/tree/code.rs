//! ZooKeeper's error codes (`KeeperException.Code`).

/// The reason why a request failed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ErrorCode {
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

impl ErrorCode {
    /// Returns ZooKeeper's number for the error.
    pub fn number(self) -> i32 {
        match self {
            ErrorCode::RuntimeInconsistency => -2,
            ErrorCode::ConnectionLoss => -4,
            ErrorCode::BadArguments => -8,
            ErrorCode::NoNode => -101,
            ErrorCode::NoAuth => -102,
            ErrorCode::BadVersion => -103,
            ErrorCode::NoChildrenForEphemerals => -108,
            ErrorCode::NodeExists => -110,
            ErrorCode::NotEmpty => -111,
            ErrorCode::SessionExpired => -112,
            ErrorCode::InvalidAcl => -114,
            ErrorCode::AuthFailed => -115,
            ErrorCode::SessionMoved => -118,
            ErrorCode::NoWatcher => -121,
        }
    }

    /// Returns the name that the client library prints after `KeeperErrorCode = `.
    pub fn name(self) -> &'static str {
        match self {
            ErrorCode::RuntimeInconsistency => "RuntimeInconsistency",
            ErrorCode::ConnectionLoss => "ConnectionLoss",
            ErrorCode::BadArguments => "BadArguments",
            ErrorCode::NoNode => "NoNode",
            ErrorCode::NoAuth => "NoAuth",
            ErrorCode::BadVersion => "BadVersion",
            ErrorCode::NoChildrenForEphemerals => "NoChildrenForEphemerals",
            ErrorCode::NodeExists => "NodeExists",
            ErrorCode::NotEmpty => "Directory not empty",
            ErrorCode::SessionExpired => "Session expired",
            ErrorCode::InvalidAcl => "InvalidACL",
            ErrorCode::AuthFailed => "AuthFailed",
            ErrorCode::SessionMoved => "Session moved",
            ErrorCode::NoWatcher => "No such watcher",
        }
    }
}
