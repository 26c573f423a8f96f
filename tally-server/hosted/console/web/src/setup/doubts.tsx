/** Asks the organiser about doubtful entries ("doubts") in the member list, such as duplicates. No
 * answer is preselected. */
import { useState } from "preact/hooks";
import { idOf, Pick, Select, Text, Tick } from "../fields.tsx";
import type { Choices } from "../fields.tsx";
import { Icon } from "../icons.tsx";
import type { Doubt, Row, RowDecision } from "../types.ts";
import { Button, Card, Note } from "../ui.tsx";
import { count, listOf, say } from "../words.ts";
import { columnNames, headingOf, SheetChoice } from "./columns.tsx";
import type { ListProps } from "./members.tsx";
import { RowPages, rowText, withDecision } from "./rows.tsx";

/** "once" keeps the first of several rows, and leaves out the others. */
type Answer = RowDecision["choice"] | "once";
type DoubtProps = ListProps & { doubt: Doubt; at: string };

/** Rows with one name and one address, which differ elsewhere, as in the member number. */
const mayBeOnePerson = ({ topic, rows = [], sample = [] }: Doubt): boolean =>
  topic === "shared-address" &&
  sample.length === rows.length &&
  new Set(sample.map((row) => rowText(row).toLowerCase())).size === 1;

function answersOf(doubt: Doubt, isSeveral: boolean, hasEmail: boolean): Choices<Answer> {
  const { topic, reason } = doubt;
  const leaveOut = ["leave-out", isSeveral ? say("Leave them all out") : say("Leave out")] as const;
  if (topic === "identifier") return [["link", say("Send a link or letter instead")], leaveOut];
  if (reason === "duplicate")
    return [
      ["leave-out", say("Same person: count once")],
      ["keep", say("Different people")],
    ];
  const isAboutAddress = reason === "domain" || reason === "payer";
  const keep = {
    rows: isAboutAddress ? say("It is right") : say("Let them vote"),
    "no-address": say("Print a letter"),
    "shared-address": isSeveral ? say("Send a link each") : say("Let them vote"),
  }[topic as string];
  const address = topic === "no-address" ? say("Add an address") : say("Change the address");
  return [
    ...(isSeveral && mayBeOnePerson(doubt)
      ? [["once", say("Same person: count once")] as const]
      : []),
    ...(keep === undefined ? [] : [["keep", keep] as const]),
    ...(topic === "no-address" ? [["paper", say("Paper ballot only")] as const] : []),
    ...(hasEmail && !isSeveral && (topic !== "rows" || isAboutAddress)
      ? [["address", address] as const]
      : []),
    leaveOut,
  ];
}

/** A control for deciding about some rows. The choice replaces earlier decisions about them. */
function RowChoice({
  doubt,
  at,
  rows,
  label,
  address = "",
  findings,
  decisions,
  decide,
}: DoubtProps & { rows: number[]; label: string; address: string | undefined }) {
  const these = new Set(rows);
  const all = decisions.rows ?? [];
  const made = all.filter((decision) => decision.rows?.some((row) => these.has(row)));
  const decided = made.flatMap(({ rows = [] }) => rows).filter((row) => these.has(row));
  const isUniform =
    decided.length === rows.length && made.every((d) => d.choice === made[0]?.choice);
  const [typed, setTyped] = useState<string | null>(null);
  const store = (decision: Omit<RowDecision, "rows"> | null): void =>
    decide(withDecision(decisions, rows, decision));
  const choose = (choice: Answer): void => {
    setTyped(choice === "address" ? address : null);
    if (choice === "once") {
      const first = withDecision(decisions, rows.slice(0, 1), { choice: "keep" });
      decide(withDecision(first, rows.slice(1), { choice: "leave-out" }));
    } else store(choice === "address" ? null : { choice });
  };
  const commit = (): void => {
    if (typed !== null) store(typed.trim() ? { choice: "address", address: typed.trim() } : null);
  };
  const isOnce =
    mayBeOnePerson(doubt) &&
    rows.every((row, i) =>
      made.some((d) => d.rows?.includes(row) && d.choice === (i === 0 ? "keep" : "leave-out")),
    );
  const answer = typed !== null ? "address" : isUniform ? made[0]?.choice : isOnce ? "once" : null;
  return (
    <div class="tight">
      <Pick
        at={at}
        label={label}
        look="bare"
        value={answer}
        choices={answersOf(doubt, rows.length > 1, findings.columns?.email !== null)}
        set={choose}
      />
      {answer === "address" && (
        <div onChange={commit}>
          <Text
            at={`${at}/typed`}
            label={say("Email")}
            mode="email"
            value={typed ?? made[0]?.address}
            set={setTyped}
          />
        </div>
      )}
    </div>
  );
}

