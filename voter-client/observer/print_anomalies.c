/*
 * print_anomalies.c: prints the corrections to the roll, and the numbers of late and missing
 * ballots.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/audit/result.h"
#include "common/define/roll.h"
#include "common/text/bidi.h"
#include "common/words/words.h"

/* The chain records a removal, a late voter and a paper ballot as a change of the voting code. This
 * counts the first two as removed and added, and leaves only replaced codes in c->changed. */
static void separate_changes(struct election_corrections *c, const struct audit *a, uint16_t unit)
{
	const struct roll *roll = election_roll(a->election);
	struct ballot_record ballot;
	struct roll_entry entry;

	for (uint32_t i = 0; c->changed > 0 && i < roll->count; i++) {
		bool is_late;

		roll_at(roll, i, &entry);
		if (a->manifest->styles[entry.style].unit != unit || roll_is_vacant(roll, i))
			continue;
		is_late = result_is_late(roll, i);
		if (!is_late && !roll_is_removed(roll, i) && !roll_is_paper(roll, i))
			continue;
		c->added += is_late;
		c->struck += roll_is_removed(roll, i);
		c->changed--;
		c->changed_voted -= election_find_voter(a->election, i, &ballot) == ST_OK;
	}
}

static void print_corrections(const struct audit *a)
{
	const uint16_t names = observer_names(a->manifest);
	struct election_corrections c;

	for (uint16_t unit = 0; unit < a->manifest->units_len; unit++) {
		election_corrections(a->election, unit, &c);
		separate_changes(&c, a, unit);
		if (c.struck + c.added + c.changed > 0)
			cli_words(words_in(tongue, "roll: "),
			          words_in(tongue, "%s: %u removed, %u added, %u voting codes replaced (%u of "
			                   "those were used)"),
			          bidi_isolate(a->manifest->units[unit].name.in[names]).text, c.struck,
			          c.added, c.changed, c.changed_voted);
	}
}

void print_beside(const struct audit *a)   /* roll corrections and late ballots */
{
	struct election_day day;

	if (manifest_is_first(a->manifest))   /* format 1 */
		return;
	election_day(a->election, &day);
	print_corrections(a);
	tell(words_in(tongue, "late ballots: %u recorded after the polls closed"), day.late);
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		uint32_t waiting = election_kiosk_waiting(a->election, k);

		if (waiting > 0)
			tell(words_in(tongue, "device %u: the public record lacks %u of the ballots in its "
			                      "closing report"),
			     k, waiting);
		if (election_is_approved(a->election, k))
			tell(words_in(tongue, "device %u: the trustees approved its closing report"), k);
	}
}
