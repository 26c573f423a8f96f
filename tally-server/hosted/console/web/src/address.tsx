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

export const copier = (store: Store, text: string, done: string) => () =>
  navigator.clipboard.writeText(text).then(
    () => store.tell(done),
    () => store.tell(say("Copying is blocked. Select the text, and copy it yourself.")),
  );

export const CopyButton = ({ store, url }: { store: Store; url: string }) => (
  <Button
    id="copy-link"
    look="btn go"
    icon="copy"
    act={copier(store, url, say("The link is copied."))}>
    {say("Copy the link")}
  </Button>
);
