/** Asks for the rules that connect a ballot's posts, once the candidates make them matter. */
import { copier } from "../address.tsx";
import type { Editor } from "../editor.ts";
import { idOf, Pick, Tick } from "../fields.tsx";
import { MajorityFields } from "../setup/question.tsx";
import { isRanked, leftOutSentence, majorityRule, postsByTicks } from "../setup/sentences.ts";
import { withMethod } from "../setup/sentences.ts";
import { withItem } from "../setup/steps.ts";
import type { ItemOf, Plan, Question, Slate } from "../types.ts";
import { Button, Card, Inset, Note, Paragraphs } from "../ui.tsx";
import { listOf, say } from "../words.ts";

export { PostsDialog } from "./posts.tsx";

type Pair = ItemOf<NonNullable<Plan["slate"]>["pairs"]>;

interface Props {
  readonly editor: Editor;
}

const setRule = (editor: Editor, rule: Slate): void =>
  editor.edit({ slate: { ...editor.draft.slate, ...rule } });
const editPost = (editor: Editor, index: number, changes: Partial<Question>): void =>
  editor.edit({ questions: withItem(editor.draft.questions ?? [], index, changes) });
const postName = ({ draft }: Editor, index: number): string =>
  draft.questions?.[index]?.text || say("Question %u", index + 1);
const postNames = (editor: Editor, indices: readonly number[]): string =>
  listOf(indices.map((index) => `“${postName(editor, index)}”`));

/** Without a ranking, a vote for somebody who has won an earlier post cannot pass to another. */
function WastedVotes({ editor, index }: Props & { index: number }) {
  const { plan } = editor.store.election;
  const q = editor.draft.questions?.[index];
  const rank = () => editPost(editor, index, withMethod("stv"));
  if (!q || isRanked(q) || plan?.slate?.no_vote.includes(index)) return null;
  return (
    <Inset icon="warning" isWarning>
      <p>
        {say("In “%s”, votes for somebody who wins an earlier post are wasted.", q.text ?? "")}{" "}
        {!plan?.weights && say("With a ranking, they go to the voter's next choice.")}
      </p>
      {!plan?.weights && (
        <Button id={`rank-${index}`} look="word" act={rank}>
          {say("Let members rank the candidates")}
        </Button>
      )}
    </Inset>
  );
}

/** The draft is read first, so that an answer shows before the server has it. */
function SamePerson({ editor, pair, index }: Props & { pair: Pair; index: number }) {
  const { names, questions } = pair;
  const answers = editor.draft.slate?.same_person ?? [];
  const own = answers.find((a) => [...a.names].sort().join("\n") === [...names].sort().join("\n"));
  const isSame = own?.is_same ?? (pair.needs_answer ? undefined : pair.is_same);
  const [first = "", second = ""] = names;
  const [here = "", there = ""] = questions.map((i) => postName(editor, i));
  return (
    <Pick
      at={`/slate/same_person/${index}`}
      label={say("Are %s in “%s” and %s in “%s” one person?", first, here, second, there)}
      value={isSame === undefined ? null : isSame ? "yes" : "no"}
      choices={[
        ["yes", say("Yes")],
        ["no", say("No")],
      ]}
      set={(answer) =>
        setRule(editor, {
          same_person: [...answers.filter((a) => a !== own), { names, is_same: answer === "yes" }],
        })
      }
    />
  );
}

function OnePost({ editor }: Props) {
  const { twice = [], pairs = [], left_out: out = [] } = editor.store.election.plan?.slate ?? {};
  const isOne = editor.draft.slate?.one_post;
  const isLeftOut = (i: number, earlier: readonly number[]): boolean =>
    out.some((o) => o.question === i && earlier.includes(o.elected_in));
  const later = new Set(
    twice.flatMap(({ questions }) => questions.slice(1).filter((i) => !isLeftOut(i, questions))),
  );
  if (twice.length + pairs.length === 0 && isOne === undefined) return null;
  return (
    <div class="tight">
      <Pick
        at="/slate/one_post"
        label={say("May one person hold several of these posts?")}
        value={isOne === undefined ? null : isOne ? "one" : "several"}
        choices={[
          ["one", say("No, one post each")],
          ["several", say("Yes")],
        ]}
        set={(answer) => setRule(editor, { one_post: answer === "one" })}
      />
      <Paragraphs
        texts={twice.map((p) => say("%s stands for %s.", p.name, postNames(editor, p.questions)))}
      />
      <Note>
        {say("With one post each, whoever wins a post is not counted for those further down.")}
      </Note>
      {isOne &&
        pairs.map((pair, i) => <SamePerson key={i} editor={editor} pair={pair} index={i} />)}
      <Paragraphs texts={out.map((o) => leftOutSentence(editor.draft, o))} />
      {isOne && [...later].map((i) => <WastedVotes key={i} editor={editor} index={i} />)}
    </div>
  );
}

