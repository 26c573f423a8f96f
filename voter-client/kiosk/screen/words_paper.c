/*
 * words_paper.c: what the screens say about the ballot paper of a paper record.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

void words_ask_paper(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Is your ballot paper right?");
	out->ask = words_in(l, "Take it and check every mark. The slip in the printer must show:");
	out->ask_brief = words_in(l, "Read it. Slip in the printer:");
	screen_say(out, LINE_NUMBER, s->tracker);
	words_uncast(s, out);
}

void words_wrong_paper(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->ask = words_in(l, "Tell the poll worker that your paper is wrong, but do not show it.");
	out->ask_brief = words_in(l, "Say that it is wrong. Do not show it.");
	if (!s->is_over)
		screen_say(out, LINE_PLAIN, words_in(l, "Then vote again, here or at another machine."));
	out->status = words_not_yet(s);
}

static const char *at_the_end(enum session_end end)
{
	if (end == END_VOTED || end == END_RECORDED)
		return WORDS("Fold your ballot paper, and take it to the ballot box with your slip.");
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
		text = s->paper == BALLOT_PAPER_VOID ?
		       WORDS("Tear up the ballot paper: it does not count. Keep the VOID slip.") :
		       WORDS("Tear up the ballot paper that was printed. It does not count.");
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
	out->status = words_in(screen_language(s), "No slip? Call a poll worker.");
	out->status_brief = NULL;
}
