/* cases.mjs: prints the result of a test case in Node.js, as tests/run reads it. */

export const EFFORT = Number(process.env.EFFORT ?? 0);

/** A number of iterations: `quick` if EFFORT is 0 or unset, or else EFFORT times `full`. */
export const effort = (quick, full) => (EFFORT > 0 ? EFFORT * full : quick);

/** Records a case that passes if its list of errors is empty. */
export function report(name, errors = []) {
  console.log(`[${errors.length === 0 ? "       OK " : "  FAILED  "}] ${name}`);
  for (const error of errors.slice(0, 3)) console.log(error);
  if (errors.length > 0) process.exitCode = 1;
}
