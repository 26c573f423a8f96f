/*
 * cmd_decrypt.c: a trustee's one share.
 *
 * Before a share is made, {election, ended block, hash of the sums} is written to KEY.opening and
 * synced; before it leaves, the same and the transaction to KEY.opened.  So no share of other sums
 * is ever made, not even one that a kill leaves in a temporary file; and the same sums give the
 * same bytes again (attacks N58, N59).
 *
 * Invariant: a share exists outside this process's memory only for the sums that KEY.opening names.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/nonstring.h"
#include "common/base/reader.h"
#include "common/desk/keyring.h"
#include "common/rules/mixing.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "crypto/ceremony/dkg.h"
#include "crypto/ceremony/threshold.h"
#include "crypto/mem.h"
#include "tally-server/trustee/step.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { END_BLOCK_AT = 16 + 32, SUMS_BYTES = 16 + 3 * 32 };

static const char OPENING[16] NONSTRING = "kalpis-opening1\n";
static const char MAGIC[16] NONSTRING = "kalpis-opened-1\n";

/* KEY.opened; borrowed from the file's bytes. */
struct opened {
	uint8_t election_id[32];
	uint8_t end_block[32];
	uint8_t sums[32];
	const uint8_t *tx;
	size_t tx_len;
};

static enum status opened_decode(struct opened *out, const uint8_t *bytes, size_t len)
{
	struct reader r;
	enum status st;

	reader_init(&r, bytes, len);
	if ((st = reader_magic(&r, MAGIC, sizeof(MAGIC))) != ST_OK ||
	    (st = reader_bytes(&r, out->election_id, 32)) != ST_OK ||
	    (st = reader_bytes(&r, out->end_block, 32)) != ST_OK ||
	    (st = reader_bytes(&r, out->sums, 32)) != ST_OK ||
	    (st = reader_vec32(&r, &out->tx, &out->tx_len, LIMIT_TX_BYTES)) != ST_OK)
		return st;
	return reader_end(&r);
}

/* what: "opening" or "opened". */
static enum status opened_path(char *out, size_t cap, const struct visit *s, const char *what)
{
	char id[9];

	hex_encode(id, s->audit.manifest->election_id, 4);
	return bounded_printf(out, cap, "%s.%s.%s", opt.key, what, id) ? ST_OK : ST_LIMIT;
}

static enum status refuse_others(struct fault *fault, enum status st, const char *path)
{
	(void)fault_set(fault, st, st == ST_ONCE ?
	                "you have already made a decryption share for different totals in this "
	                "election" :
	                FAULT_TEXT("%s cannot be read"), path);
	fault_why(fault, "Comparing two sets of totals could reveal how one person voted.");
	fault_next(fault, "Do not continue. Compare the archives with an observer present.");
	return st;
}

static enum status refuse_damaged(struct fault *fault, const char *path)
{
	(void)fault_set(fault, ST_FORMAT, "%s is damaged", path);
	fault_why(fault, "It is the copy of the decryption share that you made for these totals.");
	fault_next(fault, "Delete only that file, and try again. The share will then be made anew.");
	return ST_FORMAT;
}

static void write_sums(struct writer *w, const struct visit *s, const char magic[static 16])
{
	writer_bytes(w, magic, 16);
	writer_bytes(w, s->audit.manifest->election_id, 32);
	writer_bytes(w, s->params->end_block, 32);
	writer_bytes(w, s->params->opened, 32);
}

/* Two different hashes never agree in three quarters of their bytes, even if an attacker tries. */
static bool is_same_hash(const uint8_t a[static 32], const uint8_t b[static 32])
{
	unsigned int equal = 0;

	for (size_t i = 0; i < 32; i++)
		equal += a[i] == b[i];
	return equal >= 24;
}

/* Judges a KEY.opening that is not `due`.  It has no checksum, so the marker of another tally is
 * told by its form: it is whole, and each hash is the one that is due, or quite unlike it. */
