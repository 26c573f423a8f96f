/** The report, which is the only part of the page that is printed. It names no member. */
import { button, el, p } from "vote/dom.ts";
import type { Child } from "vote/dom.ts";
import { count, dateOf, say } from "vote/words.ts";
import { assess } from "./assessment.ts";
import type { Assessment, Verdict } from "./assessment.ts";
import type { Check } from "./check.ts";
import type { Comparison } from "./comparison.ts";
import type { Election } from "./election.ts";
import { inFours, messagesAfterCount, weightText } from "./messages.ts";
import { bullets, hint, problem } from "./parts.ts";
import { gaps, summaries } from "./view_inputs.ts";
import { mailsOf } from "./view_messages.ts";

/** The contests' titles and votes are cut to this many characters in all, to fit on the sheet. */
const TITLES_LENGTH = 900;

const section = (title: string, ...children: Child[]): HTMLElement =>
  el("div", {}, el("h4", {}, title), ...children);

/** What members dispute comes first. Only a report without any sign of fraud reassures. */
function limit(c: Comparison, a: Assessment): Child[] {
  const { election, ballots, totalWeight } = c;
  const total = ballots.reduce((sum, b) => sum + (b.weight ?? 0), 0);
  const weights = [a.weight, total].map((weight) => weightText(election, weight));
  const denials = count(
    "%u member who is recorded as having voted denies it.",
    "%u members who are recorded as having voted deny it.",
    a.denials,
  );
  const lost = count(
    "%u member says that their ballot is missing. The limit does not cover lost ballots.",
    "%u members say that their ballots are missing. The limit does not cover lost ballots.",
    a.lost,
  );
  const meaning = say(
    "A false ballot is one beyond those that members really cast. This is an upper limit with 95 " +
      "per cent confidence: at most one check in 20 gives a limit that is too low.",
  );
  const advice = say(
    "This may be fraud. Ask for an investigation before the result is accepted. Give this report " +
      "to whoever decides election disputes under your rules, not only to the organiser or the " +
      "server's operator. Keep the members' replies, the archive and the list as evidence.",
  );
  const unfinished = say(
    "This check is unfinished. Most members in the sample have not answered, and their ballots " +
      "count as false until they do.",
  );
  const { yes, no, missing, silent } = a.sample;
  const alarms = [a.denials > 0 && denials, a.lost > 0 && lost].filter((text) => text !== false);
  const isCalm = alarms.length === 0 && !c.differences.some((d) => d.isSerious);
  const headline = isCalm
    ? say("At most %u of %u ballots are false.", a.ballots, ballots.length)
    : say("As many as %u of %u ballots may be false.", a.ballots, ballots.length);
  return [
    alarms[0] ? el("div", { id: "alarm" }, ...alarms.map((text) => p(text)), p(advice)) : null,
    el("p", { id: "limit" }, headline),
    silent > yes + no + missing ? problem(unfinished) : null,
    totalWeight === null ? null : p(say("Their weight is at most %s of %s.", ...weights)),
    hint(isCalm ? `${meaning} ${say("It does not say that any ballot is false.")}` : meaning),
  ];
}

function outcomes({ election: { contests } }: Comparison, { verdicts }: Assessment): HTMLElement {
  const words: Record<Verdict, string> = {
    safe: say("No"),
    "could matter": say("Possibly"),
    "cannot tell": say("This check cannot tell"),
  };
  const room = Math.floor(TITLES_LENGTH / contests.length);
  const cut = (text: string, most: number): HTMLElement =>
    el("bdi", {}, text.length > most ? `${text.slice(0, most)}…` : text);
  const lines = Object.entries(words).map(([verdict, word]) => {
    const titles = contests.flatMap(({ title, votes, areFirstChoices }, i) => {
      const kind = areFirstChoices ? `${say("First choices")}${say(": ")}` : "";
      const name = cut(title, Math.max(room - votes.length, room / 2));
      const figures = cut(votes, room - name.textContent.length);
      const count = votes === "" ? [] : [" (", kind, figures, ")"];
      return verdicts[i] === verdict ? [el("span", {}, ` ${i + 1}. `, name, ...count)] : [];
    });
    const label = el("b", {}, word, " –");
    return titles.length === 0 ? null : el("p", { class: "titles" }, label, ...titles);
  });
  const caveat = say(
    "“No” holds only for these winners. If one declines, check again with the new archive.",
  );
  return section(
    say("Could that many false ballots have changed the outcome?"),
    ...lines,
    verdicts.includes("safe") ? hint(caveat) : null,
  );
}

