/** The entry point of the scrutineer's page. Each step has fields, which are built once, and a
 * view, which is redrawn after every change. */
import { browserAdvice } from "vote/browser.ts";
import { button, download, el, p } from "vote/dom.ts";
import type { Child } from "vote/dom.ts";
import { languageMenu } from "vote/language_menu.ts";
import { language, say } from "vote/words.ts";
import { checkOf, fingerprintOf } from "./check.ts";
import type { Change, Check } from "./check.ts";
import type { Election, Refusal } from "./election.ts";
import { decode, spellings } from "./encoding.ts";
import { fileField, hint, labelled, menu, problem, textField } from "./parts.ts";
import { differencesView, filesView, registerView } from "./view_inputs.ts";
import { firstMessageView, recordsView } from "./view_messages.ts";
import { reportView } from "./view_report.ts";
import { otherReplies, sampleView } from "./view_sample.ts";
import { emptyWork, load, readWork, store } from "./work.ts";
import type { Stored } from "./work.ts";

/** From build.js: the worker's script, and the verifier's arithmetic in base64. */
declare const WORKER: string;
declare const VERIFIER: string;

type View = (check: Check, change: Change) => Child[];

const TEXT_BYTES = 200e6;
const main = el("main", { class: "wrap" });
const otherTabs = new BroadcastChannel("kalpis-scrutineer");
let stored: Stored = { work: emptyWork(), election: null };
let views: [HTMLElement, View][] = [];
let worker: Worker | undefined;
/** It is verified again whenever the fingerprint changes. */
let archiveFile: File | undefined;
/** The files of the list of who voted, if their encoding is unknown. */
let unclear: { files: File[]; spellings: Record<string, string>; chosen: string } | undefined;
let unsaved = 0;
const notes = { archive: "", storage: "" };

/** Redraws the views. Folds stay open, and the focus stays where it was. */
function redraw(): void {
  const check = checkOf(stored);
  const focused = document.activeElement?.id ?? "";
  const open = [...main.querySelectorAll("details[open]")].map(({ id }) => id);
  for (const [place, view] of views) {
    const next = el("div", {}, ...view(check, change));
    if (place.role !== "status" || place.textContent !== next.textContent)
      place.replaceChildren(...next.childNodes);
  }
  for (const id of open) document.getElementById(id)?.setAttribute("open", "");
  document.getElementById(focused)?.focus({ preventScroll: true });
  // Answers must not be carried over to another election.
  const isBound = stored.work.draws.length + stored.work.answers.length > 0;
  document.getElementById("fingerprint")?.toggleAttribute("readonly", isBound);
}

function warnOfStorage(): void {
  notes.storage = say("This browser cannot keep your work. Save it to a file before you leave.");
  redraw();
}

const change: Change = (changes) => {
  const before = fingerprintOf(stored.work.fingerprint);
  stored.work = { ...stored.work, ...changes };
  if (archiveFile && fingerprintOf(stored.work.fingerprint) !== before)
    void takeArchive([archiveFile]);
  redraw();
  main.dataset["unsaved"] = String(++unsaved);
  void store(stored)
    .then(() => otherTabs.postMessage(null), warnOfStorage)
    .then(() => (main.dataset["unsaved"] = String(--unsaved)));
};

const refusals = (): Record<Refusal, string> => ({
  "no archive": say("That is not an election's archive. Choose the file election.kalpis."),
  "another election": say(
    "This archive does not match the fingerprint in step 1. That may be a typing error, so copy " +
      "it again from the mail that named you. If it still differs, do not accept the result.",
  ),
  invalid: say("This archive is not valid. Download it again. If it still fails, report that."),
  "no result": say("This archive has no result that can be verified. Download it after the count."),
});

