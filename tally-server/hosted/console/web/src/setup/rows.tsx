/** The totals of the imported member list, and a table that shows how each row was interpreted. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Tick } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import type { Store } from "../store.ts";
import type { Decisions, Fate, Row, RowDecision, Rows, Summary } from "../types.ts";
import { Button, Card, Failure, Note } from "../ui.tsx";
import { count, number, say } from "../words.ts";
import type { ListProps } from "./members.tsx";

/** A row's "fate" is how the import classified it. */
const fateNames = (): Record<Fate, string> => ({
  heading: say("Headings"),
  title: say("Above the headings"),
  empty: say("Empty"),
  comment: say("Comments"),
  totals: say("Totals"),
  "no-person": say("No name or address"),
  excluded: say("Left out by you"),
  undecided: say("Not decided yet"),
  error: say("With a mistake"),
  voter: say("Can vote"),
});

const cellText = (row: Row): string => (row.cells ?? []).filter(Boolean).join(" · ");
export const rowText = (row: Row): string =>
  [...new Set([row.name, row.address, row.identifier])].filter(Boolean).join(", ") || cellText(row);

/** Replaces the organiser's decision about these rows. A null `decision` removes it. */
export function withDecision(
  { rows: all = [] }: Decisions,
  rows: number[],
  decision: Omit<RowDecision, "rows"> | null,
): Decisions {
  const these = new Set(rows);
  const others = all
    .map((old) => ({ ...old, rows: (old.rows ?? []).filter((row) => !these.has(row)) }))
    .filter((old) => old.rows.length > 0);
  return { rows: decision ? [...others, { ...decision, rows }] : others };
}

/** Moves through a long list, one page at a time. */
export function Pager(p: {
  offset: number;
  shown: number;
  total: number;
  size: number;
  set: (offset: number) => void;
}) {
  const end = p.offset + p.shown;
  if (p.offset === 0 && end >= p.total) return null;
  return (
    <div class="line wrap">
      <p class="grow note" role="status">
        {say("%u to %u of %u", p.offset + 1, end, p.total)}
      </p>
      <Button
        look="btn small"
        isDimmed={p.offset === 0}
        act={() => p.set(Math.max(0, p.offset - p.size))}>
        {say("Previous page")}
      </Button>
      <Button look="btn small" isDimmed={end >= p.total} act={() => p.set(end)}>
        {say("Next page")}
      </Button>
    </div>
  );
}

export function RowPages(p: {
  store: Store<Summary>;
  query: string;
  draw: (rows: Row[]) => ComponentChildren;
}) {
  const [offset, setOffset] = useState(0);
  const query = [p.query, `offset=${offset}`].filter(Boolean).join("&");
  const { value, error } = useLoaded(
    () => p.store.get<Rows>(`/rows?${query}`),
    [query],
  );
  return (
    <div class="tight pages">
      {value && p.draw(value.rows)}
      {value && (
        <Pager
          offset={offset}
          shown={value.rows.length}
          total={value.total}
          size={200}
          set={setOffset}
        />
      )}
      <Failure error={error} />
    </div>
  );
}

/** Shows how a row was interpreted. A member's row gets a check box to leave that member out. */
function RowFate({ row: { row, fate }, decisions, decide }: ListProps & { row: Row }) {
  if (fate !== "voter" && fate !== "excluded") return <>{fateNames()[fate]}</>;
  const isOut = decisions.rows?.some((d) => d.choice === "leave-out" && d.rows?.includes(row));
  return (
    <Tick
      at={`/rows/${row}`}
      label={
        <>
          {say("Can vote")}
          <span class="hidden">, {say("row %u", row)}</span>
        </>
      }
      isOn={!isOut}
      set={(isOn) => decide(withDecision(decisions, [row], isOn ? null : { choice: "leave-out" }))}
    />
  );
}

const RowTable = ({ rows, ...reading }: ListProps & { rows: Row[] }) => (
  <div class="scroll tall" tabIndex={0} role="group" aria-label={say("Rows in your list")}>
    <table class="sheet">
      <thead>
        <tr>
          <th>{say("Row")}</th>
          <th>{say("Counted as")}</th>
          <th>{say("Content")}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.row}>
            <td>{row.row}</td>
            <td>
              <RowFate {...reading} row={row} />
            </td>
            <td>{cellText(row) || rowText(row)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);

const wayNames = () => ({
  "sign-in": say("By signing in"),
  link: say("With a link by email"),
  letter: say("By letter"),
});
type AccessKind = keyof ReturnType<typeof wayNames>;

/** Which rows of the list a dialog shows. */
type Selection = Fate | AccessKind | "all";

const queryOf = (rows: Selection): string =>
  rows === "all" ? "" : `${rows in wayNames() ? "access" : "fate"}=${rows}`;

/** How many of the members sign in, and how the others get their ballot. */
function AccessTotals({ findings, show }: ListProps & { show: (rows: Selection) => void }) {
  const { voters, letters = 0, sign_in: signing = 0 } = findings;
  const totals = { "sign-in": signing, link: voters - signing - letters, letter: letters };
  return (
    <ul class="rows sum plain inset" id="ways">
      {(Object.keys(totals) as AccessKind[]).map((way) => (
        <li key={way}>
          <Button id={`rows-${way}`} look="link" act={() => show(way)}>
            {wayNames()[way]}
          </Button>
          <b>{number(totals[way])}</b>
        </li>
      ))}
    </ul>
  );
}

export function Totals(reading: ListProps) {
  const { store, findings } = reading;
  const [shown, setShown] = useState<Selection | null>(null);
  const names = { all: say("Rows in your list"), ...fateNames() };
  const totals: Record<string, number> = {
    all: findings.rows,
    ...findings.totals,
    voter: findings.voters,
  };
  const listed = (Object.keys(names) as (Fate | "all")[]).filter(
    (fate) => fate === "voter" || totals[fate],
  );
  const signsIn = findings.sign_in !== undefined;
  const letters = store.election.kind === "election" && !signsIn ? (findings.letters ?? 0) : 0;
  return (
    <Card>
      <h2 id="voters">{count("%u member can vote", "%u members can vote", findings.voters)}</h2>
      <ul class="rows sum">
        {listed.map((fate) => (
          <li key={fate}>
            {fate === "empty" ? (
              names[fate]
            ) : (
              <Button id={`rows-${fate}`} look="link" act={() => setShown(fate)}>
                {names[fate]}
              </Button>
            )}
            <span>
              {fate !== "all" && fate !== "voter" && "−"}
              {number(totals[fate] ?? 0)}
            </span>
          </li>
        ))}
      </ul>
      {signsIn && <AccessTotals {...reading} show={setShown} />}
      <Button id="leave-out" act={() => setShown("voter")}>
        {say("Check the members, or leave somebody out")}
      </Button>
      {letters > 0 && (
        <Note>
          {count(
            "%u of them gets a letter, which you print after the start.",
            "%u of them get letters, which you print after the start.",
            letters,
          )}
        </Note>
      )}
      {shown && (
        <Dialog title={{ ...names, ...wayNames() }[shown]} look="wide" close={() => setShown(null)}>
          <RowPages
            store={store}
            query={queryOf(shown)}
            draw={(rows) => <RowTable {...reading} rows={rows} />}
          />
        </Dialog>
      )}
    </Card>
  );
}
