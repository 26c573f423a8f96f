/** All that a teller sees of an election. */
import { Head, Notices, Page, titleOf } from "../frame.tsx";
import type { Store } from "../store.ts";
import { Alert, Chip, electionSign, isOver, Note } from "../ui.tsx";
import { listOf, say } from "../words.ts";
import { isClosed, PaperCard } from "./paper.tsx";

export function TellerPage({ store }: { store: Store }) {
  const { election } = store;
  const task = election.state?.paper?.link
    ? say("You are a teller. Check the envelopes in, and then type the papers.")
    : isOver(election.phase) || isClosed(election)
      ? say("The time for typing is over.")
      : say("You are a teller. You can check envelopes in once voting has opened.");
  return (
    <Page screen="teller" title={titleOf(election)} crumb={election.title}>
      <Head title={titleOf(election)} chip={<Chip sign={electionSign(election)} />} line={task} />
      {election.problems.map(({ code, what, next }) => (
        <Alert key={code} what={what} next={next} />
      ))}
      <PaperCard store={store} />
      <Note>
        {say(
          "If you need more time, or checked in the wrong member, tell an organiser: %s",
          listOf(election.organisers),
        )}
      </Note>
      <Notices store={store} />
    </Page>
  );
}
