/** A question's candidates or options. Typing in the empty last row adds one. */
import { useRef } from "preact/hooks";
import { focusField, Group, idOf, Select, Text, Tick } from "../fields.tsx";
import { LINE_BYTES } from "../text_limit.ts";
import type { Option } from "../types.ts";
import { Button } from "../ui.tsx";
import { say } from "../words.ts";
import { PictureField } from "./pictures.tsx";
import type { QuestionProps } from "./question.tsx";
import { newPostNumber, orderName } from "./sentences.ts";
import { listedLines, movedUp, withItem } from "./steps.ts";
import { LinkField, LongField } from "./texts.tsx";

const pastedOptions = ({ clipboardData }: ClipboardEvent): Option[] =>
  listedLines(clipboardData?.getData("text") ?? "").map((name) => ({ name }));

const isEmpty = (option: Option): boolean => !option.name && !option.statement && !option.picture;
const hasDetails = (option: Option): boolean => (option.statement ?? option.link) !== undefined;

const Statement = (p: { at: string; option: Option; change: (changes: Option) => void }) => (
  <>
    <LongField
      at={`${p.at}/statement`}
      label={say("Statement of %s", p.option.name ?? "")}
      look="bare statement"
      placeholder={say("Type or paste the statement. Paragraphs and lists are kept.")}
      value={p.option.statement}
      set={(statement) => p.change({ statement })}
    />
    <LinkField
      at={`${p.at}/link`}
      look="bare statement"
      placeholder={say("Link to further information")}
      value={p.option.link}
      set={(link) => p.change({ link })}
    />
  </>
);

const Photograph = (p: { at: string; option: Option; change: (changes: Option) => void }) => (
  <PictureField
    at={`${p.at}/picture`}
    kind="photograph"
    label={say("Photograph of %s", p.option.name ?? "")}
    hash={p.option.picture}
    set={(picture) => p.change({ picture })}
  />
);

function OptionRow({ q, at, edit, index }: QuestionProps & { index: number }) {
  const options = q.options ?? [];
  const option = options[index];
  const name = option?.name ?? "";
  const here = `${at}/options/${index}`;
  const set = (all: Option[], focus?: string): void => {
    const last = all.at(-1);
    edit({ options: last && isEmpty(last) ? all.slice(0, -1) : all });
    if (focus !== undefined) setTimeout(() => focusField(`${at}/options/${focus}`));
  };
  const change = (changes: Option, focus?: string): void =>
    set(option ? withItem(options, index, changes) : [...options, changes], focus);
  const onPaste = (event: ClipboardEvent): void => {
    const added = pastedOptions(event);
    if (added.length < 2) return;
    event.preventDefault();
    const kept = options.slice(0, index + 1).filter((o) => o !== option || !isEmpty(o));
    set([...kept, ...added, ...options.slice(index + 1)], `${kept.length + added.length}/name`);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter" && option && !event.isComposing)
      focusField(`${at}/options/${index + 1}/name`);
  };
  const invitation = say("Add a name, or paste several");
  return (
    <div class={option ? "person" : "person more"} id={idOf(here)}>
      {option && <Photograph at={here} option={option} change={change} />}
      <Text
        at={`${here}/name`}
        label={option ? say("Name number %u", index + 1) : invitation}
        look="bare"
        placeholder={option ? "" : invitation}
        maxBytes={LINE_BYTES}
        value={name}
        set={(text) => change({ name: text })}
        onPaste={onPaste}
        onKeyDown={onKeyDown}
      />
      {option && (
        <div class="tools">
          {!hasDetails(option) && (
            <Button
              id={idOf(`${here}/add`)}
              look="word"
              label={`${say("Add statement")}: ${name}`}
              act={() => change({ statement: "" }, `${index}/statement`)}>
              {say("Add statement")}
            </Button>
          )}
          <Button
            look="icon"
            icon="up"
            label={say("Move %s up", name)}
            id={idOf(`${here}/up`)}
            isDimmed={index === 0}
            act={() => set(movedUp(options, index), `${index - 1}/up`)}
          />
          <Button
            look="icon"
            icon="cross"
            label={say("Remove %s", name)}
            act={() => set(withItem(options, index, null), `${index}/name`)}
          />
        </div>
      )}
      {option && hasDetails(option) && <Statement at={here} option={option} change={change} />}
    </div>
  );
}

export const Options = (p: QuestionProps) => (
  <Group at={`${p.at}/options`} label={p.q.kind === "people" ? say("Candidates") : say("Options")}>
    <div class="people">
      {[...(p.q.options ?? []), null].map((_, i) => (
        <OptionRow key={i} {...p} index={i} />
      ))}
    </div>
  </Group>
);

/** Nominations refer to a post by its number, so ticking the box again must restore that. */
export function PostField({ q, at, edit }: QuestionProps) {
  const last = useRef(q);
  const set = (isOn: boolean): void => {
    const earlier = last.current.text === q.text && last.current.post;
    last.current = q;
    edit({ post: isOn ? earlier || newPostNumber() : 0 });
  };
  return (
    <Tick
      at={`${at}/post`}
      label={say("Members nominate the candidates")}
      isOn={Boolean(q.post)}
      set={set}
    />
  );
}

const ORDERS = ["fixed", "drawn", "rotated", "shuffled"] as const;

export const NameOrder = ({ q, at, edit }: QuestionProps) => (
  <Select
    at={`${at}/order`}
    label={say("Order on the ballot")}
    value={q.order ?? "fixed"}
    choices={ORDERS.map((order) => [order, orderName(order)])}
    set={(order) => edit({ order })}
  />
);