static enum status refuse_marker(struct fault *fault, const char *path,
                                 const uint8_t marked[static SUMS_BYTES], bool is_whole,
                                 const uint8_t due[static SUMS_BYTES])
{
	bool is_damaged = !is_whole || memcmp(marked, due, END_BLOCK_AT) != 0, names_due = true;

	for (size_t at = END_BLOCK_AT; at < SUMS_BYTES; at += 32) {
		const bool is_same = is_same_hash(marked + at, due + at);

		is_damaged = is_damaged || (is_same && memcmp(marked + at, due + at, 32) != 0);
		names_due = names_due && is_same;
	}
	if (!is_damaged)
		return refuse_others(fault, ST_ONCE, path);
	(void)fault_set(fault, ST_FORMAT, "%s is damaged", path);
	fault_why(fault, "It keeps your key from decrypting two different sets of totals.");
	fault_next(fault, names_due ?
	           "What is left of it names these totals. Delete only that file, and try again at "
	           "once." :
	           FAULT_TEXT("Do not delete it. Restore it from a backup, or let the other trustees "
	                      "decrypt the totals."));
	return ST_FORMAT;
}

/* ST_OK: KEY.opening names the sums that are due.  ST_NOT_FOUND, without a fault: there is none. */
static enum status read_marker(const struct visit *s, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t due[SUMS_BYTES], marked[SUMS_BYTES] = { 0 };
	struct writer w;
	size_t len = 0;
	enum status st = opened_path(path, sizeof(path), s, "opening");
	bool is_whole;

	if (st != ST_OK)
		return fault_set(fault, st, "the key file's name is too long");
	writer_init(&w, due, sizeof(due));
	write_sums(&w, s, OPENING);
	if ((st = file_read_into(path, marked, &len, sizeof(marked))) == ST_NOT_FOUND)
		return st;
	if (st != ST_OK && st != ST_LIMIT)
		return fault_set(fault, st, "%s cannot be read: %s", path, fault_reason(st));
	is_whole = st == ST_OK && len == sizeof(due);
	return is_whole && memcmp(marked, due, len) == 0 ? ST_OK :
	       refuse_marker(fault, path, marked, is_whole, due);
}

enum status share_check_marker(const struct visit *s, struct fault *fault)
{
	const enum status st = read_marker(s, fault);

	return st == ST_NOT_FOUND ? ST_OK : st;
}

static enum status check_share(const struct visit *s, const struct opened *o)
{
	struct verdict verdict;
	struct tx tx;
	const enum status st = tx_decode(&tx, o->tx, o->tx_len);

	return st == ST_OK ? election_check(s->params, &tx, &verdict) : st;
}

/* ST_OK: *tx is the share made before, to be given out again.  ST_NOT_FOUND: none was made. */
static enum status made_before(const struct visit *s, const char *path, uint8_t **tx,
                               size_t *tx_len, struct fault *fault)
{
	struct opened o;
	bool is_damaged;
	uint8_t *file;
	size_t len;
	enum status st = file_read(path, &file, &len, LIMIT_TX_BYTES + 256);

	if (st == ST_NOT_FOUND)
		return st;
	if (st == ST_OK)
		st = opened_decode(&o, file, len);
	if (st == ST_OK && (memcmp(o.election_id, s->audit.manifest->election_id, 32) != 0 ||
	                    memcmp(o.end_block, s->params->end_block, 32) != 0 ||
	                    memcmp(o.sums, s->params->opened, 32) != 0))
		st = ST_ONCE;
	is_damaged = st == ST_OK ? (st = check_share(s, &o)) != ST_OK :
	                           file != NULL && read_marker(s, NULL) == ST_OK;
	if (st == ST_OK) {
		*tx = malloc(o.tx_len + 1);
		*tx_len = o.tx_len;
		st = *tx == NULL ? ST_NO_MEMORY : ST_OK;
		if (*tx != NULL)
			memcpy(*tx, o.tx, o.tx_len);
	}
	free(file);
	if (status_is_trouble(st))
		return fault_set(fault, st, "%s cannot be read: %s", path, fault_reason(st));
	if (is_damaged)
		return refuse_damaged(fault, path);
	return st == ST_OK ? ST_OK : refuse_others(fault, st, path);
}

