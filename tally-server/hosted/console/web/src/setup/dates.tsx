/** The part of the setup that sets when voting opens and closes. */
import { useState } from "preact/hooks";
import type { Editor } from "../editor.ts";
import { Moment, Numeric, Select } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import { Button, Card, Note } from "../ui.tsx";
import {
  count,
  DAY,
  LAST_ZONE,
  localMomentOf,
  localTime,
  now,
  OWN_ZONE,
  say,
  zoneName,
} from "../words.ts";
import { defaultOpeningOf } from "./sentences.ts";

const ZONES = Intl.supportedValuesOf("timeZone");
const REHEARSAL_MINUTES = 30;

/** Sets the closing time with one click. */
function Durations({ editor }: { editor: Editor }) {
  const { opens, zone } = editor.draft;
  const start = (): number => Date.parse(`${opens ?? localTime(now(), zone)}Z`) / 1000;
  const closeAfter = (seconds: number): void => {
    const end = localTime(start() + seconds, "UTC");
    editor.edit({ closes: seconds < DAY ? end : `${end.slice(0, 10)}T23:59` });
  };
  return (
    <div class="ticks">
      {[1, 2].map((weeks) => (
        <Button
          key={weeks}
          id={`weeks-${weeks}`}
          look="word"
          act={() => closeAfter(weeks * 7 * DAY)}>
          {count("After %u week", "After %u weeks", weeks)}
        </Button>
      ))}
      {useServer().is_rehearsal && (
        <Button id="minutes" look="word" act={() => closeAfter(REHEARSAL_MINUTES * 60)}>
          {say("After %u minutes", REHEARSAL_MINUTES)}
        </Button>
      )}
    </div>
  );
}

export function Dates({ editor }: { editor: Editor }) {
  const { opens, closes, zone = OWN_ZONE, key } = editor.draft;
  const [wantsDay, setWantsDay] = useState(false);
  const hasDay = wantsDay || Boolean(opens);
  const setHasDay = (isOn: boolean): void => {
    setWantsDay(isOn);
    editor.edit({ opens: isOn ? `${localTime(now() + DAY, zone).slice(0, 10)}T12:00` : null });
  };
  const zones = [...new Set(["UTC", LAST_ZONE, ...[zone, ...ZONES].sort()])];
  const soon = defaultOpeningOf(key) ?? say("As soon as I press Start");
  return (
    <Card title={say("When is voting open?")}>
      <div class="three apart">
        <div class="tight">
          <Select
            at={hasDay ? "/when" : "/opens"}
            label={say("Voting opens")}
            value={hasDay}
            choices={[
              [false, soon],
              [true, say("On a set day")],
            ]}
            set={setHasDay}
          />
          {hasDay && (
            <Moment
              at="/opens"
              label={say("Opening time")}
              look="bare"
              value={opens}
              set={(local) => {
                setWantsDay(true);
                editor.edit({ opens: local });
              }}
            />
          )}
        </div>
        <div class="tight">
          <Moment
            at="/closes"
            label={say("Voting closes")}
            value={closes}
            set={(local) => editor.edit({ closes: local })}
          />
          <Durations editor={editor} />
        </div>
        <Select
          at="/zone"
          label={say("Time zone")}
          value={zone}
          choices={zones.map((name) => [name, zoneName(name)])}
          set={(name) => editor.edit({ zone: name })}
        />
      </div>
      <Note>
        {closes && say("Voting closes on %s.", localMomentOf(closes))}{" "}
        {say("You can extend voting later, but not shorten it.")}
      </Note>
      <Numeric
        at="/late_members"
        label={say("Most members that you can add after the start")}
        max={5000}
        placeholder={String(editor.store.election.plan?.vacant ?? "")}
        value={editor.draft.late_members || null}
        set={(n) => editor.edit({ late_members: n ?? 0 })}
      />
    </Card>
  );
}
