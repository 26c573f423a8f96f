/*
 * cmd_card.c: `voter-observer card`, which shows the holder of a voting card, for each of several
 * archives, which ballot was counted for the card or that nobody voted with it.
 *
 * Invariant: the code is read without echo, or from a file, and is never printed or stored.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/audit/view.h"
#include "common/ballot/ballot.h"
#include "common/define/credential.h"
#include "common/words/words.h"
#include "crypto/mem.h"

enum { TRIES = 3 };

/* Read the voting code from the given file, or prompt for it up to TRIES times. Returns ST_CODE or
 * ST_FORMAT if the code was mistyped. */
static enum status read_code(struct credential_code *out, struct fault *fault)
{
	struct passphrase *typed = mem_secret_alloc(sizeof(*typed));
	size_t wrong;
	enum status st = ST_CODE;

	if (typed == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	for (int i = 0; i < TRIES && (st == ST_CODE || st == ST_FORMAT); i++) {
		st = opt.file != NULL ? passphrase_file(typed, opt.file) :
		     passphrase_ask(typed, words_in(tongue, "Code on the card: "), 0);
		if (st == ST_OK)
			st = credential_code_parse(out, &wrong, typed->text, typed->len);
		if (st == ST_CODE && opt.file == NULL)
			tell(words_in(tongue, "That is not a valid code. Please check the letters."));
		else if (opt.file != NULL)
			break;
	}
	mem_secret_free(typed);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "no valid voting code was given");
	fault_next(fault, "Type the 24 letters and digits that are printed in large type on the "
	           "card.");
	return st;
}

/* Why a live ballot is not known to count, or NULL if it counts. */
static const char *why_not_counted(const struct audit *a, const struct ballot_record *ballot)
{
	if (election_phase(a->election) == PHASE_CANCELLED)
		return words_in(tongue, "The election was cancelled, so no ballots are counted.");
	if (election_phase(a->election) < PHASE_ENDED)
		return words_in(tongue, "This archive is from before the end of voting. Check again with "
		                        "a newer one.");
	if (view_is_unpublished(a, ballot))
		return words_in(tongue, "This ballot is not part of any published count.");
	return annulled_text(a, ballot);
}

static void tell_ballot(const struct audit *a, const struct ballot_record *ballot)
{
	const char *why = why_not_counted(a, ballot);
	char number[BALLOT_TRACKER_TEXT];

	ballot_tracker_format(number, ballot->tracker);
	tell_more(why == NULL ? words_in(tongue, "the ballot counted for this card is %s") :
	                        words_in(tongue, "the ballot of this card is %s"),
	          number);
	if (why != NULL)
		tell_more("%s", why);
}

/* Print the card's status. Returns CLI_UNSURE if cards cannot be looked up in this archive, or if
 * the card has no ballot and voting has not ended. */
static int tell_card(const struct audit *a, const struct credential_code *code)
{
	const struct manifest *m = a->manifest;
	const struct roll *roll = election_roll(a->election);
	const bool has_ended = election_phase(a->election) >= PHASE_ENDED;
	struct ballot_record ballot;
	struct credential c = { 0 };
	uint32_t place;
	bool was_card;

	if (!is_certified(a)) {
		tell_more(words_in(tongue, "this archive lacks signatures, so anybody could have changed "
		                           "it: download it again"));
		return CLI_UNSURE;
	}
	if (roll == NULL || manifest_is_belenios(m) ||
	    credential_derive(&c, m->suite, m->election_id, code) != ST_OK) {
		tell_more(words_in(tongue, "cards cannot be looked up in this archive"));
		return CLI_UNSURE;
	}
	place = roll_find(roll, c.key_bytes);
	was_card = election_was_card(a->election, c.key_bytes);
	credential_wipe(&c);
	if (place != ROLL_NONE && election_find_voter(a->election, place, &ballot) == ST_OK) {
		tell_ballot(a, &ballot);
		return CLI_YES;
	}
	if (place == ROLL_NONE)
		tell_more("%s", was_card ? words_in(tongue, "this card was replaced by another") :
		                           words_in(tongue, "this card was not valid for this vote"));
	else if (has_ended)
		tell_more(words_in(tongue, "nobody has voted with this card"));
	else
		tell_more(words_in(tongue, "this archive is from before the end of voting, and has no "
		                           "ballot for this card"));
	return has_ended ? CLI_YES : CLI_UNSURE;
}

/* Verify one archive and print the card's status in it. This command takes no election fingerprint,
 * so the user must check the election's identity with `verify`. */
static int check_cards(const struct credential_code *code, struct fault *fault)
{
	struct audit a;
	int found;

	if (observe_each(&a, &(struct observe_hook){ .each = NULL }, fault) != ST_OK) {
		found = cli_fault(fault);
	} else if (a.verdict == AUDIT_PROBLEM || a.election == NULL) {
		found = observed(&a);
		tell_archive(opt.archive, &a, found);
	} else {
		tell("%s: %s", opt.archive, a.manifest->title.in[observer_names(a.manifest)]);
		found = tell_card(&a, code);
	}
	audit_free(&a);
	return found;
}

int run_card(void)
{
	struct credential_code *code = mem_secret_alloc(sizeof(*code));
	struct fault fault = { 0 };
	int worst = CLI_YES;

	observer_speak();
	if (code == NULL)
		return CLI_OS;
	if (read_code(code, &fault) != ST_OK) {
		mem_secret_free(code);
		return cli_fault(&fault);
	}
	for (size_t i = 0; i < opt.files.count; i++) {
		int found;

		opt.archive = opt.files.word[i];
		found = check_cards(code, &fault);
		worst = found == CLI_YES || worst == CLI_NO ? worst : found;
	}
	mem_secret_free(code);
	tell(words_in(tongue, "To check that these are the right files: voter-observer verify "
	              "--fingerprints LIST FILE ..."));
	return cli_done(worst);
}
