/*
 * opening.c: what can and cannot be changed once the polls are open (opening.h).
 */
#include "common/desk/review/opening.h"

#include "common/words/words.h"

static void add_districts(struct notices *to, const struct roll *roll)
{
	const struct manifest *m = roll->manifest;
	uint32_t members[LIMIT_UNITS] = { 0 }, places[LIMIT_UNITS] = { 0 };
	struct roll_entry entry;

	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		(roll_is_vacant(roll, i) ? places : members)[m->styles[entry.style].unit]++;
	}
	for (uint16_t u = 0; u < m->units_len; u++)
		if (members[u] > 0)
			notices_add(to, TALK_LIST,
			            words_count(words_locale(), "    %s: %u on the list, and %u late place",
			                        "    %s: %u on the list, and %u late places", places[u]),
			            m->units[u].name.in[0], members[u], places[u]);
}

void opening_add_limits(struct notices *to, const struct election *e)
{
	const struct roll *roll = election_roll(e);

	notices_add(to, TALK_WAIT,
	            "Once the polls are open, the list of voters can no longer be corrected, and no "
	            "candidate can be added.");
	if (roll->vacant == 0) {
		notices_add(to, TALK_LIST, "    %s",
		            talk_word("A member who is not on the list will be unable to vote."));
		return;
	}
	notices_add(to, TALK_LIST, "    %s",
	            talk_word("A member who is not on the list can only take a late place."));
	if (roll->manifest->styles_len > 1) /* otherwise the checklist has both numbers */
		add_districts(to, roll);
}
