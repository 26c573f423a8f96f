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
#include "common/define/jnode.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_words.h"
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

/* The first member of every object. */
#define TYPE(name) "@type", "ElectionResults." name

static void put(json_t *to, const char *name, json_t *value)
{
	(void)json_object_set_new(to, name, value);   /* fails only without memory */
}

static void append(json_t *list, json_t *value)
{
	(void)json_array_append_new(list, value);
}

/* An InternationalizedText from a manifest text or, if that is NULL, by translating `words`. */
static json_t *texts(const struct manifest *m, const struct manifest_text *text, const char *words)
{
	json_t *list = json_array();

	for (uint16_t i = 0; i < m->languages_len; i++)
		append(list,
		       json_pack("{s:s, s:s, s:s}", TYPE("LanguageString"), "Language", m->languages[i],
		                 "Content", text != NULL ? text->in[i] : words_in(m->languages[i], words)));
	return json_pack("{s:s, s:o}", TYPE("InternationalizedText"), "Text", list);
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

	if (group == MANIFEST_NONE)
		return WHOLE;
	for (size_t i = 0; i < r->tally->members_len; i++)
		units += r->tally->members[i].group == group;
	if (units < 2)
		return unit_name(out, r->m, r->tally->groups[group].unit);
	(void)snprintf(out, NAME_BYTES, "together-%u", group + 1u);
	return out;
}

static json_t *place(const char *id, const char *type)
{
	return json_pack("{s:s, s:s, s:s, s:s}", TYPE("ReportingUnit"), "@id", id, "Type", "other",
	                 "OtherType", type);
}

