/** Hands the page's logic to the demos' simulated voters, who run the built page in Node.js. */
import * as logic from "./core.ts";

/** Only they define it, and it stops the script before the page touches the DOM. */
declare const takeLogic: ((taken: typeof logic) => never) | undefined;

if (typeof takeLogic === "function") takeLogic(logic);
