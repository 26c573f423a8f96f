/** Sends, shows, changes and closes the call for nominations. */
import { useState } from "preact/hooks";
import { Dialog, Form } from "../dialog.tsx";
import type { Editor } from "../editor.ts";
import { Moment, Numeric, Text } from "../fields.tsx";
import { useAction } from "../hooks.ts";
import type { NominationCall, Nominations } from "../types.ts";
import { Button, Card, Chip, Failure, Inset, Note } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, DAY, listOf, localTime, now, number, say, zoneName } from "../words.ts";
import { give } from "./order.ts";
import { deadlineOf, Terms, wordLimit } from "./parts.tsx";

const USUAL_WORDS = 200;

const postsOf = ({ draft }: Editor) =>
  (draft.questions ?? []).filter((q) => q.kind === "people" && q.post);

/** The fields of a call, and the function that sends it. */
function useCall(editor: Editor, old?: NominationCall) {
  const { zone, contact = "", last_call: last } = editor.draft;
  const usual = `${localTime(now() + 14 * DAY, zone).slice(0, 10)}T23:59`;
  const [closes, setCloses] = useState<string | null>(
    old?.is_open ? localTime(old.closes, zone) : usual,
  );
  const [words, setWords] = useState<number | null>((old ?? last)?.words ?? USUAL_WORDS);
  const [needed, setNeeded] = useState<number | null>((old ?? last)?.supporters ?? 0);
  const [message, setMessage] = useState(old?.message ?? "");
  const terms = { closes, message, words: words || USUAL_WORDS, supporters: needed ?? 0 };
  const fields = (
    <>
      <Terms rows={[[say("Posts"), listOf(postsOf(editor).map((q) => q.text ?? ""))]]} />
      <Moment
        at="/closes"
        label={`${say("Deadline")} (${zoneName(zone)})`}
        value={closes}
        set={setCloses}
      />
      <div class="two">
        <Numeric
          at="/words"
          label={say("Word limit for statements")}
          placeholder={String(USUAL_WORDS)}
          max={2000}
          value={words}
          set={setWords}
        />
        <Numeric
          at="/supporters"
          label={say("Supporters needed")}
          max={50}
          value={needed}
          set={setNeeded}
        />
      </div>
      <Text
        at="/message"
        label={say("Your message to the members")}
        hint={say("(optional)")}
        rows={3}
        value={message}
        set={setMessage}
      />
      <Note>{say("Replies go to %s.", contact)}</Note>
    </>
  );
  const submit = (): Promise<void> => {
    // The draft outlives its nominations, so next year's copy finds the rules there.
    editor.edit({ last_call: { words: terms.words, supporters: terms.supporters } });
    return give(editor, { order: "call-nominations", ...terms });
  };
  return { fields, submit };
}

export function NewCall({ editor }: { editor: Editor }) {
  const { fields, submit } = useCall(editor);
  if (postsOf(editor).length === 0) return null;
  return (
    <Card title={say("Call for nominations")}>
      <Form action={say("Email the call to all members")} submit={submit}>
        {fields}
      </Form>
    </Card>
  );
}

interface DialogProps {
  readonly editor: Editor;
  readonly call: NominationCall;
  readonly close: () => void;
}

function ChangeCall({ editor, call, close }: DialogProps) {
  const { fields, submit } = useCall(editor, call);
  return (
    <Dialog
      title={say("Call for nominations")}
      action={say("Email the call to all members")}
      submit={submit}
      close={close}>
      {fields}
    </Dialog>
  );
}

function ResendCall({ editor, close }: DialogProps) {
  const [address, setAddress] = useState("");
  return (
    <Dialog
      title={say("Send a member's link again")}
      action={say("Send the link")}
      submit={() => give(editor, { order: "resend-call", address })}
      close={close}>
      <Text
        at="/address"
        label={say("Their email address")}
        mode="email"
        value={address}
        set={setAddress}
      />
    </Dialog>
  );
}

const CloseCall = ({ editor, call, close }: DialogProps) => (
  <Dialog
    title={say("Close nominations early?")}
    action={say("Close nominations now")}
    isDangerous
    submit={() => give(editor, { order: "close-nominations" })}
    close={close}>
    <p>
      {say(
        "Members were told that they have until %s. They will all be emailed that you closed " +
          "early. Check that your rules allow this.",
        deadlineOf(call.closes, editor.draft.zone),
      )}
    </p>
  </Dialog>
);

type Mail = NonNullable<Nominations["mail"]>;

