/** The first page of a running election: the turnout, and whoever is being waited for. */
import { linkTo } from "../frame.tsx";
import { Icon } from "../icons.tsx";
import type { Shape } from "../icons.tsx";
import type { Store } from "../store.ts";
import type { Election } from "../types.ts";
import { Card, Chip, Inset, Note } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, momentOf, number, percent, say } from "../words.ts";
import { awaitsKeyHolders, KeyHolders, SignIn } from "./cards.tsx";
import { Chart } from "./chart.tsx";
import { countsRemoved } from "./member_orders.tsx";
import { isClosed, PaperCard } from "./paper.tsx";

function Turnout({ election }: { election: Election }) {
  const { members = 0, ballots = 0 } = election;
  const { quorum: signed, papers_waiting: papers = 0 } = election.state?.schedule ?? {};
  // Before format 5, the quorum of a ranked question is only in the draft.
  const quorum = signed || (election.form ? 0 : (election.draft.quorum ?? 0));
  const needsWeights = !election.form && election.draft.quorum_weight_share;
  const missing = quorum - ballots;
  const minimum = election.plan?.minimum ?? 0;
  const mail = election.state?.mail ?? {};
  const offRoll = countsRemoved(election) ? 0 : (mail["removed"] ?? 0);
  const added = Object.values(mail).reduce((a, b) => a + b, -members - offRoll);
  const more = missing - papers;
  const short =
    more > 0
      ? count("%u more needed for the quorum", "%u more needed for the quorum", more)
      : say("The quorum depends on the untyped papers");
  const sign: Sign =
    missing > 0 ? ["wait", "clock", short] : ["yes", "tick", say("Quorum reached")];
  return (
    <Card>
      <div class="line wrap">
        <h2 class="figure grow" id="turnout">
          {number(ballots)}{" "}
          <small>
            {say("of %u have voted", members)} · {percent(ballots, members)}
          </small>
        </h2>
        {quorum > 0 && (missing > 0 || !needsWeights) && <Chip sign={sign} />}
      </div>
      <Chart election={election} quorum={quorum} />
      {ballots < minimum && quorum < minimum && (
        <Inset icon="warning" isWarning>
          {say("If fewer than %u members vote, there is no result.", minimum)}
        </Inset>
      )}
      {papers > 0 && <Note>{say("Paper ballots still to be typed: %u", papers)}</Note>}
      {needsWeights && <Note>{say("The quorum by weight is checked at the count.")}</Note>}
      {added > 0 && (
        <Note>
          {count(
            "%u added member joins the total when their link goes out.",
            "%u added members join the total when their links go out.",
            added,
          )}
        </Note>
      )}
    </Card>
  );
}

/** One line from each of the other pages, as a link to it. */
function Glance({ election: { id, zone, state = {} } }: { election: Election }) {
  const { mail = {}, paper, next_reminder: reminder, backup } = state;
  const [sent, waiting] = [(mail["sent"] ?? 0) + (mail["replaced"] ?? 0), mail["waiting"] ?? 0];
  const row = (page: string, icon: Shape, title: string, text: string) => (
    <a href={linkTo(id, page)}>
      <Icon shape={icon} />
      <span class="grow">
        <b class="block">{title}</b> <span class="note">{text}</span>
      </span>
      <Icon shape="next" />
    </a>
  );
  const links =
    waiting > 0
      ? count("%u link is still to go out", "%u links are still to go out", waiting)
      : count("%u link sent by email", "%u links sent by email", sent);
  const papers = count("%u envelope received", "%u envelopes received", paper?.received ?? 0);
  return (
    <Card>
      <div class="rows bare glance">
        {row("members", "people", say("Members"), links)}
        {paper && row("paper", "mail", say("Paper ballots"), papers)}
        {reminder && row("members", "clock", say("Next reminder"), momentOf(reminder, zone))}
        {backup
          ? row("manage", "server", say("Backup"), momentOf(backup, zone))
          : row("manage", "warning", say("Backup"), say("There is no copy yet"))}
      </div>
    </Card>
  );
}

export function Overview({ store }: { store: Store }) {
  const { election } = store;
  const hasOpened = election.phase === "open" || isClosed(election);
  return (
    <div class="split">
      <div class="stack">
        {election.stage === "typing" && <PaperCard store={store} />}
        {(!hasOpened || awaitsKeyHolders(election)) && <KeyHolders store={store} />}
        {hasOpened && <Turnout election={election} />}
      </div>
      <div class="stack">
        <SignIn store={store} />
        <Glance election={election} />
      </div>
    </div>
  );
}
