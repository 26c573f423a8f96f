/** The mail that members will get, with the organiser's message, and the test ballot. */
import type { Editor } from "../editor.ts";
import { Text, Tick } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import { useAction, useLoaded } from "../hooks.ts";
import { Button, Card, Failure, Note } from "../ui.tsx";
import { language, say } from "../words.ts";
import { MailHtml } from "./mail_html.tsx";

const Reminders = ({ editor }: { editor: Editor }) => (
  <details>
    <summary id="more-reminders">{say("Reminders")}</summary>
    <Tick
      at="/remind_non_voters"
      label={say("Only members who have not voted")}
      isOn={editor.draft.remind_non_voters ?? false}
      set={(isOn) => editor.edit({ remind_non_voters: isOn })}
    />
    <Note>{say("Whoever sees the outgoing mail can then tell who has voted.")}</Note>
    <Tick
      at="/remind_with_link"
      label={say("Lead straight to the ballot")}
      isOn={editor.draft.remind_with_link ?? false}
      set={(isOn) => editor.edit({ remind_with_link: isOn })}
    />
    <Note>
      {say(
        "The server then keeps the voting codes until voting closes, and anyone who breaks into " +
          "it could use them. Otherwise a reminder offers a new link by email.",
      )}
    </Note>
  </details>
);

export function Mail({ editor }: { editor: Editor }) {
  const { draft, store } = editor;
  const { run, isBusy, error } = useAction();
  const preview = useLoaded(
    () => store.get<Record<"from" | "sender_name" | "subject" | "html", string>>("/preview"),
    [store.election.revision, language.page],
  );
  const test = () => run(() => editor.save().then(() => store.order({ order: "test" })));
  return (
    <Card title={say("The email to members")}>
      <Text
        at="/message"
        label={say("Your message")}
        hint={say("(optional)")}
        rows={3}
        value={draft.message}
        set={(message) => editor.edit({ message })}
      />
      <Text
        at="/contact"
        label={say("Address for questions")}
        hint={say("(shown in public)")}
        mode="email"
        value={draft.contact}
        set={(contact) => editor.edit({ contact })}
      />
      <Text
        at="/letter_help"
        label={say("Phone number or postal address for questions")}
        hint={say("(optional, printed on letters)")}
        value={draft.letter_help}
        set={(text) => editor.edit({ letter_help: text })}
      />
      <Reminders editor={editor} />
      {store.election.sign_in && (
        <Note>
          {say(
            "Members who sign in get your message with the sign-in address, if the list has " +
              "their email address. The others get this:",
          )}
        </Note>
      )}
      {preview.value && draft.key?.holder && (
        <div class="mail" id="mail" lang={draft.language}>
          <p>
            <b>{preview.value.subject}</b>
            <span class="note block">{preview.value.sender_name || preview.value.from}</span>
          </p>
          <MailHtml html={preview.value.html} />
        </div>
      )}
      {preview.error && <Note>{preview.error.what}</Note>}
      <Button id="test" icon="phone" isDimmed={isBusy} act={test}>
        {say("Send me a test ballot")}
      </Button>
      <Failure error={error} />
      <Note>{say("It goes to %s, and is not counted.", useServer().address)}</Note>
    </Card>
  );
}
