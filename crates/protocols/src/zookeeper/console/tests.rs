//! Tests of commands, their output and the resulting notifications.

use super::Ensemble;

/// Runs a script of lines such as `c1 create /a x -> Created /a | c2 NodeCreated /a`.
///
/// The expected output follows `->`, and the expected notifications follow `|`. The commands `@cut`, `@back` and
/// `@expire` disconnect, reconnect and expire the client's session.
#[track_caller]
fn run_script(script: &str) -> Ensemble {
    let mut ensemble = Ensemble::new(3);
    for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (line, notifications) = line.split_once(" | ").unwrap_or((line, ""));
        let (typed, prints) = line.split_once(" -> ").unwrap_or((line, ""));
        let (client, typed) = typed.split_once(' ').expect("a client");
        let index = client[1..].parse::<usize>().expect("a client number") - 1;
        let printed = match typed {
            "@cut" => ensemble.cut(index).then(String::new),
            "@back" => ensemble.reconnect(index).then(String::new),
            "@expire" => ensemble.expire(index).then(String::new),
            _ => ensemble.type_line(index, typed).ok().map(|printed| printed.text.replace('\n', "; ")),
        };
        assert_eq!(printed.as_deref(), Some(prints), "{line}");
        let all: Vec<String> =
            ensemble.take_notifications().into_iter().map(|(index, event)| format!("c{} {event}", index + 1)).collect();
        assert_eq!(all.join(", "), notifications, "{line}");
    }
    ensemble
}

#[test]
fn a_failed_write_is_a_transaction_and_a_read_is_not() {
    let ensemble = run_script(
        "c1 create /a x -> Created /a
         c1 create /a x -> Node already exists: /a
         c2 set -v 7 /a y -> version No is not valid : /a
         c2 get /a -> x
         c2 get /b -> Node does not exist: /b
         c2 sync /a -> Sync is OK
         c1 create b -> Path must start with / character
         c1 multi set /a y ; delete /b ; delete /a -> [0, -101, -2]
         c1 multi set /a y ; create -s /a/n- -> [OK, Created /a/n-0000000000]",
    );
    assert_eq!(ensemble.last(), 5);
}

#[test]
fn parses_words_and_options_like_zkcli() {
    run_script(
        "c1 create \"/a b\" 'x  y' -> Created /a b
         c1 get '/a b' -> x  y
         c1 create -se /n- -> Created /n-0000000001
         c1 create /t -t 5 -> Created /t
         c1 create -t5 /u -> Created /u
         c1 set /t -v -1 z
         c1 set /t -v=0 z -> version No is not valid : /t
         c1 create -x /v -> org.apache.commons.cli.UnrecognizedOptionException: Unrecognized option: -x
         c1 delete /t -v -> org.apache.commons.cli.MissingArgumentException: Missing argument for option: v
         c1 create -c -e /v -> -c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.
         c1 set /t -> set [-s] [-v version] path data
         c1 lss / -> Command not found lss
         c1 create /v x foo -> foo does not have the form scheme:id:perm; KeeperErrorCode = InvalidACL; Acl is not valid : null",
    );
}

#[test]
fn redo_repeats_a_line_from_the_history() {
    run_script(
        "c1 create -s /n- -> Created /n-0000000000
         c1 redo 0 -> Created /n-0000000001
         c1 redo 2 -> Command index out of range
         c1 redo 2 -> No redoing redos
         c1 history -> 0 - create -s /n-; 1 - create -s /n-; 2 - redo 2; 3 - redo 2; 4 - history
         c1 'redo' 9 -> Command index out of range
         c1 redo 5 -> No redoing redos",
    );
}

#[test]
fn one_time_watches_fire_once_and_persistent_watches_repeat() {
    run_script(
        "c1 stat -w /p -> Node does not exist: /p
         c2 addWatch -m PERSISTENT /p
         c3 addWatch /p
         c1 create /p -> Created /p | c1 NodeCreated /p, c2 NodeCreated /p, c3 NodeCreated /p
         c1 ls -w /p -> []
         c1 create /p/n -> Created /p/n | c3 NodeCreated /p/n, c1 NodeChildrenChanged /p, c2 NodeChildrenChanged /p
         c1 set /p/n x | c3 NodeDataChanged /p/n
         c1 deleteall /p | c3 NodeDeleted /p/n, c2 NodeChildrenChanged /p, c2 NodeDeleted /p, c3 NodeDeleted /p",
    );
}

#[test]
fn ephemerals_survive_a_disconnection_but_not_session_expiry() {
    run_script(
        "c1 create -e /e -> Created /e
         c2 get -w /e -> null
         c1 get -w /e -> null
         c1 @cut | c1 Disconnected
         c1 get /e -> KeeperErrorCode = ConnectionLoss for /e
         c2 set /e x | c2 NodeDataChanged /e
         c1 @back | c1 SyncConnected, c1 NodeDataChanged /e
         c1 getEphemerals -> [/e]
         c2 stat -w /e
         c1 @expire | c1 Disconnected, c2 NodeDeleted /e, c1 Expired
         c1 ls / -> Not connected
         c1 connect | c1 SyncConnected
         c1 getEphemerals -> []",
    );
}

/// The credentials also apply after a reconnection.
#[test]
fn addauth_grants_the_permissions_of_the_identity() {
    run_script(
        "c1 create /a x auth::cdrwa -> KeeperErrorCode = InvalidACL for /a; Acl is not valid : /a
         c1 addauth digest ann:pw
         c1 create /a x auth::cdrwa -> Created /a
         c2 get /a -> Insufficient permission : /a
         c2 addauth digest ann:pw
         c2 get /a -> x
         c2 @cut | c2 Disconnected
         c2 @back | c2 SyncConnected
         c2 get /a -> x
         c3 addauth foo bar | c3 AuthFailed
         c3 ls / -> Not connected",
    );
}
