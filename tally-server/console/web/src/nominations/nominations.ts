/** The screens about nominations, which the console downloads when it first needs one. */
export { MemberPage } from "./member.tsx";
export { NominationsStep } from "./step.tsx";