async function takeArchive([file]: File[]): Promise<void> {
  const { fingerprint } = checkOf(stored);
  const finish = (outcome: Election | string): void => {
    stored.election = typeof outcome === "string" ? null : outcome;
    notes.archive = typeof outcome === "string" ? outcome : "";
    change({});
  };
  worker?.terminate();
  archiveFile = file;
  if (file === undefined || fingerprint === "") {
    finish(say("Enter the fingerprint in step 1. The archive will then be verified."));
    return;
  }
  finish(say("Verifying the archive. A large election can take several minutes."));
  const engine = Uint8Array.from(atob(VERIFIER), (c) => c.charCodeAt(0));
  worker = new Worker(URL.createObjectURL(new Blob([WORKER], { type: "text/javascript" })));
  worker.onmessage = ({ data }: MessageEvent<Election | Refusal | null>) =>
    finish(typeof data === "string" ? refusals()[data] : (data ?? browserAdvice()));
  worker.onerror = () => finish(browserAdvice());
  const own = worker; // a later call may replace it while the file is read
  const archive = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  own.postMessage([engine, archive, fingerprint], [archive.buffer]);
}

/** A file that is too large to be a list or saved work is read as empty, and so refused. */
const bytesOf = async (file: File): Promise<Uint8Array> =>
  new Uint8Array(file.size > TEXT_BYTES ? [] : await file.arrayBuffer());

async function takeLists(files: File[], chosen = ""): Promise<void> {
  const contents = await Promise.all(files.map(bytesOf));
  const unknown = contents.find((bytes) => decode(bytes) === null);
  const texts = contents.map((bytes) => decode(bytes, chosen));
  const lists = files.map(({ name }, i) => ({ name, text: texts[i] ?? "" }));
  unclear = unknown && { files, spellings: spellings(unknown), chosen };
  change({ lists: texts.includes(null) ? [] : lists });
}

function encodingView(): Child[] {
  if (unclear === undefined) return [];
  const { files, spellings, chosen } = unclear;
  const options = { "": say("Not answered"), ...spellings };
  const choice = menu<string>("encoding", options, chosen, (name) => void takeLists(files, name));
  const help = say("If none is right, save the file from the mail again.");
  return [labelled(say("Which spelling is right?"), help, choice)];
}

function replaceWork(work: Stored["work"]): void {
  const isEmpty = stored.work.register === "";
  if (!isEmpty && !confirm(say("Delete the register, the sample and the answers on this page?")))
    return;
  worker?.terminate();
  stored = { work, election: null };
  archiveFile = unclear = undefined;
  notes.archive = notes.storage = "";
  build();
  change({});
}

const expiry = (): string =>
  say(
    "Some browsers, such as Safari, delete your work after seven days without a visit. Use “Save " +
      "to a file” at the end of this page before you leave.",
  );

function storageFields(): Child[] {
  const save = (): void =>
    download("scrutineer.json", JSON.stringify(stored.work), "application/json");
  const open = fileField("open", async ([file]) => {
    const work = file && readWork(decode(await bytesOf(file)) ?? "");
    if (work) replaceWork(work);
    else alert(say("That is not work that this page saved. Choose the file scrutineer.json."));
  });
  const sharing = say(
    "Other pages from the same disk or website may be able to read and change your work. Open " +
      "saved pages from the organiser or the server only in another browser.",
  );
  const erase = button("erase", "plain", say("Delete everything"), () => replaceWork(emptyWork()));
  return [
    hint(say("This browser keeps your work, which shows who voted. Delete it when you are done.")),
    hint(sharing),
    el("div", { class: "ways" }, button("save", "plain", say("Save to a file"), save), erase),
    labelled(say("Continue from a saved file"), "", open),
  ];
}

function show(view: View, role = ""): HTMLElement {
  const place = el("div", role === "" ? {} : { role });
  views.push([place, view]);
  return place;
}

const step = (id: string, title: string, ...children: Child[]): HTMLElement =>
  el("section", { id: `step-${id}`, class: "card" }, el("h2", {}, title), ...children);

