/** Tells the organiser how to set up a device on which members vote one after another. */
import type { Election } from "../types.ts";
import { Card, Note } from "../ui.tsx";
import { say } from "../words.ts";

export function Station({ election: { origin, state } }: { election: Election }) {
  const fingerprint = state?.fingerprint;
  if (!origin || !fingerprint) return null;
  return (
    <Card title={say("Voting station")}>
      <Note>
        {say("Members can bring their voting code to a shared device. On a tablet, open:")}{" "}
        <a id="station" href={`${origin}/#shared`} target="_blank" rel="noreferrer">
          {origin}/#shared
        </a>
      </Note>
      <details>
        <summary>{say("Without a browser")}</summary>
        <Note>
          {say("On a computer with Kalpis installed, run:")}{" "}
          <code class="host">{`kalpis vote --station ${origin} -f ${fingerprint}`}</code>
        </Note>
      </details>
    </Card>
  );
}
