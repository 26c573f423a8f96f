/** The first rows of the member list, and what each column is used for. */
import { Numeric, Select, Tick } from "../fields.tsx";
import type { Column, Columns } from "../types.ts";
import { Note } from "../ui.tsx";
import { say } from "../words.ts";
import type { ListProps } from "./members.tsx";

const MAX_NAME_PARTS = 4;
const MAX_POSTAL_PARTS = 12;

type Use = Column | "postal" | "";

export const columnNames = (): Record<Column, string> => ({
  name: say("Name"),
  email: say("Email"),
  number: say("Member number"),
  weight: say("Voting weight"),
  district: say("District"),
  style: say("Kind of ballot"),
  identifier: say("Identifier for signing in"),
});

export const headingOf = (heading: string, index: number): string =>
  heading || say("Column %u", index + 1);

/** Selects the spreadsheet's sheet. Changing it discards the decisions about rows and columns,
 * because they refer to the old sheet. */
export const SheetChoice = ({
  findings,
  decisions,
  decide,
  at,
  isOpen,
}: ListProps & { at: string; isOpen?: boolean }) => (
  <Select
    at={at}
    label={say("Sheet")}
    value={decisions.sheet ?? (isOpen ? null : findings.sheet)}
    choices={(findings.sheets ?? []).map((name) => [name, name])}
    set={(sheet) =>
      decide({
        sheet,
        columns: {},
        name_columns: [],
        rows: [],
        postal_columns: undefined,
        postal: [],
        postal_accepted: [],
      })
    }
  />
);

const Corrections = ({ decisions, decide }: ListProps) => (
  <details>
    <summary>{say("Wrong headings?")}</summary>
    <Numeric
      at="/heading_row"
      label={say("Row with the headings")}
      hint={say("(0 if there is none)")}
      max={1000}
      value={decisions.heading_row}
      set={(n) => decide({ heading_row: n ?? undefined })}
    />
  </details>
);

const PostalChoice = ({ decisions, decide }: ListProps) => (
  <>
    <Note>
      {say("Postal addresses are kept for members who get a letter, and deleted with the list.")}
    </Note>
    <Tick
      at="/postal_for_all"
      label={say("Keep them for everybody, in case an email does not arrive")}
      isOn={decisions.postal_for_all ?? false}
      set={(isOn) => decide({ postal_for_all: isOn })}
    />
  </>
);

/** Removes a column from the parts of a name or address, or inserts it before any later column. */
function withPart(parts: readonly number[], index: number, isIn: boolean): number[] {
  const others = parts.filter((i) => i !== index);
  const later = others.findIndex((i) => i > index);
  if (isIn) others.splice(later < 0 ? others.length : later, 0, index);
  return others;
}

function columnUses({ store, findings, decisions, decide }: ListProps) {
  const columns: Columns = { ...findings.columns, ...decisions.columns };
  const names = decisions.name_columns?.length ? decisions.name_columns : findings.name_columns;
  const postal = decisions.postal_columns ?? findings.postal_columns ?? [];
  // The identifier's column may have another use too, so doubts.tsx asks for it instead.
  const single = (Object.entries(columnNames()) as [Column, string][]).filter(
    ([use]) => use !== "identifier",
  );
  const uses: [Use, string][] = [...single];
  if (store.election.kind === "election") uses.push(["postal", say("Postal address")]);
  const useOf = (index: number): Use =>
    (names?.includes(index) ? "name" : single.find(([use]) => columns[use] === index)?.[0]) ??
    (postal.includes(index) ? "postal" : "");
  const set = (index: number, use: Use): void => {
    const old = useOf(index);
    const parts = withPart(names ?? [], index, use === "name").slice(0, MAX_NAME_PARTS);
    const isName = old === "name" || use === "name";
    decide({
      columns: {
        ...decisions.columns,
        ...(old && old !== "postal" && { [old]: null }),
        ...(use && use !== "postal" && { [use]: index }),
        ...(isName && { name: parts[0] ?? null }),
      },
      ...(isName && { name_columns: parts }),
      ...((postal.includes(index) || use === "postal") && {
        postal_accepted: [],
        postal_columns: withPart(postal, index, use === "postal").slice(0, MAX_POSTAL_PARTS),
      }),
    });
  };
  return { columns, postal, uses, useOf, set };
}

export function ColumnChoice(p: ListProps) {
  const { findings } = p;
  const { headings = [], sample = [], sheets = [] } = findings;
  const { columns, postal, uses, useOf, set } = columnUses(p);
  const signsIn = (index: number): boolean =>
    findings.sign_in !== undefined && columns.identifier === index;
  return (
    <>
      {findings.file && <Note>{findings.file}</Note>}
      {sheets.length > 1 && <SheetChoice {...p} at="/sheet" />}
      <div class="scroll">
        <table class="sheet">
          <thead>
            <tr>
              {headings.map((heading, i) => (
                <th key={i} class={useOf(i) || signsIn(i) ? "" : "off"}>
                  <Select<Use>
                    at={`/columns/${i}`}
                    label={headingOf(heading, i)}
                    value={useOf(i)}
                    choices={[...uses, ["", signsIn(i) ? say("Sign-in") : say("Not used")]]}
                    set={(use) => set(i, use)}
                  />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {sample.map(({ row, cells }) => (
              <tr key={row}>
                {headings.map((_, i) => (
                  <td key={i} dir="auto" class={useOf(i) || signsIn(i) ? "" : "soft"}>
                    {cells?.[i]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Note>{say("If the name is in several columns, set each of them to Name.")}</Note>
      {postal.length > 0 && <PostalChoice {...p} />}
      <Corrections {...p} />
    </>
  );
}
