/** What the voting page and the trustee's page tell people whose browser cannot run them. */
import { say } from "./words.ts";

/** bundle.js also puts this text into the HTML, for browsers that cannot parse the script. */
export const browserAdvice = (): string =>
  say(
    "This browser may be too old, or its settings may block this page. " +
      "Use Safari 16, Chrome 103, Firefox 102 or a later version, or try another device. " +
      "If that does not help, tell the organiser, because the website may be at fault.",
  );
