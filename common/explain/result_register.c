/*
 * result_register.c: words the comparison of common/audit/hall.h.
 */
#include "common/explain/result_register.h"

#include "common/audit/hall.h"
#include "common/audit/result_count.h"
#include "common/audit/result_doubt.h"
#include "common/explain/declaration.h"
#include "common/explain/sentence.h"
#include "common/words/words.h"

#include <string.h>

#define FACT "register"

enum { FEW_DISTRICTS = 3, TITLES_PER_PARAGRAPH = 4, AUTHORS_PER_PARAGRAPH = 4 };

static bool applies(const struct result *r)
{
	return r->manifest->hall.is_set && r->contests_len > 0;
}

/* --- the surplus ----------------------------------------------------------------------------- */

/* The contests that are not proved safe, by whether the lead was compared with the surplus. */
struct doubts {
	uint64_t close, untested;
};

static struct doubts find_doubts(const struct result *r)
{
	struct doubts d = { 0, 0 };
	uint64_t unbounded = 0;

	for (uint16_t i = 0; i < r->contests_len; i++)
		unbounded |= (uint64_t)result_has_no_bound(&r->contests[i]) << i;
	for (uint16_t i = 0; i < r->posts_len; i++) {
		const struct result_contest *c = &r->contests[i];

		if (c->state != RESULT_CALLED_OFF && result_surplus_may_decide(c))
			*((result_depends_on(c) & unbounded) != 0 ? &d.untested : &d.close) |= UINT64_C(1) << i;
	}
	return d;
}

uint32_t result_register_surplus(const struct result *r)
{
	struct hall_count count;

	if (!applies(r))
		return 0;
	hall_count(&count, r->election);
	return count.all_surplus;
}

const char *result_register_warning(char out[static RESULT_TEXT], const struct result *r,
                                    const char *tag)
{
	const uint32_t n = result_register_surplus(r);
	struct doubts d;

	out[0] = '\0';
	if (n == 0)
		return out;
	d = find_doubts(r);
	(void)snprintf(out, RESULT_TEXT,
	               d.close != 0 ?
	                   words_count(tag, "%u extra ballot could have decided this result.",
	                               "%u extra ballots could have decided this result.", n) :
	               d.untested != 0 ?
	                   words_count(tag, "%u extra ballot may have mattered to this result.",
	                               "%u extra ballots may have mattered to this result.", n) :
	               declare_all(r).state == DECLARED_IN_DOUBT ?
	                   words_count(tag, "%u extra ballot was cast.", "%u extra ballots were cast.",
	                               n) :
	                   words_count(tag, "%u extra ballot was cast, too few to change an outcome.",
	                               "%u extra ballots were cast, too few to change an outcome.", n),
	               n);
	return out;
}

void result_register_doubts(const struct result_sentences *to, const struct result *r,
                            struct result_locale l)
{
	unsigned int named = 0;
	struct doubts d;

	if (result_register_surplus(r) == 0)
		return;
	d = find_doubts(r);
	for (uint16_t i = 0; i < r->posts_len; i++) {
		if (!count_has(d.close | d.untested, i))
			continue;
		say(to, FACT,
		    count_has(d.close, i) ?
		        words_in(l.tag, "The outcome of “%s” is close enough to be in doubt.") :
		        words_in(l.tag, "The effect on “%s” cannot be calculated for its kind of count."),
		    result_title(&r->contests[i], l).text);
		if (++named % TITLES_PER_PARAGRAPH == 0)
			end_paragraph(to);
	}
	end_paragraph(to);
}

/* --- the numbers ----------------------------------------------------------------------------- */

/* Has the same person said the same in an earlier role? */
static bool is_repeated(const struct manifest *m, const struct hall_entries *x,
                        const struct hall_entry *entry)
{
	for (const struct hall_entry *earlier = x->at; earlier < entry; earlier++)
		if (earlier->value == entry->value && earlier->first == entry->first &&
		    earlier->without_card == entry->without_card &&
		    strcmp(hall_person(m, &earlier->by), hall_person(m, &entry->by)) == 0)
			return true;
	return false;
}

static bool is_organiser(const struct manifest *m, const struct hall_entry *entry)
{
	return strcmp(hall_person(m, &entry->by), m->officer->name) == 0;
}

static bool has_only_organiser(const struct manifest *m, const struct hall_entries *x)
{
	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++)
		if (entry->value == x->leading && !is_organiser(m, entry))
			return false;
	return true;
}

static const char *who_stated(const struct manifest *m, const struct hall_entries *x,
                              const struct hall_entry *entry, const char *tag)
{
	if (has_only_organiser(m, x))
		return words_in(tag, "Only the organiser, %s, stated the number of signatures.");
	if (is_organiser(m, entry))
		return words_in(tag, "The organiser, %s, stated the number of signatures.");
	return entry->by.role == PARTY_TRUSTEE && manifest_is_witness(m, entry->by.index) ?
	           words_in(tag, "%s, a trustee, vouches for the number of signatures.") :
	           words_in(tag, "%s, an official, stated the number of signatures.");
}

static void say_authors(const struct result_sentences *to, const struct manifest *m,
                        const struct hall_entries *x, const char *tag)
{
	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++) {
		const struct bidi_text name = bidi_isolate(hall_person(m, &entry->by));

		if (entry > x->at && (entry - x->at) % AUTHORS_PER_PARAGRAPH == 0)
			end_paragraph(to);
		if (is_repeated(m, x, entry))
			continue;
		if (entry->value == x->leading)
			say(to, FACT, who_stated(m, x, entry, tag), name.text);
		else
			say(to, FACT, words_in(tag, "%s stated %u instead."), name.text, entry->value);
		if (entry->first != entry->value)
			say(to, FACT, words_in(tag, "%s had first stated %u."), name.text, entry->first);
	}
	if (!x->is_witnessed)
		say(to, FACT, "%s", words_in(tag, "No independent trustee has confirmed it."));
}

