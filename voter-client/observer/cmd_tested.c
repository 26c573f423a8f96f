/*
 * cmd_tested.c: `voter-observer tested`, which checks a ballot audit (Benaloh challenge): it shows
 * the choices that the kiosk had encrypted, and detects if that ballot was also cast.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/ballot/ballot_text.h"
#include "common/rules/check_ballot.h"
#include "common/text/base32.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void print_choices(const struct manifest_contest *c, const struct opened_contest *vote,
                          uint16_t language)
{
	if (vote->is_invalid)
		tell_more(words_in(tongue, "Not a valid ranking: it would count as blank."));
	else if (vote->count == 0)
		tell_more(vote->is_blank ? words_in(tongue, "(blank)") :
		                           words_in(tongue, "(nothing chosen)"));
	for (uint16_t i = 0; i < vote->count; i++) {
		const char *name = c->options[vote->choice[i].option].name.in[language];
		const uint32_t value = vote->choice[i].value;

		if (value == OPENED_LAST)
			cli_words("    ", words_in(tongue, "Last or not ranked: %s"), name);
		else if (manifest_is_ranked(c))
			cli_words("    ", "%u %s", value, name);
		else if (manifest_has_points(c))
			cli_words("    ", "%s: %u", name, value);
		else
			cli_words("    ", "%s", name);
	}
}

void print_opened(const struct manifest *m, const struct opened *ballot)
{
	const uint16_t language = observer_names(m);
	struct opened_contest vote;

	for (uint16_t i = 0; i < m->styles[ballot->style].contests_len; i++) {
		opened_contest(&vote, m, ballot, i);
		printf("\n");
		cli_words(words_in(tongue, "contest: "), "%s",
		          m->contests[vote.contest].title.in[language]);
		print_choices(&m->contests[vote.contest], &vote, language);
	}
}

static void print_selections(const struct manifest *m, const struct ballot_test *t,
                             const struct opened *ballot)
{
	char text[BALLOT_TRACKER_TEXT];

	ballot_tracker_format(text, t->body.tracker);
	printf("tracker=%s\nkiosk=%u\n\n", text, t->kiosk);
	tell(words_in(tongue, "TEST - NOT COUNTED. The machine had locked:"));
	print_opened(m, ballot);
	printf("\n");
	tell(words_in(tongue, "Is that what you chose? If not, tell a poll worker and keep the slip as "
	              "evidence."));
}

/* In a Belenios election, a ballot includes its credential, so print the fingerprint of the voting
 * card that was used. In other elections, print nothing. */
static void print_card(const struct audit *a, const struct ballot_test *t)
{
	const struct election_params *p = election_params(a->election);
	const struct group *g = a->manifest->suite;
	char text[CREDENTIAL_FINGERPRINT_TEXT];
	uint8_t key[GROUP_ELEMENT_BYTES_MAX];
	struct bel_vote *v = NULL;

	if (manifest_is_belenios(a->manifest) &&
	    ballot_text_read(&v, p->ballots, &t->body) == ST_OK) {
		group_encode(g, key, &v->credential);
		credential_fingerprint_format(text, credential_fingerprint(a->manifest->election_id, key,
		                                                           group_element_len(g)));
		printf("\nfingerprint=%s\n", text);
		tell(words_in(tongue, "This is the fingerprint of the card that was used for the test."));
	}
	bel_vote_free(v);
	params_unref(p);
}

/* Check that the kiosk is registered, and that its signature and the revealed ballot are valid. */
static enum status check_opening(const struct audit *a, const uint8_t *bytes, size_t len,
                                 struct ballot_test *t)
{
	const struct election_params *p = election_params(a->election);
	struct params_device device;
	uint8_t id[TX_ID_BYTES];
	struct tx tx;
	enum status st;

	if ((st = tx_decode(&tx, bytes, len)) == ST_OK &&
	    (st = tx.type == TX_TEST ? ST_OK : ST_FORMAT) == ST_OK &&
	    (st = ballot_test_decode(t, a->manifest, &tx)) == ST_OK &&
	    (st = p->ballots != NULL ? ST_OK : ST_PHASE) == ST_OK &&
	    (st = election_device(a->election, t->kiosk, &device)) == ST_OK &&
	    (st = memcmp(device.sign_key, t->kiosk_key, 32) == 0 ? ST_OK : ST_ROLE) == ST_OK)
		st = check_ballot_once(p, &tx, id);
	params_unref(p);
	return st;
}

/* Save the revealed ballot and the manifest as evidence that anybody can check against the
 * archive. */
static enum status write_evidence(const struct audit *a, const uint8_t *wire, size_t len,
                                  struct fault *fault)
{
	const struct evidence e = { .kind = EVIDENCE_CAST_AND_TESTED, .tx = wire, .tx_len = len };
	uint8_t *bytes = malloc(EVIDENCE_BYTES_MAX), *file = malloc(EVIDENCE_FILE_MAX);
	enum status st = ST_NO_MEMORY;

	if (bytes != NULL && file != NULL &&
	    (st = evidence_encode(&e, bytes, EVIDENCE_BYTES_MAX, &len)) == ST_OK)
		st = evidence_file_encode(file, EVIDENCE_FILE_MAX, &len, a->manifest->bytes,
		                          a->manifest->len, bytes, len);
	st = st == ST_OK ? office_write(opt.evidence, file, len, fault) :
	                   fault_set(fault, st, "the evidence cannot be written");
	free(file);
	free(bytes);
	return st;
}

/* Report that the given file is not the record of a ballot audit; it may be a slip or a receipt,
 * for example. Such a file is no evidence against a kiosk. */
