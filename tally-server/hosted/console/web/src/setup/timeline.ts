/** What happens when an election starts, for the review. */
import type { Draft, Election } from "../types.ts";
import { count, dayOf, listOf, localMomentOf, say } from "../words.ts";
import { defaultOpeningOf } from "./sentences.ts";

/** The schedule after the election is started: pairs of a time and what happens then. */
export function timeline(
  { opens, closes, key, zone, paper, announce_by: latest }: Draft,
  { plan = {}, members = 0 }: Election,
): string[][] {
  const byPeople = key?.holder === "people";
  const { letters = 0, sign_in: signing = 0 } = plan;
  const links = members - letters - signing;
  const mails = [
    signing && count("%u member can sign in.", "%u members can sign in.", signing),
    links && count("%u member is emailed a link.", "%u members are emailed their links.", links),
  ]
    .filter(Boolean)
    .join(" ");
  const duration = plan.mail_minutes
    ? count("That takes about %u minute.", "That takes about %u minutes.", plan.mail_minutes)
    : "";
  const opening = opens ? localMomentOf(opens) : (defaultOpeningOf(key) ?? say("Now"));
  const reminders = plan.reminders?.map((time) => dayOf(time, zone)) ?? [];
  return [
    byPeople
      ? [
          say("Now"),
          say(
            "The trustees are asked to make their keys. " +
              "Voting cannot open until all have done so.",
          ),
        ]
      : [],
    key?.holder === "partners"
      ? [say("Now"), say("The partners are asked, and the servers make the key together.")]
      : [],
    [opening, `${say("Voting opens.")} ${mails} ${duration}`],
    reminders.length > 0 ? [listOf([...new Set(reminders)]), say("Members are reminded.")] : [],
    paper && closes ? [localMomentOf(closes), say("The members' deadline, also for papers.")] : [],
    [
      closes ? localMomentOf(paper?.until ?? closes) : "–",
      byPeople
        ? say("The trustees are asked to count the votes.")
        : say("The server counts the votes."),
    ],
    [
      latest ? say("By %s", localMomentOf(latest)) : say("After the count"),
      say("Members get the result."),
    ],
  ].filter((pair) => pair.length > 0);
}
