/** What the organisers and a scrutineer learn: who voted, and the result before it is announced. */
import { useState } from "preact/hooks";
import type { Editor } from "../editor.ts";
import { Moment, Text, Tick } from "../fields.tsx";
import type { Draft } from "../types.ts";
import { Note } from "../ui.tsx";
import { DAY, localMomentOf, localTime, say } from "../words.ts";

export const announcementOf = ({ announce_by: latest }: Draft): string =>
  latest
    ? say(
        "Published when you announce it: by %s, or at the count if that is later",
        localMomentOf(latest),
      )
    : latest === ""
      ? say("Published when you announce it")
      : say("Published as soon as it is counted");

function AnnounceLater({ editor }: { editor: Editor }) {
  const { announce_by: latest, closes, key, paper } = editor.draft;
  const isOn = typeof latest === "string";
  const hasPartners = key?.holder === "partners";
  const closing = Date.parse(`${paper?.until ?? closes}Z`) / 1000;
  const usual = closing ? localTime(closing + 7 * DAY, "UTC") : "";
  return (
    <div class="tight">
      <Tick
        at="/announce"
        label={say("Let me see the result first, and announce it later")}
        isOn={isOn}
        isDisabled={hasPartners && !isOn}
        set={(wanted) => editor.edit({ announce_by: wanted ? usual : null })}
      />
      <Note>
        {hasPartners
          ? say("This is not possible with partner servers, because each publishes the result.")
          : say(
              "Voters are told the latest date. You cannot change the result or keep it secret " +
                "for longer. Trustees and the server's operator can also know it early.",
            )}
      </Note>
      {isOn && (
        <div class="two">
          <Moment
            at="/announce_by"
            label={say("Publish it at the latest on")}
            value={latest || null}
            set={(local) => editor.edit({ announce_by: local ?? "" })}
          />
        </div>
      )}
    </div>
  );
}

/** Says who gets the list of who voted; "" if there is none. */
export function readersOfList({ scrutineer, voted_list: hasList }: Draft): string {
  if (!scrutineer)
    return hasList ? say("You get a list of who voted, and voters are told so.") : "";
  return say(
    "You and the scrutineer, %s, get a list of who voted, and voters are told so.",
    `${scrutineer.name ?? ""} (${scrutineer.address ?? ""})`,
  );
}

function Scrutineer({ editor }: { editor: Editor }) {
  const { scrutineer } = editor.draft;
  return (
    <div class="tight">
      <Tick
        at="/scrutineer"
        label={say("Name a scrutineer, who checks that the voters were real")}
        isOn={Boolean(scrutineer)}
        set={(isOn) => editor.edit({ scrutineer: isOn ? {} : null })}
      />
      <Note>
        {say(
          "Choose somebody independent. They get the list of who voted, and ask a sample of " +
            "members. Their name appears in the invitation and in the public result.",
        )}
      </Note>
      {scrutineer && (
        <div class="two">
          <Text
            at="/scrutineer/name"
            label={say("Scrutineer's name")}
            value={scrutineer.name}
            set={(name) => editor.edit({ scrutineer: { ...scrutineer, name } })}
          />
          <Text
            at="/scrutineer/address"
            mode="email"
            label={say("Scrutineer's email address")}
            value={scrutineer.address}
            set={(address) => editor.edit({ scrutineer: { ...scrutineer, address } })}
          />
        </div>
      )}
    </div>
  );
}

export function Disclosure({ editor }: { editor: Editor }) {
  const { voted_list: wantsList = false, announce_by: latest, scrutineer } = editor.draft;
  const hasList = wantsList || Boolean(scrutineer);
  const [startsOpen] = useState(hasList || typeof latest === "string");
  return (
    <details class="card" open={startsOpen}>
      <summary id="more-disclosure">
        {say("Announce the result later, list who voted, or name a scrutineer")}
      </summary>
      <div class="stack">
        <AnnounceLater editor={editor} />
        <div class="tight">
          <Tick
            at="/voted_list"
            label={say("Give me a list of who voted, after voting closes")}
            isOn={hasList}
            isDisabled={Boolean(scrutineer)}
            set={(isOn) => editor.edit({ voted_list: isOn })}
          />
          <Note>
            {say(
              "Voters are told before they vote. If all online votes or all papers agree, the " +
                "list shows how those members voted.",
            )}
          </Note>
        </div>
        <Scrutineer editor={editor} />
      </div>
    </details>
  );
}
