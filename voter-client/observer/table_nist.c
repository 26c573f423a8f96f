/*
 * table_nist.c: exports the result for the software of newsrooms and election offices, as a JSON
 * election report in the format of NIST SP 1500-100, revision 2 (Election Results Reporting).
 *
 * Names are given in each of the election's languages, where the format allows it. A count that is
 * withheld for privacy is 0, with IsSuppressedForPrivacy. The result is never marked as certified,
 * because the archive does not record certification.
 *
 * Invariant: the same archive gives the same bytes in the same time zone.
 */
#include "voter-client/observer/table.h"

#include "common/base/version.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_words.h"
#include "common/text/hex.h"
#include "common/text/moment.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

enum { NAME_BYTES = 5 * LIMIT_ID_BYTES + 32, REAL_DIGITS = 15 };

/* The id of the reporting unit that covers all districts. */
static const char WHOLE[] = "election";

struct report {
	const struct result *result;
	const struct manifest *m;
	const struct tally *tally;
};

static json_t *object(const char *type)
{
	return json_pack("{s:s+}", "@type", "ElectionResults.", type);
}

static void put(json_t *to, const char *name, json_t *value)
{
	(void)json_object_set_new(to, name, value);   /* fails only without memory */
}

static void put_text(json_t *to, const char *name, const char *text)
{
	put(to, name, json_string(text));
}

/* An InternationalizedText from a manifest text or, if that is NULL, by translating `words`. */
static json_t *texts(const struct manifest *m, const struct manifest_text *text, const char *words)
{
	json_t *out = object("InternationalizedText"), *list = json_array();

	for (uint16_t i = 0; i < m->languages_len; i++) {
		json_t *one = object("LanguageString");

		put_text(one, "Language", m->languages[i]);
		put_text(one, "Content", text != NULL ? text->in[i] : words_in(m->languages[i], words));
		(void)json_array_append_new(list, one);
	}
	put(out, "Text", list);
	return out;
}

/* --- reporting units ------------------------------------------------------------------------- */

static const char *unit_name(char out[static NAME_BYTES], const struct manifest *m, uint16_t unit)
{
	(void)snprintf(out, NAME_BYTES, "unit-%s", m->units[unit].id);
	return out;
}

/* The id of a group's reporting unit, which covers one district or several. If group is
 * MANIFEST_NONE, the id of the unit that covers all districts. */
static const char *place_name(char out[static NAME_BYTES], const struct report *r, uint16_t group)
{
	unsigned int units = 0;

	if (group == MANIFEST_NONE) {
		(void)snprintf(out, NAME_BYTES, "%s", WHOLE);
		return out;
	}
	for (size_t i = 0; i < r->tally->members_len; i++)
		units += r->tally->members[i].group == group;
	if (units < 2)
		return unit_name(out, r->m, r->tally->groups[group].unit);
	(void)snprintf(out, NAME_BYTES, "together-%u", group + 1u);
	return out;
}

static json_t *place(const char *id, const char *type)
{
	json_t *out = object("ReportingUnit");

	put_text(out, "@id", id);
	put_text(out, "Type", "other");
	put_text(out, "OtherType", type);
	return out;
}

static json_t *places(const struct report *r)
{
	json_t *list = json_array(), *whole = place(WHOLE, "all units"), *parts = json_array();
	char name[NAME_BYTES];

	put(whole, "Name", texts(r->m, &r->m->title, NULL));
	put(whole, "VotersRegistered", json_integer(r->result->sum.voters));
	put(whole, "VotersParticipated", json_integer(r->result->sum.live));
	(void)json_array_append_new(list, whole);
	for (uint16_t u = 0; u < r->m->units_len; u++) {
		json_t *one = place(unit_name(name, r->m, u), "unit");

		put(one, "Name", texts(r->m, &r->m->units[u].name, NULL));
		(void)json_array_append_new(list, one);
		(void)json_array_append_new(parts, json_string(name));
	}
	put(whole, "ComposingGpUnitIds", parts);
	for (uint16_t g = 0; g < r->tally->groups_len; g++) {
		json_t *one, *units;

		if (strncmp(place_name(name, r, g), "unit-", 5) == 0)
			continue;
		one = place(name, "units counted together");
		units = json_array();
		for (size_t i = 0; i < r->tally->members_len; i++)
			if (r->tally->members[i].group == g)
				(void)json_array_append_new(units, json_string(
					unit_name(name, r->m, r->tally->members[i].unit)));
		put(one, "ComposingGpUnitIds", units);
		(void)json_array_append_new(list, one);
	}
	return list;
}

