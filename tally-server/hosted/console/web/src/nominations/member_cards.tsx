/** The parts of a member's page: the posts, their own nominations, and requests for support. */
import { useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { useAction } from "../hooks.ts";
import { FoldedText } from "../setup/texts.tsx";
import type { Candidacy, ItemOf, NominationPage } from "../types.ts";
import { Button, Card, Chip, Failure, Inset, Note } from "../ui.tsx";
import { count, listOf, say } from "../words.ts";
import { AsOnBallot, signOf, stands, supportersOf } from "./parts.tsx";
import type { Visit } from "./visit.ts";

interface Props {
  readonly visit: Visit;
  /** Opens the form for this post. */
  readonly edit: (post: number) => void;
}

interface RequestProps {
  readonly visit: Visit;
  readonly post: number;
  readonly action: "propose" | "ask";
}

/** Names another member. The page never learns whether the address is on the list. */
function RequestButton({ visit, post, action, look }: RequestProps & { look: string }) {
  const [address, setAddress] = useState<string | null>(null);
  const isProposal = action === "propose";
  const title = isProposal ? say("Propose another member") : say("Ask a member for support");
  const submit = () =>
    visit.act(
      { action, post, address: address ?? "" },
      say("If %s is on the list of members, they will be asked in a few minutes.", address ?? ""),
    );
  return (
    <>
      <Button id={`${action}-${post}`} look={look} act={() => setAddress("")}>
        {title}
      </Button>
      {address !== null && (
        <Dialog
          title={title}
          action={say("Ask them")}
          submit={submit}
          close={() => setAddress(null)}>
          <p>
            {say("They will see that %s is asking.", visit.page.name)}{" "}
            {isProposal && say("They only stand if they agree. You then count as a supporter.")}
          </p>
          <Text
            at="/address"
            label={say("Their email address")}
            mode="email"
            value={address}
            set={setAddress}
          />
          <Note>
            {say(
              "It must be the address that the organiser has. The list is private, so you are " +
                "not told whether it matches. Speak to them too.",
            )}
          </Note>
        </Dialog>
      )}
    </>
  );
}

function Requested({ visit, post, action }: RequestProps) {
  const isProposal = action === "propose";
  const all = visit.page.requests.filter((r) => r.post === post && r.is_proposal === isProposal);
  const list = listOf(all.map(({ address }) => address));
  if (all.length === 0) return null;
  return <Note>{isProposal ? say("You proposed %s.", list) : say("You asked %s.", list)}</Note>;
}

export function PostCard(p: Props & { post: ItemOf<NominationPage["posts"]> }) {
  const { visit, edit } = p;
  const { post, title, seats, description, proposers } = p.post;
  const { run, error } = useAction();
  const isProposed = proposers.length > 0;
  const decline = () => visit.act({ action: "decline", post }, say("You will not stand."));
  return (
    <Card title={title} beside={<Note>{count("%u seat", "%u seats", seats)}</Note>}>
      <FoldedText title={say("About this post")} parts={[description]} />
      {isProposed && (
        <Inset icon="person" isWarning>
          {say("You have been proposed by %s. You only stand if you agree.", listOf(proposers))}
        </Inset>
      )}
      <div class="deeds">
        {!visit.page.own.some((c) => c.post === post) && (
          <Button id={`stand-${post}`} look={isProposed ? "btn go" : "btn"} act={() => edit(post)}>
            {say("Stand for election")}
          </Button>
        )}
        {isProposed ? (
          <Button id={`decline-${post}`} look="word" act={() => run(decline)}>
            {say("No, thank you")}
          </Button>
        ) : (
          <RequestButton visit={visit} post={post} action="propose" look="word" />
        )}
      </div>
      <Requested visit={visit} post={post} action="propose" />
      <Failure error={error} />
    </Card>
  );
}

function WithdrawButton({ visit, c }: { visit: Visit; c: Candidacy }) {
  const [isAsking, setAsking] = useState(false);
  const submit = () => visit.act({ action: "withdraw", post: c.post }, say("You have withdrawn."));
  return (
    <>
      <Button id={`withdraw-${c.post}`} look="word bad" act={() => setAsking(true)}>
        {say("Withdraw my nomination")}
      </Button>
      {isAsking && (
        <Dialog
          title={say("Withdraw your nomination?")}
          action={say("Withdraw my nomination")}
          isDangerous
          submit={submit}
          close={() => setAsking(false)}>
          <p>
            {say("You will not be on the ballot.")}{" "}
            {c.post !== 0 && say("You can stand again until the deadline.")}
          </p>
        </Dialog>
      )}
    </>
  );
}

export function OwnNomination({ visit, edit, c }: Props & { c: Candidacy }) {
  const { call, election } = visit.page;
  const sign = signOf(c, call?.supporters ?? 0, say("Waiting for the organiser"));
  const option = (c.state === "accepted" && c.ballot) || c;
  const isEdited = (["name", "statement", "picture"] as const).some((k) => option[k] !== c[k]);
  const needsSupport = c.state === "waiting" && c.lacks.includes("supporters");
  const change = c.statement ? say("Edit") : say("Write my statement");
  return (
    <Card>
      <div class="tight">
        <h2>{say("Your nomination: %s", c.title)}</h2>
        <Chip sign={sign} />
      </div>
      {isEdited && <Inset icon="pen">{say("The ballot differs from what you sent.")}</Inset>}
      {c.reason && <Inset icon="info">{say("The organiser's reason: %s", c.reason)}</Inset>}
      {c.state === "waiting" && c.ballot && (
        <p>{say("Your changes go on the ballot when the organiser accepts them.")}</p>
      )}
      {stands(c) && c.lacks.includes("length") && <p>{say("The statement is too long.")}</p>}
      {stands(c) && <AsOnBallot option={option} tag={election.language} />}
      {stands(c) && c.supporters.length > 0 && <p>{supportersOf(c)}</p>}
      {needsSupport && <Requested visit={visit} post={c.post} action="ask" />}
      {c.may_edit && (
        <div class="deeds">
          {needsSupport && <RequestButton visit={visit} post={c.post} action="ask" look="btn go" />}
          <Button id={`edit-${c.post}`} icon="pen" act={() => edit(c.post)}>
            {stands(c) ? change : say("Stand again")}
          </Button>
          {stands(c) && <WithdrawButton visit={visit} c={c} />}
        </div>
      )}
    </Card>
  );
}

function Other({ visit, other }: { visit: Visit; other: ItemOf<NominationPage["others"]> }) {
  const { id, name, title, support } = other;
  const { run, error } = useAction();
  const button = (action: "support" | "refuse-support", look: string, text: string, done: string) =>
    visit.page.call?.is_open && (
      <Button
        id={`${action}-${id}`}
        look={look}
        label={`${text}: ${name}`}
        act={() => run(() => visit.act({ action, nomination: id }, done))}>
        {text}
      </Button>
    );
  const refusal = support === "given" ? say("Take my support back") : say("No, thank you");
  const look = support === "asked" ? "btn go" : "btn small";
  return (
    <li class="wrap">
      <p class="grow">
        <bdi class="block strong">{name}</bdi> <span class="soft">{title}</span>
      </p>
      {support === "given" && <Chip sign={["yes", "tick", say("Has your support")]} />}
      <div class="deeds">
        {support !== "given" &&
          button("support", look, say("Give my support"), say("You support %s.", name))}
        {support !== "none" &&
          button("refuse-support", "word", refusal, say("You are not supporting %s.", name))}
      </div>
      <Failure error={error} />
    </li>
  );
}

/** Either the candidates who are waiting for this member's answer, or the rest. */
export function OtherCandidates({ visit, areAsking }: { visit: Visit; areAsking: boolean }) {
  const { others, call } = visit.page;
  const shown = others.filter(
    ({ support }) => (support === "asked") === areAsking && (call?.is_open || support === "given"),
  );
  if (shown.length === 0) return null;
  return (
    <Card title={areAsking ? say("You are asked for your support") : say("Support a nomination")}>
      <p class="lead soft">
        {say("Support helps somebody onto the ballot. It is not a vote. They will see your name.")}
      </p>
      <ul class="rows">
        {shown.map((other) => (
          <Other key={other.id} visit={visit} other={other} />
        ))}
      </ul>
    </Card>
  );
}
