/*
 * json.c: what was found, as JSON for programs.
 */
#include "common/audit/ballot_audit/complaints.h"
#include "common/define/jnode.h"
#include "voter-client/observer/observer.h"

#include <stdio.h>

#include <jansson.h>

static json_t *json_checks(const struct audit *a)
{
	json_t *list = json_array();

	for (int i = 0; i < AUDIT_CHECKS; i++)
		json_array_append_new(list, json_pack(
			"{s:i, s:s, s:s, s:I, s:s}", "number", i + 1,
			"name", audit_check_name((enum audit_check)i),
			"outcome", outcome_word(a->lines[i].outcome),
			"count", (json_int_t)a->lines[i].count,
			"shows", audit_check_text((enum audit_check)i)));
	return list;
}

static json_t *json_incidents(const struct audit *a)
{
	json_t *list = json_array();

	for (size_t i = 0; i < a->incidents_len; i++)
		json_array_append_new(list, json_string(a->incidents[i].text));
	return list;
}

/* The same in figures; "more" is how many there are besides. */
static json_t *json_figures(const struct audit *a)
{
	json_t *list = json_array();

	for (const struct audit_incident *f = a->incidents; f < a->incidents + a->incidents_len; f++)
		json_array_append_new(list,
		                      json_pack("{s:s, s:I, s:I, s:o*}", "of", audit_figure_name(f->figure),
		                                "said", (json_int_t)f->said, "found", (json_int_t)f->found,
		                                "kiosk",
		                                f->figure == FIGURE_TESTS ? json_integer(f->kiosk) : NULL));
	return json_pack("{s:o, s:I}", "list", list, "more", (json_int_t)a->incidents_more);
}

/* Nobody is named by a number alone: "trustee 2", "node 2", "kiosk 17". */
static json_t *json_report(const struct audit_report *r)
{
	char by[PARTY_TEXT], about[PARTY_TEXT];
	uint32_t voters;
	json_t *out;

	party_text(by, &r->by);
	out = json_pack("{s:s, s:s, s:s, s:I}", "type", tx_type_name(r->type),
	                "weight", r->type == TX_EVIDENCE || r->is_proven ? "proof" : "claim", "by", by,
	                "height", (json_int_t)r->height);
	if (r->has_about) {
		party_text(about, &r->about);
		json_object_set_new(out, "about", json_string(about));
	}
	if (r->type == TX_EVIDENCE || r->is_proven)
		json_object_set_new(out, "kind", json_string(evidence_kind_name(r->kind)));
	if (r->type != TX_EVIDENCE && r->text[0] != '\0')
		json_object_set_new(out, "text", json_string(r->text));
	if (complaints_decode(&voters, r))
		json_object_set_new(out, "complaints", json_integer(voters));
	if (r->type == TX_INCIDENT)
		json_object_set_new(out, "category", json_string(incident_name(r->category)));
	if (r->has_tx)
		json_object_set_new(out, "transaction", jnode_make_hex(r->tx, sizeof(r->tx)));
	return out;
}

static json_t *json_reports(const struct audit *a)
{
	json_t *list = json_array();

	for (size_t i = 0; i < a->reports_len; i++)
		json_array_append_new(list, json_report(&a->reports[i]));
	return list;
}

/* protocol.md 10.3, 7.13. */
static void json_add_beside(json_t *root, const struct audit *a)
{
	json_t *units = json_array(), *kiosks = json_array();
	struct election_corrections c;
	struct election_day day;

	election_day(a->election, &day);
	for (uint16_t unit = 0; unit < a->manifest->units_len; unit++) {
		election_corrections(a->election, unit, &c);
		if (c.struck + c.added + c.changed > 0)
			json_array_append_new(units, json_pack(
				"{s:s, s:i, s:i, s:i, s:i}", "unit", a->manifest->units[unit].id,
				"struck", (int)c.struck, "added", (int)c.added, "changed", (int)c.changed,
				"changed_voted", (int)c.changed_voted));
	}
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		uint32_t waiting = election_kiosk_waiting(a->election, k);

		if (waiting > 0 || election_is_approved(a->election, k))
			json_array_append_new(kiosks, json_pack(
				"{s:i, s:i, s:b}", "kiosk", (int)k, "lost", (int)waiting,
				"approved", (int)election_is_approved(a->election, k)));
	}
	json_object_set_new(root, "late", json_integer((json_int_t)day.late));
	json_object_set_new(root, "corrections", units);
	json_object_set_new(root, "kiosks", kiosks);
}

