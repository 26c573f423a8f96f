/** Marks the option that re-opens nominations, and notices names that seem to be no person. */
import { useContext } from "preact/hooks";
import { focusField, idOf, Problems, Select, Tick } from "../fields.tsx";
import { Button } from "../ui.tsx";
import { say } from "../words.ts";
import type { QuestionProps } from "./question.tsx";
import {
  blockingSentence,
  isStv,
  isUnsound,
  methodOf,
  reopenSentence,
  seatsOf,
} from "./sentences.ts";

/** For a meeting's item, which the server sees only when it is finished. */
const PHRASES = [
  /re\W?open\W+(the )?nomination|none of th|^no ?(one|body)$/i,
  /^(RON|R\.O\.N\.?|NOTA|NFP)$/,
  /^(no (further|more) (place|seat|cand)|keine weiteren |aucun autre |ningún (otro|puesto) )/i,
  /^(keiner? (der|von) |aucune? d|ningun[oa] de )|nominierung neu|(rouvrir|reabrir) l.s candidat/i,
];

function mark({ q, edit }: QuestionProps, index: number): void {
  const options = (q.options ?? []).map((option, i) =>
    i === index || option.is_reopen ? { ...option, is_reopen: i === index } : option,
  );
  edit({ options, ...(index < 0 && { no_further_places: false }) });
}

/** Only the organiser turns this rule on. It stays visible for as long as it is on. */
function NoFurtherPlaces({ q, at, edit }: QuestionProps) {
  const applies = isStv(q) && seatsOf(q) > 1 && q.options?.some((option) => option.is_reopen);
  if ((!applies || isUnsound(q, methodOf(q))) && !q.no_further_places) return null;
  return (
    <div>
      <Tick
        at={`${at}/no_further_places`}
        label={say('Our bylaws end the count when it wins a seat ("No further places")')}
        isOn={q.no_further_places ?? false}
        set={(isOn) => edit({ no_further_places: isOn })}
      />
      <p class="note">{blockingSentence(seatsOf(q))}</p>
    </div>
  );
}

/** Returns the index of the first option that has this problem of the server's, or -1. */
function useFlagged({ q: { options = [] }, at }: QuestionProps, code: string): number {
  const problems = useContext(Problems).filter((p) => p.code === code);
  // The draft may have changed since the server saw it.
  return options.findIndex(({ name = "" }, i) =>
    problems.some((p) => p.field === `${at}/options/${i}` && name && p.what.includes(name.trim())),
  );
}

function AbstentionNotice(p: QuestionProps) {
  const { options = [] } = p.q;
  const index = useFlagged(p, "abstention");
  const accept = (): void => {
    p.edit({ options: options.filter((_, i) => i !== index), allows_blank: true });
    focusField(`${p.at}/seats`);
  };
  if (index < 0) return null;
  return (
    <div class="inset warn tight" role="status">
      <p>{say('"%s" can win a seat like any other name.', options[index]?.name ?? "")}</p>
      <Button id={idOf(`${p.at}/abstain`)} look="btn small" act={accept}>
        {say("It is an abstention: use the blank vote instead")}
      </Button>
    </div>
  );
}

/** Below the names: what the marked option does, or an offer to mark one. */
function MarkNotice(p: QuestionProps) {
  const { options = [] } = p.q;
  const flagged = useFlagged(p, "reopen");
  const isUsual = (name: string): boolean =>
    !p.q.as_written?.includes(name) && PHRASES.some((s) => s.test(name));
  const usual = options.findIndex(({ name = "" }) => isUsual(name.trim()));
  const index = flagged >= 0 ? flagged : usual;
  const marked = options.find((option) => option.is_reopen);
  const accept = (): void => {
    mark(p, index);
    focusField(`${p.at}/seats`);
  };
  if (!marked && index < 0) return null;
  return (
    <div class={marked ? "note" : "inset warn tight"} role="status">
      <p>
        {marked
          ? reopenSentence(isStv(p.q), marked.name, p.q.no_further_places)
          : say('"%s" can win a seat like any other name.', options[index]?.name ?? "")}
      </p>
      {!marked && (
        <Button id={idOf(`${p.at}/mark`)} look="btn small" act={accept}>
          {say("Leave its seats vacant instead")}
        </Button>
      )}
    </div>
  );
}

export const ReopenNotice = (p: QuestionProps) => (
  <>
    <AbstentionNotice {...p} />
    <MarkNotice {...p} />
    <NoFurtherPlaces {...p} />
  </>
);

export function ReopenField(p: QuestionProps) {
  const { options = [] } = p.q;
  return (
    <Select
      at={`${p.at}/reopen`}
      label={say("Which name re-opens nominations?")}
      value={String(options.findIndex((option) => option.is_reopen))}
      choices={[{ name: say("No such option") }, ...options].map(({ name = "" }, i) => [
        String(i - 1),
        name,
      ])}
      set={(index) => mark(p, Number(index))}
    />
  );
}
