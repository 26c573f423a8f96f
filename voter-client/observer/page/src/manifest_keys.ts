/** Every key of the manifest, and the format that introduced it (formats-files.md 2.13;
 * protocol.md C1). */
import { demand } from "./fault.ts";
import type { Fields } from "./members.ts";

/** "marked" and "ranked" are the two kinds of contest, and "contest" stands for both.
 * "unopposed" is an option of an uncontested post. */
const KEYS = [
  ["election", 1, `batch_min batch_wait_ms contests dkg_min_minutes format languages officer
    publish_min registrar rehearsal revote styles suite tests_per_kiosk threshold title trustees
    units weights_reveal`],
  ["election", 2, `archive_days archive_readers card_changes closes engine finish_minutes
    officer_deputy opens registrar_deputy`],
  ["election", 4, "closing remote"],
  ["election", 5, "announce_by description members_close operator organisation voted_list"],
  ["election", 7, "logo"],
  ["election", 8, "if_declined uncontested"],
  ["election", 9, "hall paper_record previous"],
  ["election", 10, "run_off run_off_changes"],
  ["card_changes", 2, "lost proxy_given proxy_withdrawn"],
  ["card_changes", 4, "added"],
  ["card_changes", 5, "paper removed"],
  ["contest", 1, "id options title type"],
  ["contest", 2, "count too_small"],
  ["contest", 3, "order seats"],
  ["contest", 4, "apportion budget categories description link min_votes"],
  ["contest", 5, "quorum_weight"],
  ["contest", 6, "reopen"],
  ["marked", 1, "blank each_max max min"],
  ["marked", 2, "weight_decimals weight_name"],
  ["marked", 3, "needed needed_of quorum tie"],
  ["ranked", 3, "equal ranks rule"],
  ["ranked", 5, "quorum"],
  ["ranked", 7, "no_further_places"],
  ["option", 1, "id name"],
  ["option", 3, "spare"],
  ["option", 4, "cost description link size"],
  ["option", 7, "picture"],
  ["option", 8, "person"],
  ["unopposed", 8, "description id link name person"],
] as const;

/** Rejects a key that the object cannot have in this format. Fields.end later rejects the keys
 * that stay unread because they do not fit the others. */
export function demandKeys(f: Fields, format: number, ...of: (typeof KEYS)[number][0][]): void {
  const rows = KEYS.filter(([object, since]) => of.includes(object) && since <= format);
  const known = rows.flatMap(([, , keys]) => keys.split(/\s+/));
  for (const key of f.members.keys()) demand(known.includes(key), `${f.where} has ${key}`);
}
