/** browser.mjs: the browser globals that an older Node.js lacks. Import it before the page. */
import { webcrypto } from "node:crypto";

globalThis.crypto ??= webcrypto;   // Node.js 18
