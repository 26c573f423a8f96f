/** A running election's ballot with its corrections, and the announcement that identifies it. */
import { useState } from "preact/hooks";
import { Address, copier } from "../address.tsx";
import { OrderDialog } from "../dialog.tsx";
import { Select, Text } from "../fields.tsx";
import { held } from "../held_pictures.ts";
import { Portrait } from "../nominations/parts.tsx";
import { Redlined } from "../redlined.tsx";
import { mistake } from "../refusal.ts";
import { optionNames, ruleSentences, slateSentences } from "../setup/sentences.ts";
import { FoldedText, SHORT_TEXT, signedQuestions } from "../setup/texts.tsx";
import type { Store } from "../store.ts";
import { LINE_BYTES } from "../text_limit.ts";
import type { Question } from "../types.ts";
import { Button, Card, Inset, Note } from "../ui.tsx";
import { count, listOf, momentOf, say, zoneName } from "../words.ts";
import { Approval } from "./orders.tsx";
import type { OrderProps } from "./orders.tsx";

function SignedOptions(p: { store: Store; q: Question | undefined; names: readonly string[] }) {
  const options = p.q?.kind === "motion" ? [] : (p.q?.options ?? []);
  const hasPhotographs = options.some(({ picture }) => picture);
  for (const { picture } of options) held.urlOf(p.store.path, picture);
  return (
    <ul class="rows signed">
      {p.names.map((signed, i) => {
        const name = (p.q && optionNames(p.q)[i]) ?? signed;
        const { statement, link, picture, is_reopen } = options[i] ?? {};
        const text = [statement, link].filter(Boolean).join("\n");
        return (
          <li key={i}>
            {hasPhotographs && !is_reopen && <Portrait hash={picture} />}
            <div class="grow">
              <bdi class="strong">{name}</bdi>
              {text.length > SHORT_TEXT ? (
                <FoldedText title={say("Statement of %s", name)} parts={[text]} />
              ) : (
                text && <Redlined text={text} />
              )}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

const Rules = ({ q }: { q: Question }) => (
  <div class="lead">
    <Note>{ruleSentences(q).join(" ")}</Note>
    <FoldedText title={say("Full text")} parts={[q.description, q.link]} />
  </div>
);

const correctionEffect = (): string =>
  say(
    "The original text stays. Your correction appears on the ballot and with the result, " +
      "and members get it by email.",
  );

export function SignedBallot({ store, correct }: { store: Store; correct: () => void }) {
  const { ballot = [], draft, form, plan, state, phase, stage } = store.election;
  const { description, slate } = form ? {} : draft;
  const questions = signedQuestions(store.election);
  const cards = (
    <div class="stack">
      {description && (
        <Card>
          <FoldedText title={say("Introduction")} parts={[description]} />
        </Card>
      )}
      {ballot.map(({ text, options }, i) => (
        <Card key={i} title={text}>
          {questions[i] && <Rules q={questions[i]} />}
          <SignedOptions store={store} q={questions[i]} names={options} />
          {state?.corrections
            ?.filter(({ question }) => question === i)
            .map((c, k) => (
              <Inset key={k} icon="info" isWarning>
                {say('Correction about "%s": %s', options[c.option ?? -1] ?? text, c.text)}
              </Inset>
            ))}
        </Card>
      ))}
      {plan?.uncontested?.map(({ text, options, note }, i) => (
        <Card key={`post-${i}`} title={text}>
          {options.length > 0 && <b>{listOf(options)}</b>}
          <Note>{note}</Note>
        </Card>
      ))}
      {slate && <Note>{slateSentences(slate).join(" ")}</Note>}
    </div>
  );
  return (
    <div class="split">
      {cards}
      {phase === "open" && stage !== "typing" && (
        <Card look="sticky" title={say("If plans change")}>
          <Button id="correct-ballot" look="btn small" act={correct}>
            {say("Publish a correction")}
          </Button>
          <Note>{correctionEffect()}</Note>
        </Card>
      )}
    </div>
  );
}

export function CorrectDialog(p: OrderProps) {
  const { election } = p.store;
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState("");
  const places = (election.ballot ?? []).flatMap((contest, q) => [
    [String(q), contest.text] as const,
    ...contest.options.map((name, o) => [`${q} ${o}`, `${name} (${contest.text})`] as const),
  ]);
  const order = () => {
    if (chosen === "") throw mistake("/option", say("Choose where the correction is shown."));
    const [question, option] = chosen.split(" ").map(Number);
    const line = text.normalize().replace(/\s+/g, " ").trim();
    return { order: "correct", question, option, text: line };
  };
  const action = say("Publish a correction");
  return (
    <OrderDialog {...p} title={action} action={action} order={order}>
      <Select
        at="/option"
        label={say("Show it next to")}
        value={chosen}
        choices={places}
        set={setChosen}
      />
      <Text
        at="/text"
        label={say("What is wrong, and what is right? Write one paragraph.")}
        rows={3}
        maxBytes={LINE_BYTES}
        value={text}
        set={setText}
      />
      <p>
        {correctionEffect()} <b>{say("Members who have voted cannot vote again.")}</b>{" "}
        {say("This cannot be undone.")}
      </p>
      <Approval election={election} />
    </OrderDialog>
  );
}

export function Announcement({ store }: { store: Store }) {
  const { title, origin, closes, zone, members = 0, state, sign_in: signIn } = store.election;
  if (!state?.fingerprint || !state.words) return null;
  const words = state.words.replace(/ +/g, " ");
  const lines = [
    title,
    closes ? say("Voting closes on %s.", `${momentOf(closes, zone)} (${zoneName(zone)})`) : "",
    count("%u member can vote at %s", "%u members can vote at %s", members, signIn?.url ?? origin),
    say("Vote only if the voting page shows these six words: %s", words),
    say("Fingerprint: %s", state.fingerprint.replace(/.{4}\B/g, "$& ")),
  ].filter(Boolean);
  const copy = copier(store, lines.join("\n\n"), say("The announcement is copied."));
  return (
    <Card title={say("Announce the election")}>
      <Address id="voting-address" url={origin} />
      <Note>
        {say(
          "Put this on your noticeboard or website, so that members can check that they all " +
            "vote in the same election.",
        )}
      </Note>
      <div class="pasted" id="announcement">
        {lines.map((line, i) => (
          <p key={i} dir="auto">
            {line.split(words).map((part, k) => [k > 0 && <b>{words}</b>, part])}
          </p>
        ))}
      </div>
      <Button id="copy-announcement" look="btn go small" icon="copy" act={copy}>
        {say("Copy the announcement")}
      </Button>
    </Card>
  );
}
