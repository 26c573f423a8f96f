/*
 * form_late.c: asks how many late members can be added (form_late.h).
 */
#include "tally-server/officer/form/form_late.h"

#include "tally-server/officer/editor/menu.h"

enum { PLACES_MAX = 1000 };

enum status form_ask_late(struct form *f)
{
	talk_say(TALK_PLAIN, "A late place lets you add a forgotten member while the polls are open. "
	                     "Keep them few: the trustees are warned that the officials could use "
	                     "these places to vote themselves.");
	return menu_number(&f->plan.late_voters, 0, PLACES_MAX, 0,
	                   talk_word("How many late places? To keep the number, press Enter"));
}
