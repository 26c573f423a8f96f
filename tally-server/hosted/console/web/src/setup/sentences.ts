/** A draft's rules in words, for the editor and the review. */
import type { Draft, Group, Key, Majority, Method, Question, Server, Slate } from "../types.ts";
import { count, language, listOf, say } from "../words.ts";

/** The server's counting rules for ranked questions. They are known from the login on. */
export const ranked: Pick<Server, "methods"> = { methods: [] };
const ruleOf = (method: Method) => ranked.methods.find(({ name }) => name === method);

export const seatsOf = (q: Question): number => q.seats || 1;
export const ticksOf = (q: Question): number =>
  q.choices || Math.min(seatsOf(q), q.options?.length || Infinity);
export const methodOf = (q: Question): Method =>
  q.kind === "motion" ? "most" : (q.method ?? "most");
export const majorityOf = (q: Question): Majority =>
  q.majority ?? (q.kind === "motion" ? "half" : "most");
export const pointsOf = (q: Question): number => q.points || 5;
export const isRanked = (q: Question): boolean => !["most", "points"].includes(methodOf(q));
/** Whether the ranking is counted in pairs, which allows equal ranks. */
export const isPairwise = (q: Question): boolean => ruleOf(methodOf(q))?.is_pairwise === true;
export const isStv = (q: Question): boolean => isRanked(q) && !isPairwise(q);

/** With several seats, Meek's method and re-opening can elect people whom most voters reject. */
export const isUnsound = (q: Question, method: Method): boolean =>
  method === "meek" && seatsOf(q) > 1 && (q.options ?? []).some((o) => o.is_reopen);

/** Nominations refer to a post by this number. */
export const newPostNumber = (): number => 1 + Math.floor(Math.random() * 1e9);

/** The changes that select a method. They reset the settings that depend on it. */
export const withMethod = (method: Method): Partial<Question> => ({
  method,
  choices: 0,
  majority: "most",
  majority_text: "",
  min_votes: 0,
  allows_blank: true,
  allows_equal: false,
});

export const postsByTicks = (questions: readonly Question[]): Question[] =>
  questions.filter((q) => q.kind === "people" && methodOf(q) === "most");

/** The keys that say what a post's winner needs, in a form that can be compared. */
export const majorityRule = (q: Question): Partial<Question> => ({
  majority: majorityOf(q),
  majority_text: q.majority_text ?? "",
  ...((q.majority_of ?? !q.majority_text) && { majority_of: q.majority_of ?? "votes" }),
});

/** The majority "in all posts", which a post that is added later also gets. */
export function sharedMajority(questions: readonly Question[]): Partial<Question> {
  const rules = postsByTicks(questions).map(majorityRule);
  const isShared = rules.length > 1 && new Set(rules.map((r) => JSON.stringify(r))).size === 1;
  return isShared ? { ...rules[0] } : {};
}

export const slateSentences = ({ one_post: isOne, unopposed, recount }: Slate = {}): string[] =>
  [
    isOne === undefined ? "" : isOne ? say("One post each.") : say("One person may hold several."),
    unopposed === "elected" ? say("Unopposed candidates are elected without a vote.") : "",
    unopposed === "vote" ? say("Unopposed candidates need a vote.") : "",
    recount ? say("If a winner declines, the votes are counted again.") : "",
  ].filter(Boolean);

export const leftOutSentence = (
  { questions = [] }: Draft,
  o: { name: string; question: number; elected_in: number },
): string =>
  say(
    "%s is elected unopposed for “%s”, and so is not on the ballot for “%s”.",
    o.name,
    questions[o.elected_in]?.text ?? "",
    questions[o.question]?.text ?? "",
  );

export const orderName = (order: Question["order"] = "fixed"): string =>
  ({
    fixed: say("As listed"),
    drawn: say("Drawn by lot at the start, the same for all"),
    rotated: say("Rotated: the first name varies from member to member"),
    shuffled: say("Shuffled for each member"),
  })[order];

export const methodName = (method: Method): string =>
  ruleOf(method)?.title[language.page] ??
  (method === "points" ? say("Most points") : say("Most votes"));

export const needsShare = (q: Question): boolean =>
  methodOf(q) === "most" && (majorityOf(q) !== "most" || Boolean(q.majority_text));

const ticksSentence = (q: Question): string =>
  count("Members tick %u choice.", "Members tick up to %u choices.", ticksOf(q));

export const methodSentence = (q: Question, method = methodOf(q)): string =>
  ruleOf(method)?.summary[language.page] ??
  (method === "points"
    ? say("Members give each choice 0 to %u points.", pointsOf(q))
    : needsShare(q)
      ? ticksSentence(q)
      : count(
          "Members tick %u choice. The most ticks win.",
          "Members tick up to %u choices. The most ticks win.",
          ticksOf(q),
        ));

export const majorityName = (majority: Majority): string =>
  ({
    most: say("No minimum share"),
    half: say("More than half"),
    "two-thirds": say("Two thirds"),
    "three-quarters": say("Three quarters"),
  })[majority];

export const baseName = (base: Question["majority_of"]): string =>
  ({
    votes: say("of the votes, without blank ballots"),
    ballots: say("of all ballots, blank ones too"),
    members: say("of all members, even if they do not vote"),
  })[base ?? "votes"];

export function reopenSentence(transfers: boolean, name = "", endsCount = false): string {
  if (endsCount) return say("If “%s” wins a seat, that seat and all later ones stay vacant.", name);
  return transfers
    ? say("A seat that “%s” wins stays vacant.", name)
    : say("Only candidates who finish ahead of “%s” can win.", name);
}