static json_t *places(const struct report *r)
{
	json_t *list = json_array(), *whole = place(WHOLE, "all units"), *parts = json_array();
	char name[NAME_BYTES];

	put(whole, "Name", texts(r->m, &r->m->title, NULL));
	put(whole, "VotersRegistered", json_integer(r->result->sum.voters));
	put(whole, "VotersParticipated", json_integer(r->result->sum.live));
	append(list, whole);
	for (uint16_t u = 0; u < r->m->units_len; u++) {
		json_t *one = place(unit_name(name, r->m, u), "unit");

		put(one, "Name", texts(r->m, &r->m->units[u].name, NULL));
		append(list, one);
		append(parts, json_string(name));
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
				append(units, json_string(unit_name(name, r->m, r->tally->members[i].unit)));
		put(one, "ComposingGpUnitIds", units);
		append(list, one);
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
	char name[NAME_BYTES];

	return json_pack("{s:s, s:s, s:s, s:s*, s:o}", TYPE("VoteCounts"), "GpUnitId",
	                 place_name(name, r, group), "Type", other == NULL ? "total" : "other",
	                 "OtherType", other, "Count", value);
}

static void add_views(json_t *list, const struct report *r, const struct view *view,
                      unsigned int ways, uint16_t slot)   /* way: unweighted or weighted */
{
	for (unsigned int w = 0; w < ways; w++)
		append(list, count(r, view[w].group, w == 1 ? "weight" : NULL,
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
		append(list, hidden);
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
		append(list, one);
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
	json_t *list = json_array();
	char name[NAME_BYTES];

	for (uint16_t i = 0; i < c->groups_len; i++) {
		const struct result_group *g = &c->groups[i];
		uint64_t left, of;

		if (g->ways > 0 && view_unused(&g->view[0], &left, &of))
			append(list, json_pack("{s:s, s:s, s:o}", TYPE("OtherCounts"), "GpUnitId",
			                       place_name(name, r, g->index), "Undervotes",
			                       figure(left, g->view[0].decimals)));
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
		put(to, "VoteVariation", json_string(choose_variation(c)));
		break;
	case CONTEST_SCORE:
		put(to, "VoteVariation",
		    json_string(c->max == c->each_max * c->options_len ? "range" : "cumulative"));
		break;
	case CONTEST_RANKED:
		put(to, "VoteVariation", json_string(c->rule->nist != NULL ? c->rule->nist : "other"));
		if (c->rule->nist == NULL)
			put(to, "OtherVoteVariation", json_string(c->rule->name));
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
	return json_sprintf("candidate-%s.%s", c->id, c->options[option].id);
}

static json_t *selection(const struct report *r, const struct manifest_contest *c, const char *id,
                         int order, json_t *counts, const char *words)
{
	return json_pack("{s:s, s:s++, s:i, s:o, s:o}", TYPE("BallotMeasureSelection"), "@id", c->id,
	                 ".", id, "SequenceOrder", order, "VoteCounts", counts, "Selection",
	                 texts(r->m, NULL, words));
}

/* A contest's ContestSelection list. Blank and exhausted votes are for no candidate, so they have
 * the type BallotMeasureSelection. */
static json_t *selections(const struct report *r, const struct result_contest *c)
{
	const struct manifest_contest *def = c->contest;
	json_t *list = json_array();

	if (def->blank)
		append(list, selection(r, def, "", def->options_len + 1, slot_counts(r, c, 0),
		                       WORDS("Blank votes")));
	for (uint16_t i = 0; i < def->options_len; i++)
		if (is_candidate(c, i))
			append(list,
			       json_pack("{s:s, s:s++, s:i, s:o, s:[o]}", TYPE("CandidateSelection"), "@id",
			                 def->id, ".", def->options[i].id, "SequenceOrder", i + 1, "VoteCounts",
			                 option_counts(r, c, i), "CandidateIds", candidate_id(def, i)));
	if (c->has_rounds)
		append(list, selection(r, def, ".exhausted", def->options_len + 2,
		                       round_counts(r, c, ROW_EXHAUSTED), WORDS("Exhausted")));
	if (result_cell(c, ROW_SET_ASIDE, 0).is_shown)
		append(list, selection(r, def, ".set-aside", def->options_len + 3,
		                       round_counts(r, c, ROW_SET_ASIDE), WORDS("Used for vacant seats")));
	return list;
}

static void add_candidates(json_t *list, const struct report *r, const struct result_contest *c)
{
	const bool is_in_doubt = declare(c).state == DECLARED_IN_DOUBT;

	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		const enum result_status status = c->option[i].status;
		const bool has_left = status == RESULT_WITHDRAWN || status == RESULT_DECLINED;
		const char *standing = status == RESULT_ELECTED && !is_in_doubt ? "winner" : NULL;

		if (is_candidate(c, i))
			append(list, json_pack("{s:s, s:o, s:o, s:s*}", TYPE("Candidate"), "@id",
			                       candidate_id(c->contest, i), "BallotName",
			                       texts(r->m, &c->contest->options[i].name, NULL),
			                       "PostElectionStatus", has_left ? "withdrawn" : standing));
	}
}

static json_t *count_status(const struct result_contest *c)
{
	static const char *const STATUS[] = {
		[RESULT_COMPLETE] = "completed", [RESULT_INCOMPLETE] = "in-process",
		[RESULT_WITHHELD] = "in-process", [RESULT_CALLED_OFF] = "not-processed",
	};

	return json_pack("[{s:s, s:s, s:s}]", TYPE("CountStatus"), "Type", "total", "Status",
	                 STATUS[c->state]);
}

/* One contest as a CandidateContest. The archive does not say which options are people, so all
 * options are reported as candidates. */
static json_t *contest(const struct report *r, const struct result_contest *c)
{
	const struct manifest_contest *def = c->contest;
	json_t *out = json_pack("{s:s, s:s+, s:s, s:s, s:o, s:i, s:I}", TYPE("CandidateContest"), "@id",
	                        "contest-", def->id, "ElectionDistrictId", WHOLE, "Name",
	                        def->title.in[0], "BallotTitle", texts(r->m, &def->title, NULL),
	                        "SequenceOrder", c->index + 1, "VotesAllowed", (json_int_t)def->max);

	if (def->outcome.seats > 0)
		put(out, "NumberElected", json_integer(def->outcome.seats));
	put_variation(out, def);
	put(out, "CountStatus", count_status(c));
	put(out, "ContestSelection", selections(r, c));
	put(out, "OtherCounts", undervotes(r, c));
	return out;
}

/* --- the report ------------------------------------------------------------------------------ */

static json_t *election(const struct report *r, const struct chronicle *day)
{
	json_t *out = json_pack("{s:s}", TYPE("Election"));
	char date[RESULT_DATE];
	json_t *candidates = json_array(), *contests = json_array();

	for (uint16_t i = 0; i < r->result->posts_len; i++) {
		add_candidates(candidates, r, &r->result->contests[i]);
		append(contests, contest(r, &r->result->contests[i]));
	}
	put(out, "Name", texts(r->m, &r->m->title, NULL));
	put(out, "Type", json_string("other"));
	put(out, "OtherType", json_string("not stated"));
	put(out, "StartDate", json_string(result_date(date, day->open_time)));
	put(out, "EndDate", json_string(result_date(date, r->result->end_time)));
	put(out, "ElectionScopeId", json_string(WHOLE));
	put(out, "BallotCounts",
	    json_pack("[{s:s, s:s, s:s, s:I}]", TYPE("BallotCounts"), "GpUnitId", WHOLE, "Type",
	              "total", "BallotsCast", (json_int_t)r->result->sum.live));
	put(out, "Candidate", candidates);
	put(out, "Contest", contests);
	return out;
}

static json_t *fingerprint(const struct manifest *m)
{
	return json_pack("[{s:s, s:s, s:s, s:o}]", TYPE("ExternalIdentifier"), "Type", "other",
	                 "OtherType", "fingerprint", "Value",
	                 jnode_make_hex(m->election_id, ELECTION_ID_BYTES));
}

/* Use the last block's time as GeneratedDate, so that the report is reproducible. */
static json_t *moment(const struct election *e)
{
	char text[MOMENT_TEXT];

	moment_print(text, (uint32_t)election_time(e));
	return json_sprintf("%.10sT%.5s:00Z", text, text + 11);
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
	json_t *out = json_pack("{s:s}", TYPE("ElectionReport"));

	put(out, "Format", json_string(r->m->units_len > 1 ? "precinct-level" : "summary-contest"));
	put(out, "GeneratedDate", moment(r->result->election));
	put(out, "Issuer", json_string(r->m->officer->name));
	put(out, "IssuerAbbreviation", json_string(r->m->officer->name));
	put(out, "SequenceStart", json_integer(1));
	put(out, "SequenceEnd", json_integer(1));
	put(out, "Status",
	    json_string(is_partial(r->result) ? "unofficial-partial" : "unofficial-complete"));
	put(out, "VendorApplicationId", json_string("Kalpis " KALPIS_VERSION));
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