/* --- counts ---------------------------------------------------------------------------------- */

/* n / 10^decimals as a JSON number. Weighted counts may have decimal places. */
static json_t *figure(uint64_t n, unsigned int decimals)
{
	double unit = 1;

	if (decimals == 0)
		return json_integer((json_int_t)n);
	for (unsigned int i = 0; i < decimals; i++)
		unit *= 10;
	return json_real((double)n / unit);
}

/* A VoteCounts object. `other` is its OtherType, or NULL for a total. */
static json_t *count(const struct report *r, uint16_t group, const char *other, json_t *value)
{
	json_t *out = object("VoteCounts");
	char name[NAME_BYTES];

	put_text(out, "GpUnitId", place_name(name, r, group));
	put_text(out, "Type", other == NULL ? "total" : "other");
	if (other != NULL)
		put_text(out, "OtherType", other);
	put(out, "Count", value);
	return out;
}

static void add_views(json_t *list, const struct report *r, const struct view *view,
                      unsigned int ways, uint16_t slot)   /* way: unweighted or weighted */
{
	for (unsigned int w = 0; w < ways; w++)
		(void)json_array_append_new(list, count(r, view[w].group, w == 1 ? "weight" : NULL,
		                                        figure(view[w].counts[slot], view[w].decimals)));
}

/* The VoteCounts of one slot (an option, or the blank votes): first the total, if the contest has
 * several groups of districts, and then each group's count. */
static json_t *slot_counts(const struct report *r, const struct result_contest *c, uint16_t slot)
{
	json_t *list = json_array(), *hidden;

	if (c->groups_len > 1)
		add_views(list, r, c->total, c->ways, slot);
	for (uint16_t g = 0; g < c->groups_len; g++) {
		add_views(list, r, c->groups[g].view, c->groups[g].ways, slot);
		if (c->groups[g].state != RESULT_WITHHELD)
			continue;
		hidden = count(r, c->groups[g].index, NULL, json_integer(0));
		put(hidden, "IsSuppressedForPrivacy", json_true());
		(void)json_array_append_new(list, hidden);
	}
	return list;
}

/* The figures of one row of result_table.h in each round. */
static json_t *round_counts(const struct report *r, const struct result_contest *c, uint16_t row)
{
	json_t *list = json_array();

	for (unsigned int s = 0; s < c->count.rounds_len; s++) {
		json_t *one = count(r, c->groups[0].index, NULL,
		                    figure(result_cell(c, row, s).figure, c->table.decimals));

		put(one, "Round", json_integer(s + 1));
		(void)json_array_append_new(list, one);
	}
	return list;
}

/* An option's VoteCounts: by round for STV, its place for Schulze and Borda, which yield no number
 * of votes, and otherwise by group of districts. */
static json_t *option_counts(const struct report *r, const struct result_contest *c,
                             uint16_t option)
{
	if (c->has_rounds)
		return round_counts(r, c, option);
	/* view_first: the first option's index in counts */
	if (!c->has_pairs)
		return slot_counts(r, c, (uint16_t)(view_first(c->contest) + option));
	return c->count.place[option] == 0 ? json_array() : json_pack(
		"[o]", count(r, c->groups[0].index, "place", json_integer(c->count.place[option])));
}

