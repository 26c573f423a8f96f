/*
 * cmd_find.c: `voter-observer find`, which looks up a ballot by its number, by the text of its
 * slip's QR code, or by the slip's file.
 *
 * Invariant: a slip given as a QR code or a file is accepted only with the kiosk's valid signature,
 * whatever the chain holds.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/ballot/ballot.h"
#include "common/ballot/slip_code.h"
#include "common/base/file.h"
#include "common/text/base32.h"
#include "common/words/words.h"
#include "voter-client/observer/votes.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NUMBER_LETTERS = 16, NEAR_TEXT = 3 * (BALLOT_TRACKER_TEXT + 3) };

/* The voter's input. */
struct paper {
	uint8_t number[BALLOT_PREFIX_BYTES];
	bool is_whole;              /* `slip` is filled in, not only the number */
	struct slip_code slip;
	struct listing listing;     /* read only if the ballot was audited */
	char near[NEAR_TEXT];       /* similar numbers in the votes that were searched */
	unsigned int votes;         /* how many those are, if the number is in none of several */
	bool may_be_later;          /* it may be from a vote that follows, and has no archive here */
};

/* --- reading the input ------------------------------------------------------------------------ */

static enum status read_slip_file(struct slip_code *out)
{
	uint8_t *text = NULL;
	size_t len;
	enum status st = file_read(opt.number, &text, &len, SLIP_FILE_MAX);

	if (st == ST_OK)
		st = slip_code_read(out, (const char *)text, len);
	free(text);
	return st;
}

static enum status read_paper(struct paper *p, struct fault *fault)
{
	size_t len = strlen(opt.number), typed = 0;

	*p = (struct paper){ .is_whole = false };
	if (base32_decode(p->number, sizeof(p->number), opt.number, len) == ST_OK)
		return ST_OK;
	if (slip_code_read(&p->slip, opt.number, len) == ST_OK || read_slip_file(&p->slip) == ST_OK) {
		p->is_whole = true;
		memcpy(p->number, p->slip.top.tracker, sizeof(p->number));
		return ST_OK;
	}
	for (size_t i = 0; i < len; i++)
		typed += isalnum((unsigned char)opt.number[i]) != 0;
	(void)fault_set(fault, ST_USAGE, "\"%.100s\" is not a ballot number", opt.number);
	if (file_is_there(opt.number))
		fault_why(fault, "It is a file, but it does not contain a slip.");
	else
		fault_why(fault, "A ballot number has 16 letters and digits, and never a U; this has "
		          "%zu.", typed);
	fault_next(fault, "Type the 16 letters and digits of the ballot number, or give the text of "
	           "its QR code.");
	return ST_USAGE;
}

/* --- comparing the input with the chain ------------------------------------------------------- */

int tell_early(void)
{
	tell(words_in(tongue, "CANNOT TELL: no ballot in this archive has this number, but the "
	              "election is not over yet. Try a newer archive."));
	return CLI_UNSURE;
}

/* Whether the chain's record contradicts the signed slip. */
static bool is_contradicted(const struct slip_code *s, const struct ballot_record *b)
{
	if (memcmp(b->tracker, s->top.tracker, sizeof(b->tracker)) != 0)
		return true;
	return s->is_fate && (s->fate == SLIP_VOID ||
	                      (b->fate == FATE_TESTED) != (s->fate == SLIP_TESTED));
}

/* CLI_YES if the kiosk signed the slip and the chain does not contradict it. */
static int judge_slip(const struct audit *a, const struct slip_code *s, const char *number)
{
	struct fault fault = { 0 };
	struct params_device device;
	struct ballot_record b;
	enum status st = election_device(a->election, s->top.kiosk, &device);

	if (memcmp(s->election_id, a->manifest->election_id, sizeof(s->election_id)) != 0) {
		(void)fault_set(&fault, ST_ELECTION, "the slip is from another election");
		fault_next(&fault, "Look it up in the archive of the election that is named on the slip.");
		return cli_fault(&fault);
	}
	if (st != ST_OK && election_phase(a->election) < PHASE_ENDED) {
		printf("tracker=%s\n", number);
		return tell_early();   /* the kiosk may have been registered later */
	}
	if (st == ST_OK)
		st = slip_code_check(s, a->manifest, device.sign_key);
	printf("tracker=%s\nsigned=%s\n", number, st == ST_OK ? "yes" : "no");
	if (st != ST_OK) {
		tell(words_in(tongue, "NO: kiosk %u of this election did not sign this slip."),
		     s->top.kiosk);
		tell_more(words_in(tongue, "Scan the slip again. If you get the same answer, show it to "
		                   "the election officer."));
		return CLI_NO;
	}
	if (election_find(a->election, s->top.tracker, &b) == ST_OK && is_contradicted(s, &b)) {
		if (s->is_fate)   /* the lower half, which states the ballot's status */
			tell(words_in(tongue, "NO: the kiosk signed a slip that says %s, but the public record "
			              "says otherwise."), slip_fate_name(s->fate));
		else
			tell(words_in(tongue, "NO: the kiosk signed this slip, but the public record "
			              "contradicts it."));
		tell_more(words_in(tongue, "Keep the slip and the archive: together they are evidence."));
		return CLI_NO;
	}
	return CLI_YES;
}

