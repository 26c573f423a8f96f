/** The controls for the organisation's logo and colour, and for a candidate's photograph. */
import { createContext } from "preact";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { acceptDrops } from "../drops.ts";
import type { Editor } from "../editor.ts";
import { focusField, Group, idOf, useField } from "../fields.tsx";
import { held } from "../held_pictures.ts";
import { useObserved } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import type { Crop, PictureKind } from "../nominations/crop.ts";
import { loadScreens } from "../on_demand.ts";
import type { Store } from "../store.ts";
import type { Picture } from "../types.ts";
import { Button, Note } from "../ui.tsx";
import { say } from "../words.ts";

/** The election to which pictures are uploaded. */
export const PictureStore = createContext<Store | null>(null);

interface PictureProps {
  readonly at: string;
  readonly kind: PictureKind;
  readonly label: string;
  readonly hash: string | undefined;
  readonly set: (hash: string) => void;
}

function CropDialog(p: PictureProps & { crop: Crop; close: () => void }) {
  const store = useContext(PictureStore) as Store;
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    box.current?.replaceChildren(p.crop.element);
    p.crop.element.querySelector("input")?.focus();
  }, [p.crop]);
  const submit = async (): Promise<void> =>
    p.set((await store.change<Picture>("PUT", `/files/${p.kind}`, await p.crop.result())).sha256);
  return (
    <Dialog title={p.label} action={say("Use this picture")} submit={submit} close={p.close}>
      <div ref={box} />
      {p.kind === "photograph" && (
        <Note>
          {say(
            "Anybody with the election's address can see it, until the member list is deleted. " +
              "Location data is removed.",
          )}
        </Note>
      )}
    </Dialog>
  );
}

/** Shows a picture and takes a new one, also if it is dropped on the element around this one. */
export function PictureField(p: PictureProps) {
  const store = useContext(PictureStore) as Store;
  const [crop, setCrop] = useState<Crop | null>(null);
  const [error, setError] = useState("");
  const { control, message } = useField(p.at, error);
  const box = useRef<HTMLDivElement>(null);
  const take = (file: File | undefined): void => {
    setError("");
    if (file === undefined) return;
    loadScreens("nominations")
      .then(({ openCrop }) => openCrop(file, p.kind))
      .then(setCrop, (e: unknown) => setError((e as Error).message));
  };
  const remove = (): void => {
    p.set("");
    focusField(p.at);
  };
  useObserved(held);
  useLayoutEffect(() => acceptDrops(box.current?.parentElement as HTMLElement, take), []);
  const url = held.urlOf(store.path, p.hash);
  return (
    <>
      <div class={`picture for-${p.kind}`} ref={box}>
        <label class={url ? "file" : "file empty"}>
          <input
            {...control}
            type="file"
            accept="image/jpeg,image/png,image/svg+xml"
            aria-label={p.label}
            title={p.label}
            onChange={({ currentTarget: input }) => {
              take(input.files?.[0]);
              input.value = "";
            }}
          />
          {url ? <img alt="" src={url} /> : <Icon shape={p.hash ? "clock" : "camera"} />}
          {!p.hash && p.kind === "logo" && say("Choose or drop a file")}
        </label>
        {p.hash && (
          <Button
            id={idOf(`${p.at}/remove`)}
            look="icon"
            icon="cross"
            label={`${say("Remove the picture")}: ${p.label}`}
            act={remove}
          />
        )}
        {crop && <CropDialog {...p} crop={crop} close={() => setCrop(null)} />}
      </div>
      {message && <div class="picture-error">{message}</div>}
    </>
  );
}

export function BrandFields({ editor }: { editor: Editor }) {
  const { logo, colour } = editor.draft;
  const usual = getComputedStyle(document.documentElement).getPropertyValue("--accent").trim();
  const reset = (): void => {
    editor.edit({ colour: "" });
    focusField("/colour");
  };
  return (
    <div class="two">
      <Group at="/brand" label={say("Logo")}>
        <PictureField
          at="/logo"
          kind="logo"
          label={say("Logo")}
          hash={logo}
          set={(hash) => editor.edit({ logo: hash })}
        />
        {logo && <Note>{say("A wide logo is shown in place of your organisation’s name.")}</Note>}
      </Group>
      <Group at="/colour" label={say("Colour")}>
        <div class="line">
          <input
            type="color"
            aria-label={say("Colour")}
            value={colour || usual}
            onInput={(event) => editor.edit({ colour: event.currentTarget.value })}
          />
          <p class="note grow">{say("Its shade is adjusted to keep text readable.")}</p>
          {colour && (
            <Button look="icon" icon="cross" label={say("Use the usual colour")} act={reset} />
          )}
        </div>
      </Group>
    </div>
  );
}

/** The election's logo, if it has one. */
export function Logo({ store, hash }: { store: Store; hash: string | undefined }) {
  useObserved(held);
  const url = held.urlOf(store.path, hash);
  return url === null ? null : <img class="own-logo" alt="" src={url} />;
}