/* The undervotes of each group of districts: choices that voters could have made and did not, apart
 * from blank ballots. */
static json_t *undervotes(const struct report *r, const struct result_contest *c)
{
	json_t *list = json_array(), *one;
	char name[NAME_BYTES];

	for (uint16_t i = 0; i < c->groups_len; i++) {
		const struct result_group *g = &c->groups[i];
		uint64_t left, of;

		if (g->ways == 0 || !view_unused(&g->view[0], &left, &of))
			continue;
		one = object("OtherCounts");
		put_text(one, "GpUnitId", place_name(name, r, g->index));
		put(one, "Undervotes", figure(left, g->view[0].decimals));
		(void)json_array_append_new(list, one);
	}
	return list;
}

/* --- contests -------------------------------------------------------------------------------- */

static const char *choose_variation(const struct manifest_contest *c)
{
	if (c->max > 1)
		return c->has_outcome && c->max > c->outcome.seats ? "approval" : "n-of-m";
	if (!c->has_outcome || c->outcome.needed == NEEDED_MOST)
		return "plurality";
	return c->outcome.needed == NEEDED_HALF ? "majority" : "super-majority";
}

static void put_variation(json_t *to, const struct manifest_contest *c)
{
	switch (c->type) {
	case CONTEST_CHOOSE:
		put_text(to, "VoteVariation", choose_variation(c));
		break;
	case CONTEST_SCORE:
		put_text(to, "VoteVariation", c->max == c->each_max * c->options_len ? "range" :
		         "cumulative");
		break;
	case CONTEST_RANKED:
		put_text(to, "VoteVariation", c->rule->nist != NULL ? c->rule->nist : "other");
		if (c->rule->nist == NULL)
			put_text(to, "OtherVoteVariation", c->rule->name);
		break;
	}
}

static bool is_candidate(const struct result_contest *c, uint16_t option)
{
	return c->option[option].status != RESULT_UNUSED ||
	       (c->ways > 0 && result_votes(c, 0, option) > 0);
}

static json_t *candidate_id(const struct manifest_contest *c, uint16_t option)
{
	char name[NAME_BYTES];

	(void)snprintf(name, sizeof(name), "candidate-%s.%s", c->id, c->options[option].id);
	return json_string(name);
}

static json_t *selection(const char *type, const struct result_contest *c, const char *id,
                         int order, json_t *counts)
{
	json_t *out = object(type);
	char name[NAME_BYTES];

	(void)snprintf(name, sizeof(name), "%s.%s", c->contest->id, id);
	put_text(out, "@id", name);
	put(out, "SequenceOrder", json_integer(order));
	put(out, "VoteCounts", counts);
	return out;
}

/* A contest's ContestSelection list. Blank and exhausted votes are for no candidate, so they have
 * the type BallotMeasureSelection. */
static json_t *selections(const struct report *r, const struct result_contest *c)
{
	const struct manifest_contest *def = c->contest;
	json_t *list = json_array(), *one;

	if (def->blank) {
		one = selection("BallotMeasureSelection", c, "", def->options_len + 1,
		                slot_counts(r, c, 0));
		put(one, "Selection", texts(r->m, NULL, WORDS("Blank votes")));
		(void)json_array_append_new(list, one);
	}
	for (uint16_t i = 0; i < def->options_len; i++) {
		if (!is_candidate(c, i))
			continue;
		one = selection("CandidateSelection", c, def->options[i].id, i + 1, option_counts(r, c, i));
		put(one, "CandidateIds", json_pack("[o]", candidate_id(def, i)));
		(void)json_array_append_new(list, one);
	}
	if (c->has_rounds) {
		one = selection("BallotMeasureSelection", c, ".exhausted", def->options_len + 2,
		                round_counts(r, c, ROW_EXHAUSTED));
		put(one, "Selection", texts(r->m, NULL, WORDS("Exhausted")));
		(void)json_array_append_new(list, one);
	}
	if (result_cell(c, ROW_SET_ASIDE, 0).is_shown) {
		one = selection("BallotMeasureSelection", c, ".set-aside", def->options_len + 3,
		                round_counts(r, c, ROW_SET_ASIDE));
		put(one, "Selection", texts(r->m, NULL, WORDS("Used for vacant seats")));
		(void)json_array_append_new(list, one);
	}
	return list;
}

