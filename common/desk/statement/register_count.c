/*
 * register_count.c: asks for the register's count, and signs it (register_count.h).
 */
#include "common/desk/statement/register_count.h"

#include "common/audit/hall.h"
#include "common/base/file.h"
#include "common/desk/statement/author.h"
#include "common/desk/statement/findings.h"
#include "common/prompt/answer.h"
#include "common/prompt/prompt.h"
#include "common/rules/check.h"
#include "common/words/words.h"

/* --- what is due ----------------------------------------------------------------------------- */

bool register_count_is_awaited(const struct workspace *d)
{
	return d->has_chain &&
	       present_is_awaited(d->audit.election, election_statements_seen(d->audit.election));
}

/* A district without ballots matters only if its members may have been present all the same. */
static bool may_have_attended(const struct workspace *d, uint16_t unit)
{
	const struct election *e = d->audit.election;

	return manifest_is_district(d->manifest, unit) &&
	       present_in_district(e, unit, election_statements_seen(e)).most > 0 &&
	       register_count_is_awaited(d);
}

struct register_lacks register_count_lacks(const struct workspace *d)
{
	struct register_lacks lacks = { false, false };
	bool has_witnesses = false;
	struct hall_count count;
	struct hall_entries x;

	if (!d->has_chain)
		return lacks;
	hall_count(&count, d->audit.election);
	for (unsigned int i = 1; i <= d->manifest->trustees_len; i++)
		has_witnesses |= manifest_is_witness(d->manifest, i);
	for (uint16_t unit = 0; unit < d->manifest->units_len; unit++) {
		bool has_organiser = false, has_witness = false;

		if (count.ballots[unit] == 0 && !may_have_attended(d, unit))
			continue;
		hall_register(&x, &count, unit);
		for (const struct hall_entry *entry = x.at; entry < x.at + x.count; entry++) {
			has_organiser |= entry->by.role == PARTY_OFFICER;
			has_witness |= entry->by.role == PARTY_TRUSTEE &&
			               manifest_is_witness(d->manifest, entry->by.index);
		}
		lacks.organiser |= !has_organiser;
		lacks.witness |= has_witnesses && !has_witness;
	}
	return lacks;
}

bool register_count_is_offered(const struct workspace *d)
{
	const struct report_party by = author_of(&d->me);

	return d->has_chain && check_is_of_phase(d->manifest, TX_STATEMENT, d->params->phase) &&
	       (d->me.role == PERSON_OFFICER ||
	        (d->me.role == PERSON_TRUSTEE &&
	         (manifest_is_witness(d->manifest, d->me.number) || register_count_is_awaited(d)))) &&
	       election_statements_by(d->audit.election, &by) < STATEMENTS_MAX;
}

bool register_count_is_recorded(const struct workspace *d)
{
	const struct report_party by = author_of(&d->me);

	return d->has_chain && (d->me.role == PERSON_OFFICER || d->me.role == PERSON_TRUSTEE) &&
	       election_statements_by(d->audit.election, &by) > 0;
}

/* --- the dialogue ---------------------------------------------------------------------------- */

static void introduce(const struct workspace *d)
{
	talk_clear();
	talk_say(TALK_PLAIN, "The register shows whether more ballots were cast than members came. "
	                     "Count everybody who signed for a card, including late members. Somebody "
	                     "whose card was replaced counts once.");
	if (d->me.role == PERSON_TRUSTEE)
		talk_say(TALK_WAIT, "Go on only if you have seen the register yourself. Do not take the "
		                    "number from a screen, or from the organiser.");
	else
		talk_say(TALK_PLAIN, "Type the number that the poll workers counted. Do not take it from "
		                     "a screen.");
	if (manifest_counts_present(d->manifest))
		talk_say(TALK_PLAIN, "A question needs a majority of those present, so you are also asked "
		                     "about members who were present but took no card.");
	talk_gap();
}

static enum status ask_signatures(char line[static TALK_LINE], const char *district)
{
	return district == NULL ?
	           talk_ask(line, "How many members signed the register? To stop, press Enter") :
	           talk_ask(line,
	                    "How many members of \"%s\" signed the register? To leave this "
	                    "district out, press Enter",
	                    district);
}

/* ST_AGAIN: the user only pressed Enter, which never answers the second question. district is NULL
 * if there is only one. */
static enum status ask_number(uint32_t *out, const char *district, bool is_without_card)
{
	char line[TALK_LINE];
	unsigned long number;

