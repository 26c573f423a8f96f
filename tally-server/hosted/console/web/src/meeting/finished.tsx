/** A meeting that has ended: its minutes, its results and their permanent page. */
import { Head, Notices, Page } from "../frame.tsx";
import { useAction } from "../hooks.ts";
import { Button, Card, Chip, Failure, Note } from "../ui.tsx";
import { dateOf, say } from "../words.ts";
import { ConfirmDialog } from "./dialogs.tsx";
import { listed } from "./orders.ts";
import type { ScreenProps } from "./orders.ts";
import { Figures } from "./result.tsx";

function Minutes({ store, show }: ScreenProps) {
  const { deletes, downloads, zone } = store.election;
  const { run, error } = useAction();
  const erase = (): void =>
    show((p) => (
      <ConfirmDialog
        {...p}
        isDangerous
        title={say("Delete the minutes and the member list now?")}
        text={say("This cannot be undone.")}
        action={say("Delete")}
        order={{ order: "delete" }}
      />
    ));
  if (!downloads?.includes("minutes.txt"))
    return <Note>{say("The minutes and the member list have been deleted.")}</Note>;
  return (
    <>
      <div class="line wrap">
        <Button
          id="minutes"
          look="btn go"
          icon="download"
          act={() => run(() => store.download("minutes.pdf"))}>
          {say("Minutes to sign")}
        </Button>
        <Button look="word" act={() => run(() => store.download("minutes.txt"))}>
          {say("As text, to edit")}
        </Button>
      </div>
      <Failure error={error} />
      {deletes && (
        <Note>
          {say(
            "The member list is deleted on %s. The minutes name members too, and " +
              "stay until you delete them.",
            dateOf(deletes, zone),
          )}
        </Note>
      )}
      <Button look="word" id="delete" act={erase}>
        {say("Delete them now")}
      </Button>
    </>
  );
}

export function Finished({ store, show }: ScreenProps) {
  const { title, origin, meeting } = store.election;
  return (
    <Page screen="minutes" title={title} crumb={title}>
      <Head title={title} chip={<Chip sign={["yes", "tick", say("The meeting has ended")]} />} />
      <div class="two apart">
        <Card title={say("Minutes")}>
          <Minutes store={store} show={show} />
        </Card>
        <Card title={say("Results for all members")}>
          <p>
            {say(
              "This page stays online. Anybody can check each secret ballot there. " +
                "It names no voters.",
            )}
          </p>
          <a id="result-page" href={`${origin}/result/`} target="_blank" rel="noreferrer">
            {origin}/result/
          </a>
        </Card>
      </div>
      {listed(meeting, true).map(
        (q) =>
          q.state === "done" && (
            <Card key={q.number} title={q.title || q.text}>
              <p class={q.is_in_doubt ? "inset doubt" : "strong"}>{q.outcome}</p>
              <Figures question={q} />
            </Card>
          ),
      )}
      <Notices store={store} />
    </Page>
  );
}
