use super::*;

#[test]
fn a_lost_delete_of_a_duplicate_znode_is_repeated() {
    let recipe = Recipe::Lock { path: "/lock".into(), ticks: 1, resource: None };
    let (mut program, _) = Program::begin(recipe, Habits::default(), "c1.1".into());
    program.joined("/lock/c1.1-0000000000".into(), &mut drop);
    let first = program.remove_duplicate(&["c1.1-0000000001".into()], &mut drop);
    assert_eq!(first, RecipeAction::Ask(delete("/lock/c1.1-0000000001".into())));
    assert_eq!(program.answered(ZkReply::Failed(ErrorCode::ConnectionLoss), &mut drop), first);
}
