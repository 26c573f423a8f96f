/** Parses and validates the election manifest (formats-files.md 2, 3). */
import { same } from "./bytes.ts";
import { demandApart, readOfficial, readTrustee } from "./card.ts";
import type { Official, Trustee } from "./card.ts";
import { vacantKeys } from "./card_changes.ts";
import { readClaims } from "./claims.ts";
import type { Claims } from "./claims.ts";
import { demandTallyLimits, readContest, readStyles, TYPES } from "./contests.ts";
import type { Contest, Format, Style } from "./contests.ts";
import { RULES } from "./count/registry.ts";
import { readPicture } from "./details.ts";
import { demand, refuse, Unknown } from "./fault.ts";
import { readRemote } from "./gateways.ts";
import type { Remote } from "./gateways.ts";
import { canonical, parse } from "./json.ts";
import type { Json } from "./json.ts";
import * as limits from "./limits.ts";
import { readHall } from "./manifest_hall.ts";
import type { Hall } from "./manifest_hall.ts";
import { readChanges } from "./manifest_run_off.ts";
import type { Change } from "./manifest_run_off.ts";
import { demandKeys } from "./manifest_keys.ts";
import { readSlate } from "./manifest_slate.ts";
import type { Slate } from "./manifest_slate.ts";
import type { Maths } from "./maths.ts";
import { demandDifferent, Fields } from "./members.ts";
import type { Names } from "./members.ts";
import { readMembersClose } from "./paper_ballots.ts";
import { readUnits } from "./units.ts";
import type { Unit } from "./units.ts";

/** The polling-day settings that format 2 and later add. Format 1 gets defaults. */
export interface Day {
  /** The most card changes for each reason, in the order of their codes. */
  readonly cardChanges: readonly number[];
  readonly closesAutomatically: boolean;
  readonly finishMinutes: number;
  readonly opens: number;
  readonly closes: number;
  /** The members' deadline, or 0 without paper ballots. */
  readonly membersClose: number;
  readonly officerDeputy: Official | null;
  readonly registrarDeputy: Official | null;
}

export interface Manifest extends Slate {
  readonly id: Uint8Array;
  readonly format: Format;
  readonly title: Names;
  readonly description: Names | null;
  readonly logo: Uint8Array | null;
  readonly claims: Claims;
  readonly languages: readonly string[];
  readonly threshold: number;
  readonly trustees: readonly Trustee[];
  readonly registrar: Official;
  readonly officer: Official;
  readonly isRehearsal: boolean;
  readonly revote: boolean;
  readonly weights: boolean;
  readonly publishMin: number;
  readonly testsPerKiosk: number;
  readonly dkgMinMinutes: number;
  readonly units: readonly Unit[];
  readonly contests: readonly Contest[];
  readonly styles: readonly Style[];
  readonly day: Day;
  readonly remote: Remote | null;
  readonly hall: Hall | null;
  /** How a run-off differs from the usual one. */
  readonly changes?: readonly Change[];
  /** The credentials, in hex, of the roll entries that are reserved for late voters. */
  readonly vacantKeys: ReadonlySet<string>;
}

const MINUTES = 2 ** 32 - 1;
const FORMATS: readonly Format[] = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** Returns the manifest's format. Throws Unknown for an unsupported format, engine or contest type,
 * before the fields are validated (protocol.md 1.3, A1, B1; formats-files.md 3.1). */
function demandKnown(root: Json): Format {
  const of = (value: Json | undefined, key: string): Json | undefined =>
    value instanceof Map ? value.get(key) : undefined;
  const name = of(root, "format");
  const pattern = /^kalpis\/v([1-9]\d{0,2})\/manifest$/;
  const digits = typeof name === "string" ? pattern.exec(name)?.[1] : undefined;
  if (digits === undefined) refuse("the data is not an election manifest");
  const format = FORMATS.find((f) => f === Number(digits));
  if (format === undefined) throw new Unknown(`its format is ${digits}`);
  if (format === 1) return format;
  const engine = of(root, "engine");
  if (typeof engine === "string" && engine !== "kalpis" && engine !== "cometbft")
    throw new Unknown(`its engine is ${engine}`);
  const contests = of(root, "contests");
  for (const contest of Array.isArray(contests) ? contests : []) {
    const [type, rule] = [of(contest, "type"), of(contest, "rule")];
    const isKnown = RULES.some((known) => known.name === rule && known.since <= format);
    const isOther = format < 3 || (typeof rule === "string" && !isKnown);
    if (typeof type === "string" && (!TYPES.has(type) || (type === "ranked" && isOther))) {
      throw new Unknown(`it has a contest of the type ${type}`);
    }
  }
  return format;
}

