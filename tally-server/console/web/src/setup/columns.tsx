/** The first rows of the member list, and what each column is used for. */
import { Numeric, Select } from "../fields.tsx";
import type { Column, Columns } from "../types.ts";
import { Note } from "../ui.tsx";
import { say } from "../words.ts";
import type { Reading } from "./members.tsx";

const ENCODINGS = ["UTF-8", "WINDOWS-1252", "WINDOWS-1250", "MACINTOSH"];
const MAX_NAME_PARTS = 4;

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
}: Reading & { at: string; isOpen?: boolean }) => (
  <Select
    at={at}
    label={say("Sheet")}
    value={decisions.sheet ?? (isOpen ? null : findings.sheet)}
    choices={(findings.sheets ?? []).map((name) => [name, name])}
    set={(sheet) => decide({ sheet, columns: {}, name_columns: [], rows: [] })}
  />
);

const Corrections = ({ decisions, decide }: Reading) => (
  <details>
    <summary>{say("Wrong headings or garbled letters?")}</summary>
    <div class="two">
      <Numeric
        at="/heading_row"
        label={say("Row with the headings")}
        hint={say("(0 if there is none)")}
        max={1000}
        value={decisions.heading_row}
        set={(n) => decide({ heading_row: n ?? undefined })}
      />
      <Select
        at="/encoding"
        label={say("Character set of a CSV file")}
        value={decisions.encoding}
        choices={[[undefined, say("Automatic")], ...ENCODINGS.map((name) => [name, name] as const)]}
        set={(encoding) => decide({ encoding })}
      />
    </div>
  </details>
);

export function ColumnChoice(p: Reading) {
  const { findings, decisions, decide } = p;
  const { headings = [], sample = [], sheets = [] } = findings;
  const columns: Columns = { ...findings.columns, ...decisions.columns };
  const names = decisions.name_columns?.length ? decisions.name_columns : findings.name_columns;
  // The identifier's column may have another use too, so it is chosen among the doubts.
  const uses = (Object.entries(columnNames()) as [Column, string][]).filter(
    ([use]) => use !== "identifier",
  );
  const useOf = (index: number): Column | "" =>
    names?.includes(index) ? "name" : (uses.find(([use]) => columns[use] === index)?.[0] ?? "");
  const signsIn = (index: number): boolean =>
    findings.sign_in !== undefined && columns.identifier === index;
  const set = (index: number, use: Column | ""): void => {
    const old = useOf(index);
    const parts = headings
      .flatMap((_, i) => ((i === index ? use : useOf(i)) === "name" ? [i] : []))
      .slice(0, MAX_NAME_PARTS);
    const isName = old === "name" || use === "name";
    decide({
      columns: {
        ...decisions.columns,
        ...(old && { [old]: null }),
        ...(use && { [use]: index }),
        ...(isName && { name: parts[0] ?? null }),
      },
      ...(isName && { name_columns: parts }),
    });
  };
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
                  <Select<Column | "">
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
                  <td key={i} class={useOf(i) || signsIn(i) ? "" : "soft"}>
                    {cells?.[i]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Note>{say("If the name is in several columns, set each of them to Name.")}</Note>
      <Corrections {...p} />
    </>
  );
}
