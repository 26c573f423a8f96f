/*
 * form_paper_record.c: asks for a paper record, and says why one is refused (form_paper_record.h).
 */
#include "tally-server/officer/form/form_paper_record.h"

#include "common/define/minimum.h"
#include "common/words/words.h"
#include "tally-server/officer/editor/menu.h"

void form_check_paper_record(const struct form_reading *r)
{
	const struct form *f = r->f;

	if (!f->plan.has_paper_record)
		return;
	if (f->plan.has_weights)
		form_mistake(r, "a paper record cannot be combined with weights, because a weight on a "
		                "paper could identify its voter. Answer no to one of the two");
	else if (f->plan.may_change)
		form_mistake(r, "with a paper record, voters cannot change their vote, because the earlier "
		                "paper could not be found in the box. Answer no to one of the two");
	else if (f->plan.remote.gateways_len > 0)
		form_mistake(r, "a paper record cannot be combined with voting from home, because the "
		                "difference between the two counts would reveal those votes. Answer no "
		                "here, or remove the website for voting");
	else if (f->for_belenios)
		form_mistake(r, "an election with a paper record cannot be checked with Belenios. Answer "
		                "no to one of the two");
	else if (f->workflow != FORM_NETWORK || f->keeps_old_format)
		form_mistake(r, "a paper record needs an election that is set up with kalpis new, in a "
		                "hall. Answer no here, or start a new election with that command");
}

enum status form_ask_paper_record(struct form *f)
{
	struct menu m = { .current = f->plan.has_paper_record };
	size_t chosen = m.current;
	enum status st;

	talk_say(TALK_PLAIN, "With a paper record, each voter reads their choices on a paper and puts "
	                     "it into a box. Anybody can then count the papers by hand.");
	talk_say(TALK_PLAIN, "You need a receipt printer on a cable at every voting machine, a ballot "
	                     "box, a stamp, and a poll worker at the box.");
	talk_say(TALK_WAIT,
	         "At least %u members must be entitled to vote. Otherwise the tellers could tell how "
	         "they voted.",
	         2 * (f->plan.publish_min > 0 ? f->plan.publish_min : minimum_for_plan(&f->plan, 0)));
	(void)menu_add(&m, "no", talk_word("Vote without a paper record"));
	(void)menu_add(&m, "yes", talk_word("Vote with a paper record"));
	menu_question(&m,
	              f->plan.has_paper_record ?
	                  WORDS("For a paper record, press Enter. To vote without one, type [no]") :
	                  WORDS("For a paper record, type [yes]. To vote without one, press Enter"));
	st = menu_choose(&chosen, &m);
	f->plan.has_paper_record = chosen == 1;
	return st;
}
