/** What was made of the member list: the address on each letter, and the columns left unused. */
import { useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import type { Findings, ItemOf } from "../types.ts";
import { Button, Card, Note } from "../ui.tsx";
import { say } from "../words.ts";
import type { ListProps } from "./members.tsx";
import { Pager } from "./rows.tsx";

const PAGE_SIZE = 12;

type Envelope = ItemOf<Findings["envelopes"]>;

export const PostalField = (p: { value: string; set: (text: string) => void }) => (
  <Text
    {...p}
    at="/postal"
    label={say("Postal address")}
    hint={say("(without the name)")}
    rows={4}
  />
);

export function UnusedColumns({ findings: { unused = [], headings = [] } }: ListProps) {
  const lines = unused.map(({ column, kind, values }) => {
    const heading = headings[column] ?? "";
    const text = {
      address: say("“%s” looks like part of an address:", heading),
      status: say("“%s” looks like a membership status:", heading),
      expiry: say("“%s” looks like an expiry date:", heading),
    }[kind];
    return (
      <p key={column}>
        {text} <span class="note">{values.join(", ")}</span>
      </p>
    );
  });
  return lines.length === 0 ? null : (
    <div class="tight" id="unused-columns">
      <b>{say("Unused columns that may matter")}</b>
      {lines}
    </div>
  );
}

function Correction(p: ListProps & { envelope: Envelope; close: () => void }) {
  const { row, name, lines } = p.envelope;
  const [text, setText] = useState(lines.join("\n"));
  const others = (p.decisions.postal ?? []).filter((other) => other.row !== row);
  const submit = (): Promise<void> => {
    p.decide({ postal: text.trim() ? [...others, { row, text }] : others });
    return Promise.resolve();
  };
  return (
    <Dialog title={name} action={say("Save")} submit={submit} close={p.close}>
      <PostalField value={text} set={setText} />
    </Dialog>
  );
}

export function Envelopes(p: ListProps) {
  const { envelopes = [], letters = 0 } = p.findings;
  const [wanted, setOffset] = useState(0);
  const [edited, setEdited] = useState<Envelope | null>(null);
  const offset = wanted < envelopes.length ? wanted : 0;
  const shown = envelopes.slice(offset, offset + PAGE_SIZE);
  if (shown.length === 0) return null;
  return (
    <Card title={say("Addresses on the letters")}>
      <ul class="two" id="envelopes">
        {shown.map((one) => (
          <li key={one.row} class="tight">
            <div class="mail">
              <p dir="auto">{[one.name, ...one.lines].join("\n")}</p>
            </div>
            {one.doubt && <p class="bad">{one.doubt}</p>}
            <Button
              id={`postal-${one.row}`}
              look="word"
              label={`${say("Correct the postal address")}: ${one.name}`}
              act={() => setEdited(one)}>
              {say("Correct the postal address")}
            </Button>
          </li>
        ))}
      </ul>
      <Pager
        offset={offset}
        shown={shown.length}
        total={envelopes.length}
        size={PAGE_SIZE}
        set={setOffset}
      />
      {letters > envelopes.length && <Note>{say("Only the first addresses are shown.")}</Note>}
      {edited && <Correction {...p} envelope={edited} close={() => setEdited(null)} />}
    </Card>
  );
}