	for (;;) {
		const enum status st =
			is_without_card ?
				talk_ask(line, "How many other members were present, but took no card? If "
		                       "there were none, type 0") :
				ask_signatures(line, district);

		if (st != ST_OK || (line[0] == '\0' && !is_without_card))
			return st != ST_OK ? st : ST_AGAIN;
		if (answer_is_secret(line))
			continue;
		if (talk_number(&number, line, "") && number <= LIMIT_VOTERS)
			break;
		talk_say(TALK_WAIT, "Type one whole number in digits.");
	}
	*out = (uint32_t)number;
	return ST_OK;
}

static const char *district_name(const struct manifest *m, uint16_t unit)
{
	for (uint16_t i = 0; i < m->styles_len; i++)
		if (m->styles[i].unit != unit)
			return m->units[unit].name.in[0];
	return NULL;
}

static enum status ask_numbers(struct statement_entry entries[static LIMIT_UNITS], uint16_t *count,
                               const struct manifest *m)
{
	*count = 0;
	for (uint16_t unit = 0; unit < m->units_len; unit++) {
		struct statement_entry *entry = &entries[*count];
		enum status st;

		if (!manifest_is_district(m, unit))
			continue;
		*entry = (struct statement_entry){ .index = unit };
		st = ask_number(&entry->count, district_name(m, unit), false);
		if (st == ST_OK && manifest_counts_present(m))
			st = ask_number(&entry->without_card, NULL, true);
		if (st != ST_OK && st != ST_AGAIN)
			return st;
		if (st == ST_OK)
			++*count;
	}
	return *count > 0 ? ST_OK : ST_AGAIN;
}

static void show_numbers(const struct workspace *d, const struct statement_entry *entries,
                         uint16_t count)
{
	const struct manifest *m = d->manifest;
	bool is_open = false;

	talk_gap();
	talk_say(TALK_PLAIN, "You are about to put this on the public record, under your name:");
	for (const struct statement_entry *entry = entries; entry < entries + count; entry++) {
		if (district_name(m, entry->index) != NULL)
			talk_say(TALK_LIST, "District “%s”:", district_name(m, entry->index));
		talk_say(TALK_LIST,
		         words_count(words_locale(), "The register has %u signature.",
		                     "The register has %u signatures.", entry->count),
		         entry->count);
		if (manifest_counts_present(m))
			talk_say(TALK_LIST,
			         words_count(words_locale(), "%u other member was present without a card.",
			                     "%u other members were present without a card.",
			                     entry->without_card),
			         entry->without_card);
		if (hall_attendance(d->audit.election, entry->index, 0).is_final)
			talk_say(TALK_WAIT, "Enough trustees have already stated the same count, so it is "
			                    "final. Your numbers will change no outcome.");
		else
			is_open = true;
	}
	if (is_open && m->format >= MANIFEST_FORMAT_10)
		talk_say(TALK_PLAIN,
		         words_count(words_locale(),
		                     "You can correct it until %u trustee has stated a count. Then it is "
		                     "final.",
		                     "You can correct it until %u trustees have stated the same numbers. "
		                     "Then the count is final.",
		                     m->threshold),
		         m->threshold);
}

enum status register_count_state(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	const struct report_party by = author_of(&d->me);
	struct statement_entry entries[LIMIT_UNITS];
	char path[LIMIT_PATH_BYTES];
	uint16_t count;
	enum status st;

	if (d->has_chain && election_statements_by(d->audit.election, &by) >= STATEMENTS_MAX)
		return fault_set(fault, ST_LIMIT,
		                 "you have already signed %d statements, which is the "
		                 "most that one official can",
		                 STATEMENTS_MAX);
	if (!register_count_is_offered(d))
		return fault_set(fault, ST_PHASE, "you cannot state the register's count now");
	/* A second statement would take the same number. */
	if (author_is_waiting(d, STATEMENT_REGISTER) || author_is_waiting(d, STATEMENT_HAND_COUNT)) {
		talk_say(TALK_WAIT, "What you signed last is not on record yet.");
		return ST_AGAIN;
	}
	if (file_is_there(findings_path(path, s->flow.home, d->manifest)))
		return findings_state(s, fault);
	do {
		*fault = (struct fault){ .st = ST_OK };
		introduce(d);
		if ((st = ask_numbers(entries, &count, d->manifest)) != ST_OK)
			return st == ST_AGAIN ? st : talk_interrupted(fault);
		show_numbers(d, entries, count);
		prompt_allow_back();
		st = author_sign(s, STATEMENT_REGISTER, entries, count, fault);
	} while (prompt_went_back(st));
	if (st == ST_OK)
		talk_say(TALK_OK, "You have signed the register's count.");
	return st;
}
