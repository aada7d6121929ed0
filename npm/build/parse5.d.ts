// pack.js bundles parse5 from the workspace of www/editor, which TypeScript does not search.
declare module "parse5" {
  export interface Node {
    nodeName: string;
    tagName?: string;
    value?: string;
    parentNode?: Node | null;
    attrs?: { name: string; value: string }[];
    childNodes?: Node[];
    sourceCodeLocation?: { startLine: number; startOffset: number; endOffset: number } | null;
  }
  export function parse(html: string, options?: { sourceCodeLocationInfo: boolean }): Node;
  export function parseFragment(html: string, options?: { sourceCodeLocationInfo: boolean }): Node;
}