function Unopposed({ editor }: Props) {
  const posts = editor.store.election.plan?.slate?.unopposed ?? [];
  const rule = editor.draft.slate?.unopposed;
  if (posts.length === 0 && !rule) return null;
  return (
    <div class="tight">
      <Pick
        at="/slate/unopposed"
        label={say("What do your rules say about unopposed candidates?")}
        value={rule}
        choices={[
          ["elected", say("They are elected without a vote")],
          ["vote", say("Members vote on them")],
        ]}
        set={(unopposed) => setRule(editor, { unopposed })}
      />
      {posts.length > 0 && (
        <p>{say("There are no more candidates than seats for %s.", postNames(editor, posts))}</p>
      )}
    </div>
  );
}

/** Every change gives all posts that are won by ticks the same majority, with the same base. */
function Majority({ editor }: Props) {
  const all = editor.draft.questions ?? [];
  const posts = postsByTicks(all);
  const rules = posts.map(majorityRule);
  const isMixed = new Set(rules.map((rule) => JSON.stringify(rule))).size > 1;
  const shared: Question = { kind: "people", ...(isMixed ? {} : rules[0]) };
  const edit = (changes: Partial<Question>): void => {
    const rule: Question = { ...shared, majority_of: shared.majority_of ?? "votes", ...changes };
    editor.edit({ questions: all.map((q) => (posts.includes(q) ? { ...q, ...rule } : q)) });
  };
  if (posts.length < 2) return null;
  return (
    <div class="tight">
      <MajorityFields
        q={shared}
        at="/posts"
        edit={edit}
        label={say("What share does a winner need, in all posts?")}
        isMixed={isMixed}
      />
      {isMixed && (
        <Note>
          {say("The posts now differ. An answer here applies to all that are not ranked.")}
        </Note>
      )}
    </div>
  );
}

/** A post with nominations needs no tick, because its call shows that nobody stands. */
const lacksNames = (q: Question): boolean =>
  q.kind === "people" && !q.post && Boolean(q.text) && !q.options?.some((o) => !o.is_reopen);

export const Rules = ({ editor }: Props) => (
  <Card title={say("Rules for the posts")}>
    <Majority editor={editor} />
    <OnePost editor={editor} />
    <Unopposed editor={editor} />
    {editor.draft.questions?.map(
      (q, i) =>
        lacksNames(q) && (
          <Tick
            key={i}
            at={`/questions/${i}/is_vacant`}
            label={say("Nobody stands for “%s”, so it stays vacant", postName(editor, i))}
            isOn={q.is_vacant ?? false}
            set={(isOn) => editPost(editor, i, { is_vacant: isOn })}
          />
        ),
    )}
    <Tick
      at="/slate/recount"
      label={say("If a winner declines, count again instead of leaving the seat vacant")}
      isOn={editor.draft.slate?.recount ?? false}
      set={(recount) => setRule(editor, { recount })}
    />
    <Declaration editor={editor} />
  </Card>
);

/** Takes the place of the election if there is nothing to vote on. */
export function Declaration({ editor: { store } }: Props) {
  const lines = store.election.plan?.slate?.declaration;
  if (!lines) return null;
  const copy = copier(store, lines.join("\n\n"), say("The announcement is copied."));
  return (
    <Card title={say("No election is needed")}>
      <p>{say("No post is contested. Send your members this declaration.")}</p>
      <div class="pasted" id="declaration">
        <Paragraphs texts={lines} />
      </div>
      <Button id={idOf("/slate")} look="btn go small" icon="copy" act={copy}>
        {say("Copy the declaration")}
      </Button>
    </Card>
  );
}