function readDay(maths: Maths, f: Fields, format: Format): Day {
  if (format === 1) {
    return {
      cardChanges: [0, 0, 0],
      closesAutomatically: false,
      finishMinutes: 0,
      opens: 0,
      closes: 0,
      membersClose: 0,
      officerDeputy: null,
      registrarDeputy: null,
    };
  }
  const changes = f.inner("card_changes");
  demandKeys(changes, format, "card_changes");
  const time = (key: string): number => (f.has(key) ? f.int(key, 1, MINUTES) : 0);
  const limit = (key: string): number =>
    changes.has(key) ? changes.int(key, 0, limits.CARD_CHANGES_MAX) : 0;
  const deputy = (role: string): Official | null =>
    f.has(`${role}_deputy`)
      ? readOfficial(maths, f.get(`${role}_deputy`), `${role}_deputy`, role)
      : null;
  f.int("archive_days", 0, limits.ARCHIVE_DAYS_MAX);
  f.word("archive_readers", "anybody", "voters", "officials");
  f.word("engine", "kalpis", "cometbft");
  const day: Day = {
    cardChanges: [
      changes.int("lost", 0, limits.CARD_CHANGES_MAX),
      changes.int("proxy_given", 0, limits.CARD_CHANGES_MAX),
      changes.int("proxy_withdrawn", 0, limits.CARD_CHANGES_MAX),
      limit("added"),
      limit("paper"),
      limit("removed"),
    ],
    closesAutomatically: f.has("closing"),
    finishMinutes: f.int("finish_minutes", 0, limits.FINISH_MINUTES_MAX),
    opens: time("opens"),
    closes: time("closes"),
    membersClose: limit("paper") > 0 ? readMembersClose(f, time("opens"), time("closes")) : 0,
    officerDeputy: deputy("officer"),
    registrarDeputy: deputy("registrar"),
  };
  changes.end();
  if (day.closesAutomatically) {
    f.word("closing", "automatic");
    demand(day.closes > 0, "automatic closing needs a closing time");
  }
  demand(day.closes === 0 || day.closes > day.opens, "the polls close before they open");
  return day;
}

function readLanguages(f: Fields): string[] {
  const languages = f
    .list("languages", 1, limits.LANGUAGES)
    .map((l) =>
      typeof l === "string" &&
      l.length <= limits.LANGUAGE_BYTES &&
      /^[a-z]{2,}(-[A-Za-z0-9]{2,})*$/.test(l)
        ? l
        : refuse("a language code is invalid"),
    );
  demandDifferent(languages, "languages");
  return languages;
}

export function readManifest(maths: Maths, bytes: Uint8Array): Manifest {
  demand(bytes.length <= limits.MANIFEST_BYTES, "the manifest is too long");
  const root = parse(bytes);
  demand(same(canonical(root), bytes), "the manifest is not in canonical form");
  const format = demandKnown(root);
  const f = Fields.of(root, "manifest");
  f.get("format");
  // This verifier does not support the Belenios groups (protocol.md 4.1, 4.2).
  const suite = f.get("suite");
  if (suite === "belenios-2048" || suite === "rfc3526-2048") {
    throw new Unknown("this is a Belenios election");
  }
  f.word("suite", "ristretto255");
  demandKeys(f, format, "election");
  const languages = readLanguages(f);
  const isRehearsal = f.bool("rehearsal");
  const weights = f.word("weights_reveal", "refused", "accepted") === "accepted";
  const trustees = f
    .list("trustees", 1, limits.TRUSTEES)
    .map((t, i) => readTrustee(maths, t, `trustees[${i}]`));
  const registrar = readOfficial(maths, f.get("registrar"), "registrar", "registrar");
  const officer = readOfficial(maths, f.get("officer"), "officer", "officer");
  const day = readDay(maths, f, format);
  const deputies = [day.officerDeputy, day.registrarDeputy].filter((d) => d !== null);
  demandApart(trustees, [registrar, officer, ...deputies]);
  const units = readUnits(f);
  const contests = f
    .each("contests", 1, limits.CONTESTS)
    .map((c) => readContest(c, format, weights, languages));
  const slate = readSlate(f, format, languages, contests);
  const styles = readStyles(maths, f, units, contests);
  demandTallyLimits(format, units, contests, styles);
  f.int("batch_min", 1, limits.BLOCK_ITEMS);
  f.int("batch_wait_ms", 0, limits.BATCH_WAIT_MS);
  const id = maths.sha256(bytes);
  const manifest: Omit<Manifest, "hall"> = {
    id,
    format,
    title: f.names("title", languages),
    description: f.has("description") ? f.names("description", languages, true) : null,
    logo: readPicture(f, "logo"),
    claims: readClaims(f, day.closes),
    languages,
    trustees,
    registrar,
    officer,
    isRehearsal,
    weights,
    units,
    contests,
    ...slate,
    styles,
    day,
    remote: f.has("remote") ? readRemote(f, languages) : null,
    vacantKeys: vacantKeys(maths, id, day.cardChanges[3] ?? 0),
    threshold: f.int("threshold", isRehearsal ? 1 : 2, trustees.length),
    revote: f.word("revote", "never", "last") === "last",
    publishMin: f.int("publish_min", 1, limits.VOTERS),
    testsPerKiosk: f.int("tests_per_kiosk", 1, limits.TESTS_PER_KIOSK),
    dkgMinMinutes: f.int(
      "dkg_min_minutes",
      format >= 2 && !isRehearsal ? limits.DKG_MINUTES_MIN : 0,
      limits.DKG_MINUTES,
    ),
  };
  const hall = readHall(f, manifest);
  const changes = readChanges(f, { ...manifest, hall });
  f.end();
  return { ...manifest, hall, changes };
}
