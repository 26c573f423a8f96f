/** The screens about nominations, which the console downloads when it first needs one. */
export { openCrop } from "./crop.ts";
export { MemberPage } from "./member.tsx";
export { NominationsStep } from "./step.tsx";
