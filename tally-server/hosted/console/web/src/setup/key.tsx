/** Step 3 of the setup: who holds the election's decryption key, and when voting is open. No key
 * holder is preselected. */
import type { Editor } from "../editor.ts";
import { Choice, focusField, Group, Text } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import { Icon } from "../icons.tsx";
import type { Shape } from "../icons.tsx";
import type { Key } from "../types.ts";
import { Button, Card, Chip, Inset, Note, Tradeoff } from "../ui.tsx";
import { count, say } from "../words.ts";
import { Dates } from "./dates.tsx";
import { Disclosure } from "./disclosure.tsx";
import { PaperChoice } from "./paper.tsx";
import { Partners } from "./partners.tsx";
import { caveatOf, MAX_PARTNERS, MIN_PEOPLE, thresholdOf } from "./sentences.ts";
import { withItem } from "./steps.ts";

const MAX_PEOPLE = 7;

export interface KeyProps {
  readonly value: Key;
  readonly edit: (changes: Key) => void;
}

interface Offer {
  readonly holder: NonNullable<Key["holder"]>;
  readonly name: string;
  readonly art: readonly Shape[];
  readonly wait: string;
  readonly gain: string;
}

const offers = (): Offer[] => [
  {
    holder: "server",
    name: say("This server"),
    art: ["server"],
    wait: say("No wait"),
    gain: say("You can start now, and the votes are counted without anybody's help."),
  },
  {
    holder: "people",
    name: say("Three to seven people"),
    art: ["person", "person", "person"],
    wait: say("About a week"),
    gain: say(
      "Neither the operator nor a thief can open the stored ballots. " +
        "That takes most of the people you choose.",
    ),
  },
  {
    holder: "partners",
    name: say("Partner servers"),
    art: ["server", "server", "server"],
    wait: say("A few minutes"),
    gain: say(
      "No single server can open the stored ballots or drop one, and nobody has a key to " +
        "look after.",
    ),
  },
];

function Holder({ value, edit }: KeyProps) {
  const nobody = Array.from({ length: MIN_PEOPLE }, () => ({ name: "", address: "" }));
  const hosts = (useServer().partners ?? []).map(({ host }) => host);
  const partners = value.partners?.length ? value.partners : hosts;
  const isRecommended = partners.length >= MAX_PARTNERS;
  const shown = offers().filter(
    ({ holder }) => holder !== "partners" || hosts.length > 0 || value.holder === holder,
  );
  const choose = (holder: Offer["holder"]): void =>
    edit({
      holder,
      ...(holder === "people" && !value.people?.length && { people: nobody }),
      ...(holder === "partners" && partners.length <= MAX_PARTNERS && { partners }),
    });
  return (
    <Group at="/key/holder" label={say("Who holds the key?")} look="bare">
      <div class="offers">
        {shown.map(({ holder, name, art, wait, gain }) => (
          <Choice
            key={holder}
            at={`/key/holder/${holder}`}
            group="/key/holder"
            label={
              <>
                {name}{" "}
                {holder === "partners" && isRecommended && (
                  <Chip sign={["yes", "tick", say("Recommended")]} />
                )}
              </>
            }
            isOn={value.holder === holder}
            set={() => choose(holder)}>
            <span class="line art">
              <span class="grow">
                {art.map((shape, i) => (
                  <Icon key={i} shape={shape} />
                ))}
              </span>
              <Chip sign={["", "clock", wait]} />
            </span>
            <Tradeoff gain={gain} risk={caveatOf({ holder, partners })} />
          </Choice>
        ))}
      </div>
    </Group>
  );
}

function People({ value, edit }: KeyProps) {
  const { people = [] } = value;
  const set = (index: number, changes: { name?: string; address?: string }): void =>
    edit({ people: withItem(people, index, changes) });
  const resize = (all: typeof people): void => {
    edit({ people: all, threshold: 0 });
    setTimeout(() => focusField(`/key/people/${all.length - 1}/name`));
  };
  const spare = people.length - thresholdOf(value);
  return (
    <div class="split">
      <Group at="/key/people" label={say("Your trustees, who hold the key")}>
        {people.map((person, i) => (
          <div key={i} class="line wrap top-aligned">
            <Text
              at={`/key/people/${i}/name`}
              look="grow plain"
              label={say("Name of person %u", i + 1)}
              value={person.name}
              set={(name) => set(i, { name })}
            />
            <Text
              at={`/key/people/${i}/address`}
              look="grow plain"
              mode="email"
              label={say("Email address of person %u", i + 1)}
              value={person.address}
              set={(address) => set(i, { address })}
            />
            {people.length > MIN_PEOPLE && (
              <Button
                look="icon"
                icon="cross"
                label={say("Remove %s", person.name || String(i + 1))}
                act={() => resize(withItem(people, i, null))}
              />
            )}
          </div>
        ))}
        {people.length < MAX_PEOPLE && (
          <Button
            id="add-person"
            look="word"
            icon="plus"
            act={() => resize([...people, { name: "", address: "" }])}>
            {say("Add a person")}
          </Button>
        )}
      </Group>
      <div class="tight">
        <h3>{say("Counting needs %u of the %u", thresholdOf(value), people.length)}</h3>
        <Note>
          {count(
            "%u of them can be away or lose their key.",
            "%u of them can be away or lose their keys.",
            spare,
          )}
        </Note>
        <Note>
          {say(
            "Choose people whom members trust, and who are not candidates. " +
              "They need only a browser.",
          )}
        </Note>
      </div>
    </div>
  );
}

const OperatorTrust = () => (
  <Inset icon="info">
    <b>{say("Whichever you choose, anybody can check the count.")}</b>{" "}
    {say(
      "You must still trust whoever runs this server: %s. They supply the voting page and " +
        "links, so they could read or change votes, or vote for absent members.",
      useServer().operator,
    )}
  </Inset>
);

export function KeyAndDates({ editor }: { editor: Editor }) {
  const value = editor.draft.key ?? {};
  const keying: KeyProps = {
    value,
    edit: (changes) => editor.edit({ key: { ...value, ...changes } }),
  };
  return (
    <>
      <Card title={say("Who holds the key?")}>
        <p class="soft lead">
          {say("Each ballot is locked on the member's phone. Counting needs the key.")}
        </p>
        <Holder {...keying} />
        {value.holder === "people" && <People {...keying} />}
        {value.holder === "partners" && <Partners {...keying} />}
        <OperatorTrust />
      </Card>
      <Dates editor={editor} />
      <PaperChoice editor={editor} />
      <Disclosure editor={editor} />
    </>
  );
}
