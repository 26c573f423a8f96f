/** Recovers a link that a mail service has rewritten, without asking that service. */
import { percentDecode } from "verifier/url.ts";

/** Several services may have wrapped the same link. */
const MAX_LAYERS = 5;
const PARAMETER = /^[^#]*?[?&]\w+=(https?(?::|%3A)[^&#]*)[^#]*(#.*)?/i;

/** Removes one layer, or returns the link as it is. */
function unwrapOnce(link: string): string {
  // Proofpoint v3 replaces "#" by "*".
  const between = /^https:\/\/[^/#]+\/v3\/__(https?:\/\/.*?)__;/.exec(link)?.[1];
  if (between !== undefined) return between.replace("*", "#");
  // Proofpoint v2 writes "-" for "%", and "_" for "/".
  const escaped = /^[^#]*[?&]u=(https?-3A__[^&#]*)/.exec(link)?.[1];
  if (escaped !== undefined) return percentDecode(escaped.replace(/-/g, "%").replace(/_/g, "/"));
  // Safe Links, Google and most others put the link into a parameter, and may keep its fragment.
  const [, parameter, fragment = ""] = PARAMETER.exec(link) ?? [];
  if (parameter !== undefined) {
    const inner = percentDecode(parameter);
    return inner.includes("#") ? inner : inner + fragment;
  }
  return !link.includes("#") && link.includes("%23") ? percentDecode(link) : link;
}

export function unwrapLink(pasted: string): string {
  let link = pasted.trim().replace(/^<(.*)>$/s, "$1");
  for (let layer = 0; layer < MAX_LAYERS; layer++) link = unwrapOnce(link);
  return link;
}