static int refuse_file(void)
{
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "%s is not the record of a test ballot", opt.file);
	fault_why(&fault, "Nothing was checked, so this says nothing about any machine.");
	fault_next(&fault, "Give the file NAME.opening that the kiosk wrote during the test. If this "
	           "is that file, show it to the election officer.");
	return cli_fault(&fault);
}

static int tell_test(const struct audit *a, const struct ballot_test *t)
{
	struct opened *ballot = opened_new(a->manifest, t);
	struct ballot_record b;
	struct fault fault;

	if (ballot == NULL) {
		(void)fault_set(&fault, ST_NO_MEMORY, "there is not enough memory");
		return cli_fault(&fault);
	}
	print_selections(a->manifest, t, ballot);
	free(ballot);
	print_card(a, t);
	if (election_find(a->election, t->body.tracker, &b) != ST_OK ||
	    memcmp(b.tracker, t->body.tracker, 32) != 0 || b.fate == FATE_TESTED)
		return CLI_YES;
	printf("\n");
	tell(words_in(tongue, "NO: this ballot was cast, although it was opened as a test."));
	tell_more(words_in(tongue, "The kiosk's own signature proves this. Keep this file."));
	return CLI_NO;
}

/* --- the order of names on one card's ballot -------------------------------------------------- */

static void print_order(const struct audit *a, const struct roll_entry *card)
{
	const struct manifest *m = a->manifest;
	const struct manifest_style *style = &m->styles[card->style];
	uint16_t language = observer_names(m);
	bool has_one = false;

	for (uint16_t i = 0; i < style->contests_len; i++) {
		uint16_t contest = style->contests[i].contest, order[LIMIT_OPTIONS], named;
		const struct manifest_contest *c = &m->contests[contest];

		if (c->order == ORDER_FIXED)
			continue;
		has_one = true;
		named = election_option_order(a->election, order, card->key, contest);
		printf("\n");
		cli_words(words_in(tongue, "contest: "), "%s", c->title.in[language]);
		for (uint16_t o = 0; o < named; o++)
			cli_words("    ", "%s", c->options[order[o]].name.in[language]);
	}
	printf("\n");
	tell(has_one ? words_in(tongue, "This is the correct order of names for this card. If a "
	                        "machine showed a different order, tell the election officer.") :
	               words_in(tongue, "All voters see the names on this ballot in the same order."));
}

static int tell_order(const struct audit *a)
{
	const struct roll *roll = election_roll(a->election);
	struct state_summary now;
	struct roll_entry card;
	struct fault fault;
	uint64_t wanted;

	if (credential_fingerprint_parse(&wanted, opt.card) != ST_OK) {
		(void)fault_set(&fault, ST_FORMAT, "\"%s\" is not a card fingerprint", opt.card);
		fault_next(&fault, "Type what is printed next to \"Fingerprint\" on the card.");
		return cli_misuse(&fault);
	}
	if (election_phase(a->election) < PHASE_OPEN) {
		tell(words_in(tongue, "CANNOT TELL: in this archive the polls have not opened yet."));
		return CLI_UNSURE;
	}
	election_summary(a->election, &now);
	for (uint32_t i = 0; i < now.roll_count; i++) {
		roll_at(roll, i, &card);
		if (credential_fingerprint(a->manifest->election_id, card.key,
		                           group_element_len(a->manifest->suite)) != wanted)
			continue;
		print_order(a, &card);
		return CLI_YES;
	}
	tell(words_in(tongue, "NO: no card of this election has this fingerprint."));
	return CLI_NO;
}

static int judge_opening(const struct audit *a, const uint8_t *bytes, size_t len)
{
	const enum election_phase phase = election_phase(a->election);
	struct fault fault = { 0 };
	struct ballot_test t;
	const enum status st = check_opening(a, bytes, len, &t);

	if (st == ST_OK) {
		const int code = tell_test(a, &t);

		if (code == CLI_NO && opt.evidence != NULL &&
		    write_evidence(a, bytes, len, &fault) != ST_OK)
			return cli_fault(&fault);
		return code;
	}
	if (st == ST_FORMAT)
		return refuse_file();
	if (st == ST_PHASE && phase == PHASE_CANCELLED) {
		tell(words_in(tongue, "The election was cancelled, so no ballots are counted."));
		return CLI_UNSURE; /* the election key needed for the check is gone */
	}
	if ((st == ST_PHASE || st == ST_NOT_FOUND) && phase < PHASE_ENDED)
		return tell_early(); /* the kiosk may have been registered later */
	tell(words_in(tongue, "NO: the revealed test ballot is invalid: %s"), fault_reason(st));
	return CLI_NO;
}

int run_tested(void)
{
	struct fault fault = { 0 };
	const struct observe_hook none = { .each = NULL };
	struct audit a;
	uint8_t *bytes = NULL, number[BALLOT_PREFIX_BYTES];
	size_t len = 0;
	int code;
	enum status st;

	observer_speak();
	if ((opt.file == NULL) == (opt.card == NULL)) {
		(void)fault_set(&fault, ST_FORMAT, "no test was given");
		fault_next(&fault, "Give the test's file NAME.opening, or use --card FINGERPRINT.");
		return cli_misuse(&fault);
	}
	if ((st = open_archive(&a, &none, &fault)) == ST_OK && opt.file != NULL &&
	    (st = office_read(&bytes, &len, opt.file, LIMIT_TX_BYTES, &fault)) == ST_NOT_FOUND &&
	    base32_decode(number, sizeof(number), opt.file, strlen(opt.file)) == ST_OK)
		fault_next(&fault, "To look up the number on a slip, use \"find\" instead of \"tested\".");
	if (st != ST_OK)
		code = cli_fault(&fault);
	else
		code = opt.file != NULL ? judge_opening(&a, bytes, len) : tell_order(&a);
	free(bytes);
	audit_free(&a);
	return cli_done(code);
}