/* If a ballot has this number, append the number to out. */
static void try_number(char out[static NEAR_TEXT], const struct audit *a,
                       const char letters[static NUMBER_LETTERS])
{
	uint8_t number[BALLOT_PREFIX_BYTES];
	char text[BALLOT_TRACKER_TEXT];
	struct ballot_record b;
	size_t len = strlen(out);

	if (base32_decode(number, sizeof(number), letters, NUMBER_LETTERS) != ST_OK ||
	    election_find(a->election, number, &b) != ST_OK)
		return;
	ballot_tracker_format(text, number);
	if (len + strlen(text) + 4 < NEAR_TEXT)
		(void)snprintf(out + len, NEAR_TEXT - len, "%s%s", len == 0 ? "" : " / ", text);
}

/* Suggest existing ballot numbers that differ from `number` in one character or by a swap of two
 * characters, the usual typing mistakes. The result page does the same. */
static void find_near(char out[static NEAR_TEXT], const struct audit *a,
                      const uint8_t number[static BALLOT_PREFIX_BYTES])
{
	char letters[NUMBER_LETTERS + 1];

	base32_encode(letters, 0, number, BALLOT_PREFIX_BYTES);
	for (size_t i = 0; i < NUMBER_LETTERS; i++) {
		char own = letters[i];

		for (uint8_t value = 0; value < 32; value++) {
			letters[i] = base32_symbol(value);
			if (letters[i] != own)
				try_number(out, a, letters);
		}
		letters[i] = own;
		for (size_t k = i + 1; k < NUMBER_LETTERS; k++) {
			char other = letters[k];

			letters[i] = other;
			letters[k] = own;
			if (other != own)
				try_number(out, a, letters);
			letters[i] = own;
			letters[k] = other;
		}
	}
}

static void hint(const struct paper *p)
{
	if (p->near[0] == '\0')
		tell_more("%s", words_in(tongue, "Check the number again."));
	else
		tell_more(words_in(tongue, "Did you mean %s?"), p->near);
}

static bool has_kiosks(const struct audit *a)
{
	struct params_device device;

	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++)
		if (election_device(a->election, k, &device) == ST_OK && !device.is_gateway)
			return true;
	return !manifest_is_remote(a->manifest);
}

static enum status read_opening(void *ctx, const struct audit *a, FILE *file)
{
	struct paper *p = ctx;
	struct ballot_record b;

	return election_find(a->election, p->number, &b) == ST_OK && b.fate == FATE_TESTED ?
	       listing_read(&p->listing, a, file) : ST_OK;
}

/* Only the voter knows whether these are the right choices, so there is no verdict. */
static void tell_opening(const struct audit *a, const struct paper *p, uint64_t height)
{
	const struct listing_block *block = &p->listing.blocks[height];

	tell(words_in(tongue, "The machine had recorded these choices:"));
	for (uint32_t i = 0; i < block->count; i++)
		if (block->items[i].opened != NULL &&
		    memcmp(block->items[i].number, p->number, sizeof(p->number)) == 0)
			print_opened(a->manifest, block->items[i].opened);
	printf("\n");
	tell(words_in(tongue, "Is this what you chose in the test? Only you can tell. If it is not, "
	              "the machine may be changing votes: keep your slip, and tell the election "
	              "officer and a trustee."));
}

