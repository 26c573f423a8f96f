/** The organiser's elections, each with its most urgent problem. */
import { useState } from "preact/hooks";
import { call } from "./api.ts";
import { CopyDialog } from "./copy.tsx";
import { go, Head, linkTo, Page, titleOf, useServer } from "./frame.tsx";
import { useAction, useLoaded, usePolling } from "./hooks.ts";
import { Icon } from "./icons.tsx";
import { stepOf } from "./setup/steps.ts";
import type { ElectionList, NewElection, Summary } from "./types.ts";
import { Button, Card, Chip, Failure, isOver, Meter, electionSign } from "./ui.tsx";
import type { Sign } from "./ui.tsx";
import { count, dateOf, DAY, language, momentOf, now, percent, say } from "./words.ts";

const POLL_MS = 15_000;
/** How long before a draft's automatic deletion the list warns of it. */
const WARNING_DAYS = 90;

/** Creates a draft election and opens it. */
export async function create(request: NewElection): Promise<void> {
  go(linkTo((await call<Summary>("POST", "/elections", request)).id));
}

function when({ phase, opens, closes, changed, deletes, zone }: Summary): string {
  if (phase === "draft" && deletes && deletes < now() + WARNING_DAYS * DAY)
    return say("This draft will be deleted on %s, unless you change it.", dateOf(deletes));
  if (phase === "draft" || phase === "cancelled" || !closes)
    return changed ? say("Last changed on %s", dateOf(changed)) : "";
  if (opens && opens > now()) return say("Opens on %s", momentOf(opens, zone));
  if (closes > now() && !isOver(phase)) return say("Closes on %s", momentOf(closes, zone));
  return say("Closed on %s", dateOf(Math.min(closes, now()), zone));
}

function signOf(election: Summary): Sign {
  const { kind, phase } = election;
  if (kind === "meeting" && phase === "open") return ["open", "people", say("In session")];
  if (kind === "meeting" && phase === "ready") return ["blue", "clock", say("Not begun yet")];
  return electionSign(election);
}

function Figures({ election: { members = 0, ballots = 0, phase, kind } }: { election: Summary }) {
  if (kind === "meeting" || (ballots === 0 && phase !== "open"))
    return (
      <p class="note">
        {members ? count("%u member", "%u members", members) : say("No members yet")}
      </p>
    );
  return (
    <div class="tight note">
      <p class="line">
        <span class="grow">{say("%u of %u voted", ballots, members)}</span>
        {percent(ballots, members)}
      </p>
      <Meter part={ballots} whole={members} look={phase === "open" ? "" : "pale"} />
    </div>
  );
}

function NextStep({ election: e }: { election: Summary }) {
  const isDraft = e.phase === "draft";
  if (e.problem)
    return (
      <a
        class={isDraft ? "todo" : "todo warn"}
        href={linkTo(e.id, isDraft ? stepOf(e.problem) : "")}>
        <Icon shape={isDraft ? "pen" : "warning"} />
        <span>
          {e.problem.what} <b>{isDraft ? say("Continue") : say("See what to do")}</b>
        </span>
      </a>
    );
  if (e.role) return <p class="note">{say("You are a teller.")}</p>;
  if (isDraft) return <p class="note">{say("It is ready to start.")}</p>;
  if (e.is_deleted) return <p class="note">{say("The member list has been deleted.")}</p>;
  return (
    <p class="note">
      {e.deletes ? say("The member list will be deleted on %s.", dateOf(e.deletes, e.zone)) : ""}
    </p>
  );
}

const Rows = (p: { elections: readonly Summary[]; copy: ((e: Summary) => unknown) | null }) => (
  <ul class="card list">
    {p.elections.map((e) => (
      <li key={e.id}>
        <div>
          <a class="title" id={`election-${e.id}`} href={linkTo(e.id)}>
            {titleOf(e)}
          </a>
          <p class="note">{when(e)}</p>
        </div>
        <Chip sign={signOf(e)} />
        <Figures election={e} />
        <NextStep election={e} />
        {p.copy && !e.role && (
          <Button
            look="word"
            icon="copy"
            id={`copy-${e.id}`}
            label={say("Copy %s", titleOf(e))}
            act={() => p.copy?.(e)}>
            {say("Copy")}
          </Button>
        )}
      </li>
    ))}
  </ul>
);

export function List() {
  const server = useServer();
  const [pollCount, setPollCount] = useState(0);
  const [toCopy, setToCopy] = useState<Summary | null>(null);
  const { run, isBusy, error } = useAction();
  const list = useLoaded(
    () => call<ElectionList>("GET", "/elections"),
    [pollCount, language.page],
  );
  usePolling(() => list.value && setPollCount((n) => n + 1), POLL_MS);
  const all = list.value?.elections ?? [];
  const current = all.filter((e) => !isOver(e.phase));
  const finished = all.filter((e) => isOver(e.phase));
  const copy = server.may_create
    ? (e: Summary) =>
        e.kind === "meeting" ? run(() => create({ kind: e.kind, copy_of: e.id })) : setToCopy(e)
    : null;
  const newButton = (kind: Summary["kind"], label: string, hint: string) => (
    <Button
      id={`new-${kind}`}
      look={kind === "election" ? "btn go new" : "btn new"}
      icon={kind === "election" ? "plus" : "people"}
      isDimmed={isBusy}
      act={() => run(() => create({ kind }))}>
      <span>
        {label} <small>{hint}</small>
      </span>
    </Button>
  );
  return (
    <Page screen="list" title={say("Your elections")}>
      <Head title={say("Your elections")} line={server.address}>
        {server.may_create && (
          <>
            {newButton("election", say("New election"), say("Vote from home, over several days"))}
            {newButton("meeting", say("New meeting"), say("Chair the votes of one evening"))}
          </>
        )}
      </Head>
      <Failure error={error ?? list.error} />
      {list.value && all.length === 0 && (
        <Card title={say("You have no elections yet")}>
          <p>
            {say(
              "You need the questions and a list of the members' email addresses. " +
                "Nothing is sent until you press Start.",
            )}
          </p>
        </Card>
      )}
      {current.length > 0 && <Rows elections={current} copy={copy} />}
      {finished.length > 0 && <h2>{say("Finished elections")}</h2>}
      {finished.length > 0 && <Rows elections={finished} copy={copy} />}
      {toCopy && <CopyDialog of={toCopy} close={() => setToCopy(null)} />}
    </Page>
  );
}