static void say_district(const struct result_sentences *to, const struct manifest *m,
                         const struct hall_entries *x, uint32_t ballots, const char *tag)
{
	const uint32_t gap = x->leading < ballots ? ballots - x->leading : x->leading - ballots;

	say(to, FACT, words_count(tag, "%u ballot was cast.", "%u ballots were cast.", ballots),
	    ballots);
	if (x->count == 0) {
		say(to, FACT, "%s", words_in(tag, "This copy of the record has no count of the register, "
		                                  "so nobody is known to have compared the two."));
		return;
	}
	say(to, FACT, words_count(tag, "The register has %u signature.",
	                          "The register has %u signatures.", x->leading), x->leading);
	if (gap == 0)
		say(to, FACT, "%s", words_in(tag, "The numbers are equal."));
	else if (x->leading < ballots)
		say(to, FACT, words_count(tag, "There is %u more ballot than signatures.",
		                          "There are %u more ballots than signatures.", gap), gap);
	else
		say(to, FACT, words_count(tag, "There is %u more signature than ballots.",
		                          "There are %u more signatures than ballots.", gap), gap);
	say_authors(to, m, x, tag);
}

/* The number that a majority of those present rests on, and every author who states another. */
static void say_present(const struct result_sentences *to, const struct result *r,
                        const struct hall_entries *x, uint16_t unit, const char *tag)
{
	const struct present p = present_in_district(r->election, unit,
	                                             election_statements_seen(r->election));

	end_paragraph(to);
	if (p.least == p.most)
		say(to, FACT,
		    words_count(tag, "%u member counts as present.", "%u members count as present.",
		                p.least),
		    (unsigned int)p.least);
	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++) {
		const uint32_t n = entry->value + entry->without_card;

		if (is_repeated(r->manifest, x, entry) || (n == p.least && n == p.most))
			continue;
		say(to, FACT,
		    words_count(tag, "%s stated that %u was present.", "%s stated that %u were present.",
		                n),
		    bidi_isolate(hall_person(r->manifest, &entry->by)).text, n);
		end_paragraph(to);
	}
}

static unsigned int count_districts(const struct manifest *m)
{
	unsigned int count = 0;

	for (uint16_t unit = 0; unit < m->units_len; unit++)
		count += manifest_is_district(m, unit);
	return count;
}

bool result_register_is_long(const struct result *r)
{
	return applies(r) && count_districts(r->manifest) > FEW_DISTRICTS;
}

static bool needs_attention(const struct hall_entries *x, uint32_t ballots)
{
	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++)
		if (entry->value != ballots || entry->first != ballots || entry->without_card > 0)
			return true;
	return !x->is_witnessed;
}

const char *result_register_gap(const struct result *r, const char *tag)
{
	const char *gap = "";
	struct hall_count count;
	struct hall_entries x;

	hall_count(&count, r->election);
	for (uint16_t unit = 0; applies(r) && unit < r->manifest->units_len; unit++) {
		hall_register(&x, &count, unit);
		if (!manifest_is_district(r->manifest, unit) || x.is_witnessed)
			continue;
		if (x.count == 0)
			return words_in(tag, "This copy lacks a count of the register.");
		gap = words_in(tag, "No independent trustee has confirmed the count of the register.");
	}
	return gap;
}

/* How many districts a brief list has left out. */
static void say_omitted(const struct result_sentences *to, unsigned int equal,
                        unsigned int uncompared, const char *tag)
{
	if (uncompared > 0)
		say(to, FACT, words_count(tag,
			"This copy of the record has no count of the register for %u district.",
			"This copy of the record has no count of the register for %u districts.", uncompared),
		    uncompared);
	if (equal > 0)
		say(to, FACT, words_count(tag,
			"In %u district, a trustee vouches for as many signatures as there are ballots.",
			"In %u districts, a trustee vouches for as many signatures as there are ballots.",
			equal), equal);
}

void result_register_numbers(const struct result_sentences *to, const struct result *r,
                             struct result_locale l, bool is_brief)
{
	const struct manifest *m = r->manifest;
	const bool omits = is_brief && result_register_is_long(r);
	unsigned int equal = 0, uncompared = 0;
	struct hall_count count;
	struct hall_entries x;

	if (!applies(r))
		return;
	hall_count(&count, r->election);
	for (uint16_t unit = 0; unit < m->units_len; unit++) {
		if (!manifest_is_district(m, unit))
			continue;
		hall_register(&x, &count, unit);
		if (omits && (x.count == 0 || !needs_attention(&x, count.ballots[unit]))) {
			++*(x.count == 0 ? &uncompared : &equal);
			continue;
		}
		if (count_districts(m) > 1)
			say(to, FACT, words_in(l.tag, "District “%s”:"),
			    bidi_isolate(m->units[unit].name.in[l.names]).text);
		say_district(to, m, &x, count.ballots[unit], l.tag);
		if (manifest_counts_present(m))
			say_present(to, r, &x, unit, l.tag);
		end_paragraph(to);
	}
	say_omitted(to, equal, uncompared, l.tag);
	if (count.lost > 0)
		say(to, FACT, words_count(l.tag,
			"%u ballot that a kiosk lost can hide an extra one from this comparison.",
			"%u ballots that kiosks lost can hide as many extra ones from this comparison.",
			count.lost), count.lost);
	end_paragraph(to);
}

void result_register_lines(const struct result_lines *to, const struct result *r,
                           struct result_locale l, bool is_brief)
{
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, to);

	result_register_doubts(&sentences, r, l);
	result_register_numbers(&sentences, r, l, is_brief);
}
