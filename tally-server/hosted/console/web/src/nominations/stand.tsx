/** The form in which a candidate writes a statement, adds a photograph, and sees the result. */
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Dialog, Form } from "../dialog.tsx";
import { acceptDrops } from "../drops.ts";
import { focusField, Group, Text, Tick } from "../fields.tsx";
import { FileButton } from "../file_button.tsx";
import { countWords } from "../text_limit.ts";
import { Button, Failure, Note } from "../ui.tsx";
import { count, say } from "../words.ts";
import { openCrop } from "./crop.ts";
import type { Crop } from "./crop.ts";
import { AsOnBallot, decoded, hold, Portrait, stands } from "./parts.tsx";
import type { Visit } from "./visit.ts";

/** Without a file, it is the one that the server has. An empty hash is no photograph. */
interface Photograph {
  readonly hash: string;
  readonly file?: Blob;
}

function CropDialog(p: { crop: Crop; set: (photograph: Photograph) => void; close: () => void }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => box.current?.replaceChildren(p.crop.element), [p.crop]);
  const submit = async (): Promise<void> => {
    // The server makes the real hash. Until then, the preview needs any unique name of that form.
    const [file, hash] = [await p.crop.result(), String(Date.now()).padStart(64, "0")];
    await hold(hash, new Uint8Array(await file.arrayBuffer()));
    p.set({ hash, file });
  };
  return (
    <Dialog
      title={say("Your photograph")}
      action={say("Use this picture")}
      submit={submit}
      close={p.close}>
      <div ref={box} />
    </Dialog>
  );
}

function PhotographField({ hash, set }: { hash: string; set: (photograph: Photograph) => void }) {
  const [crop, setCrop] = useState<Crop | null>(null);
  const [what, setProblem] = useState("");
  const box = useRef<HTMLDivElement>(null);
  const take = (file: File): void => {
    setProblem("");
    openCrop(file, "photograph").then(setCrop, (e: unknown) => setProblem((e as Error).message));
  };
  useLayoutEffect(() => acceptDrops(box.current as HTMLElement, take), []);
  return (
    <Group at="/picture" label={`${say("Your photograph")} ${say("(optional)")}`}>
      <div class="line wrap" ref={box}>
        <Portrait hash={hash} />
        <FileButton id="photograph" look="btn small" take={take}>
          {say("Choose a picture")}
        </FileButton>
        {hash && (
          <Button
            look="icon"
            icon="bin"
            label={say("Remove the picture")}
            act={() => set({ hash: "" })}
          />
        )}
      </div>
      <Failure error={what ? { code: "invalid", what } : null} />
      {crop && <CropDialog crop={crop} set={set} close={() => setCrop(null)} />}
    </Group>
  );
}

function Statement(p: { value: string; limit: number; set: (text: string) => void }) {
  const leftAfter = (text: string): number => p.limit - countWords(text);
  const left = leftAfter(p.value);
  const set = (text: string): string | null => {
    const excess = -leftAfter(text);
    p.set(text);
    return excess > 0
      ? count("You have %u word too many.", "You have %u words too many.", excess)
      : null;
  };
  return (
    <div class="tight">
      <Text at="/statement" label={say("Your statement")} rows={8} value={p.value} set={set} />
      {left >= 0 && (
        <p id="words" class="note">
          {count("You have %u word left.", "You have %u words left.", left)}
        </p>
      )}
    </div>
  );
}

/** Makes the browser ask before it discards what was typed. */
function useGuard(isUnsaved: boolean): void {
  useEffect(() => {
    const guard = (event: Event): void => event.preventDefault();
    if (isUnsaved) addEventListener("beforeunload", guard);
    return () => removeEventListener("beforeunload", guard);
  }, [isUnsaved]);
}

export function StandForm(p: { visit: Visit; post: number; close: () => void }) {
  const { visit, post } = p;
  const { page } = visit;
  const own = page.own.find((c) => c.post === post);
  const [name, setName] = useState(own?.name ?? (page.needs_name ? "" : page.name));
  const [statement, setStatement] = useState(visit.typed.get(post) ?? own?.statement ?? "");
  const [isPublic, setPublic] = useState(own?.is_public ?? false);
  const [{ hash, file }, setPhotograph] = useState<Photograph>({ hash: own?.picture ?? "" });
  visit.typed.set(post, statement);
  useGuard(statement !== (own?.statement ?? "") || file !== undefined);
  const submit = async (): Promise<void> => {
    await visit.act({ action: "stand", post, name, statement, is_public: isPublic });
    if (file) await visit.upload(post, file);
    else if (!hash && own?.picture) await visit.act({ action: "remove-photograph", post });
    visit.tell(say("Your nomination is saved."));
  };
  const other = page.own.find((c) => c !== own && stands(c) && (c.statement || c.picture));
  const reuse = (): void => {
    const picture = other?.picture ?? "";
    const bytes = page.pictures[picture];
    setStatement(other?.statement ?? "");
    if (bytes) setPhotograph({ hash: picture, file: new Blob([decoded(bytes)]) });
    focusField("/statement");
  };
  const action = own && stands(own) ? say("Save my changes") : say("Agree to stand");
  return (
    <Form action={action} submit={submit} close={p.close}>
      {page.needs_name && <Text at="/name" label={say("Your name")} value={name} set={setName} />}
      {other && !statement && !hash && (
        <Button id="reuse" look="word" icon="copy" act={reuse}>
          {say("Use the statement and photograph of my other nomination")}
        </Button>
      )}
      <Statement value={statement} limit={page.words} set={setStatement} />
      <PhotographField hash={hash} set={setPhotograph} />
      <section class="inset tight">
        <h2 class="note">{say("Voters will see:")}</h2>
        <AsOnBallot option={{ name, statement, picture: hash }} tag={page.election.language} />
      </section>
      {post !== 0 && page.call?.supporters ? (
        <Tick
          at="/is_public"
          label={say("Show all members that %s is looking for supporters", page.name)}
          isOn={isPublic}
          set={setPublic}
        />
      ) : null}
      <Note>
        {say(
          "If you are accepted, your name and statement become public and stay in the election's " +
            "record. Your photograph is public until the list of members is deleted.",
        )}
      </Note>
    </Form>
  );
}
