/*
 * cmd_keys.c: keygen, card, sign-genesis.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/define/terms.h"
#include "common/office/show.h"
#include "common/rules/genesis.h"
#include "common/wire/pubfile.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int run_keygen(void)
{
	const struct group *suite = group_by_name(opt.suite);
	struct fault fault = { 0 };
	struct keyfile *k;

	if (suite == NULL) {
		(void)fault_set(&fault, ST_USAGE, "there is no suite \"%s\"", opt.suite);
		fault_next(&fault, "Leave out --suite, unless this is a Belenios election.");
		return cli_misuse(&fault);
	}
	if (office_new_key(&k, opt.key, KEYFILE_TRUSTEE, suite, opt.passphrase_file,
	                   &fault) != ST_OK)
		return cli_fault(&fault);
	office_forget(k);
	printf("key_file=%s\n", opt.key);
	cli_say("Next: keep a copy in a safe place, and its passphrase somewhere else; then run\n"
	        "      tally-trustee card --key %s --node node.pub --name ... --address ... --out "
	        "my.card",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.key));
	return cli_done(CLI_YES);
}

/* --- card ------------------------------------------------------------------------------------ */

/* The node's keys for CometBFT may lie beside the others. */
static void read_beside(struct pubfile *pub)
{
	char path[LIMIT_PATH_BYTES], text[PUBFILE_TEXT_MAX];
	struct pubfile more;
	size_t len;

	if (pub->has_engine || card_beside(path, sizeof(path), opt.node) != ST_OK ||
	    !file_is_there(path))
		return;
	if (file_read_into(path, text, &len, sizeof(text)) == ST_OK &&
	    pubfile_parse(&more, text, len) == ST_OK && !more.is_kiosk &&
	    memcmp(more.signing, pub->signing, sizeof(pub->signing)) == 0 &&
	    memcmp(more.checkpoint, pub->checkpoint, sizeof(pub->checkpoint)) == 0 &&
	    memcmp(more.transport, pub->transport, sizeof(pub->transport)) == 0)
		*pub = more;
	else
		cli_say("note: %s belongs to another node and was ignored", path);
}

static enum status read_node(struct pubfile *pub, struct fault *fault)
{
	uint8_t *text;
	size_t len;
	enum status st;

	if ((st = office_read(&text, &len, opt.node, PUBFILE_TEXT_MAX, fault)) != ST_OK)
		return st;
	st = pubfile_parse(pub, (const char *)text, len);
	free(text);
	if (st != ST_OK || pub->is_kiosk) {
		(void)fault_set(fault, ST_FORMAT, "%s does not contain a node's public keys", opt.node);
		fault_next(fault, "Make them on the node: tally-server keygen");
		return ST_FORMAT;
	}
	read_beside(pub);
	return ST_OK;
}

/*
 * From now on the key says whose it is, every copy of it.  The card is good without that, so a
 * medium that cannot be written is no reason to refuse.
 */
static void name_key(struct keyfile *k, const struct passphrase *p)
{
	if (strcmp(k->name, opt.name) == 0 || strlen(opt.name) >= sizeof(k->name))
		return;
	memset(k->name, 0, sizeof(k->name));
	memcpy(k->name, opt.name, strlen(opt.name));
	if (keyfile_replace(opt.key, k, p) != ST_OK)
		printf("note: %s cannot be written, so its owner's name was not saved in it\n", opt.key);
}

static enum status begin_card(struct card *draft, const char *name, const char *address,
                              struct fault *fault)
{
	*draft = (struct card){ .role = CARD_TRUSTEE };
	if (strlen(name) >= sizeof(draft->name)) {
		(void)fault_set(fault, ST_USAGE, "the name is too long");
		fault_next(fault, "Use a name of at most %zu bytes.", sizeof(draft->name) - 1);
		return ST_USAGE;
	}
	if (address_parse(&draft->address, address, strlen(address)) != ST_OK) {
		(void)fault_set(fault, ST_USAGE, "\"%.100s\" is not a valid node address", address);
		fault_next(fault, "Write it like court.example.org:4000, with a port from %d to %d.",
		           ADDRESS_BASE_MIN, ADDRESS_BASE_MAX);
		return ST_USAGE;
	}
	memcpy(draft->name, name, strlen(name) + 1);
	return ST_OK;
}

static enum status sign_card(struct card *draft, const struct keyfile *k,
                             uint8_t out[static CARD_BYTES_MAX], size_t *len, struct fault *fault)
{
	struct sign_secret secret = { { 0 } };
	struct refusal why = { "", "", 0 };
	enum status st;

	draft->suite = k->suite;
	sign_from_seed(&secret, draft->sign_key, k->sign_seed);
	st = card_make(out, CARD_BYTES_MAX, len, &why, draft, &secret, &k->enc);
	sign_secret_wipe(&secret);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "the card cannot be made: %s: %s", why.path, why.reason);
	fault_why(fault, "The contents of a card are public.");
	fault_next(fault, "Correct it, and run the command again.");
	return st;
}