function ColumnAnswer({ doubt, at, findings, decisions, decide }: DoubtProps) {
  const { column = "weight" } = doubt;
  const headings = (findings.headings ?? []).map((text, i) => [i, headingOf(text, i)] as const);
  const none = column === "weight" ? say("One vote each") : say("No column");
  const chosen = decisions.columns?.[column];
  return (
    <Select
      at={at}
      label={columnNames()[column]}
      value={chosen ?? (chosen === null ? -1 : null)}
      choices={column === "identifier" ? headings : [...headings, [-1, none]]}
      set={(index) =>
        decide({
          columns: { ...decisions.columns, [column]: index < 0 ? null : index },
          ...(column === "name" && { name_columns: [] }),
        })
      }
    />
  );
}

const EncodingAnswer = ({ at, findings: { encodings = [] }, decisions, decide }: DoubtProps) => (
  <div class="tight">
    <Pick
      at={at}
      label={say("Which spelling is right?")}
      value={decisions.encoding}
      choices={encodings.map(({ name, sample }) => [name, sample])}
      set={(encoding) => decide({ encoding })}
    />
    <Note>{say("If none is right, save the list as an Excel workbook, and use that.")}</Note>
  </div>
);

const PostalAnswer = ({ doubt: { rows = [] }, at, decisions, decide }: DoubtProps) => (
  <Tick
    at={at}
    label={say("I have checked them")}
    isOn={rows.every((row) => decisions.postal_accepted?.includes(row))}
    set={(isOn) => decide({ postal_accepted: isOn ? rows : [] })}
  />
);

/** Says which of two rows counts, and lets the organiser swap them. */
function Original({ row: { row, same_as: other }, decisions, decide }: ListProps & { row: Row }) {
  if (!other) return null;
  const rest = withDecision(decisions, [row], null);
  const swap = (): void => decide(withDecision(rest, [other.row], { choice: "leave-out" }));
  return (
    <Note>
      {say("If it is the same person, row %u is used.", other.row)}{" "}
      {other.address && `${say("Its address is %s.", other.address)} `}
      <Button id={`use-row-${row}`} look="word" act={swap}>
        {say("Use row %u instead", row)}
      </Button>
    </Note>
  );
}

/** Offers the addresses in a row's other columns, such as "Alt Email". */
function OtherAddresses({ row, findings, decisions, decide }: ListProps & { row: Row }) {
  const isChosen = (address: string): boolean =>
    decisions.rows?.some((d) => d.address === address && d.rows?.includes(row.row)) ?? false;
  return (row.cells ?? []).map((cell, i) => {
    const address = cell.trim();
    const heading = headingOf(findings.headings?.[i] ?? "", i);
    const use = () => decide(withDecision(decisions, [row.row], { choice: "address", address }));
    if (i === findings.columns?.email || !/^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(address)) return null;
    return (
      <div key={i}>
        <Button
          id={`use-address-${row.row}-${i}`}
          look="word"
          {...(isChosen(address) && { icon: "tick" })}
          act={use}>
          {say("For %s, use %s from the column “%s”", rowText(row), address, heading)}
        </Button>
      </div>
    );
  });
}

