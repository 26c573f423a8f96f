/*
 * cmd_unused.c: `voter-observer unused`, which checks whether anybody voted with cards that were
 * never collected. Somebody who kept a copy of the codes could have voted for absent voters.
 *
 * Invariant: a code is never shown, and is kept only until the next is read; only the card's public
 * fingerprint is remembered. The election's fingerprint is required, because whoever has the codes
 * could forge an archive in which they are unused.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/ballot/ballot.h"
#include "common/define/credential.h"
#include "common/words/words.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>

struct cards {
	const struct audit *a;
	uint64_t *seen;              /* owned: fingerprints */
	size_t count, cap;
	size_t voted, twice, unknown;
	uint32_t unused;             /* of count: on the roll, and without a ballot */
	struct passphrase *typed;    /* guarded memory */
	struct credential_code *code;
};

static enum status remember(struct cards *c, uint64_t print, bool *is_twice)
{
	*is_twice = false;
	for (size_t i = 0; i < c->count && !*is_twice; i++)
		*is_twice = c->seen[i] == print;
	if (*is_twice)
		return ST_OK;
	if (c->count == c->cap) {
		uint64_t *more = realloc(c->seen, (2 * c->cap + 64) * sizeof(*more));

		if (more == NULL)
			return ST_NO_MEMORY;
		c->seen = more;
		c->cap = 2 * c->cap + 64;
	}
	c->seen[c->count++] = print;
	return ST_OK;
}

/* Report the card only if something is wrong: it is unknown, replaced, or was voted with. */
static void judge(struct cards *c, const uint8_t *key, const char *print)
{
	const struct election *e = c->a->election;
	const struct roll *roll = election_roll(e);
	char number[BALLOT_TRACKER_TEXT];
	struct ballot_record ballot;
	uint32_t place = roll_find(roll, key);

	if (place == ROLL_NONE && !election_was_card(e, key)) {
		c->unknown++;
		tell(words_in(tongue, "%s: no voter has this card. Is it a reserve card?"), print);
	} else if (place == ROLL_NONE) {
		tell(words_in(tongue,
		              "%s: this card was replaced or withdrawn. Somebody may have voted with its "
		              "replacement: ask who received that."),
		     print);
	} else if (election_find_voter(e, place, &ballot) == ST_OK) {
		c->voted++;
		ballot_tracker_format(number, ballot.tracker);
		tell(words_in(tongue, "%s: SOMEBODY HAS VOTED with this card. The ballot is %s."), print,
		     number);
	} else {
		c->unused += !roll_is_removed(roll, place);
	}
}

static enum status take(struct cards *c)
{
	const struct manifest *m = c->a->manifest;
	char print[CREDENTIAL_FINGERPRINT_TEXT];
	struct credential card = { 0 };
	uint64_t number;
	bool is_twice = false;
	size_t wrong;
	enum status st = credential_code_parse(c->code, &wrong, c->typed->text, c->typed->len);

	if (st != ST_OK || (st = credential_derive(&card, m->suite, m->election_id, c->code)) != ST_OK)
		return st;
	number = credential_fingerprint(m->election_id, card.key_bytes, group_element_len(m->suite));
	credential_fingerprint_format(print, number);
	if ((st = remember(c, number, &is_twice)) == ST_OK && is_twice) {
		c->twice++;
		tell(words_in(tongue, "%s: this card has already been scanned. Are there two copies of "
		              "it?"), print);
	} else if (st == ST_OK) {
		judge(c, card.key_bytes, print);
	}
	credential_wipe(&card);
	return st;
}

/* Prompt for codes. A barcode scanner types each one followed by Enter. */
static enum status ask_all(struct cards *c)
{
	enum status st;

	tell(words_in(tongue, "Scan or type the code of each uncollected card. When there are no more, "
	              "just press Enter."));
	while ((st = passphrase_ask(c->typed, words_in(tongue, "Next card: "), 0)) == ST_OK) {
		st = take(c);
		if (st == ST_CODE || st == ST_FORMAT)
			tell(words_in(tongue, "That is not a valid code. Please check the letters."));
		else if (st != ST_OK)
			return st;
	}
	return st == ST_FORMAT ? ST_OK : st;
}

/* Read a line, keeping only printable ASCII. This drops byte order marks, CRs and typographic
 * dashes. Returns the last byte read, or EOF. */
static int read_line(struct passphrase *out, FILE *f)
{
	int byte;

	out->len = 0;
	while ((byte = fgetc(f)) != EOF && byte != '\n' && out->len < sizeof(out->text))
		if (byte >= ' ' && byte <= '~')
			out->text[out->len++] = (char)byte;
	return byte;
}

/* Read one code per line. The file is unbuffered, so that no codes remain in a stdio buffer. */
static enum status read_all(struct cards *c, struct fault *fault)
{
	FILE *f = fopen(opt.file, "re");
	unsigned int line = 1;
	enum status st = ST_OK;
	int byte = 0;

