/*
 * next_review.c: the review of a further vote's draft (next_review.h).
 */
#include "common/member/next_review.h"

#include "common/desk/review/pages.h"
#include "common/member/role_program.h"
#include "common/transport/network/votes.h"

/* The ballot's pages list every district, and cannot show that one has lost its ballot style. */
static void warn_of_districts(const struct manifest *m)
{
	struct manifest *first = votes_manifest(role_program_files()->member, 1);

	for (uint16_t i = 0; first != NULL && i < first->styles_len; i++)
		if (manifest_find_style(m, first->styles[i].id) == MANIFEST_NONE)
			talk_say(m->previous.run_off_vote != 0 ? TALK_PLAIN : TALK_STOP,
			         "The voters in %s (%s) get no ballot in this vote.",
			         first->units[first->styles[i].unit].name.in[0], first->styles[i].id);
	manifest_free(first);
}

void next_review_print(const struct manifest *draft, const struct workspace *d)
{
	warn_of_districts(draft);
	pages_further_vote(draft, d->manifest);
	talk_gap();
}

void next_review_announce(void)
{
	talk_say(TALK_PLAIN, "Stay at this computer, and keep this window open. For half an hour, you "
	                     "can open this vote's polls without typing your secret words again.");
}
