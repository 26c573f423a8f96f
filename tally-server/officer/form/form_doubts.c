/*
 * form_doubts.c: asks the organiser what the words on a ballot cannot tell: whether two names are
 * one person, and which rules hold for them and for the unopposed.
 */
#include "tally-server/officer/form/form_impl.h"

#include "tally-server/officer/editor/texts.h"
#include "tally-server/officer/form/form_slate.h"

enum status form_decide(unsigned int *chosen, struct menu *m, const char *format, const char *title)
{
	size_t index = 0;
	enum status st;

	m->title = talk_word("The ballot");
	m->current = m->count;
	menu_question(m, format, title);
	st = menu_choose(&index, m);
	*chosen = st == ST_OK ? (unsigned int)index + 1 : 0;
	return st;
}

/* The menu's first item means yes. */
static enum status decide(enum form_answer *out, struct menu *m, const char *format,
                          const char *title)
{
	unsigned int which;
	const enum status st = form_decide(&which, m, format, title);

	*out = which == 1 ? FORM_YES : which == 2 ? FORM_NO : FORM_UNSAID;
	return st;
}

/* Equal names are one person, unless the organiser says otherwise. */
static enum status ask_same(void *unused, const struct form_namesakes *pair)
{
	const char *earlier = pair->earlier->name.in[0], *name = pair->option->name.in[0];
	const bool are_equal = pair->match == FORM_NAMES_EQUAL;
	struct menu m = { .title = talk_word("The ballot"), .current = are_equal ? 0 : 2 };
	size_t chosen = 0;
	enum status st;

	(void)unused;
	(void)menu_add(&m, "same", talk_word("The same person"));
	(void)menu_add(&m, "different", talk_word("Two different people"));
	menu_question(&m,
	              are_equal ? WORDS("Is %s (for \"%s\") the same person as %s (for \"%s\")? "
	                                "If so, press Enter. If not, type [different]") :
	                          WORDS("Is %s (for \"%s\") the same person as %s (for \"%s\")? "
	                                "Type [different] or [same]"),
	              name, pair->post->title.in[0], earlier, pair->earlier_post->title.in[0]);
	if ((st = menu_choose(&chosen, &m)) == ST_OK && chosen == 0)
		pair->option->same_as = earlier;
	return st;
}

/* Records that the remaining candidates are new people.  Returns whether anybody stands twice. */
static bool close_persons(struct plan *p, uint64_t posts)
{
	bool stands_twice = false;

	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; (posts >> i & 1) != 0 && k < p->contest[i].options; k++) {
			struct plan_option *o = &p->contest[i].option[k];

			o->same_as = o->same_as == NULL ? "" : o->same_as;
			stands_twice |= o->same_as[0] != '\0';
		}
	return stands_twice;
}

static enum status ask_one_post(struct form *f, uint64_t posts)
{
	struct menu m = { .count = 0 };
	enum status st;

	if (f->one_post == FORM_NO)
		return ST_OK;
	if ((st = form_visit_namesakes(&f->plan, posts, ask_same, NULL)) != ST_OK ||
	    !close_persons(&f->plan, posts) || f->one_post == FORM_YES)
		return st;
	(void)menu_add(&m, "one", talk_word("Nobody may hold more than one post."));
	(void)menu_add(&m, "several", talk_word("One person may hold several posts."));
	return decide(&f->one_post, &m,
	              WORDS("Somebody stands for several posts. If they may hold only the first that "
	                    "they win, type [one]. If they may hold more, type [several]"),
	              "");
}

enum status form_ask_slate(struct form *f)
{
	const struct plan_contest *unopposed = form_first_unopposed(&f->plan);
	const enum status st = ask_one_post(f, form_posts(f));
	struct menu m = { .count = 0 };

	if (st != ST_OK || unopposed == NULL || f->needs_vote != FORM_UNSAID)
		return st;
	(void)menu_add(&m, "vote", talk_word("Unopposed candidates need a vote."));
	(void)menu_add(&m, "elect", talk_word("Unopposed candidates are elected without a vote."));
	return decide(&f->needs_vote, &m,
	              WORDS("\"%s\" is unopposed. If voters may reject unopposed candidates, type "
	                    "[vote]. If they are elected without a vote, type [elect]"),
	              unopposed->title.in[0]);
}