const field = (key: "name" | "fingerprint" | "site", rows = 0): HTMLElement =>
  textField(key, stored.work[key], (text) => change({ [key]: text }), rows);

function stepsAtOpening(): Child[] {
  // The scrutineer's choice of columns holds only while the first line stays the same.
  const setRegister = (text: string): void => {
    const isSame = text.split("\n", 1)[0] === stored.work.register.split("\n", 1)[0];
    change({ register: text, roles: isSame ? stored.work.roles : [] });
  };
  const register = textField("register", stored.work.register, setRegister, 6);
  const fingerprintNote: View = ({ fingerprint, work }) => [
    work.fingerprint.trim() === "" || fingerprint !== ""
      ? null
      : problem(say("A fingerprint has 64 characters, from 0 to 9 and a to f.")),
  ];
  const registerHelp = say(
    "Get it from somebody other than the organiser, such as the treasurer. Copy the rows from a " +
      "spreadsheet, with their headings: email, name, and any district and weight.",
  );
  const siteHelp = say(
    "Put vote.html from the Kalpis release on a website that the organiser and the server's " +
      "operator cannot change. Members can then check their votes there.",
  );
  const fingerprintHelp = say("Copy it from the mail that names you as the scrutineer.");
  return [
    step(
      "election",
      say("Before the vote: note the election"),
      labelled(say("Your name"), "", field("name")),
      labelled(say("Fingerprint of the election"), fingerprintHelp, field("fingerprint", 2)),
      show(fingerprintNote, "status"),
    ),
    step(
      "register",
      say("Paste your own register of members"),
      labelled(say("Register"), registerHelp, register),
      show(registerView),
    ),
    step(
      "first",
      say("Write to the members before they vote"),
      labelled(say("Address of your check page (optional)"), siteHelp, field("site")),
      show(firstMessageView),
      hint(expiry()),
    ),
  ];
}

function stepsAfterCount(): Child[] {
  const lists = fileField("lists", takeLists);
  const replies = otherReplies(redraw);
  lists.multiple = true;
  return [
    step(
      "files",
      say("After the count: add the two files"),
      labelled(say("The archive, election.kalpis"), "", fileField("archive", takeArchive)),
      labelled(say("The list of who voted, voted.csv"), "", lists),
      show(encodingView),
      show((check) => [problem(notes.archive), ...filesView(check)], "status"),
    ),
    step("differences", say("Look into the differences"), show(differencesView)),
    step("records", say("Tell each member what was recorded"), show(recordsView)),
    step("sample", say("Ask a random sample"), show(sampleView), replies.field, show(replies.view)),
    step("report", say("Report what you found"), show(reportView)),
  ];
}

function build(): void {
  const purpose = say(
    "Whoever runs an election could add ballots for members who did not vote. With this page you " +
      "ask the members themselves. It sends nothing anywhere. Use only a copy from the Kalpis " +
      "release, never one from the organiser or the election's server.",
  );
  views = [];
  document.documentElement.lang = language.page;
  document.title = say("Scrutineer's check");
  main.replaceChildren(
    el("header", { class: "mast" }, el("h1", {}, document.title), languageMenu(build)),
    p(purpose),
    show(() => [problem(notes.storage)], "status"),
    ...[...stepsAtOpening(), ...stepsAfterCount()].filter((child) => child !== null),
    el("footer", { class: "card" }, ...storageFields()),
  );
  redraw();
}

async function start(): Promise<void> {
  stored = (await load().catch(warnOfStorage)) ?? stored;
  build();
}

/** Marks the <noscript> text of build.js for translation. */
export const withoutScripts = (): string =>
  say("This page needs JavaScript to verify the election.");

document.querySelector("main")?.remove(); // a copy from the browser's "Save page" has one
document.body.prepend(main);
addEventListener("beforeunload", (event) => {
  if (unsaved > 0 || notes.storage !== "") event.preventDefault();
});
otherTabs.onmessage = start;
void start();
