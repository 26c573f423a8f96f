/** The probability that ballot audits at kiosks detect fraud. The numbers must match those of
 * common/audit/ballot_audit/odds.c exactly. */
export interface Machine {
  readonly ballots: number;
  readonly tests: number;
}

export const TARGET_PERCENT = 95;

function power(base: number, times: number): number {
  let out = 1;
  for (let left = times, b = base; left > 0; left = Math.floor(left / 2), b *= b)
    if (left % 2 === 1) out *= b;
  return out;
}

/** The chance, in percent, that audits detect a fraud that alters `changed` ballots, if the fraud
 * is spread over the machines so as to minimise that chance. */
export function caught(machines: readonly Machine[], changed: number): number {
  const left = machines.reduce((sum, m) => sum - (m.tests === 0 ? m.ballots : 0), changed);
  if (left <= 0) return 0;
  let honestPerAudit = 0;
  for (;;) {
    const used = machines.filter((m) => m.tests > 0 && m.ballots > m.tests * honestPerAudit);
    const ballots = used.reduce((sum, m) => sum + m.ballots, 0);
    const tests = used.reduce((sum, m) => sum + m.tests, 0);
    if (ballots <= left) return tests > 0 ? 100 : 0;
    const next = (ballots - left) / tests;
    if (next <= honestPerAudit) {
      const missed = used.reduce(
        (all, m) => all * power((m.tests * honestPerAudit) / m.ballots, m.tests),
        1,
      );
      return Math.floor((1 - missed) * 100 + 1e-9);
    }
    honestPerAudit = next;
  }
}

/** The fewest audits that detect `changed` altered ballots with a chance of 95%. Returns 0 if even
 * as many audits as ballots are too few. */
export function wanted(ballots: number, changed: number): number {
  const missed = 1 - TARGET_PERCENT / 100;
  if (changed >= ballots) return 1;
  const isFew = (tests: number): boolean => power(1 - changed / ballots, tests) > missed;
  if (isFew(ballots)) return 0;
  let [least, most] = [1, ballots];
  while (least < most) {
    const middle = least + Math.floor((most - least) / 2);
    if (isFew(middle)) least = middle + 1;
    else most = middle;
  }
  return least;
}