static void add_candidates(json_t *list, const struct report *r, const struct result_contest *c)
{
	const bool is_in_doubt = declare(c).state == DECLARED_IN_DOUBT;

	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		const enum result_status status = c->option[i].status;
		json_t *one;

		if (!is_candidate(c, i))
			continue;
		one = object("Candidate");
		put(one, "@id", candidate_id(c->contest, i));
		put(one, "BallotName", texts(r->m, &c->contest->options[i].name, NULL));
		if (status == RESULT_ELECTED && !is_in_doubt)
			put_text(one, "PostElectionStatus", "winner");
		else if (status == RESULT_WITHDRAWN || status == RESULT_DECLINED)
			put_text(one, "PostElectionStatus", "withdrawn");
		(void)json_array_append_new(list, one);
	}
}

static json_t *count_status(const struct result_contest *c)
{
	static const char *const STATUS[] = {
		[RESULT_COMPLETE] = "completed", [RESULT_INCOMPLETE] = "in-process",
		[RESULT_WITHHELD] = "in-process", [RESULT_CALLED_OFF] = "not-processed",
	};
	json_t *one = object("CountStatus");

	put_text(one, "Type", "total");
	put_text(one, "Status", STATUS[c->state]);
	return json_pack("[o]", one);
}

/* One contest as a CandidateContest. The archive does not say which options are people, so all
 * options are reported as candidates. */
static json_t *contest(const struct report *r, const struct result_contest *c)
{
	const struct manifest_contest *def = c->contest;
	json_t *out = object("CandidateContest");
	char name[NAME_BYTES];

	(void)snprintf(name, sizeof(name), "contest-%s", def->id);
	put_text(out, "@id", name);
	put_text(out, "ElectionDistrictId", WHOLE);
	put_text(out, "Name", def->title.in[0]);
	put(out, "BallotTitle", texts(r->m, &def->title, NULL));
	put(out, "SequenceOrder", json_integer(c->index + 1));
	put(out, "VotesAllowed", json_integer(def->max));
	if (def->outcome.seats > 0)
		put(out, "NumberElected", json_integer(def->outcome.seats));
	put_variation(out, def);
	put(out, "CountStatus", count_status(c));
	put(out, "ContestSelection", selections(r, c));
	put(out, "OtherCounts", undervotes(r, c));
	return out;
}

/* --- the report ------------------------------------------------------------------------------ */

static void put_day(json_t *to, const char *name, uint64_t minutes)
{
	char text[RESULT_DATE];

	put_text(to, name, result_date(text, minutes));
}

static json_t *election(const struct report *r, const struct chronicle *day)
{
	json_t *out = object("Election"), *ballots = object("BallotCounts");
	json_t *candidates = json_array(), *contests = json_array();

	put(out, "Name", texts(r->m, &r->m->title, NULL));
	put_text(out, "Type", "other");
	put_text(out, "OtherType", "not stated");
	put_day(out, "StartDate", day->open_time);
	put_day(out, "EndDate", r->result->end_time);
	put_text(out, "ElectionScopeId", WHOLE);
	put_text(ballots, "GpUnitId", WHOLE);
	put_text(ballots, "Type", "total");
	put(ballots, "BallotsCast", json_integer(r->result->sum.live));
	put(out, "BallotCounts", json_pack("[o]", ballots));
	for (uint16_t i = 0; i < r->result->posts_len; i++) {
		add_candidates(candidates, r, &r->result->contests[i]);
		(void)json_array_append_new(contests, contest(r, &r->result->contests[i]));
	}
	put(out, "Candidate", candidates);
	put(out, "Contest", contests);
	return out;
}

