/*
 * form_late.c: asks how many late members can be added (form_late.h).
 */
#include "tally-server/officer/form/form_late.h"

#include "common/desk/talk.h"

enum { PLACES_MAX = 1000 };

enum status form_ask_late(struct form *f)
{
	char line[TALK_LINE];
	unsigned long places = 0;
	enum status st;

	talk_say(TALK_PLAIN, "A late place lets you add a forgotten member while the polls are open. "
	                     "Keep them few: the trustees are warned that the officials could use "
	                     "these places to vote themselves.");
	while ((st = talk_ask(line, "How many late places? To keep the number, press Enter")) ==
	           ST_OK &&
	       line[0] != '\0' && (!talk_number(&places, line, "") || places > PLACES_MAX))
		talk_say(TALK_PLAIN, "Please type a number from 0 to %u, or just press Enter.",
		         (unsigned int)PLACES_MAX);
	if (st == ST_OK && line[0] != '\0')
		f->plan.late_voters = (uint32_t)places;
	return st;
}
