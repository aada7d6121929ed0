// The entry point `paxos-playground/mdx`, which the remark plugin adds to a page. Every JSX runtime can render a tag's name.
// oxlint-disable-next-line no-unassigned-import -- that module has no exports.
import "./element.js";

export default "template";