static json_t *fingerprint(const struct manifest *m)
{
	char hex[2 * ELECTION_ID_BYTES + 1];
	json_t *out = object("ExternalIdentifier");

	hex_encode(hex, m->election_id, ELECTION_ID_BYTES);
	put_text(out, "Type", "other");
	put_text(out, "OtherType", "fingerprint");
	put_text(out, "Value", hex);
	return json_pack("[o]", out);
}

/* Use the last block's time as GeneratedDate, so that the report is reproducible. */
static void put_moment(json_t *to, const struct election *e)
{
	char text[MOMENT_TEXT], stamp[MOMENT_TEXT];

	moment_print(text, (uint32_t)election_time(e));
	(void)snprintf(stamp, sizeof(stamp), "%.10sT%.5s:00Z", text, text + 11);
	put_text(to, "GeneratedDate", stamp);
}

static void add_note(void *ctx, const char *text)
{
	(void)fprintf(ctx, "%s\n", text);
}

/* Put the doubts, the decisions, and the notes on online voting and late voters into Notes,
 * because the standard has no field for them. Returns false if memory runs out. */
static bool put_notes(json_t *to, const struct report *r)
{
	const struct result_locale l = { 0, r->m->languages[0] };
	char *text = NULL;
	size_t len = 0;
	const struct result_lines notes = { add_note, open_memstream(&text, &len) };
	bool is_written;

	if (notes.ctx == NULL)
		return false;
	for (uint16_t i = 0; i < r->result->posts_len; i++) {
		const struct result_contest *c = result_post(r->result, i);
		const struct declared_text note = declared_note(c, l.tag);

		if (note.text[0] != '\0')
			(void)fprintf(notes.ctx, "%s: %s\n", result_title(c, l).text, note.text);
	}
	result_decisions(&notes, r->result, l);
	result_remarks(&notes, r->result, l);
	is_written = fclose(notes.ctx) == 0;
	if (is_written && len > 0)
		put(to, "Notes", json_stringn(text, len - 1));
	free(text);
	return is_written;
}

static bool is_partial(const struct result *r)
{
	for (uint16_t i = 0; i < r->contests_len; i++)
		if (r->contests[i].state == RESULT_INCOMPLETE || r->contests[i].state == RESULT_WITHHELD)
			return true;
	return false;
}

static json_t *report(const struct report *r, const struct chronicle *day)
{
	json_t *out = object("ElectionReport");

	put_text(out, "Format", r->m->units_len > 1 ? "precinct-level" : "summary-contest");
	put_moment(out, r->result->election);
	put_text(out, "Issuer", r->m->officer->name);
	put_text(out, "IssuerAbbreviation", r->m->officer->name);
	put(out, "SequenceStart", json_integer(1));
	put(out, "SequenceEnd", json_integer(1));
	put_text(out, "Status", is_partial(r->result) ? "unofficial-partial" : "unofficial-complete");
	put_text(out, "VendorApplicationId", "Kalpis " KALPIS_VERSION);
	put(out, "IsTest", json_boolean(r->m->rehearsal));
	put(out, "ExternalIdentifier", fingerprint(r->m));
	put(out, "GpUnit", places(r));
	put(out, "Election", json_pack("[o]", election(r, day)));
	return out;
}

enum status table_nist(uint8_t **out, size_t *len, const struct result *r,
                       const struct chronicle *day)
{
	const struct report all = { .result = r, .m = r->manifest,
	                            .tally = election_tally(r->election) };
	json_t *root = report(&all, day);
	char *text = root == NULL || !put_notes(root, &all) ? NULL :
	             json_dumps(root, JSON_INDENT(1) | JSON_REAL_PRECISION(REAL_DIGITS));

	json_decref(root);
	*out = (uint8_t *)text;
	*len = text == NULL ? 0 : strlen(text);
	return text == NULL ? ST_NO_MEMORY : ST_OK;
}
