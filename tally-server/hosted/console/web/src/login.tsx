/** The login screens: one asks for a login link by email, and the other redeems that link. */
import { useState } from "preact/hooks";
import { call, session } from "./api.ts";
import { Form } from "./dialog.tsx";
import { Text } from "./fields.tsx";
import { Head, Page } from "./frame.tsx";
import { keep, load } from "./storage.ts";
import type { Session } from "./types.ts";
import { Alert, Button, Card, Note } from "./ui.tsx";
import { say } from "./words.ts";

export function Login() {
  const [address, setAddress] = useState((load("address") as string | null) ?? "");
  const [isSent, setSent] = useState(false);
  const submit = async (): Promise<void> => {
    await call("POST", "/login", { address: address.trim() });
    // The login link opens in a new tab, which returns to the page that this tab was showing.
    keep("return", location.hash);
    setSent(true);
  };
  const title = isSent ? say("Check your email") : say("Log in to organise a vote");
  return (
    <Page screen={isSent ? "link-sent" : "login"} title={title}>
      <Head title={title} />
      {session.hasExpired && (
        <Alert
          icon="info"
          what={say("Your login has expired.")}
          next={say("Your drafts are kept.")}
        />
      )}
      {isSent ? (
        <Card>
          <p>{say("If %s may organise votes here, a link is on its way.", address.trim())}</p>
          <Note>
            {say(
              "It works once, for 15 minutes. If nothing arrives, look in your spam folder, " +
                "or ask whoever runs this server to list your address.",
            )}
          </Note>
          <Button id="again" act={() => setSent(false)}>
            {say("Ask for a new link")}
          </Button>
        </Card>
      ) : (
        <Card>
          <Form action={say("Send me a link")} submit={submit}>
            <Text
              at="/address"
              label={say("Your email address")}
              mode="email"
              isOwn
              value={address}
              set={setAddress}
            />
            <Note>{say("You need no password. We email you a link that logs you in.")}</Note>
          </Form>
        </Card>
      )}
    </Page>
  );
}

/** The page that a login link opens. The single-use link is redeemed only when the button is
 * pressed, because mail scanners open links too. */
export function LoginLink({ secret }: { secret: string }) {
  const submit = async (): Promise<void> => {
    const answer = await call<Session>("POST", "/session", { secret });
    keep("address", answer.address);
    session.set(answer.token);
    location.replace((load("return") as string | null) || "#/");
    keep("return", null);
  };
  return (
    <Page screen="link" title={say("Log in")}>
      <Head title={say("Log in to organise a vote")} />
      <Card>
        <Form action={say("Log in")} submit={submit}>
          <p>
            {say(
              "You stay logged in for 24 hours. On a shared computer, log out when you are done.",
            )}
          </p>
        </Form>
        <a id="again" href="#/">
          {say("Ask for a new link")}
        </a>
      </Card>
    </Page>
  );
}