/* From now on a share is made for these sums, and for no others. */
enum status share_intend(const struct visit *s, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t bytes[SUMS_BYTES];
	struct writer w;
	size_t len;
	enum status st = share_check_marker(s, fault);

	if (st != ST_OK)
		return st;
	writer_init(&w, bytes, sizeof(bytes));
	write_sums(&w, s, OPENING);
	if ((st = writer_end(&w, &len)) == ST_OK &&
	    (st = opened_path(path, sizeof(path), s, "opening")) == ST_OK)
		st = file_write(path, bytes, len, FILE_SAME, FILE_PRIVATE);
	if (st == ST_EXISTS)
		return refuse_others(fault, ST_ONCE, path);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s cannot be written, so no decryption share was made", path);
}

static enum status remember(const struct visit *s, const char *path, const uint8_t *tx,
                            size_t tx_len, struct fault *fault)
{
	uint8_t *bytes = alloc_zero(1, tx_len + 256);
	struct writer w;
	size_t len;
	enum status st = ST_NO_MEMORY;

	if (bytes == NULL)
		return fault_set(fault, st, "not enough memory");
	writer_init(&w, bytes, tx_len + 256);
	write_sums(&w, s, MAGIC);
	writer_vec32(&w, tx, tx_len);
	if ((st = writer_end(&w, &len)) == ST_OK)
		st = file_write(path, bytes, len, FILE_NEW, FILE_PRIVATE);
	free(bytes);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s cannot be written, so your decryption share was not released",
	                 path);
}

/* --- the share ------------------------------------------------------------------------------- */

static enum status make_message(const struct visit *s, uint8_t *message)
{
	const struct thdec *sums = s->params->sums;
	struct scalar *x = mem_secret_alloc(sizeof(*x));
	struct element *partial = alloc_zero(sums->count, sizeof(*partial));
	uint8_t proof[DLEQ_BYTES_MAX];
	enum status st = ST_NO_MEMORY;

	if (x == NULL || partial == NULL || (st = visit_share(s, x)) != ST_OK ||
	    (st = thdec_share_make(sums, partial, proof, (uint8_t)s->index, x,
	                           &s->params->share_key[s->index - 1])) != ST_OK)
		goto out;
	thdec_share_encode(sums->g, message, partial, sums->count, proof);
	st = thdec_factors_make(sums, message + thdec_share_len(sums->g, sums->count), partial, x,
	                        &s->params->share_key[s->index - 1]);
out:
	mem_secret_free(x);
	free(partial);
	return st;
}

static enum status make_tx(const struct visit *s, uint8_t **tx, size_t *tx_len,
                           struct fault *fault)
{
	size_t len = thdec_share_len(s->params->sums->g, s->params->sums->count) +
	             thdec_factors_len(s->params->sums);
	uint8_t *message = malloc(len);
	enum status st = ST_NO_MEMORY;

	*tx = malloc(LIMIT_TX_BYTES);
	if (message != NULL && *tx != NULL && (st = make_message(s, message)) == ST_OK)
		st = visit_sign(s, *tx, tx_len, TX_SHARE, message, len);
	free(message);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "the decryption share cannot be made: %s", fault_reason(st));
}

struct decrypt_conditions command_conditions(void)
{
	return (struct decrypt_conditions){ .is_spare_key = spare_is_used(opt.key),
		                                .is_confirmed = opt.yes };
}

