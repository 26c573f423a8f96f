/** Public addresses that the organiser passes on. */
import type { Store } from "./store.ts";
import { Button } from "./ui.tsx";
import { say } from "./words.ts";

export const Address = ({ url, id }: { url: string; id?: string }) =>
  /^https?:\/\//.test(url) ? (
    <a class="host" id={id} href={url} target="_blank" rel="noopener noreferrer">
      {url}
    </a>
  ) : null;

export function CopyButton({ store, url }: { store: Store; url: string }) {
  const refused = say("Copying is blocked. Select the link, and copy it yourself.");
  const copy = () =>
    navigator.clipboard.writeText(url).then(
      () => store.tell(say("The link is copied.")),
      () => store.tell(refused),
    );
  return (
    <Button id="copy-link" look="btn go" icon="copy" act={copy}>
      {say("Copy the link")}
    </Button>
  );
}
