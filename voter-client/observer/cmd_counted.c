/*
 * cmd_counted.c: makes and checks the quorum-signed proof that a ballot counts
 * (common/audit/counted.h).
 *
 * Invariant: "yes" is printed only for a proof that counted_check accepted.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/audit/counted.h"
#include "common/ballot/ballot.h"
#include "common/words/words.h"

#include <stdio.h>

/* Build the proof against the archive's last block, and check it. */
static enum status prove(struct counted *out, const struct audit *a, const struct ballot_record *b)
{
	const struct certified_head head = { .header = a->head, .certificate = a->certificate };
	struct committee committee;
	enum status st = counted_make(out, &head, a->election, b->tracker);

	if (st == ST_OK && (st = manifest_committee(&committee, a->manifest)) == ST_OK)
		st = counted_check(out, &committee);
	return st;
}

static enum status write(const struct counted *c, struct fault *fault)
{
	uint8_t bytes[COUNTED_BYTES_MAX];
	size_t len;
	enum status st = counted_encode(c, bytes, sizeof(bytes), &len);

	return st == ST_OK ? office_write(opt.counted, bytes, len, fault) :
	                     fault_set(fault, st, "the proof is too long");
}

enum status tell_counted(const struct audit *a, const struct ballot_record *b, struct fault *fault)
{
	bool is_open = election_phase(a->election) < PHASE_ENDED && b->fate == FATE_LIVE;
	struct counted c;

	if (!is_open && prove(&c, a, b) == ST_OK && counted_is_final(&c)) {
		printf("counted=yes\n");
		return opt.counted == NULL ? ST_OK : write(&c, fault);
	}
	printf("counted=%s\n", is_open ? "open" : "no");
	if (opt.counted == NULL)
		return ST_OK;
	if (is_open) {
		(void)fault_set(fault, ST_INCOMPLETE, "there is no proof that this ballot counts yet");
		fault_next(fault, "Try again with an archive from after the end of the election.");
	} else {
		(void)fault_set(fault, ST_INCOMPLETE, "there is no proof that this ballot counts");
		fault_next(fault, "The line fate= shows what happened to the ballot.");
	}
	return ST_INCOMPLETE;
}

int judge_counted(const struct audit *a, const struct counted *c)
{
	char text[BALLOT_TRACKER_TEXT];
	struct committee committee;
	enum status st = manifest_committee(&committee, a->manifest);

	if (st == ST_OK)
		st = counted_check(c, &committee);
	if (st != ST_OK) {
		tell(words_in(tongue, "NO: the proof is invalid: %s"), fault_reason(st));
		return CLI_NO;
	}
	ballot_tracker_format(text, c->tracker);
	printf("tracker=%s\ncounted=%s\n", text, counted_is_final(c) ? "yes" : "open");
	if (counted_is_final(c)) {
		struct ballot_record b;
		const bool is_live = election_find(a->election, c->tracker, &b) == ST_OK &&
		                     b.fate == FATE_LIVE;
		const char *annulled = is_live ? annulled_text(a, &b) : NULL;

		tell("%s", annulled != NULL ? annulled : words_in(tongue, "YES: this ballot counts."));
		return CLI_YES;
	}
	tell(words_in(tongue, "CANNOT TELL: the proof was made before voting ended."));
	return CLI_UNSURE;
}