struct decrypt_view share_view(const struct audit *a, struct decrypt_conditions conditions)
{
	return (struct decrypt_view){
		.election = a->election,
		.cosigners = audit_cosigners(a, COSIGNED_END),
		.is_spare_key = conditions.is_spare_key,
		.minutes = clock_unix_min(),
		.has_replacement = (conditions.replaced | conditions.lost_logs) != 0,
		.has_declared = conditions.has_declared,
		.replaced_cosigners = trustee_count((conditions.replaced | conditions.lost_logs) &
		                                    a->cosigned[COSIGNED_END - 1]),
	};
}

/* protocol.md 9.4: on a forked chain two trustees would see two lists. */
static void print_comparison(const struct visit *s)
{
	const struct decrypt_view view = share_view(&s->audit, command_conditions());

	cli_say("cosigned by  %u of %u nodes; it takes %u to rule out a fork", view.cosigners,
	        s->audit.manifest->trustees_len, decrypt_policy_cosigners(view.election));
	if (decrypt_policy_must_compare(&view))
		cli_say("Compare all 64 digits above with the other trustees before you go on: %u\n"
		        "trustees, you included, must have the same. If anybody's differ, stop: two\n"
		        "tallies that differ by one ballot show how its voter voted.",
		        decrypt_policy_confirmers(view.election));
	else
		cli_say("If another trustee asks for the digits above, read them out. You can see them\n"
		        "again with tally-trustee inspect.");
}

/* With automatic closing this is a trustee's first visit since the polls opened. */
static void print_roll_changes(const struct election *e)
{
	struct notices changes = { .count = 0 };

	step_add_roll_changes(&changes, e);
	if (changes.is_incomplete)
		abort(); /* out of memory: nobody may decrypt without having read them */
	for (size_t i = 0; i < changes.count; i++)
		cli_say("%s", changes.list[i].text);
	notices_free(&changes);
}

uint32_t print_sums(const struct visit *s)
{
	const struct manifest *m = s->audit.manifest;
	const struct consent consent = print_consent(m, 0);
	const struct tally *t = election_tally(s->audit.election);
	char digest[OFFICE_FINGERPRINT_TEXT];
	uint32_t smallest;

	if (t->lists_len > 0)
		cli_say("You are about to help decrypt the following, and nothing else:");
	else
		cli_say("You are about to help decrypt these %zu encrypted totals, and nothing else:",
		        t->opened_len - (t->has_lot ? 1 : 0));
	smallest = consent_groups(&consent, t);
	for (size_t i = 0; i < t->lists_len; i++)
		if (t->lists[i].list == 0)
			cli_words("  ", fault_word("%s: individual votes, which are shuffled first so that "
			                           "none can be traced to a voter"),
			          m->contests[t->lists[i].contest].title.in[0]);
	if (t->has_lot)
		cli_words("  ", "%s", fault_word("a random value, which breaks ties in the count"));
	office_fingerprint_format(digest, s->params->opened);
	cli_say("sums         %s", digest);
	if (s->params->belenios != NULL)
		cli_say("Belenios     %s: the fingerprint with which belenios-tool can also verify your "
		        "share", s->params->belenios->fingerprint);
	print_roll_changes(s->audit.election);
	return smallest;
}

/* Trustees mix one after the other, and each opens the sums in the same visit. */
static enum status layer_due(const struct visit *s, struct fault *fault)
{
	const struct manifest *m = s->params->manifest;
	unsigned int next = mixing_next(s->params);

	if (next == s->index)
		return ST_OK;
	(void)fault_set(fault, ST_AGAIN, "%s must mix the votes first", m->trustees[next - 1].name);
	fault_why(fault, "%u trustees mix the votes in turn, each after the previous one.",
	          m->threshold);
	fault_next(fault, trustee_in(s->params->mixing.members, s->index) ?
	           "Run this again with an archive that includes that trustee's step." :
	           FAULT_TEXT("You do not need to do anything unless one of them is absent."));
	return ST_AGAIN;
}

