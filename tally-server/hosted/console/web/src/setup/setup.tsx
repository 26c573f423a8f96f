/** The setup wizard for a draft election: its steps, navigation, and whether the draft is saved. */
import { useEffect, useState } from "preact/hooks";
import { Downloaded } from "../downloaded.tsx";
import type { Editor } from "../editor.ts";
import { focusField, Problems } from "../fields.tsx";
import { go, Head, linkTo, Notices, Page, useServer } from "../frame.tsx";
import { Icon } from "../icons.tsx";
import { isObstacle } from "../start_questions.tsx";
import type { Draft, Language, Problem, Question } from "../types.ts";
import { Button } from "../ui.tsx";
import { language, OWN_ZONE, say } from "../words.ts";
import { Access } from "./access.tsx";
import { Ballot } from "./ballot.tsx";
import { Conflict } from "./conflict.tsx";
import { KeyAndDates } from "./key.tsx";
import { Members } from "./members.tsx";
import { UNDECIDED } from "./question.tsx";
import { newQuestion } from "./questions.tsx";
import { Review, StartDialog } from "./review.tsx";
import { stepName, stepOf, STEPS } from "./steps.ts";
import type { Step } from "./steps.ts";

function problemsOf({ error, store }: Editor): Problem[] {
  const refusal = error
    ? [{ ...error, what: `${say("The draft is not saved.")} ${error.what}`, blocks: true }]
    : [];
  return [...refusal, ...store.election.problems];
}

/** The problems that block this step. At the review step, those of all steps count. */
const obstacles = (editor: Editor, step: Step): Problem[] =>
  problemsOf(editor).filter((p) => isObstacle(p) && (step === "review" || stepOf(p) === step));

/** The step for nominations appears only in drafts that use it. */
function stepsOf({ draft, store }: Editor, current: Step): Step[] {
  const isUsed =
    store.election.nominations !== undefined ||
    draft.questions?.some((q) => q.kind === "people" && q.post);
  return STEPS.filter((step) => step !== "nominations" || step === current || isUsed);
}

function neighbour(editor: Editor, step: Step, offset: number): Step | undefined {
  const steps = stepsOf(editor, step);
  return steps[steps.indexOf(step) + offset];
}

const StepBar = ({ editor, step }: { editor: Editor; step: Step }) => (
  <nav class="steps" aria-label={say("Steps")}>
    {stepsOf(editor, step).map((other, i) => {
      const isDone = other !== "review" && other !== step && obstacles(editor, other).length === 0;
      return (
        <a
          key={other}
          id={`step-${other}`}
          href={linkTo(editor.store.election.id, other)}
          class={isDone ? "done" : ""}
          aria-current={other === step ? "step" : undefined}>
          {isDone ? <Icon shape="tick" /> : `${i + 1}. `}
          <span>{stepName(other)}</span>
        </a>
      );
    })}
  </nav>
);

function Saving({ editor }: { editor: Editor }) {
  const isStuck = !editor.isSaved && (editor.error !== null || editor.conflicts.length > 0);
  const text = editor.isSaved ? say("Draft saved") : say("Saving…");
  return (
    <span id="saving" class={isStuck ? "line note bad" : "line note"}>
      <Icon shape={isStuck ? "warning" : editor.isSaved ? "tick" : "clock"} />
      {isStuck ? say("Not saved yet") : text}
    </span>
  );
}

/** Away from its field, a mistake must say which question it is in. */
function placeOf({ code, field = "" }: Problem): string {
  const index = /^\/questions\/(\d+)/.exec(field)?.[1];
  return index && code !== "vacant" ? ` (${say("Question %u", Number(index) + 1)})` : "";
}

const ProblemList = (p: { problems: readonly Problem[]; show: (problem: Problem) => void }) => (
  <div class="alert" id="problems" role="alert">
    <Icon shape="warning" />
    <ul class="grow tight">
      {p.problems.map((problem, i) => (
        <li key={i}>
          <Button look="link" act={() => p.show(problem)}>
            {problem.what}
          </Button>{" "}
          {problem.next}
          {placeOf(problem)}
        </li>
      ))}
    </ul>
  </div>
);

const headingOf = (step: Step): { title: string; line: string } =>
  ({
    ballot: {
      title: say("What will members vote on?"),
      line: say("The phone shows what members will see."),
    },
    members: { title: say("Who may vote?"), line: say("Adding the list emails nobody.") },
    nominations: { title: say("Who will stand?"), line: say("You decide who goes on the ballot.") },
    key: {
      title: say("Key and dates"),
      line: say("Decide who can unlock the ballots, and when members vote."),
    },
    review: {
      title: say("Check it once, then start"),
      line: say("No voting link has been sent yet."),
    },
  })[step];

const nextLabel = (following = ""): string =>
  ({
    members: say("Next: members"),
    nominations: say("Next: nominations"),
    key: say("Next: key and dates"),
    review: say("Next: review"),
  })[following] ?? say("Start the election");

const USES_US_LETTER = OWN_ZONE.startsWith("America/") && /-(US|CA|MX)$/.test(navigator.language);

/** Stored drafts may have a motion with the hidden options of the question that it once was. */
const hasHiddenOptions = (q: Question): boolean =>
  q.kind === "motion" && !q.post && Boolean(q.options?.length);

