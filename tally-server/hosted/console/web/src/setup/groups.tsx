/** Caps and reserved seats for groups of candidates. */
import { focusField, Group, idOf, Numeric, Text, Tick, useField } from "../fields.tsx";
import { Button } from "../ui.tsx";
import { say } from "../words.ts";
import type { QuestionProps } from "./question.tsx";
import { withItem } from "./steps.ts";

const MAX_GROUPS = 16;
const MAX_SEATS = 128;

type Props = QuestionProps & { hasCapsOnly: boolean };

function GroupEditor({ q, at, edit, hasCapsOnly, index }: Props & { index: number }) {
  const { groups = [], options = [] } = q;
  const { name = "", min, max } = groups[index] ?? {};
  const here = `${at}/groups/${index}`;
  const { attributes, message } = useField(here);
  const moveAll = (to: string) => options.map((o) => (o.group === name ? { ...o, group: to } : o));
  // Candidates refer to their group by name, so group names must be non-empty and unique.
  const rename = (text: string): string | null => {
    if (text.trim() === "" || groups.some((other, i) => i !== index && other.name === text))
      return say("Give each category a name of its own.");
    edit({ groups: withItem(groups, index, { name: text }), options: moveAll(text) });
    return null;
  };
  const remove = (): void => {
    edit({ groups: withItem(groups, index, null), options: moveAll("") });
    setTimeout(() => focusField(`${at}/groups/add`));
  };
  return (
    <div class="inset tight" {...attributes}>
      <div class="line wrap top-aligned">
        <Text
          at={`${here}/name`}
          label={say("Name of the category")}
          look="grow"
          value={name}
          set={rename}
        />
        <Numeric
          at={`${here}/max`}
          label={say("Seats at most")}
          max={MAX_SEATS}
          value={max}
          set={(n) => edit({ groups: withItem(groups, index, { max: n }) })}
        />
        {(!hasCapsOnly || Boolean(min)) && (
          <Numeric
            at={`${here}/min`}
            label={say("Seats at least")}
            max={MAX_SEATS}
            value={min || null}
            set={(n) => edit({ groups: withItem(groups, index, { min: n ?? 0 }) })}
          />
        )}
        <Button look="icon" icon="bin" label={say("Remove %s", name)} act={remove} />
      </div>
      <Group at={`${here}/options`} label={say("Who belongs to it?")}>
        <div class="ticks">
          {options.map((option, i) => (
            <Tick
              key={i}
              at={`${here}/options/${i}`}
              label={option.name || "?"}
              isOn={option.group === name}
              set={(isOn) => edit({ options: withItem(options, i, { group: isOn ? name : "" }) })}
            />
          ))}
        </div>
      </Group>
      {message}
    </div>
  );
}

export function Groups(p: Props) {
  const { groups = [] } = p.q;
  const { attributes, message } = useField(`${p.at}/groups`);
  const add = (): void => {
    const names = [...groups, null].map((_, i) => say("Category %u", i + 1));
    const name = names.find((free) => groups.every((group) => group.name !== free)) ?? "";
    p.edit({ groups: [...groups, { name, min: 0, max: null }] });
    setTimeout(() => {
      focusField(`${p.at}/groups/${groups.length}/name`);
      (document.activeElement as HTMLInputElement).select();
    });
  };
  return (
    <div class="tight" {...attributes}>
      {groups.map((_, i) => (
        <GroupEditor key={i} {...p} index={i} />
      ))}
      {message}
      {groups.length < MAX_GROUPS && (
        <Button id={idOf(`${p.at}/groups/add`)} look="word" icon="plus" act={add}>
          {p.hasCapsOnly
            ? say("Cap the seats of a category")
            : say("Cap or reserve seats for a category")}
        </Button>
      )}
    </div>
  );
}