enum status share_explain(enum status st, const struct decrypt_view *v, struct fault *fault)
{
	const unsigned int wanted = decrypt_policy_cosigners(v->election);
	char end[CLOCK_TEXT_BYTES];

	if (st == ST_EARLY) {
		clock_format_here(end, election_finish_time(v->election));
		(void)fault_set(fault, st, "by this computer's clock, voting is not over until %s", end);
		fault_why(fault, "The servers may have ended the election too early.");
		fault_next(fault, "Check this computer's clock. If it is right, do not count: call the "
		           "election officer and the other trustees.");
	} else if (st == ST_ONCE) {
		(void)fault_set(fault, st, "this laptop is using your spare key");
		fault_why(fault, "The lost laptop may have helped to count already, so this key counts "
		          "only if %u servers confirm how voting ended. So far %u do.", wanted,
		          v->cosigners);
		fault_next(fault, wanted > election_manifest(v->election)->trustees_len ?
		           "The other trustees will decrypt the totals. You do not need to do anything." :
		           FAULT_TEXT("Let the other trustees decrypt the totals. If there are too few of "
		                      "them, start all servers, update the USB drive at one of them, and "
		                      "try again."));
	}
	return st;
}

bool share_is_due(const struct visit *s)
{
	struct state_summary now;

	election_summary(s->audit.election, &now);
	return s->params->sums != NULL && !trustee_in(now.shared, s->index);
}

enum status share_due(const struct visit *s, struct fault *fault)
{
	if (s->params->phase != PHASE_ENDED) {
		(void)fault_set(fault, ST_PHASE, "voting has not ended yet, or the count is already "
		                "complete (%s)",
		                election_phase_name(s->params->phase));
		fault_why(fault, "A decryption share is made only once, after the last ballot has "
		          "arrived.");
		fault_next(fault, "Run this again with an archive from after the end of voting.");
		return ST_PHASE;
	}
	if (trustee_in(s->params->excluded, s->index))
		return fault_set(fault, ST_EXCLUDED, "you were excluded and have no share of the key");
	if (!mixing_is_done(s->params))
		return layer_due(s, fault);
	if (s->params->sums == NULL && election_tally(s->audit.election)->lists_len > 0) {
		(void)fault_set(fault, ST_AGAIN, "everything has already been decrypted");
		fault_next(fault, "You do not need to do anything. The nodes will publish the result.");
		return ST_AGAIN;
	}
	if (s->params->sums == NULL) {
		(void)fault_set(fault, ST_TALLY, "there are too few ballots, so nothing will be "
		                "decrypted");
		fault_why(fault, "Totals with fewer ballots than the manifest's publish_min are never "
		          "decrypted.");
		fault_next(fault, !manifest_signs_result(s->params->manifest) ?
		           "You do not need to do anything. The nodes will publish a result without any "
		           "counts." :
		           FAULT_TEXT("The officer will propose a result without any counts."));
		return ST_TALLY;
	}
	return ST_OK;
}

enum status share_make(const struct visit *s, uint8_t **tx, size_t *len,
                       struct decrypt_conditions conditions, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st;

	*tx = NULL;
	if ((st = opened_path(path, sizeof(path), s, "opened")) != ST_OK)
		return fault_set(fault, st, "the key file's name is too long");
	st = made_before(s, path, tx, len, fault);
	if (st == ST_OK)
		cli_say("You have already made this decryption share. The same share was written again.");
	if (st == ST_NOT_FOUND &&
	    (conditions.is_confirmed ||
	     (st = ask_yes("Make your decryption share?", fault)) == ST_OK) &&
	    (st = share_intend(s, fault)) == ST_OK) {
		crash_point("share-intended");
		if ((st = make_tx(s, tx, len, fault)) == ST_OK) {
			crash_point("share-made");
			st = remember(s, path, *tx, *len, fault);
		}
	}
	if (st == ST_OK)
		crash_point("share-kept");
	return st;
}

