/** One line of a post in the console: a nomination, a typed candidate or a proposal. */
import { useEffect, useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import type { Editor } from "../editor.ts";
import { Text } from "../fields.tsx";
import { held } from "../held_pictures.ts";
import { useAction } from "../hooks.ts";
import { LINE_BYTES } from "../text_limit.ts";
import type { Candidacy, ItemOf, Nominations, Option, Order, Pictures } from "../types.ts";
import { Button, Chip, Failure, Note } from "../ui.tsx";
import type { Parent, Sign } from "../ui.tsx";
import { count, listOf, say } from "../words.ts";
import { give } from "./order.ts";
import { holdAll, Portrait, signOf, stands, supportersOf, Terms } from "./parts.tsx";

type Decision = NonNullable<Order["decision"]>;
/** The indices of a question and of one of its options. */
type Place = readonly [number, number];

interface Props {
  readonly editor: Editor;
  readonly c: Candidacy;
}

interface RowProps extends Parent {
  readonly name: string;
  readonly note: string;
  readonly picture?: string | undefined;
  readonly sign: Sign;
  readonly id?: string;
}

const Row = (p: RowProps) => (
  <li id={p.id} tabIndex={-1}>
    <Portrait hash={p.picture} />
    <div class="line wrap">
      <div class="grow">
        <h3>
          <bdi>{p.name}</bdi>
        </h3>
        <p class="note host">{p.note}</p>
      </div>
      <Chip sign={p.sign} />
    </div>
    {p.children && <div class="tight">{p.children}</div>}
  </li>
);

function LinkButton(p: { editor: Editor; name: string; at: Place; address?: string | undefined }) {
  const [address, setAddress] = useState<string | null>(null);
  const [question, option] = p.at;
  const text = p.address ? say("Send the link again") : say("Ask for a statement");
  return (
    <>
      <Button
        id={`request-${question}-${option}`}
        look="word"
        label={`${text}: ${p.name}`}
        act={() => setAddress(p.address ?? "")}>
        {text}
      </Button>
      {address !== null && (
        <Dialog
          title={p.name}
          action={say("Send the link")}
          submit={() => give(p.editor, { order: "request-statement", question, option, address })}
          close={() => setAddress(null)}>
          <p>{say("They can then send you a statement and a photograph, or withdraw.")}</p>
          <Text
            at="/address"
            label={say("Their email address")}
            mode="email"
            value={address}
            set={setAddress}
          />
        </Dialog>
      )}
    </>
  );
}

export function TypedRow({ editor, o, at }: { editor: Editor; o: Option; at: Place }) {
  const { name = "", picture } = o;
  const sign: Sign = ["yes", "tick", say("On the ballot")];
  held.urlOf(editor.store.path, picture);
  return (
    <Row name={name} note={say("Typed in by an organiser")} picture={picture} sign={sign}>
      <LinkButton editor={editor} name={name} at={at} />
    </Row>
  );
}

export function ProposalRow({ proposal: p }: { proposal: ItemOf<Nominations["proposals"]> }) {
  const signs: Record<typeof p.state, Sign> = {
    asked: ["", "clock", say("Has not agreed yet")],
    declined: ["", "minus", say("Will not stand")],
    unknown: ["", "info", say("Not on the list, so not asked")],
  };
  const note = say("Proposed by %s", p.by);
  return <Row name={p.name || p.address} note={note} sign={signs[p.state]} />;
}

const obstacles = (c: Candidacy): string[] =>
  c.lacks.map(
    (lack) =>
      ({
        post: say("The ballot no longer has a place for this nomination."),
        membership: say("This name and address are no longer on the list of members."),
        supporters: say("There are too few supporters."),
        length: say("The statement is too long."),
        name: say("On your list, this name belongs to a member with another address."),
      })[lack],
  );

const labelOf = (decision: Decision, c: Candidacy): string =>
  ({
    accept: c.ballot ? say("Accept the changes") : say("Accept"),
    waive: say("Accept anyway"),
    keep: say("Refuse the changes"),
    refuse: c.ballot ? say("Take off the ballot") : say("Refuse"),
  })[decision];

/** The version makes sure that a decision applies to the words that the organiser has seen. */
async function decide(editor: Editor, c: Candidacy, decision: Decision, reason = "") {
  const { id: nomination, version } = c;
  await give(editor, { order: "decide-nomination", nomination, version, decision, reason });
  setTimeout(() => document.getElementById(`nomination-${c.id}`)?.focus({ preventScroll: true }));
}

/** Accepts the new nominations that meet all conditions, as they were when the dialog opened. */
export function AcceptAll({ editor, nominations }: { editor: Editor; nominations: Candidacy[] }) {
  const [listed, setListed] = useState<Candidacy[] | null>(null);
  const ready = nominations.filter((c) => c.state === "waiting" && !c.ballot && !c.lacks.length);
  const label = (n: number) => count("Accept %u nomination", "Accept all %u nominations", n);
  const postOf = (c: Candidacy) => editor.draft.questions?.find((q) => q.post === c.post)?.text;
  // After a failure, the list keeps only those that are still to be accepted.
  const submit = async (): Promise<void> => {
    const left = [...(listed ?? [])];
    try {
      for (const { id: nomination, version } of listed ?? []) {
        await give(editor, { order: "decide-nomination", nomination, version, decision: "accept" });
        left.shift();
      }
    } finally {
      if (left.length > 0) setListed(left);
    }
    editor.store.tell(say("The candidates are told by email."));
  };
  return (
    <>
      {ready.length > 1 && (
        <div class="line">
          <Button id="accept-all" look="btn go" act={() => setListed(ready)}>
            {label(ready.length)}
          </Button>
        </div>
      )}
      {listed && (
        <Dialog
          title={say("Put these candidates on the ballot?")}
          action={label(listed.length)}
          submit={submit}
          close={() => setListed(null)}>
          <Terms
            rows={[...new Set(listed.map(postOf))].map((post) => [
              post ?? "",
              listOf(listed.filter((c) => postOf(c) === post).map((c) => c.name)),
            ])}
          />
        </Dialog>
      )}
    </>
  );
}

function DecisionDialog(p: Props & { decision: Decision; close: () => void }) {
  const [c] = useState(p.c);
  const [reason, setReason] = useState("");
  return (
    <Dialog
      title={c.name}
      action={labelOf(p.decision, c)}
      isDangerous={p.decision === "refuse"}
      submit={() => decide(p.editor, c, p.decision, reason)}
      close={p.close}>
      {p.decision === "waive" ? (
        <p>
          {obstacles(c).join(" ")} {say("Accept this nomination only if your rules allow it.")}
        </p>
      ) : (
        <Text
          at="/reason"
          label={say("Your reason, which is emailed to the candidate")}
          maxBytes={LINE_BYTES}
          value={reason}
          set={setReason}
        />
      )}
    </Dialog>
  );
}

function Decisions({ editor, c }: Props) {
  const [asked, setAsked] = useState<Decision | null>(null);
  const { run, error, isBusy } = useAction();
  const isWaiting = c.state === "waiting";
  const accept = () => run(() => decide(editor, c, "accept"));
  const button = (decision: Decision) => (
    <Button
      id={`${decision}-${c.id}`}
      look={!isWaiting ? "word" : decision === "accept" ? "btn go small" : "btn small"}
      label={`${labelOf(decision, c)}: ${c.name}`}
      isDimmed={isBusy}
      act={decision === "accept" ? accept : () => setAsked(decision)}>
      {labelOf(decision, c)}
    </Button>
  );
  const [place] = (editor.draft.questions ?? []).flatMap(({ options = [] }, i) =>
    options.flatMap((o, k) => (c.post === 0 && o.nomination === c.id ? [[i, k] as const] : [])),
  );
  const canAccept = c.state !== "accepted" && !c.lacks.includes("post");
  return (
    <>
      <div class="deeds">
        {canAccept && button(c.lacks.length === 0 ? "accept" : "waive")}
        {(isWaiting || c.ballot) && button(isWaiting && c.ballot ? "keep" : "refuse")}
        {place && <LinkButton editor={editor} name={c.name} at={place} address={c.address} />}
      </div>
      <Failure error={error} />
      {asked && (
        <DecisionDialog editor={editor} c={c} decision={asked} close={() => setAsked(null)} />
      )}
    </>
  );
}

function Details({ c, shown }: { c: Candidacy; shown: Option }) {
  const isChange = c.state === "waiting" && c.ballot !== undefined;
  const notes = [
    supportersOf(c),
    c.is_own_name && say("Your list has no name for this address, so check the one given."),
    !shown.statement && say("There is no statement."),
    !shown.picture && say("There is no photograph."),
    isChange && c.picture && c.picture !== c.ballot?.picture && say("The photograph is new."),
  ];
  return (
    <>
      {shown.statement && <p class="own-words">{shown.statement}</p>}
      {isChange && c.ballot?.statement && c.ballot.statement !== c.statement && (
        <p class="pasted soft">
          <b class="block note">{say("On the ballot now:")}</b>
          {c.ballot.statement}
        </p>
      )}
      <Note>{notes.filter(Boolean).join(" ")}</Note>
    </>
  );
}

export function Nominee({ editor, c, needed }: Props & { needed: number }) {
  const { store } = editor;
  const shown = (c.state === "accepted" && c.ballot) || c;
  const sign = signOf(c, needed, c.ballot ? say("Changed by the candidate") : say("To be decided"));
  const lacks = c.lacks.filter((lack) => lack !== "supporters" || c.state !== "waiting");
  useEffect(() => {
    const { picture } = shown;
    const download = async (): Promise<void> => {
      if (picture && !held.urls.has(picture))
        await holdAll(await store.get<Pictures>(`/nominations/${c.id}`));
    };
    store.enqueue(download).catch(() => null); // the next poll tries again
  }, [c]);
  const content = (
    <>
      <Details c={c} shown={shown} />
      <Decisions editor={editor} c={c} />
    </>
  );
  return (
    <Row
      id={`nomination-${c.id}`}
      name={shown.name ?? ""}
      note={c.address ?? ""}
      picture={shown.picture}
      sign={sign}>
      {stands(c) && lacks.length > 0 && <p class="bad">{obstacles({ ...c, lacks }).join(" ")}</p>}
      {c.reason && <p>{say("The organiser's reason: %s", c.reason)}</p>}
      {c.state === "waiting" && content}
      {(c.state === "accepted" || c.state === "refused") && (
        <details>
          <summary id={`details-${c.id}`}>{say("Details")}</summary>
          {content}
        </details>
      )}
    </Row>
  );
}