	if (f == NULL || setvbuf(f, NULL, _IONBF, 0) != 0) {
		if (f != NULL)
			(void)fclose(f);
		return fault_set(fault, ST_NOT_FOUND, "%s cannot be read", opt.file);
	}
	for (; byte != EOF && st == ST_OK; line++) {
		byte = read_line(c->typed, f);
		if (c->typed->len > 0 && (st = take(c)) != ST_OK)
			(void)fault_set(fault, st, "%s:%u: this is not a valid code", opt.file, line);
	}
	(void)fclose(f);
	return st;
}

/* A card that was voted with can be kept out of the box, so only the register can reveal it.
 * Returns how many unused cards were not shown. */
static uint32_t tell_rest(const struct cards *c)
{
	struct state_summary now;
	uint32_t rest;

	election_summary(c->a->election, &now);
	rest = roll_voters(election_roll(c->a->election)) - now.live - c->unused;
	if (rest > 0)
		tell(words_count(tongue, "%u unused card was not shown.", "%u unused cards were not shown.",
		                 rest),
		     rest);
	tell(words_count(tongue,
	                 "This check cannot find a used card that was taken out of the box. So count "
	                 "the signatures in the register: there is %u ballot, and there must be at "
	                 "least as many signatures.",
	                 "This check cannot find a used card that was taken out of the box. So count "
	                 "the signatures in the register: there are %u ballots, and there must be at "
	                 "least as many signatures.",
	                 now.live),
	     now.live);
	return rest;
}

static int tell_all(const struct cards *c)
{
	const size_t checked = c->count - c->unknown;

	printf("cards=%zu\nvoted=%zu\ntwice=%zu\nunknown=%zu\n", c->count, c->voted, c->twice,
	       c->unknown);
	if (c->voted > 0) {
		tell(words_in(tongue, "Somebody has voted with %zu of the %zu cards, although they were "
		              "never collected. Seal the cards, and call the trustees and observers."),
		              c->voted,
		     c->count);
		return CLI_NO;
	}
	if (c->unknown > 0)
		tell(words_count(tongue,
		                 "%u card is not in this vote's record, so it was not checked. It may be a "
		                 "reserve card, or belong to another vote.",
		                 "%u cards are not in this vote's record, so they were not checked. They "
		                 "may be reserve cards, or belong to another vote.",
		                 (unsigned int)c->unknown),
		     (unsigned int)c->unknown);
	if (checked == 0)
		tell(words_in(tongue, "No card was checked."));
	else if (checked == 1)
		tell(c->unknown > 0 ? words_in(tongue, "Nobody has voted with the other card.") :
		                      words_in(tongue, "Nobody has voted with this card."));
	else
		tell(c->unknown > 0 ? words_in(tongue, "Nobody has voted with the other %zu cards.") :
		                      words_in(tongue, "Nobody has voted with any of the %zu cards."),
		     checked);
	if (tell_rest(c) > 0 && c->count == 0)
		return CLI_UNSURE;
	return c->twice + c->unknown > 0 ? CLI_UNSURE : CLI_YES;
}

/* Refuse until voting has ended, because until then anybody who sees a code could vote with it. */
static enum status check_time(const struct audit *a, struct fault *fault)
{
	if (election_phase(a->election) < PHASE_ENDED) {
		(void)fault_set(fault, ST_PHASE, "voting has not ended");
		fault_why(fault, "Until it has, anybody who sees a card could vote with it.");
		fault_next(fault, "Keep the envelopes sealed. Run this with an archive from after the end "
		           "of voting.");
		return ST_PHASE;
	}
	return election_roll(a->election) != NULL && !manifest_is_belenios(a->manifest) ? ST_OK :
	       fault_set(fault, ST_PHASE, "cards cannot be looked up in this archive");
}

static int check_cards(const struct audit *a, struct fault *fault)
{
	struct cards c = { .a = a, .typed = mem_secret_alloc(sizeof(*c.typed)),
	                   .code = mem_secret_alloc(sizeof(*c.code)) };
	enum status st = ST_NO_MEMORY;

	if (c.typed == NULL || c.code == NULL)
		(void)fault_set(fault, st, "cannot reserve protected memory for secrets");
	else if ((st = check_time(a, fault)) == ST_OK && opt.file != NULL)
		st = read_all(&c, fault);
	else if (st == ST_OK && (st = ask_all(&c)) != ST_OK)
		(void)fault_set(fault, st, "not all cards were read");
	if (st == ST_NOT_FOUND && opt.file == NULL) {
		fault_why(fault, "There is no terminal on which to ask for the codes.");
		fault_next(fault, "Run this in a terminal, or give --codes FILE.");
	}
	mem_secret_free(c.typed);
	mem_secret_free(c.code);
	free(c.seen);
	return st == ST_OK ? tell_all(&c) : cli_fault(fault);
}

int run_unused(void)
{
	struct fault fault = { 0 };
	struct audit a;
	int code;

	observer_speak();
	code = open_archive(&a, &(struct observe_hook){ .each = NULL }, &fault) == ST_OK ?
	           check_cards(&a, &fault) :
	           cli_fault(&fault);
	audit_free(&a);
	return cli_done(code);
}
