/*
 * plain_compat.c: the fixed lines that scripts have matched since the first release (plain.h).
 *
 * They are only for scripts, so they stay in English and do not change when the screens are
 * reworded.
 */
#include "voter-client/kiosk/plain/plain.h"

#include "crypto/mem.h"
#include "voter-client/kiosk/session/votes.h"

#include <string.h>

static const char *out_of_service(enum session_service service)
{
	switch (service) {
	case SERVICE_NOT_OPEN:
		return "Not open yet";
	case SERVICE_CLOSED:
		return "Closed";
	case SERVICE_CANCELLED:
		return "Cancelled";
	case SERVICE_STARTING:
		return "Getting ready";
	case SERVICE_READY:
	case SERVICE_PAUSED:
	case SERVICE_NO_PAPER:
	case SERVICE_NO_PRINTER:
	case SERVICE_NOT_REGISTERED:
	case SERVICE_TESTS_USED:
	case SERVICE_UNREACHABLE:
	case SERVICE_BROKEN:
	case SERVICE_COUNT:
		break;
	}
	return "Not in service";
}

static const char *ending(enum session_end end)
{
	switch (end) {
	case END_VOTED:
		return "You have voted.";
	case END_RECORDED:
		return "RECORDED - waiting to be published";
	case END_KEPT:
		return "Your ballot is kept here. Do not vote again.";
	case END_LATE:
		return "Your ballot is kept here. Tell a poll worker.";
	case END_REJECTED:
		return "Your vote could NOT be recorded.";
	case END_VOIDED:
		return "Your ballot was made void. You have NOT voted.";
	case END_CLEARED:
	case END_STOPPED:
	case END_MISSED:
	case END_TEST_LEFT:
	case END_TEST_FAILED:
		return "You have NOT voted.";
	case END_NOT_MINE:
		return "You have not voted.";
	case END_USED:
		return "This card was used to vote already.";
	case END_BROKEN:
		return "This kiosk has failed. You have NOT voted.";
	case END_UNSURE:
		return "This kiosk has failed. Perhaps you have voted: tell a poll worker.";
	case END_REMOTE:
	case END_COUNT:
		break;
	}
	return "";
}

static void put_line(const struct plain_out *out, const char *before, const char *text)
{
	out->put(out->ctx, before, strlen(before));
	out->put(out->ctx, text, strlen(text));
	out->put(out->ctx, "\n", 1);
}

/* Prints a ranking, starting with the first choice. */
static void put_order(const struct plain_out *out, const struct session *s, const char *before,
                      const struct manifest_contest *c, const uint32_t *value)
{
	uint8_t at[LIMIT_OPTIONS];

	votes_places_of(at, c, value);
	for (unsigned int rank = 1; rank <= c->max; rank++)
		for (uint16_t i = 0; i < c->options_len; i++)
			if (at[i] == rank)
				put_line(out, rank == 1 ? before : "  ", c->options[i].name.in[s->set.language]);
	if (mem_is_zero(at, c->options_len))
		put_line(out, before, mem_is_zero(value, c->width * sizeof(*value)) ? "Left blank" :
		         "Not a valid ranking");
	mem_wipe(at, sizeof(at));
}

/* Prints the chosen names, one per line. */
static void put_choices(const struct plain_out *out, const struct session *s, const char *before,
                        uint16_t place, const uint32_t *value)
{
	const struct manifest_contest *c = votes_contest(s, place);
	uint16_t first = c->blank ? 1 : 0;
	bool is_empty = true;

	if (manifest_is_mixed(c)) {
		put_order(out, s, before, c, value);
		return;
	}
	for (uint16_t i = first; i < c->ciphertexts_len; i++)
		if (value[i] != 0) {
			put_line(out, is_empty ? before : "  ",
			         c->choices[i - first].name.in[s->set.language]);
			is_empty = false;
		}
	if (is_empty)
		put_line(out, before, c->blank && value[0] != 0 ? "Left blank" : "nothing");
}

static void put_opened(const struct plain_out *out, const struct session *s)
{
	uint32_t chosen[LIMIT_CHOICES + 1];

	put_line(out, "TEST - NOT COUNTED", "");
	for (uint16_t p = 0; p < votes_places(s); p++) {
		(void)votes_encrypted(s, p, chosen);
		put_choices(out, s, "This machine had locked: ", p, votes_opened(s, p));
		put_choices(out, s, "You had chosen: ", p, chosen);
	}
	mem_wipe(chosen, sizeof(chosen));
}

/* Prints the fixed lines of the first release for the current screen. */
void plain_first(const struct plain_out *out, const struct session *s)
{
	if (s->over != OVER_NONE)   /* over: the overlay */
		return;
	if (s->at == AT_OUT)
		put_line(out, out_of_service(s->service), "");
	else if (s->at == AT_END)
		put_line(out, ending(s->end), "");
	else if (s->at == AT_OPENED && (s->test == TEST_ASKED || session_differences(s) > 0))
		put_opened(out, s);
	else if (s->at == AT_DECIDE)
		put_line(out, "You have NOT voted yet.", "");
	else if (s->at == AT_REVIEW)
		put_line(out, "Check your ballot", "");
}
