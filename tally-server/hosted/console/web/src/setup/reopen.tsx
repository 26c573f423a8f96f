/** Marks the option that re-opens nominations, and notices a name that seems meant as one. */
import { focusField, idOf, Select, Tick } from "../fields.tsx";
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

/** Below the names: what the marked option does, or an offer to mark one. */
function MarkNotice(p: QuestionProps) {
  const { options = [] } = p.q;
  const index = options.findIndex(({ name = "" }) => PHRASES.some((s) => s.test(name.trim())));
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
