/** The page without its screens, as a module for tests. */
export { assess } from "./assessment.ts";
export { drawSample, upperBound } from "./sampling.ts";
export { compare } from "./comparison.ts";
export { verify } from "./election.ts";
export { messagesAfterCount } from "./messages.ts";
export { readRegister } from "./register.ts";
export { decode, spellings } from "./encoding.ts";
export { withEarlierIds } from "./same_member.ts";
export { readVotedList } from "./voted_list.ts";
