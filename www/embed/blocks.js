// @ts-check
// Defines the element, and turns the page's scenarios into playgrounds:
//
//   <script defer src="https://…/www/blocks.js"></script>
// oxlint-disable-next-line no-unassigned-import -- that script has no exports.
import "./embed.js";
import { convertBlocks } from "./convert.js";

convertBlocks();