static void name_node(struct card *draft, const struct pubfile *pub)
{
	memcpy(draft->node_key, pub->signing, sizeof(draft->node_key));
	memcpy(draft->checkpoint_key, pub->checkpoint, sizeof(draft->checkpoint_key));
	memcpy(draft->curve_key, pub->transport, sizeof(draft->curve_key));
	draft->has_engine_keys = pub->has_engine;
	memcpy(draft->vote_key, pub->engine_vote, sizeof(draft->vote_key));
	memcpy(draft->peer_key, pub->engine_peer, sizeof(draft->peer_key));
}

enum status trustee_card(const struct keyfile *k, const struct pubfile *node, const char *name,
                         const char *address, uint8_t out[static CARD_BYTES_MAX], size_t *len,
                         struct fault *fault)
{
	struct card draft;
	enum status st = begin_card(&draft, name, address, fault);

	name_node(&draft, node);
	return st == ST_OK ? sign_card(&draft, k, out, len, fault) : st;
}

/* The card file, and the same card as release 188d444d reads it for CometBFT (length 0: none). */
struct cards {
	uint8_t file[CARD_BYTES_MAX], more[CARD_BYTES_MAX];
	size_t file_len, more_len;
};

static enum status sign_cards(struct cards *out, struct card *draft, const struct keyfile *k,
                              struct fault *fault)
{
	struct sign_secret secret = { { 0 } };
	enum status st = sign_card(draft, k, out->file, &out->file_len, fault);

	out->more_len = 0;
	if (st != ST_OK || !draft->has_engine_keys)
		return st;
	memcpy(out->more, out->file, out->file_len);
	out->more_len = out->file_len;
	sign_from_seed(&secret, draft->sign_key, k->sign_seed);
	st = card_combine(out->file, sizeof(out->file), &out->file_len, &secret);
	sign_secret_wipe(&secret);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "the card cannot be made: %s: %s", opt.out, fault_reason(st));
}

/* The card comes last: once it is there, all is. */
static enum status write_cards(const struct cards *c, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = ST_OK;

	if (c->more_len > 0 && !file_is_there(opt.out) &&
	    (st = card_beside(path, sizeof(path), opt.out)) == ST_OK)
		st = file_write(path, c->more, c->more_len, FILE_REPLACE, FILE_PUBLIC);
	if (st != ST_OK)
		return fault_set(fault, st, "%s.cometbft cannot be written: %s", opt.out,
		                 fault_reason(st));
	return office_write(opt.out, c->file, c->file_len, fault);
}

static enum status make_card(struct fault *fault)
{
	struct passphrase *with = NULL;
	struct keyfile *k = NULL;
	struct pubfile node;
	struct cards cards;
	struct card draft;
	enum status st;

	if ((st = begin_card(&draft, opt.name, opt.address, fault)) != ST_OK ||
	    (st = read_node(&node, fault)) != ST_OK ||
	    (st = office_key_with(&k, &with, opt.key, KEYFILE_TRUSTEE, opt.passphrase_file,
	                          fault)) != ST_OK)
		return st;
	name_node(&draft, &node);
	if ((st = sign_cards(&cards, &draft, k, fault)) == ST_OK)
		name_key(k, with);
	office_forget(k);
	office_forget(with);
	return st == ST_OK ? write_cards(&cards, fault) : st;
}

int run_card(void)
{
	struct fault fault = { 0 };

	if (make_card(&fault) != ST_OK)
		return cli_fault(&fault);
	printf("card=%s\n", opt.out);
	cli_say("Next: give it to the election officer.");
	return cli_done(CLI_YES);
}

/* --- sign-genesis ---------------------------------------------------------------------------- */

static void print_rules(const struct manifest *m)
{
	const struct consent consent = print_consent(m, 0);

	cli_words(fault_word("registrar    "), "%s", m->registrar->name);
	cli_words(fault_word("officer      "), "%s", m->officer->name);
	for (unsigned int i = 0; i < m->units_len; i++)
		show_text(i == 0 ? fault_word("units        ") : "             ", m, &m->units[i].name);
	if (manifest_is_belenios(m))
		cli_say("Belenios     its software can verify this election (%s); if a trustee is\n"
		        "             excluded during the key ceremony, a new manifest is needed",
		        group_name(m->suite));
	cli_say(m->revote == REVOTE_LAST ? FAULT_TEXT("voters       may vote again; their last ballot "
	                                              "counts") :
	        FAULT_TEXT("voters       may vote only once"));
	if (terms_smallest_group(m) > 1)
		cli_say("published    only totals of %u or more ballots", terms_smallest_group(m));
	consent_terms(&consent);
}

