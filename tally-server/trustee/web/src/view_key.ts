/** The screens before the key is unlocked. */
import { button, card, download, el, fact, field, heading, note, p } from "vote/dom.ts";
import type { View } from "vote/dom.ts";
import { say } from "vote/words.ts";
import type { NewKey } from "./module.ts";
import type { Asks, Attempt, SavedKey, Screen, UnlockProblem } from "./screen.ts";
import type { Invitation } from "./server.ts";

/** An upper bound on the size of a key file or a file to upload. */
const FILE_BYTES = 1 << 20;

const bytesOf = async (file: File): Promise<Uint8Array> =>
  new Uint8Array(await file.slice(0, FILE_BYTES + 1).arrayBuffer());

const alert = (message = ""): HTMLElement => el("p", { class: "problem", role: "alert" }, message);

const fileField = (label: string, input: HTMLInputElement): HTMLElement =>
  el("div", { class: "field" }, el("label", { for: input.id }, label), input);

const commandLine = (answer: (choice: "files") => void): HTMLElement =>
  button("files", "word", say("I use the command line"), () => answer("files"));

export function welcomeView(
  { answer }: Screen & { name: "welcome" },
  invitation: Invitation | null,
  server: string,
): View {
  const { name = "", title = "", organiser = "" } = invitation ?? {};
  const trust =
    location.origin === server
      ? say("This page comes from the election's own server, so its operator could change it.")
      : null;
  return {
    body: [
      heading(say("You are a trustee of %s", title)),
      p(say("Each trustee keeps a key. Nobody can count the votes with one key alone.")),
      el(
        "div",
        { class: "card" },
        fact(say("Trustee"), name),
        fact(say("Invited by"), organiser),
        fact(say("Election server"), new URL(server).host),
      ),
      p(
        say("Go on only if your browser shows the address that you were told. Bookmark this page."),
      ),
      trust === null ? null : note(trust),
    ],
    foot: [
      button("new", "go", say("Make my key"), () => answer("new")),
      button("existing", "word", say("I already have my key file"), () => answer("existing")),
      commandLine(answer),
    ],
  };
}

export function keyView(
  { key, answer }: { key: NewKey; answer: (value: null) => void },
  invitation: Invitation | null,
): View {
  const { title = "", name = "" } = invitation ?? {};
  const fileName = `${`${title} ${name}`.replace(/[^\p{L}\p{N}]+/gu, "-").slice(0, 80)}.key`;
  const words = key.words.split(" ").map((word) => el("li", {}, word));
  const advice =
    invitation?.kind === "meeting"
      ? say("You need it only if this browser forgets your key.")
      : say("Then copy it to a second place, such as a USB drive.");
  const problem = alert();
  let isSaved = false;
  const saveFile = (): void => {
    download(fileName, key.file.slice());
    isSaved = true;
    problem.textContent = "";
  };
  const next = (): void => {
    if (isSaved) answer(null);
    else problem.textContent = say("Save your key file first.");
  };
  return {
    body: [
      heading(say("Your key")),
      p(say("You need both the words and the file. Nobody can replace them. Never send them.")),
      card(
        "",
        say("1. Write these five words on paper"),
        el("ol", { id: "words", class: "secret", translate: "no" }, ...words),
      ),
      card(
        "",
        say("2. Save your key file"),
        p(advice),
        el("p", { class: "line", translate: "no" }, fileName),
        button("save", "plain", say("Save key file"), saveFile),
      ),
      problem,
    ],
    foot: [button("next", "go", say("I have both"), next)],
  };
}

function unlockProblem(problem: UnlockProblem | null): string | null {
  if (problem === null) return null;
  if (problem === "no key file") return say("That is not a key file. Its name ends in .key.");
  if (problem === "used key") return say("This key belongs to another election. Make a new one.");
  if (problem === "wrong words")
    return say("These words do not open this file. Check the file, the words and their order.");
  return say("Word %u is not on the word list. Check its spelling.", problem.word);
}

export function wordsField(
  { problem, typed }: Attempt,
  submit: (words: string) => unknown,
): ReturnType<typeof field> {
  const words = field(say("Type your five words"), unlockProblem(problem), submit);
  const input = words.element.querySelector("input") as HTMLInputElement;
  input.setAttribute("autocapitalize", "none");
  input.value = typed;
  return words;
}

/** Kept across redraws, so that a mistyped word does not mean choosing the file again. */
const keyInput = el("input", { type: "file", id: "file" });

/** The fields for a key file and its words, and the button that submits them. */
export function savedKeyForm(screen: Attempt & Asks<SavedKey>) {
  const missing = alert();
  const submit = async (words: string): Promise<void> => {
    const chosen = keyInput.files?.[0];
    const file = chosen === undefined ? null : await bytesOf(chosen).catch(() => null);
    if (file === null) missing.textContent = say("Choose your key file first.");
    else screen.answer({ file, words });
  };
  const words = wordsField(screen, submit);
  return {
    fields: [
      fileField(say("Choose your key file"), keyInput),
      missing,
      words.element,
      note(say("The file and the words stay on this device.")),
    ],
    unlock: button("unlock", "go", say("Unlock"), words.submit),
  };
}

export function unlockView(screen: Screen & { name: "unlock" }): View {
  const { mayMakeKey, answer } = screen;
  const { fields, unlock } = savedKeyForm(screen);
  return {
    body: [
      heading(say("Unlock your key")),
      mayMakeKey ? p(say("This checks that your saved file and your words work.")) : null,
      ...fields,
    ],
    foot: mayMakeKey
      ? [unlock, button("new", "word", say("Start again with a new key"), () => answer("new"))]
      : [
          unlock,
          button("lost", "word", say("I lost my key"), () => answer("lost")),
          commandLine(answer),
        ],
  };
}

export function filesView(
  { statuses, chain, answer }: Screen & { name: "files" },
  invitation: Invitation | null,
  server: string,
): View {
  const { name = "", address = "", node = "" } = invitation ?? {};
  const input = el("input", { type: "file", id: "file", multiple: "" });
  const link = (path: string): HTMLElement =>
    path === "/chain" && chain !== null
      ? button("chain", "word", path, () => chain().then((b) => b && download("chain", b.slice())))
      : el("a", { href: server + path, download: "", target: "_blank", rel: "noreferrer" }, path);
  // tally-trustee writes OUT, OUT.2, OUT.3 and so on, and they must arrive in that order.
  const upload = async (): Promise<void> => {
    const files = [...(input.files ?? [])];
    files.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
    if (files.length > 0) answer(await Promise.all(files.map(bytesOf)));
  };
  const outcome = statuses.every((status) => status === 200)
    ? el("p", { role: "status" }, say("The server has received your files."))
    : alert(say("A file was not accepted. Send only what tally-trustee wrote with --out."));
  return {
    body: [
      heading(say("Files for tally-trustee")),
      fact("--name", name),
      fact("--address", address),
      el(
        "div",
        { class: "links" },
        button("node", "word", "node.pub", () => download("node.pub", node)),
        ...["/state", "/manifest", "/chain", "/proposal"].map(link),
      ),
      fileField(say("Choose the files to send"), input),
      statuses.length === 0 ? null : outcome,
    ],
    foot: [button("send", "go", say("Send"), upload)],
  };
}
