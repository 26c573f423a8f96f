/* The same rules as for the public page. */
export { default } from "../../../../voter-client/observer/page/eslint.config.js";
