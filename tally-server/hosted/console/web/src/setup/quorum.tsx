/** The quorum: a number of members, or a fraction of the members or of their weights. */
import type { Editor } from "../editor.ts";
import { Text, Tick } from "../fields.tsx";
import type { Draft, Fraction } from "../types.ts";
import { Note } from "../ui.tsx";
import { count, say } from "../words.ts";

type Share = NonNullable<Fraction>;

/** Reads "2/3", "12.5%" or ">50%". */
function parse(text: string): Fraction {
  if (text.startsWith(">")) {
    const share = parse(text.slice(1).trim());
    return share && { ...share, is_more_than: true };
  }
  const [, top, bottom] = /^(\d{1,4}) *\/ *(\d{1,4})$/.exec(text) ?? [];
  const [, whole, decimals = ""] = /^(\d{1,3})(?:[.,](\d{1,2}))?\s*%$/.exec(text) ?? [];
  const numerator = Number(whole === undefined ? top : whole + decimals);
  const denominator = whole === undefined ? Number(bottom) : 100 * 10 ** decimals.length;
  return numerator > 0 && numerator <= denominator ? { numerator, denominator } : null;
}

function format({ numerator = 0, denominator = 0 }: Share): string {
  const decimals = [100, 1000, 10_000].indexOf(denominator);
  if (decimals < 0) return `${numerator}/${denominator}`;
  return `${(numerator / 10 ** decimals).toFixed(decimals)}%`;
}

/** The ballots that the quorum needs, or 0: outcomes.md 1.4. */
export function ballotsNeeded({ quorum = 0, quorum_share: share }: Draft, members: number): number {
  if (!share) return quorum;
  const exact = (members * (share.numerator ?? 0)) / (share.denominator || 1);
  return share.is_more_than ? Math.floor(exact) + 1 : Math.ceil(exact);
}

export function quorumSentences(draft: Draft): string[] {
  const { quorum, quorum_share: heads, quorum_weight_share: weights } = draft;
  const sentences = [
    quorum ? count("%u member must vote", "%u members must vote", quorum) : null,
    heads?.is_more_than
      ? say("More than %s of the members must vote", format(heads))
      : heads && say("At least %s of the members must vote", format(heads)),
    weights?.is_more_than
      ? say("Those who vote must hold more than %s of all weights", format(weights))
      : weights && say("Those who vote must hold at least %s of all weights", format(weights)),
  ].filter((sentence) => typeof sentence === "string");
  return sentences.length > 0 ? sentences : [say("There is none")];
}

/** Without `number`, the field takes only a fraction. */
function Amount(p: {
  at: string;
  label: string;
  number?: number;
  share: Fraction | undefined;
  set: (share: Fraction, number: number) => void;
}) {
  const set = (typed: string): string | null => {
    const text = typed.trim();
    const share = parse(text);
    if (share) p.set({ ...p.share, ...share }, 0);
    else if (text === "" || (p.number !== undefined && /^\d{1,6}$/.test(text)))
      p.set(null, Number(text));
    else return say("Use only digits and signs, as in %s, %s or %s.", "25%", "1/3", ">50%");
    return null;
  };
  const value = p.share ? format(p.share) : String(p.number || "");
  return (
    <>
      <Text {...p} hint={say("(optional)")} look="number" value={value} set={set} />
      {p.share && (
        <Tick
          at={`${p.at}/is_more_than`}
          label={say("Exactly %s is not enough", value)}
          isOn={p.share.is_more_than ?? false}
          set={(isOn) => p.set({ ...p.share, is_more_than: isOn }, 0)}
        />
      )}
    </>
  );
}

export function QuorumFields({ editor }: { editor: Editor }) {
  const { draft, store } = editor;
  return (
    <div class="tight">
      <Amount
        at="/quorum"
        label={say("Quorum")}
        number={draft.quorum ?? 0}
        share={draft.quorum_share}
        set={(share, quorum) => editor.edit({ quorum, quorum_share: share })}
      />
      <Note>
        {say("The result stands only if at least this many members vote.")}{" "}
        {say("Enter a number, or a share like %s or %s.", "25%", "1/3")}
      </Note>
      {(store.election.plan?.weights ?? draft.quorum_weight_share) && (
        <Amount
          at="/quorum_weight_share"
          label={say("Quorum as a share of all weights")}
          share={draft.quorum_weight_share}
          set={(share) => editor.edit({ quorum_weight_share: share })}
        />
      )}
    </div>
  );
}

export const MinimumNote = ({ minimum: n }: { minimum: number | undefined }) =>
  n ? <Note>{say("If fewer than %u members vote, there is no result.", n)}</Note> : null;