struct output {
	const struct election_params *params;
	unsigned int written;        /* files so far */
};

/* Layers are randomised, so an earlier run may have left another, equally good one in this file. */
static bool has_layer(const char *path, const struct election_params *p, const uint8_t *mine,
                      size_t mine_len)
{
	enum { PLACE_BYTES = 7 };   /* type, turn, layer, contest and list */
	struct verdict verdict;
	struct tx tx;
	uint8_t *bytes;
	size_t len;
	bool is_good;

	if (mine[0] != TX_MIX || file_read(path, &bytes, &len, LIMIT_TX_BYTES) != ST_OK)
		return false;
	is_good = len == mine_len && memcmp(bytes, mine, PLACE_BYTES) == 0 &&
	          tx_decode(&tx, bytes, len) == ST_OK && election_check(p, &tx, &verdict) == ST_OK;
	free(bytes);
	return is_good;
}

/* OUT, OUT.2, OUT.3, ...: in this order they are submitted. */
static enum status write_next(void *ctx, const uint8_t *tx, size_t len, size_t i, size_t of,
                              struct fault *fault)
{
	struct output *out = ctx;
	char path[LIMIT_PATH_BYTES];
	int n = ++out->written == 1 ? snprintf(path, sizeof(path), "%s", opt.out) :
	                              snprintf(path, sizeof(path), "%s.%u", opt.out, out->written);
	enum status st;

	if (n < 0 || (size_t)n >= sizeof(path))
		return fault_set(fault, ST_LIMIT, "the file name is too long");
	st = has_layer(path, out->params, tx, len) ? ST_OK : office_write(path, tx, len, fault);
	if (st == ST_OK && of > 0)
		cli_say("Mixed list %zu of %zu.", i, of);
	if (st == ST_OK)
		printf("transaction=%s\n", path);
	(void)fflush(stdout);
	return st;
}

enum status share_write(const struct visit *s, unsigned int *written, bool is_confirmed,
                        struct fault *fault)
{
	struct decrypt_conditions conditions = command_conditions();
	struct output out = { .params = s->params };
	uint8_t *tx = NULL;
	size_t len;
	enum status st = ST_OK;

	conditions.is_confirmed = is_confirmed;
	if (!mixing_is_done(s->params) && !share_is_due(s))
		st = is_confirmed ? ST_OK : ask_yes("Mix the votes?", fault);
	else if ((st = share_make(s, &tx, &len, conditions, fault)) == ST_OK)
		st = write_next(&out, tx, len, 0, 0, fault);
	free(tx);
	if (st == ST_OK && !mixing_is_done(s->params))
		st = layers_make(s, write_next, &out, fault);
	*written = out.written;
	return st;
}

static enum status show_and_ask(const struct visit *s, struct fault *fault)
{
	const uint32_t smallest = print_sums(s);

	print_comparison(s);
	return ask_small_group(smallest, fault);
}

int run_decrypt(void)
{
	struct fault fault = { 0 };
	unsigned int written = 0;
	struct visit s;
	enum status st = visit_begin(&s, false, &fault);

	if (st == ST_OK) {
		const struct decrypt_view view = share_view(&s.audit, command_conditions());

		print_election(&s.audit);
		if ((st = share_due(&s, &fault)) == ST_OK &&
		    (st = share_explain(decrypt_policy_check(&view), &view, &fault)) == ST_OK &&
		    (st = show_and_ask(&s, &fault)) == ST_OK)
			st = share_write(&s, &written, opt.yes, &fault);
	}
	visit_end(&s);
	if (st != ST_OK)
		return cli_fault(&fault);
	if (written > 1)
		cli_say("Next: submit all %u files on a node, in the order above:\n"
		        "tally-server submit --config node.ini FILE...", written);
	else
		cli_say("Next: submit it on a node: tally-server submit --config node.ini %s",
		        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	return cli_done(CLI_YES);
}
