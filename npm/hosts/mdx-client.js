"use client";
// The entry point `paxos-playground/mdx` in a React Server Component. A browser gets only the modules of client components.
// oxlint-disable-next-line no-unassigned-import -- that module has no exports.
import "./element.js";

export default function PaxosPlaygroundScript() {
  return null;
}