/** Drafts with `ballot_checks` left out what the organiser had yet to answer. */
const lacksMajority = (q: Question): boolean =>
  q.kind === "motion" && (q.majority === undefined || q.majority_of === undefined);

/** Fills the draft with defaults that the browser knows. Each can be changed in its step. */
function useDefaults(editor: Editor): void {
  const { address } = useServer();
  useEffect(() => {
    const { draft } = editor;
    // eslint-disable-next-line @typescript-eslint/no-deprecated -- stored drafts have this key
    const leftMajorityOpen = draft.ballot_checks;
    const questions = (draft.questions ?? [])
      .map((q) => (leftMajorityOpen && lacksMajority(q) ? { ...UNDECIDED, ...q } : q))
      .map((q) => (hasHiddenOptions(q) ? { ...q, options: [] } : q));
    const missing: Draft = {
      ...(draft.language ? {} : { language: language.page as Language }),
      ...(draft.slate ? {} : { slate: {} }),
      ...(questions.some((q, i) => q !== draft.questions?.[i]) ? { questions } : {}),
      ...(draft.page_size || !USES_US_LETTER ? {} : { page_size: "letter" }),
      ...(draft.zone ? {} : { zone: OWN_ZONE }),
      ...(draft.contact === undefined ? { contact: address } : {}),
      ...(draft.questions?.length ? {} : { questions: [newQuestion()] }),
    };
    if (Object.keys(missing).length > 0) editor.edit(missing);
  }, []);
}

/** Handles the Next button, and jumping to a field that has a problem. Missing values are shown as
 * errors only after the first attempt to go on. */
function useProgress(editor: Editor, step: Step) {
  const [tried, setTried] = useState<readonly Step[]>([]);
  const [wanted, setWanted] = useState<{ step: Step; field: string } | null>(null);
  const [isStarting, setStarting] = useState(false);
  const linkOf = (to: Step): string => linkTo(editor.store.election.id, to);
  useEffect(() => {
    if (wanted?.step !== step) return;
    focusField(wanted.field);
    setWanted(null);
  }, [wanted, step]);
  const show = (problem: Problem): void => {
    setTried((old) => [...old, stepOf(problem)]);
    setWanted({ step: stepOf(problem), field: problem.field ?? "" });
    go(linkOf(stepOf(problem)));
  };
  const next = async (): Promise<void> => {
    const isSaved = await editor.save();
    const refused = document.querySelector<HTMLElement>("[data-refused]");
    // The other steps can be prepared while nominations come in.
    const isWaiting = step === "nominations" && editor.store.election.nominations !== undefined;
    const [first] = isWaiting ? [] : obstacles(editor, step);
    const following = neighbour(editor, step, 1);
    if (refused) refused.focus();
    else if (first && stepOf(first) === step && first.field) show(first);
    else if (first || !isSaved) {
      setTried((old) => [...old, step]);
      document.querySelector("h1")?.focus();
    } else if (following) go(linkOf(following));
    else setStarting(true);
  };
  const before = neighbour(editor, step, -1);
  const back = before ? linkOf(before) : "#/";
  return { hasTried: tried.includes(step), show, next, back, isStarting, setStarting };
}

export function Setup({ editor, page }: { editor: Editor; page: string }) {
  const [first] = useState<Step>(editor.store.election.nominations ? "nominations" : "ballot");
  const step = STEPS.find((name) => name === page) ?? first;
  const { hasTried, show, next, back, isStarting, setStarting } = useProgress(editor, step);
  useDefaults(editor);
  const { election } = editor.store;
  const all = problemsOf(editor);
  const atFields = hasTried ? all : all.filter((p) => p.code !== "missing");
  const listed = step === "review" ? all : all.filter((p) => hasTried && stepOf(p) === step);
  const unsaved = step !== "review" && editor.error ? all.slice(0, 1) : [];
  const shown = [...new Set([...unsaved, ...listed])];
  const foot = (
    <footer class="foot">
      <a id="back" class="btn" href={back}>
        {say("Back")}
      </a>
      <Button id="next" look="btn go" act={next}>
        {nextLabel(neighbour(editor, step, 1))}
      </Button>
    </footer>
  );
  return (
    <Page
      screen={step}
      title={stepName(step)}
      crumb={(election.form ? election : editor.draft).title ?? ""}
      status={<Saving editor={editor} />}
      above={<StepBar editor={editor} step={step} />}
      below={foot}>
      <Head {...headingOf(step)} {...(step === "ballot" && election.form && { line: "" })} />
      <Conflict editor={editor} />
      {shown.length > 0 && <ProblemList problems={shown} show={show} />}
      <Problems.Provider value={atFields}>
        {election.plan?.slate?.declaration && step === "review" && (
          <Downloaded from="slate" draw={(slate) => <slate.Declaration editor={editor} />} />
        )}
        {step === "ballot" && <Ballot editor={editor} />}
        {step === "members" && <Access editor={editor} />}
        {step === "members" && <Members store={editor.store} />}
        {step === "nominations" && (
          <Downloaded from="nominations" draw={(own) => <own.NominationsStep editor={editor} />} />
        )}
        {step === "key" && <KeyAndDates editor={editor} />}
        {step === "review" && <Review editor={editor} />}
      </Problems.Provider>
      {isStarting && <StartDialog editor={editor} close={() => setStarting(false)} />}
      <Notices store={editor.store} />
    </Page>
  );
}
