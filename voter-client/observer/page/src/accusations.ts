/** Lists the evidence, complaints and incident reports on the bulletin board. They are shown with
 * the verdict but do not affect it (protocol.md 10.3, 7.15). */
import type { Audit } from "./audit.ts";
import { Batches } from "./batch.ts";
import { hex, Reader, same, text as utf8 } from "./bytes.ts";
import { Refused } from "./fault.ts";
import { judge, KINDS } from "./judge.ts";
import type { Maths } from "./maths.ts";
import type { FiledReport } from "./reports.ts";
import type { Report } from "./incident_reports.ts";
import { Role } from "./signers.ts";
import type { Party } from "./signers.ts";
import type { State } from "./state.ts";
import { Kind } from "./tx.ts";

/** One report, in the form that `voter-observer verify --json` prints. */
export interface Accusation {
  readonly height: number;
  readonly type: "evidence" | "complaint" | "incident" | "report";
  readonly weight: "proof" | "claim";
  readonly by: string;
  readonly about?: string;
  readonly text?: string;
  readonly kind?: string;
  readonly category?: string;
  readonly transaction?: string;
  readonly complaints?: number;
}

const CATEGORIES = ["", "equipment", "power", "network", "access", "papers", "security", "other"];

/** A party's name. Nodes are shown counting from 1, so that each has its trustee's number. */
function name({ role, index }: Party): string {
  if (role === Role.officer) return "the officer";
  if (role === Role.registrar) return "the registrar";
  if (role === Role.node) return `node ${index + 1}`;
  return `${role === Role.kiosk ? "kiosk" : "trustee"} ${index}`;
}

const COMPLAINTS_TAG = utf8("kalpis-voter-complaints-v1\0\0");

/** How many voters complained about a kiosk, if the report states that (hall.md 9.1). */
function complaintsOf({ about, attachmentLen, text }: Report): { complaints?: number } {
  const r = new Reader(text);
  const isStated = same(r.take(COMPLAINTS_TAG.length), COMPLAINTS_TAG);
  if (!isStated || about.role !== Role.kiosk || attachmentLen !== 0) return {};
  return { complaints: r.u32() };
}

function fromFormat1(t: FiledReport): Accusation {
  const about = t.about === null ? {} : { about: name(t.about) };
  const common = { height: t.height, by: name(t.by), ...about };
  if (t.kind === Kind.evidence) {
    return { ...common, type: "evidence", weight: "proof", kind: KINDS[t.what] ?? "" };
  }
  const said = { ...common, weight: "claim", text: t.text } as const;
  if (t.kind === Kind.incident) {
    return { ...said, type: "incident", category: CATEGORIES[t.what] ?? "" };
  }
  const transaction = t.transaction === "" ? {} : { transaction: t.transaction };
  return { ...said, type: "complaint", ...transaction };
}

/** The kind of offence that a report's attached evidence proves. Null unless the evidence is valid
 * and accuses the party that the report names. */
function proof(maths: Maths, s: State, r: Report, attachment: Uint8Array): string | null {
  try {
    const proves = (tx: Uint8Array): boolean =>
      new Batches(maths, s.m, s.signers.y).firstFalse([tx]) < 0;
    const { kind, accused } = judge(maths, s, attachment, proves);
    const isAbout = accused.role === r.about.role && accused.index === r.about.index;
    return isAbout ? (KINDS[kind] ?? null) : null;
  } catch (e) {
    if (e instanceof Refused) return null;
    throw e;
  }
}

export function accusationsOf(maths: Maths, audit: Audit): Accusation[] {
  const { chain, trailer } = audit;
  if (chain === null || trailer === null) return [];
  const s = chain.state;
  const fromLaterFormats = s.reports.map((r): Accusation => {
    const attachment = trailer.attachments.get(hex(r.attachment));
    const kind = attachment === undefined ? null : proof(maths, s, r, attachment);
    const text = trailer.texts.get(hex(r.id));
    return {
      height: r.height,
      type: "report",
      weight: kind === null ? "claim" : "proof",
      by: name(r.by),
      ...(r.about.index === 0 && r.about.role === Role.trustee ? {} : { about: name(r.about) }),
      ...(text === undefined || text === "" ? {} : { text }),
      ...(kind === null ? {} : { kind }),
      ...complaintsOf(r),
    };
  });
  return [...s.oldReports.map(fromFormat1), ...fromLaterFormats];
}
