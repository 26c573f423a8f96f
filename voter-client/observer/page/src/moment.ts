/** Formats dates and times exactly as common/words/date.c and site/turnout.c do. */
import { counted, say } from "./say.ts";

const DAY = 24 * 60;

/** Formats the UTC date of a time given in minutes since 1970. */
export function dayText(minutes: number): string {
  const date = new Date(minutes * 60_000);
  const months = [
    say("January"),
    say("February"),
    say("March"),
    say("April"),
    say("May"),
    say("June"),
    say("July"),
    say("August"),
    say("September"),
    say("October"),
    say("November"),
    say("December"),
  ];
  const day = date.getUTCDate();
  const month = months[date.getUTCMonth()] ?? "";
  return say(counted("%lu %s %lu", "%lu %s %lu", day), day, month, date.getUTCFullYear());
}

/** Formats a time given in minutes since 1970 as a UTC date and time of day. */
export function momentText(minutes: number): string {
  const [hour, minute] = [Math.floor(minutes / 60) % 24, minutes % 60].map((n) =>
    String(n).padStart(2, "0"),
  );
  return `${dayText(minutes)}, ${hour}:${minute}`;
}

/** The dates that this time can have from UTC−12 to UTC+14. The page shows the date in the
 * publisher's time zone, which the browser does not know. */
export const daysAround = (minutes: number): string[] =>
  [minutes, minutes - DAY / 2, minutes + (7 * DAY) / 12].map(dayText);

/** Formats a range of hours, counted from 1970. `next` is its end, or null if it is open-ended. */
export function hoursText(first: number, next: number | null): string {
  const [day, from] = [dayText(first * 60), first % 24];
  if (next === null) return say("%s, %02u:00, and later", day, from);
  const [begins, ends] = [from, next % 24].map((hour) => `${String(hour).padStart(2, "0")}:00`);
  return Math.floor(first / 24) === Math.floor(next / 24)
    ? `${day}, ${begins}–${ends}`
    : `${day}, ${begins} – ${dayText(next * 60)}, ${ends}`;
}
