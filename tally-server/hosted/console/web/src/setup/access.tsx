/** Chooses whether members get a link, or sign in with one of the operator's identity providers. */
import type { Editor } from "../editor.ts";
import { Choice, Group } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import type { Provider } from "../types.ts";
import { Card, Inset, Note, Tradeoff } from "../ui.tsx";
import { listOf, say } from "../words.ts";
import { signInCaveat } from "./sentences.ts";

function needs({ label, matches, domains = "*", example, profile }: Provider): string {
  if (profile === "github")
    return say("Your list needs GitHub usernames or account IDs. Elekto's voters.yaml works too.");
  if (matches !== "email")
    return `${say("Your list needs each member's identifier at %s.", label)} ${
      example ? say("For example: %s.", example) : ""
    }`;
  return domains === "*"
    ? say("Your list needs the email address with which each member signs in.")
    : say("Members can sign in with an address at %s.", listOf(domains.split(" ")));
}

export function Access({ editor }: { editor: Editor }) {
  const { providers = [] } = useServer();
  const { provider: name } = editor.draft;
  const chosen = providers.find((provider) => provider.name === name);
  // Saved at once, because this choice changes how the server reads the member list.
  const choose = (provider: string | null) => (): void => {
    editor.edit({ provider });
    void editor.save();
  };
  if (providers.length === 0 && !name) return null;
  return (
    <Card title={say("How do members get their ballot?")}>
      <Group at="/provider" label={say("How do members get their ballot?")} look="bare">
        <div class="two">
          <Choice
            at="/provider/none"
            group="/provider"
            label={say("With a link by email")}
            isOn={!name}
            set={choose(null)}>
            <Tradeoff
              gain={say("Members need no account and no password.")}
              risk={say("Anybody who can read a member's email could vote in their place.")}
            />
          </Choice>
          {providers.map((provider, i) => (
            <Choice
              key={provider.name}
              at={`/provider/${i}`}
              group="/provider"
              label={say("Sign in with %s", provider.label)}
              isOn={provider === chosen}
              set={choose(provider.name)}>
              <Tradeoff
                gain={say("You announce one address, and no email has to arrive.")}
                risk={signInCaveat(provider.label)}
              />
            </Choice>
          ))}
        </div>
      </Group>
      {chosen && (
        <>
          <Inset icon="warning" isWarning>
            {say(
              "Do not use a login that is run by somebody with a stake in the result, such as " +
                "the employer in a union or staff election.",
            )}
          </Inset>
          <Note>
            {needs(chosen)} {say("Everybody else gets a link by email, or a letter.")}{" "}
            {say("This server keeps the voting codes until the member list is deleted.")}
          </Note>
        </>
      )}
    </Card>
  );
}