/** The smallest whole percentage that is always a quota (ranked.md 8.4). */
export const blockingSentence = (seats: number): string =>
  say(
    'With "No further places", %u percent of the voters can keep every seat vacant.',
    Math.floor(100 / (seats + 1)) + 1,
  );

export function groupSentences({ name = "", min, max }: Group): string[] {
  const reserved = (n: number): string =>
    count(
      'At least %u seat goes to the category "%s".',
      'At least %u seats go to the category "%s".',
      n,
      name,
    );
  const cap = (n: number): string =>
    count(
      'At most %u seat goes to the category "%s".',
      'At most %u seats go to the category "%s".',
      n,
      name,
    );
  return [min ? reserved(min) : "", typeof max === "number" ? cap(max) : ""];
}

/** Describes a question's voting rules. The server's `consequence` says what it takes to win. */
export function ruleSentences(q: Question, consequence = ""): string[] {
  const majority = consequence ? "most" : majorityOf(q);
  const isTicked = methodOf(q) === "most";
  const election = [
    `${count("%u seat", "%u seats", seatsOf(q))}.`,
    (isTicked && needsShare(q)) || (consequence && (isTicked || isStv(q)))
      ? ""
      : `${methodName(methodOf(q))}.`,
    consequence && isRanked(q) ? "" : (consequence && isTicked ? ticksSentence : methodSentence)(q),
    isStv(q) && !consequence
      ? say("Candidates who tie are separated by earlier rounds, or by automatic lot.")
      : "",
    isPairwise(q) && q.allows_equal ? say("Members may give several choices the same rank.") : "",
    q.order && q.order !== "fixed" ? say("Order on the ballot: %s.", orderName(q.order)) : "",
    methodOf(q) === "points" && q.choices
      ? say("Each member has %u points in total.", q.choices)
      : "",
    ...(q.groups ?? []).flatMap(groupSentences),
    ...(q.options ?? []).map((o) =>
      o.is_reopen ? reopenSentence(isStv(q), o.name, q.no_further_places) : "",
    ),
    q.no_further_places ? blockingSentence(seatsOf(q)) : "",
  ];
  return [
    ...(q.kind === "motion" ? [] : election),
    q.majority_text && !consequence
      ? say("Needed: %s.", q.majority_text + (q.majority_of ? `, ${baseName(q.majority_of)}` : ""))
      : majority === "most"
        ? ""
        : say("Needed: %s %s.", majorityName(majority), baseName(q.majority_of)),
    q.min_votes
      ? count("Winning needs at least %u vote.", "Winning needs at least %u votes.", q.min_votes)
      : "",
    q.allows_blank === false ? say("Members cannot leave this question blank.") : "",
  ].filter(Boolean);
}

export const optionNames = (q: Question): string[] =>
  q.kind === "motion"
    ? [q.yes_text || say("Yes"), q.no_text || say("No")]
    : (q.options ?? []).map(({ name = "", group }) => (group ? `${name} (${group})` : name));

/** A question's wording, description, options, statements and rules, as lines of text. */
export const questionLines = (q: Question): string[] =>
  [
    q.text ?? "",
    q.description ?? "",
    q.link ?? "",
    optionNames(q).join(", "),
    ...(q.options ?? []).flatMap((o) => [o.statement ?? "", o.link ?? ""]),
    ruleSentences(q).join(" "),
  ].filter(Boolean);

export const MIN_PEOPLE = 3;

/** A majority. While the list is incomplete, it is that of the smallest group. */
export const thresholdOf = (key: Key | undefined): number =>
  key?.threshold || Math.floor(Math.max(key?.people?.length ?? 0, MIN_PEOPLE) / 2) + 1;

export const MAX_PARTNERS = 3;

export function keySentence(key: Key | undefined): string {
  const names = (key?.people ?? []).map((person) => person.name || "?");
  const hosts = key?.partners ?? [];
  if (key?.holder === "server") return say("This server holds the key.");
  if (key?.holder === "people")
    return say("Counting needs %u of these people: %s.", thresholdOf(key), listOf(names));
  if (key?.holder === "partners" && hosts.length > 0)
    return say(
      "Counting needs %u of these servers: %s.",
      Math.min(hosts.length + 1, MAX_PARTNERS),
      listOf([say("this one"), ...hosts]),
    );
  return say("Not chosen yet");
}

export const collusionRisk = (key: Key): string =>
  say("Any %u of them together could read every vote.", thresholdOf(key));

/** The risk of this choice of key holder. */
export function caveatOf(key: Key = {}): string {
  const { holder, partners = [] } = key;
  if (holder === "server")
    return say(
      "Whoever runs this server, or gets a copy of its disk, could read how each member voted.",
    );
  if (holder === "people")
    return `${collusionRisk(key)} ${say(
      "Each must visit a web page a few times, and if too many lose their keys there is no result.",
    )}`;
  if (holder !== "partners") return "";
  return partners.length < MAX_PARTNERS
    ? say(
        "While one server is down nobody can vote, and losing one means voting again. " +
          "All the servers together could read every vote.",
      )
    : say(
        "If two of the four servers are lost, there is no result. " +
          "Three together could read every vote.",
      );
}

export const signInCaveat = (label: string): string =>
  say(
    "Whoever runs %s could vote in the place of members who do not vote, can keep members out, " +
      "and sees who signs in and when. They cannot read votes.",
    label,
  );

/** When voting opens, if no day is set. */
export const defaultOpeningOf = (key: Key | undefined): string | undefined =>
  ({
    people: say("As soon as the trustees are ready"),
    partners: say("As soon as the partners are ready"),
  })[key?.holder as string];
