/** Chooses the partner servers that share the election's key. */
import { Choice, Group, toggled } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import { Inset, Note } from "../ui.tsx";
import { say } from "../words.ts";
import type { KeyProps } from "./key.tsx";
import { MAX_PARTNERS } from "./sentences.ts";

function Consequence({ chosen }: { chosen: number }) {
  if (chosen === 0) return null;
  if (chosen < MAX_PARTNERS)
    return (
      <Inset icon="warning" isWarning>
        <b>{say("Losing one server means voting again.")}</b>{" "}
        {say(
          "Counting needs all %u servers. With three partners, any one can be lost.",
          chosen + 1,
        )}
      </Inset>
    );
  return (
    <Inset icon="done">
      {say(
        "Counting needs 3 of the 4 servers. If one is down, voting continues, but the count " +
          "waits a day and needs the other operators' approval.",
      )}
    </Inset>
  );
}

export function Partners({ value: { partners: chosen = [] }, edit }: KeyProps) {
  const { partners: listed = [] } = useServer();
  const hosts = [...new Set([...listed.map(({ host }) => host), ...chosen])];
  const operatorOf = (host: string) => listed.find((partner) => partner.host === host)?.operator;
  return (
    <Group at="/key/partners" label={say("Your partners (one to three)")}>
      <div class="three">
        {hosts.map((host, i) => (
          <Choice
            key={host}
            at={`/key/partners/${i}`}
            label={host}
            isOn={chosen.includes(host)}
            isDisabled={chosen.length >= MAX_PARTNERS && !chosen.includes(host)}
            set={(isOn) => edit({ partners: toggled(chosen, host, isOn) })}>
            <span>{operatorOf(host) && say("Run by %s", operatorOf(host) ?? "")}</span>
          </Choice>
        ))}
      </div>
      <div role="status">
        <Consequence chosen={chosen.length} />
      </div>
      <Note>
        {say("Partners never get your member list. Kalpis cannot check who really runs them.")}
      </Note>
    </Group>
  );
}