function whoIn({ sample = [], rows = [] }: Doubt): string {
  const named = sample.slice(0, 3).map((row) => `${rowText(row)} (${say("row %u", row.row)})`);
  const more = rows.length - named.length;
  return listOf(
    more > 0 && named.length > 0 ? [...named, count("%u more", "%u more", more)] : named,
  );
}

/** Shows one doubt. The first unanswered one gets the id of the field /members, because the Next
 * button moves the focus there. */
function OneDoubt(p: DoubtProps & { index: number; isFirst: boolean }) {
  const { doubt, at } = p;
  const { rows = [], topic } = doubt;
  const [isSplit, setSplit] = useState(false);
  const isAboutColumn = topic === "column" || topic === "weights";
  const isAboutRows = rows.length > 0 && !isAboutColumn && topic !== "sheet" && topic !== "postal";
  const one = (row: Row) => (
    <li key={row.row} class="doubt">
      <div>
        {rowText(row)} <span class="note">{say("row %u", row.row)}</span>
        <Original {...p} row={row} />
        {topic === "no-address" && <OtherAddresses {...p} row={row} />}
      </div>
      <RowChoice
        {...p}
        at={`${at}/${row.row}`}
        rows={[row.row]}
        label={rowText(row)}
        address={row.address}
      />
    </li>
  );
  return (
    <li class="doubt" id={p.isFirst ? idOf("/members") : undefined}>
      <div class={doubt.is_open ? "said" : "said settled"}>
        <Icon shape={doubt.is_open ? "warning" : "tick"} />
        <div class="grow">
          <b>{doubt.what}</b> {doubt.is_open && doubt.next}
          <Note>{whoIn(doubt)}</Note>
          {rows.length === 1 && doubt.sample?.[0] && <Original {...p} row={doubt.sample[0]} />}
          {topic === "no-address" &&
            !isSplit &&
            doubt.sample?.map((row) => <OtherAddresses key={row.row} {...p} row={row} />)}
          {isAboutRows && rows.length > 1 && (
            <Button id={idOf(`${at}/split`)} look="word" act={() => setSplit(!isSplit)}>
              {isSplit ? say("Hide the rows") : say("Decide one by one")}
            </Button>
          )}
        </div>
      </div>
      {topic === "sheet" && <SheetChoice {...p} isOpen={doubt.is_open} />}
      {topic === "encoding" && <EncodingAnswer {...p} />}
      {isAboutColumn && <ColumnAnswer {...p} />}
      {topic === "postal" && <PostalAnswer {...p} />}
      {isAboutRows && (
        <RowChoice {...p} rows={rows} label={doubt.what} address={doubt.sample?.[0]?.address} />
      )}
      {isSplit && (
        <RowPages
          key={rows.join()}
          store={p.store}
          query={`doubt=${p.index}`}
          draw={(all) => <ul>{all.map(one)}</ul>}
        />
      )}
    </li>
  );
}

export function Doubts(p: ListProps) {
  const { doubts } = p.findings;
  const open = doubts.filter((doubt) => doubt.is_open).length;
  const first = doubts.findIndex((doubt) => doubt.is_open);
  const keyOf = (doubt: Doubt): string => `${doubt.topic}-${doubt.column ?? doubt.rows?.[0] ?? ""}`;
  if (doubts.length === 0) return null;
  return (
    <Card title={count("%u thing to look at", "%u things to look at", doubts.length)}>
      <p class="note" role="status">
        {open > 0
          ? count("%u is not answered yet.", "%u are not answered yet.", open)
          : say("All are answered.")}{" "}
        {say("Nobody is left out unless you say so.")}
      </p>
      <ul>
        {doubts.map((doubt, i) => (
          <OneDoubt
            key={keyOf(doubt)}
            {...p}
            doubt={doubt}
            index={i}
            at={`/doubts/${i}`}
            isFirst={i === first}
          />
        ))}
      </ul>
    </Card>
  );
}