function basis(check: Check, c: Comparison, a: Assessment): HTMLElement {
  const { sample, unnamed } = a;
  const { draw, work } = check;
  const mails = messagesAfterCount(c, work.name).flatMap((message) => mailsOf(check, message));
  const told = mails.reduce((sum, mail) => sum + (mail.isSent ? mail.to.length : 0), 0);
  const members = c.voters.length + c.nonVoters.length;
  const drawn = say(
    "Drawn at random: %u of %u voters. Confirmed: %u. Denied voting: %u. Ballot missing: %u. " +
      "No answer: %u.",
    draw?.sample.length ?? 0,
    draw?.population.length ?? 0,
    ...[sample.yes, sample.no, sample.missing, sample.silent],
  );
  const others = [a.alsoConfirmed, a.denials - sample.no, a.lost - sample.missing];
  const outside = say(
    "Further answers, from outside the sample. Confirmed when asked: %u. Denied voting: %u. " +
      "Ballot missing: %u.",
    ...others,
  );
  const redrawn = say("The list of who voted changed. Samples drawn: %u.", work.draws.length);
  return section(
    say("What the limit rests on"),
    bullets([
      say("A valid archive with the votes above. The announced result must have the same votes."),
      drawn,
      others.some((n) => n > 0) ? outside : null,
      say("Ballots counted as false because no known member accounts for them: %u.", unnamed),
      say("Members told what was recorded for them: %u of %u.", told, members),
      work.draws.length > 1 ? redrawn : null,
      ...gaps(check),
    ]),
  );
}

const limits = ({ districts, decimals }: Election): HTMLElement =>
  section(
    say("What this report does not show"),
    bullets([
      say("That no ballot is false. A sample can easily miss a few."),
      say(
        "That ballots hold the voters' choices. A false voting page, a replaced ballot or a " +
          "mistyped paper does not change who voted.",
      ),
      districts.length === 1 && decimals === null
        ? null
        : say(
            "That no two voters had each other's district or weight. Only members who look for " +
              "their ballot number can notice that.",
          ),
      say("That every member could vote, that no ballot was lost, or that votes stayed secret."),
      say("That the register is right, or that members answered truthfully."),
    ]),
  );

export function reportView(check: Check): Child[] {
  const { comparison: c, draw, answers, work } = check;
  if (c === null || draw === null) return [hint(say("Draw the sample first."))];
  const a = assess(c, draw, answers);
  const differences = summaries(c.differences).map(({ title, tag }) => `${title} (${tag})`);
  const doubles = say(
    "This limit may be too low, because a member may be in the register twice. Answer the " +
      "questions in step 2.",
  );
  const report = el(
    "div",
    { id: "report" },
    el("p", { class: "kicker" }, say("Scrutineer's report")),
    el("h3", {}, c.election.title),
    c.election.isRehearsal ? problem(say("This is a rehearsal. It does not count.")) : null,
    ...limit(c, a),
    check.register?.doubles.some((d) => !d.isAnswered && !d.isOne) ? problem(doubles) : null,
    outcomes(c, a),
    basis(check, c, a),
    section(
      say("Differences from the register"),
      differences.length === 0 ? p(say("There are no differences.")) : bullets(differences),
    ),
    limits(c.election),
    section(say("Fingerprint of the election"), p(el("code", {}, inFours(check.fingerprint)))),
    el("p", { class: "signature" }, [work.name, dateOf(Date.now())].filter(Boolean).join(", ")),
  );
  return [report, button("print", "go", say("Print the report"), () => print())];
}