static json_t *json_failure(const struct audit *a)
{
	return json_pack("{s:s, s:s, s:I, s:I, s:o*}", "check", audit_check_name(a->failed), "reason",
	                 status_name(a->failed_st), "height", (json_int_t)a->failed_height, "offset",
	                 (json_int_t)a->failed_offset, "item",
	                 a->failed_item != CHAIN_NO_ITEM ? json_integer(a->failed_item) : NULL);
}

/* Prints and frees it. */
static enum status dump(json_t *root)
{
	const int failed = json_dumpf(root, stdout, JSON_INDENT(1) | JSON_SORT_KEYS);

	printf("\n");
	json_decref(root);
	return failed == 0 ? ST_OK : ST_IO;
}

enum status print_json(const struct audit *a, const struct result *r)
{
	static const char *const WORD[] = { [AUDIT_GOOD] = "yes", [AUDIT_PROBLEM] = "no",
	                                    [AUDIT_UNDECIDED] = "cannot-tell" };
	json_t *root = json_pack(
		"{s:s, s:o, s:I, s:o, s:o, s:{s:i, s:i}, s:o, s:o, s:o}", "verdict", WORD[a->verdict],
		"fingerprint",
		a->manifest == NULL ? json_string("") : jnode_make_hex(a->manifest->election_id, 32),
		"blocks", (json_int_t)a->blocks, "head", jnode_make_hex(a->head_id, sizeof(a->head_id)),
		"checks", json_checks(a), "vouched", "end", (int)audit_cosigners(a, COSIGNED_END), "result",
		(int)audit_cosigners(a, COSIGNED_RESULT), "incidents", json_incidents(a), "figures",
		json_figures(a), "reports", json_reports(a));

	if (a->cause != CAUSE_NONE)
		json_object_set_new(root, "cause", json_string(audit_cause_name(a->cause)));
	if (a->election != NULL)
		json_object_set_new(root, "phase",
		                    json_string(election_phase_name(election_phase(a->election))));
	if (a->verdict == AUDIT_PROBLEM)
		json_object_set_new(root, "failure", json_failure(a));
	if (r != NULL)
		json_result_add(root, r, opt.compares_rules);
	if (r != NULL && !manifest_is_first(a->manifest) &&
	    (r->contests_len > 0 || election_phase(a->election) == PHASE_CANCELLED))
		json_add_beside(root, a);
	return dump(root);
}

static void json_add_party(json_t *root, const struct judgement *j, const struct manifest *m)
{
	static const char *const ROLE[] = { [CULPRIT_NODE] = "node", [CULPRIT_TRUSTEE] = "trustee",
	                                    [CULPRIT_KIOSK] = "kiosk" };
	unsigned int trustee = j->role == CULPRIT_NODE ? j->index : j->index - 1u;

	json_object_set_new(root, "role", json_string(ROLE[j->role]));
	json_object_set_new(root, "number", json_integer(
		j->role == CULPRIT_NODE ? j->index + 1 : j->index));
	if (j->role != CULPRIT_KIOSK)
		json_object_set_new(root, "name", json_string(m->trustees[trustee].name));
}

enum status print_evidence_json(const struct evidence *e, const struct weighed *w,
                                const struct manifest *m, const struct fault *words,
                                bool is_proved)
{
	const struct sighting *seen = &w->seen;
	json_t *culprits = json_array(), *root;

	for (int i = 0; i < LIMIT_TRUSTEES; i++)
		if ((seen->culprits >> i & 1) != 0)
			json_array_append_new(culprits, json_integer(i + 1));
	root = json_pack("{s:s, s:s, s:s, s:o, s:s, s:I, s:o, s:i, s:s, s:s, s:s}", "verdict",
	                 is_proved ? "proved" : "cannot-tell", "kind", evidence_kind_name(e->kind),
	                 "weight", sighting_weight_name(seen->weight), "fingerprint",
	                 jnode_make_hex(m->election_id, 32), "reason", status_name(seen->reason),
	                 "height", (json_int_t)seen->height, "culprits", culprits, "culprits_min",
	                 (int)seen->culprits_min, "what", words->what, "why", words->why, "next",
	                 words->next);
	if (w->is_accusation)
		json_add_party(root, &w->by, m);
	else if (e->kind != EVIDENCE_FORK)
		json_object_set_new(root, "node", json_integer(e->node + 1));
	return dump(root);
}