static int tell_number(const struct audit *a, const struct paper *p)
{
	const uint8_t *number = p->number;
	enum election_phase phase = election_phase(a->election);
	struct ballot_record b = { .height = 0 };

	/* In a cancelled election, a missing ballot is not an error, unless it may be another's. */
	if (election_find(a->election, number, &b) == ST_OK ||
	    (phase == PHASE_CANCELLED && p->votes == 0 && !p->may_be_later)) {
		print_fate(a, &b);
		if (b.height > 0)
			tell(words_in(tongue, "It is in block %llu of the public record."),
			     (unsigned long long)b.height);
		if (b.fate == FATE_TESTED)
			tell_opening(a, p, b.height);
		return CLI_YES;
	}
	if (phase < PHASE_ENDED) {
		(void)tell_early();
		hint(p);
		if (has_kiosks(a))
			tell_more(words_in(tongue, "Test ballots are published only after the polls close."));
		return CLI_UNSURE;
	}
	if (p->may_be_later) {
		tell(words_in(tongue, "CANNOT TELL: no ballot in the votes so far has this number."));
		votes_tell_unseen(a->manifest);
		hint(p);
		return CLI_UNSURE;
	}
	printf("fate=none\n");
	if (p->votes > 0) {
		tell(words_in(tongue, "NO: no ballot of votes 1 to %u has this number."), p->votes);
		tell_more(words_in(tongue, "If your slip is from a later vote, get newer archives."));
	} else {
		tell(words_in(tongue, "NO: no ballot of this election has this number."));
		tell_more(words_in(tongue, "First check that the number is from this election: %s."),
		          a->manifest->title.in[observer_names(a->manifest)]);
	}
	hint(p);
	if (manifest_is_remote(a->manifest))
		tell_more(words_in(tongue, "If you were told that this ballot was recorded, keep its "
		                   "number and tell the election officer."));
	if (has_kiosks(a))
		tell_more(words_in(tongue, "If your slip says VOID, no ballot was cast. If it says CAST, "
		                   "RECORDED or TEST, keep it and show it to the election officer, "
		                   "because the machine signed it."));
	return CLI_NO;
}

/* Like tell_number, but a signed slip also explains, or gives evidence about, a missing ballot. */
static int tell_slip(const struct audit *a, const struct paper *p)
{
	bool is_there = election_find(a->election, p->number, &(struct ballot_record){ 0 }) == ST_OK;

	if (is_there || !p->slip.is_fate)
		return tell_number(a, p);
	if (p->slip.fate == SLIP_VOID) {
		printf("fate=void\n");
		tell(words_in(tongue, "This ballot was cancelled, as the slip says, and is not counted."));
		return CLI_YES;
	}
	if (p->slip.fate != SLIP_CAST || election_phase(a->election) != PHASE_FINAL)
		return tell_number(a, p);
	printf("fate=none\n");
	tell(words_in(tongue, "NO: kiosk %u signed a slip saying that this ballot was cast, but it is "
	              "missing from the final archive."), p->slip.top.kiosk);
	tell_more(words_in(tongue, "Keep the slip and the archive: together they are evidence."));
	return CLI_NO;
}

/* --- choosing the vote ----------------------------------------------------------------------- */

/* Is the slip from this vote? If not, this notes what a voter may have meant. */
static bool search(struct paper *p, const struct audit *a)
{
	const bool is_here = p->is_whole ?
	                         memcmp(p->slip.election_id, a->manifest->election_id, 32) == 0 :
	                         election_find(a->election, p->number, &(struct ballot_record){ 0 }) ==
	                             ST_OK;

	find_near(p->near, a, p->number);
	p->may_be_later = !is_here && election_successor(a->election) != NULL;
	return is_here;
}

/* Leaves in *a the vote that the slip is from, or else the last one. */
static enum status open_vote(struct audit *a, struct paper *p, struct fault *fault)
{
	const struct observe_hook hook = { .reread = read_opening, .ctx = p };
	struct succession s;
	enum status st;

	if (!votes_begin(&s, opt.archive)) {
		if ((st = open_archive(a, &hook, fault)) == ST_OK)
			(void)search(p, a);
		return st;
	}
	do {
		listing_free(&p->listing);
		if ((st = votes_next(&s, a, &hook, fault)) == ST_OK)
			st = judge_archive(a, s.path, true, fault);
	} while (st == ST_OK && !search(p, a));
	p->votes = st == ST_OK ? 0 : s.count;
	if (st == ST_OK) {
		printf("vote=%u\n", s.count);
		votes_print_heading(a->manifest);
	} else if (st == ST_NOT_FOUND && s.count < s.last) {
		st = fault_set(fault, ST_INCOMPLETE, "this copy of vote %u names no further vote", s.count);
		fault_next(fault, "Get a newer copy of vote %u from the public page or from a trustee.",
		           s.count);
	}
	succession_free(&s);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

int run_find(void)
{
	char text[BALLOT_TRACKER_TEXT];
	struct fault fault = { 0 };
	struct paper paper;
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	int code;

	observer_speak();
	if (read_paper(&paper, &fault) != ST_OK)
		return cli_misuse(&fault);
	ballot_tracker_format(text, paper.number);
	if (open_vote(&a, &paper, &fault) != ST_OK) {
		code = cli_fault(&fault);
	} else if (paper.is_whole && !paper.may_be_later) {
		code = judge_slip(&a, &paper.slip, text);
		code = code == CLI_YES ? tell_slip(&a, &paper) : code;
	} else {
		printf("tracker=%s\n", text);
		code = tell_number(&a, &paper);
	}
	listing_free(&paper.listing);
	audit_free(&a);
	return cli_done(code);
}