const Bounced = ({ bounced }: Pick<Mail, "bounced">) => (
  <Inset icon="mail" isWarning>
    <details>
      <summary id="bounced">
        {count(
          "%u member did not get the call.",
          "%u members did not get the call.",
          bounced.length,
        )}
      </summary>
      <p>
        {say("If an address is wrong, correct it in your own file.")}{" "}
        {say('Then choose "Use another list" under Members, and answer the questions again.')}
      </p>
      {bounced.map(({ address, reason, is_retried }, i) => (
        <p key={i}>
          <b class="own-words">{address}</b> {reason}{" "}
          {is_retried && say("Another one will be sent automatically.")}
        </p>
      ))}
    </details>
  </Inset>
);

function Delivery({ editor, mail }: { editor: Editor; mail: Mail }) {
  const { uninvited, refused, waiting, without_address: postal } = mail;
  const { run, error } = useAction();
  const invite = () => run(() => give(editor, { order: "resend-call" }));
  const notes = [
    mail.is_paused && say("Emails cannot be sent at the moment."),
    mail.is_paused && say("They are tried again. If this lasts, tell the server's operator."),
    !mail.is_paused && waiting && say("Emails are being sent."),
    refused && count("%u email could not be sent.", "%u emails could not be sent.", refused),
    postal &&
      count(
        "%u member has no email address. Post them the call, and add nominees under “Ballot”.",
        "%u members have no email address. Post them the call, and add nominees under “Ballot”.",
        postal,
      ),
  ].filter(Boolean);
  return (
    <>
      {uninvited > 0 && (
        <Inset icon="mail" isWarning>
          <p>
            {count(
              "%u member on the new list has not been invited.",
              "%u members on the new list have not been invited.",
              uninvited,
            )}
          </p>
          <Button id="invite" look="word" act={invite}>
            {say("Email them the call")}
          </Button>
          <Failure error={error} />
        </Inset>
      )}
      {mail.bounced.length > 0 && <Bounced bounced={mail.bounced} />}
      {notes.length > 0 && <Inset icon="mail">{notes.join(" ")}</Inset>}
    </>
  );
}

const Explanation = () => (
  <Card title={say("How nominations work")}>
    <ol class="how">
      <li>{say('On the ballot, you tick "Members nominate the candidates" for each post.')}</li>
      <li>{say("Members get a personal link. They stand, or propose another member.")}</li>
      <li>{say("Candidates write their statement, add a photograph and find supporters.")}</li>
      <li>{say("You accept or refuse each nomination. Accepted ones go on the ballot.")}</li>
    </ol>
  </Card>
);

const DIALOGS = { change: ChangeCall, resend: ResendCall, close: CloseCall };

export function CallCard({ editor, all }: { editor: Editor; all: Nominations }) {
  const { call, mail, nominations } = all;
  const { run, error } = useAction();
  const [shown, setShown] = useState<keyof typeof DIALOGS | null>(null);
  if (call === undefined) return <Explanation />;
  const Shown = shown && DIALOGS[shown];
  const sign: Sign = call.is_open
    ? ["open", "dot", say("Nominations are open")]
    : ["", "lock", say("Nominations have closed")];
  const isOutdated = postsOf(editor).some((q) => !call.posts.some(({ post }) => post === q.post));
  const button = (name: keyof typeof DIALOGS, text: string) => (
    <Button id={`${name}-call`} look="word" act={() => setShown(name)}>
      {text}
    </Button>
  );
  const link = (file: string, text: string) => (
    <Button id={`get-${file}`} look="word" act={() => run(() => editor.store.download(file))}>
      {text}
    </Button>
  );
  return (
    <Card title={say("Call for nominations")} look="sticky">
      <Chip sign={sign} />
      <Terms
        rows={[
          [say("Deadline"), deadlineOf(call.closes, editor.draft.zone)],
          [say("Statement"), wordLimit(call.words)],
          [say("Supporters"), number(call.supporters)],
        ]}
      />
      {isOutdated && (
        <Inset icon="warning" isWarning>
          {say("A post was added after the call. Send the call again to include it.")}
        </Inset>
      )}
      {call.is_open && mail && <Delivery editor={editor} mail={mail} />}
      <div class="lines">
        {call.is_open && Boolean(mail?.without_address) && link("call.pdf", say("Print the call"))}
        {button("change", call.is_open ? say("Extend or change the call") : say("Make a new call"))}
        {call.is_open && button("resend", say("Send a member's link again"))}
        {call.is_open && button("close", say("Close nominations now"))}
        {nominations.length > 0 && link("nominations.csv", say("Download the nominations"))}
      </div>
      <Failure error={error} />
      {Shown && <Shown editor={editor} call={call} close={() => setShown(null)} />}
    </Card>
  );
}
