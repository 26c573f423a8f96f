/** The screens about a ballot's posts, which the console downloads when it first needs one. */
export { Declaration, Rules } from "./rules.tsx";
export { EarlierCounts, Winners } from "./winners.tsx";