void print_manifest(const struct manifest *m)
{
	enum manifest_warning warnings[WARNING_COUNT];
	char print[OFFICE_FINGERPRINT_TEXT];
	size_t count = manifest_warnings(m, warnings);

	office_fingerprint_format(print, m->election_id);
	show_text(fault_word("election     "), m, &m->title);
	cli_say("fingerprint  %s", print);
	cli_say("format       %u", m->format);
	cli_say("trustees     %u; any %u of them can decrypt the totals, and fewer cannot",
	        m->trustees_len, m->threshold);
	for (unsigned int i = 0; i < m->trustees_len; i++)
		cli_words("             ", "%u %s", i + 1, m->trustees[i].name);
	print_rules(m);
	for (uint16_t i = 0; i < m->languages_len; i++) {
		const struct consent consent = print_consent(m, i);

		if (m->languages_len > 1)
			cli_say("language     %s", m->languages[i]);
		consent_ballot(&consent);
	}
	for (size_t i = 0; i < count; i++)
		cli_say("note         %s", fault_word(manifest_warning_text(warnings[i])));
}

enum status manifest_read(struct manifest **out, struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	uint8_t *bytes;
	size_t len;
	enum status st = office_read(&bytes, &len, opt.manifest, LIMIT_MANIFEST_BYTES, fault);

	if (st != ST_OK)
		return st;
	st = manifest_load(out, &why, bytes, len);
	free(bytes);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s is invalid: %s %s", opt.manifest, why.path, why.reason);
		fault_why(fault, "Do not sign a manifest that cannot be checked.");
		fault_next(fault, "Ask the election officer for the file that tally-officer define "
		           "created.");
	}
	return st;
}

enum status manifest_sign(const struct manifest *m, const struct keyfile *k,
                          uint8_t sig[static SIGN_BYTES], struct fault *fault)
{
	const struct signable msg = genesis_message(m);
	struct sign_secret secret = { { 0 } };
	uint8_t key[SIGN_KEY_BYTES];
	enum status st;

	sign_from_seed(&secret, key, k->sign_seed);
	if (manifest_find_trustee(m, key) == MANIFEST_NONE) {
		st = fault_set(fault, ST_ROLE, "your card is not in this manifest");
		fault_next(fault, "Give your card to the election officer again.");
	} else if ((st = bind_election(m->election_id, fault)) == ST_OK) {
		sign_message(&secret, sig, &msg);
		crash_point("genesis-signed");
	}
	sign_secret_wipe(&secret);
	return st;
}

static enum status sign_manifest(const struct manifest *m, struct fault *fault)
{
	const struct consent consent = print_consent(m, 0);
	const uint32_t smallest = consent_groups(&consent, NULL);
	uint8_t said[32], sig[SIGN_BYTES];
	struct keyfile *k = NULL;
	enum status st;

	if (opt.fingerprint != NULL) {
		if ((st = office_fingerprint(said, opt.fingerprint, fault)) != ST_OK)
			return st;
		if (memcmp(said, m->election_id, sizeof(said)) != 0)
			return fault_set(fault, ST_ELECTION, "the manifest has a different fingerprint");
	}
	/* The key first and then the question, as in every command. */
	if ((st = office_key(&k, opt.key, KEYFILE_TRUSTEE, opt.passphrase_file, fault)) != ST_OK)
		return st;
	if ((st = bind_ask(m->election_id, false, fault)) == ST_OK &&
	    (st = ask_yes("Is this the election you agreed to?", fault)) == ST_OK &&
	    (st = ask_small_group(smallest, fault)) == ST_OK &&
	    (st = manifest_sign(m, k, sig, fault)) == ST_OK)
		st = office_write(opt.out, sig, sizeof(sig), fault);
	office_forget(k);
	return st;
}

int run_sign_genesis(void)
{
	struct fault fault = { 0 };
	struct manifest *m = NULL;
	enum status st = manifest_read(&m, &fault);

	if (st == ST_OK) {
		print_manifest(m);
		st = sign_manifest(m, &fault);
	}
	if (st == ST_OK && manifest_is_remote(m))
		cli_words("", "%s", fault_word(ANNOUNCE_FINGERPRINT));
	manifest_free(m);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("signature=%s\n", opt.out);
	cli_say("Next: write down the fingerprint, and give the signature file to the election "
	        "officer.");
	return cli_done(CLI_YES);
}
