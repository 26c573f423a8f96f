/** Checks envelopes in: tellers list the names, compare the members found, and get an answer. */
import { useState } from "preact/hooks";
import { Dialog, Form } from "../dialog.tsx";
import { focusField, Text } from "../fields.tsx";
import { usePolling } from "../hooks.ts";
import { hasStatus, mistake } from "../refusal.ts";
import type { OrderProps } from "../running/orders.tsx";
import { refusalOf } from "../running/paper.tsx";
import type { Store } from "../store.ts";
import type { ItemOf, Receipt } from "../types.ts";
import { Button, Chip, Note } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, momentOf, say } from "../words.ts";

const AT_ONCE = 500;
const LINE_MAX = 200;
const ATTEMPTS = 5;

/** For each election, the lines that are not checked in yet. Closing the dialog keeps them. */
const unfinished = new Map<number, string>();

/** A typed line and its member. `already` is the time of an earlier check-in. */
type Row = ItemOf<Receipt["found"]> & { line: string; already?: number | undefined };

/** Another teller's order changes the revision, but does not matter to this one. */
async function order(store: Store, body: object): Promise<Receipt> {
  for (let attempt = 1; ; attempt++)
    try {
      return await store.change<Receipt>("POST", "/orders", body);
    } catch (error) {
      if (!hasStatus(error, 412) || attempt === ATTEMPTS) throw error;
    }
}

async function find(store: Store, text: string): Promise<Row[]> {
  const all = text.match(/\S.*/g)?.map((line) => line.trim().slice(0, LINE_MAX)) ?? [];
  const rows: Row[] = [];
  if (all.length === 0) throw mistake("/lines", say("Enter at least one member."));
  while (rows.length < all.length) {
    const lines = all.slice(rows.length, rows.length + AT_ONCE);
    const { found = [] } = await order(store, { order: "find-members", lines });
    rows.push(...found.map((one, i) => ({ ...one, line: lines[i] ?? "" })));
  }
  return withoutRepeats(rows);
}

function withoutRepeats(rows: readonly Row[]): Row[] {
  return rows.map((row, i) =>
    row.member && rows.findIndex(({ member }) => member === row.member) < i
      ? { line: row.line, what: say("This member is listed twice. One envelope counts.") }
      : row,
  );
}

async function checkIn(store: Store, rows: readonly Row[]): Promise<Row[]> {
  const left = rows.flatMap(({ member }) => member ?? []);
  const times = new Map<number | undefined, number>();
  while (left.length > 0) {
    const receipt = await order(store, { order: "check-in", members: left.splice(0, AT_ONCE) });
    for (const { member, time } of receipt.already ?? []) times.set(member, time);
  }
  return rows.map((row) => ({ ...row, already: times.get(row.member) }));
}

function verdict(row: Row, { election }: Store): [Sign, string] {
  const closed: Sign = ["no", "stop", say("Keep it closed")];
  const paper = election.state?.paper;
  if (!row.member) return [closed, `${row.what ?? ""} ${row.next ?? ""}`];
  const refusal = paper?.refused.find(({ member }) => member === row.member);
  if (refusal) return [closed, refusalOf(refusal.reason)];
  if (!paper?.accepted.includes(row.member)) return [["wait", "clock", say("Please wait")], ""];
  if (!row.already) return [["yes", "tick", say("Accepted")], ""];
  const when = momentOf(row.already, election.zone);
  return [
    ["no", "warning", say("Already checked in")],
    say("That was on %s. If this is a second envelope, keep it closed.", when),
  ];
}

/** The envelopes that need attention come first. */
function Verdicts({ rows, store }: { rows: Row[]; store: Store }) {
  const all = rows.map((row) => [row, ...verdict(row, store)] as const);
  const accepted = all.filter(([, sign]) => sign[0] === "yes").length;
  usePolling(() => all.some(([, sign]) => sign[0] === "wait") && store.poll(), 1000);
  all.sort((a, b) => Number(b[2] !== "") - Number(a[2] !== ""));
  return (
    <>
      <p role="status" id="checked">
        {say("Accepted: %u of %u. Open only their outer envelopes.", accepted, rows.length)}
      </p>
      <ul class="scroll tall rows" id="f-found" tabIndex={0} aria-labelledby="checked">
        {all.map(([row, sign, why], i) => (
          <li key={i} class="line">
            <div class="grow">
              {row.name ?? row.line} {why && <Note>{why}</Note>}
            </div>
            <Chip sign={sign} />
          </li>
        ))}
      </ul>
    </>
  );
}

/** The lines without a member, and then, next to the button, everybody whom it checks in. */
function Matches({ rows, set }: { rows: Row[]; set: (rows: Row[]) => void }) {
  const choose = (row: Row, chosen: object): void =>
    set(withoutRepeats(rows.map((one) => (one === row ? { line: row.line, ...chosen } : one))));
  const unknown = (row: Row, i: number) => (
    <li key={i} class="line wrap">
      <b>{row.line}</b>
      <Note>{row.near?.length ? say("Is it one of these members?") : row.what}</Note>
      {row.near?.map((near) => (
        <Button
          key={near.member}
          id={`near-${i}-${near.member}`}
          look="word"
          act={() => choose(row, near)}>
          {near.name}
        </Button>
      ))}
    </li>
  );
  const known = (row: Row) => (
    <li key={row.member} class="line wrap">
      {row.name} <Note>{say("You typed: %s", row.line)}</Note>
    </li>
  );
  return (
    <>
      <ul class="rows">{rows.map((row, i) => !row.member && unknown(row, i))}</ul>
      <p role="status" id="checked">
        <b>{say("Compare the names. Checking in ends these members' online vote:")}</b>
      </p>
      <ul class="rows" id="f-found" tabIndex={-1} aria-labelledby="checked">
        {rows.map((row) => row.member && known(row))}
      </ul>
    </>
  );
}

export function CheckInDialog({ store, close }: OrderProps) {
  const [text, showText] = useState(unfinished.get(store.election.id) ?? "");
  const setText = (lines: string): void => {
    unfinished.set(store.election.id, lines);
    showText(lines);
  };
  const [{ rows, isSent }, setStep] = useState({ rows: [] as Row[], isSent: false });
  const show = (next: Row[], wasSent = false): void => {
    setStep({ rows: next, isSent: wasSent });
    if (wasSent) setText(next.flatMap((row) => (row.near ? row.line : [])).join("\n"));
    setTimeout(() => focusField(next.length > 0 ? "/found" : "/lines"));
  };
  const found = isSent ? 0 : rows.filter(({ member }) => member).length;
  const action = count("Check in %u envelope", "Check in %u envelopes", found);
  return (
    <Dialog title={say("Check envelopes in")} close={close}>
      {rows.length === 0 ? (
        <Form key="find" action={say("Next")} submit={async () => show(await find(store, text))}>
          <Text
            at="/lines"
            label={say("One name, member number or email address on each line")}
            mode="search"
            rows={8}
            value={text}
            set={setText}
          />
        </Form>
      ) : (
        <Form
          action={found > 0 ? action : undefined}
          submit={async () => show(await checkIn(store, rows), true)}>
          {isSent ? <Verdicts rows={rows} store={store} /> : <Matches rows={rows} set={show} />}
          <Button id="more-envelopes" look="word" act={() => show([])}>
            {isSent ? say("Check in more envelopes") : say("Change the list")}
          </Button>
        </Form>
      )}
    </Dialog>
  );
}
