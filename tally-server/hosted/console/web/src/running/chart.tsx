/** Turnout over the voting period. */
import type { Election, Pair } from "../types.ts";
import { Meter, share } from "../ui.tsx";
import { clockOf, DAY, dayOf, now, number, say } from "../words.ts";

/** Until this part of the period has passed, a curve is too narrow to read, so a bar is shown. */
const EARLY = 0.03;

export function Chart({ election, quorum }: { election: Election; quorum: number }) {
  const { state, zone, members = 0, ballots = 0 } = election;
  const history = state?.turnout ?? [];
  // The device's clock may be behind the server's.
  const present = Math.max(now(), history.at(-1)?.[0] ?? 0);
  const start = election.opens ?? history[0]?.[0] ?? present;
  const end = Math.max(election.closes ?? present, start + 1);
  if (present - start < EARLY * (end - start)) {
    const minimum = election.plan?.minimum ?? 0;
    const target = Math.max(quorum, ballots < minimum ? minimum : 0);
    return <Meter look="thick" part={ballots} whole={members} mark={target} />;
  }
  const x = (time: number): string => share(time - start, end - start);
  const y = (n: number): string => share(members - n, members);
  const points: Pair[] = [[start, 0], ...history, [present, ballots]];
  const curve = points
    .map(([time, n]) => `${x(time)},${y(n)}`)
    .join(" ")
    .replaceAll("%", "");
  const label = end - start < 2 * DAY ? clockOf : dayOf;
  const levels = [...new Set([0, Math.round(members / 2), members])];
  return (
    <div
      class="chart"
      role="img"
      aria-label={say("Chart of the turnout. So far, %u of %u have voted.", ballots, members)}>
      {levels.map((n) => (
        <p key={n} class="level" style={{ top: y(n) }}>
          <span>{number(n)}</span>
        </p>
      ))}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <polygon points={`${curve} ${parseFloat(x(present))},100`} />
        <polyline points={curve} />
      </svg>
      {quorum > 0 && (
        <p class="level quorum" style={{ top: y(quorum) }}>
          <span>
            {say("Quorum")} {number(quorum)}
          </span>
        </p>
      )}
      {state?.reminded?.map((time, i, all) => (
        <p
          key={time}
          class={2 * time > start + end ? "mark late" : "mark"}
          style={{ left: x(time) }}>
          {i === all.length - 1 && <span>{say("Reminder sent")}</span>}
        </p>
      ))}
      <i style={{ left: x(present), top: y(ballots) }} />
      <p class="axis">
        {[start, (start + end) / 2, end].map((time) => (
          <span key={time}>{label(time, zone)}</span>
        ))}
      </p>
    </div>
  );
}
