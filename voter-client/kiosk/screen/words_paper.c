/*
 * words_paper.c: what the screens say about the ballot paper of a paper record.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

void words_ask_paper(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Is your ballot paper right?");
	out->ask = words_in(l, "Take the paper headed BALLOT PAPER from the printer. Read it, and "
	                       "check every mark.");
	out->ask_brief = words_in(l, "Read your printed ballot paper.");
	words_uncast(s, out);
}

void words_wrong_paper(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	screen_say(out, LINE_PLAIN,
	           words_in(l, "Fold your ballot paper. Say that it is wrong, but do not show it."));
	if (!s->is_over)
		screen_say(out, LINE_PLAIN, words_in(l, "Then go back, and change your ballot."));
}

static const char *at_the_end(enum session_end end)
{
	if (end == END_VOTED || end == END_RECORDED)
		return WORDS("Fold your ballot paper, and take it to the ballot box with your slip. If you "
		             "keep the paper, the count could reveal your vote.");
	if (end == END_LATE || end == END_REJECTED || end == END_UNSURE)
		return WORDS("Fold your ballot paper, and hold on to it until the poll worker comes.");
	if (end == END_VOIDED)
		return WORDS(
			"Is a ballot paper lying here? Do not read it. A poll worker must destroy it.");
	return NULL;
}

const char *screen_paper_advice(const struct session *s)
{
	const char *text = s->at == AT_END ? at_the_end(s->end) : NULL;

	if (s->paper == BALLOT_PAPER_NONE || s->over != OVER_NONE)
		return NULL;
	if (text == NULL &&
	    (s->at == AT_END || s->at == AT_REVIEW || (s->at == AT_OPENED && s->test != TEST_ASKED)))
		text = WORDS("Tear up the ballot paper that was printed. It does not count.");
	return text == NULL ? NULL : words_in(screen_language(s), text);
}

void words_paper_advice(const struct session *s, struct screen *out)
{
	const char *text = screen_paper_advice(s);

	if (text != NULL)
		screen_say(out, LINE_STRONG, text);
}

void words_to_the_box(const struct session *s, struct screen *out)
{
	if (s->paper == BALLOT_PAPER_NONE || s->slip != SLIP_OUT ||
	    (s->end != END_VOTED && s->end != END_RECORDED))
		return;
	out->status = words_in(screen_language(s), "Take your slip. Then go to the ballot box.");
	out->status_brief = words_in(screen_language(s), "Now go to the ballot box.");
}
