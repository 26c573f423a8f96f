/*
 * module.c: the functions that the trustee's page calls. They wrap the code of tally-trustee.
 */
#include "tally-server/trustee/web/module/module.h"

#include "common/base/broker.h"
#include "common/base/file.h"
#include "common/base/secret.h"
#include "common/define/rule_words.h"
#include "common/ledger/amend.h"
#include "common/rules/mixing.h"
#include "common/text/hex.h"
#include "common/wire/pubfile.h"
#include "crypto/mem.h"
#include "tally-server/trustee/trustee.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Skip confirmation prompts: the page obtains the trustee's consent before it signs anything. */
struct trustee_options opt = { .key = "key", .yes = true };

static struct keyfile key;
static struct visit visit;   /* params is NULL unless a manifest or a chain was accepted */
static struct fault fault;

static void write_text(const char *name, const char *text)
{
	page_write(name, text, strlen(text));
}

static void write_number(const char *name, unsigned int number)
{
	char text[16];

	(void)snprintf(text, sizeof(text), "%u", number);
	write_text(name, text);
}

static enum status read_text(const char *name, char *out, size_t size)
{
	size_t len = 0;
	enum status st = file_read_into(name, out, &len, size - 1);

	out[len] = '\0';
	return st;
}

static void send_document(const void *p, size_t len)
{
	page_write("papers", p, len);
}

void module_explain(enum status st)
{
	write_text("status", status_name(st));
	write_text("why", fault.st == st ? fault.what : fault_reason(st));
	fault = (struct fault){ 0 };
}

/* --- the key --------------------------------------------------------------------------------- */

enum status module_make_key(void)
{
	struct passphrase words;
	char language[16];
	enum status st;

	if ((st = crypto_init()) != ST_OK ||
	    (st = read_text("language", language, sizeof(language))) != ST_OK)
		return st;
	secret_make_in(&words, language);
	keyfile_generate(&key, KEYFILE_TRUSTEE, group_ristretto255());
	if ((st = read_text("name", key.name, sizeof(key.name))) == ST_OK &&
	    (st = keyfile_save(opt.key, &key, &words)) == ST_OK)
		page_write("words", words.text, words.len);
	mem_wipe(&key, sizeof(key));
	mem_wipe(&words, sizeof(words));
	return st;
}

enum status module_unlock(void)
{
	struct passphrase typed, words;
	struct secret_line line = { 0 };
	uint8_t public_key[SIGN_KEY_BYTES];
	enum status st;

	write_number("unknown", 0);
	if ((st = crypto_init()) != ST_OK ||
	    (st = file_read_into("words", typed.text, &typed.len, sizeof(typed.text))) != ST_OK)
		return st;
	/* A key from tally-trustee may have any passphrase. */
	if (!secret_read(&words, &line, &typed))
		words = typed;
	if ((st = keyfile_load(&key, opt.key, KEYFILE_TRUSTEE, &words)) == ST_OK) {
		sign_from_seed(&visit.secret, public_key, key.sign_seed);
		page_write("public", public_key, sizeof(public_key));
	}
	write_number("unknown", line.unknown);
	mem_wipe(&typed, sizeof(typed));
	mem_wipe(&words, sizeof(words));
	return st;
}

enum status module_card(void)
{
	char name[KEYFILE_NAME_BYTES], address[LIMIT_PATH_BYTES], text[PUBFILE_TEXT_MAX + 1];
	uint8_t card[CARD_BYTES_MAX];
	struct pubfile node;
	size_t len;
	enum status st;

	if ((st = read_text("name", name, sizeof(name))) == ST_OK &&
	    (st = read_text("address", address, sizeof(address))) == ST_OK &&
	    (st = read_text("node", text, sizeof(text))) == ST_OK &&
	    (st = pubfile_parse(&node, text, strlen(text))) == ST_OK &&
	    (st = trustee_card(&key, &node, name, address, card, &len, &fault)) == ST_OK)
		send_document(card, len);
	return st;
}

/* --- manifest and chain ---------------------------------------------------------------------- */

static void forget_visit(void)
{
	params_unref(visit.params);
	audit_free(&visit.audit);
	sign_secret_wipe(&visit.secret);
	visit = (struct visit){ .key = &key };
}

static void drop_line(enum consent_kind kind, const char *label, const char *text)
{
	(void)kind, (void)label, (void)text;
}

/* Writes the file "facts", as JSON that matches the interface Facts in src/module.ts. */
static void write_facts(void)
{
	const struct election *e = visit.audit.election;
	const struct consent silent = { drop_line, visit.audit.manifest, "en", 0, false };
	char json[512], fingerprint[65], end[65], digest[65];
	struct election_late_voters late;
	struct state_summary now;
	struct election_day day;

	election_summary(e, &now);
	election_day(e, &day);
	election_late_voters(e, &late);
	hex_encode(fingerprint, visit.audit.manifest->election_id, 32);
	hex_encode(end, visit.params->end_block, 32);
	hex_encode(digest, visit.params->opened, 32);
	(void)snprintf(json, sizeof(json),
	               "{\"trustee\":%u,\"phase\":%d,\"fingerprint\":\"%s\",\"end\":\"%s\","
	               "\"digest\":\"%s\",\"voters\":%u,\"vacant\":%u,\"late\":%u,\"ballots\":%u,"
	               "\"closes\":%u,\"smallestGroup\":%u,\"hasConfirmed\":%s,"
	               "\"membersClose\":%u,\"removed\":%u}",
	               visit.index, (int)now.phase, fingerprint, end, digest, now.voters,
	               late.places - late.given, late.given, now.live, day.closes,
	               consent_groups(&silent, NULL),
	               trustee_in(election_confirmed(e), visit.index) ? "true" : "false",
	               day.members_close, day.card_changes[CARD_REMOVED - 1]);
	write_text("facts", json);
}

static enum status begin_visit(void)
{
	enum status st = visit_find_self(&visit, &fault);

	if (st != ST_OK)
		return st;
	visit.params = election_params(visit.audit.election);
	write_facts();
	return ST_OK;
}

enum status module_read_manifest(void)
{
	struct refusal why = { "", "", 0 };
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	forget_visit();
	if ((st = file_read("manifest", &bytes, &len, LIMIT_MANIFEST_BYTES)) == ST_OK &&
	    (st = manifest_load(&visit.audit.manifest, &why, bytes, len)) == ST_OK &&
	    (st = election_new(&visit.audit.election, visit.audit.manifest)) == ST_OK)
		st = begin_visit();
	free(bytes);
	return st;
}

enum status module_sign(void)
{
	uint8_t sig[SIGN_BYTES];
	enum status st = visit.params == NULL ? ST_PHASE :
	                 manifest_sign(visit.audit.manifest, &key, sig, &fault);

	if (st != ST_OK)
		return st;
	send_document(sig, sizeof(sig));
	return module_ceremony();
}

static void show_progress(void *ctx, size_t bytes)
{
	page_progress(bytes, *(const size_t *)ctx);
}

enum status module_read_chain(void)
{
	uint8_t fingerprint[32];
	size_t len, total = (size_t)page_size("archive");
	struct audit_options o = { .progress = show_progress, .progress_ctx = &total };
	enum status st;

	forget_visit();
	if (file_read_into("fingerprint", fingerprint, &len, sizeof(fingerprint)) == ST_OK)
		o.fingerprint = fingerprint;
	st = office_archive_with(&visit.audit, "archive", &o, &fault);
	/* CAUSE_STRANGER: another election's archive. */
	if (st != ST_OK)
		return visit.audit.cause == CAUSE_STRANGER ? ST_ELECTION : st;
	page_write("manifest", visit.audit.manifest->bytes, visit.audit.manifest->len);
	return begin_visit();
}

static enum status apply_new_blocks(struct audit *a, struct archive_reader *in)
{
	struct checker *checker = NULL;
	struct archive_record r;
	struct chain_fault where;
	enum status st = checker_new(&checker);

	while (st == ST_OK && (st = archive_read_next(in, &r)) == ST_OK && r.kind == ARCHIVE_BLOCK)
		if (r.header.height > a->head.height &&
		    (st = chain_accept(a->election, checker, NULL, &a->head, &r.header, r.body, r.body_len,
		                       &where)) == ST_OK) {
			election_seal(a->election, r.header.height);
			a->head = r.header;
		}
	checker_free(checker);
	return st;
}

enum status module_follow_chain(void)
{
	struct archive_reader in = { .file = NULL };
	FILE *file = visit.params == NULL ? NULL : broker_fopen("archive");
	enum status st = file == NULL ? ST_NOT_FOUND : archive_read_begin(&in, file);

	if (st == ST_OK)
		st = apply_new_blocks(&visit.audit, &in);
	archive_read_end(&in);
	if (file != NULL)
		(void)fclose(file);
	params_unref(visit.params);
	visit.params = NULL;
	return st == ST_OK ? begin_visit() : st;
}

static void send_line(char kind, const char *label, const char *text)
{
	char line[2 * RULE_SENTENCE_TEXT + 4];

	(void)snprintf(line, sizeof(line), "%c%s\t%s", kind, label, text);
	send_document(line, strlen(line));
}

static void send_consent(enum consent_kind kind, const char *label, const char *text)
{
	send_line((char)('0' + kind), label, text);
}

enum status module_describe(void)
{
	const struct manifest *m = visit.audit.manifest;
	char language[16];
	struct consent c = { send_consent, m, language, 0, true };
	enum status st = visit.params == NULL ? ST_PHASE :
	                 read_text("language", language, sizeof(language));

	if (st != ST_OK)
		return st;
	if (manifest_find_language(m, language) != MANIFEST_NONE)
		c.names = manifest_find_language(m, language);
	consent_terms(&c);
	(void)consent_groups(&c, election_tally(visit.audit.election));
	for (c.names = 0; c.names < m->languages_len; c.names++) {
		send_line('L', m->languages[c.names], m->title.in[c.names]);
		consent_ballot(&c);
	}
	return ST_OK;
}

/* --- ceremony and approvals ------------------------------------------------------------------ */

enum status module_ceremony(void)
{
	struct ceremony_findings found;
	uint8_t *tx = NULL;
	size_t len = 0;
	enum status st = visit.params == NULL ? ST_PHASE :
	                 ceremony_make(&visit, &tx, &len, &found, &fault);

	if (st == ST_OK)
		send_document(tx, len);
	free(tx);
	return st;
}

enum status module_try_key(void)
{
	return visit.params == NULL ? ST_PHASE : visit_try_key(&visit);
}

/* Decodes and validates the file "proposal". p points into *file, which the caller frees. */
static enum status judge_proposal(struct proposal *p, uint8_t **file)
{
	size_t len;
	enum status st;

	if (visit.params == NULL)
		return ST_PHASE;
	if ((st = file_read("proposal", file, &len, PROPOSAL_BYTES_MAX)) != ST_OK ||
	    (st = proposal_decode(p, *file, len)) != ST_OK ||
	    (st = approval_judge(&visit, p, &fault)) != ST_OK)
		return st;
	return p->tx[0] == TX_OPEN ? visit_try_key(&visit) : ST_OK;
}

/* Writes the file "detail": the prefix, followed by the text in each language, one per line. */
static void write_texts(const char *prefix, const struct amend_texts *texts)
{
	static char all[32 + LIMIT_LANGUAGES * (LIMIT_REPORT_TEXT + 1)];

	(void)snprintf(all, sizeof(all), "%s", prefix);
	for (unsigned int i = 0; i < texts->count; i++)
		(void)snprintf(all + strlen(all), sizeof(all) - strlen(all), "%s%.*s", i > 0 ? "\n" : "",
		               (int)texts->len[i], (const char *)texts->text[i]);
	write_text("detail", all);
}

static enum status write_notice(const struct tx *tx, unsigned int languages)
{
	char subject[32];
	struct amend_notice d;
	enum status st = amend_notice_decode(&d, tx, languages);

	if (st != ST_OK)
		return st;
	(void)snprintf(subject, sizeof(subject), "%u %u %u ", d.kind, d.contest, d.option);
	write_texts(subject, &d.texts);
	return ST_OK;
}

/* The new closing time, followed by the members' new deadline if they have one. */
static void write_extension(const struct amend_extend *x)
{
	char times[32];

	(void)snprintf(times, sizeof(times), x->members_close == 0 ? "%u" : "%u %u", x->closes,
	               x->members_close);
	write_text("detail", times);
}

static enum status write_detail(const struct proposal *p)
{
	const struct manifest *m = visit.audit.manifest;
	struct amend_extend extend;
	struct amend_cancel cancel;
	struct tx_closing closing;
	uint8_t *wire = NULL;
	struct tx tx;
	enum status st = act_unsigned(&tx, &wire, m, p);

	write_text("kind", tx_type_name((enum tx_type)p->tx[0]));
	write_number("detail", act_mixers_members(p));
	if (st == ST_OK && tx.type == TX_EXTEND && (st = amend_extend_decode(&extend, &tx)) == ST_OK)
		write_extension(&extend);
	if (st == ST_OK && tx.type == TX_CANCEL &&
	    (st = amend_cancel_decode(&cancel, &tx, m->languages_len)) == ST_OK)
		write_texts("", &cancel.texts);
	if (st == ST_OK && tx.type == TX_KIOSK_CLOSING &&
	    (st = tx_closing_decode(&closing, &tx, m->format)) == ST_OK)
		write_number("detail", closing.waiting_len);
	if (st == ST_OK && (tx.type == TX_NOTICE || tx.type == TX_DECISION))
		st = write_notice(&tx, m->languages_len);
	free(wire);
	return st;
}

enum status module_judge(void)
{
	struct proposal p;
	uint8_t *file = NULL;
	enum status st = judge_proposal(&p, &file);

	if (st == ST_OK)
		st = write_detail(&p);
	free(file);
	return st;
}

enum status module_approve(void)
{
	uint8_t bytes[APPROVAL_BYTES], *file = NULL;
	struct proposal p;
	struct approval a;
	size_t len;
	enum status st = judge_proposal(&p, &file);

	if (st == ST_OK) {
		act_approve(visit.params, &p, visit.index, &visit.secret, &a);
		if ((st = approval_encode(&a, bytes, sizeof(bytes), &len)) == ST_OK)
			send_document(bytes, len);
	}
	free(file);
	return st;
}

/* --- the count ------------------------------------------------------------------------------- */

enum status module_may_decrypt(void)
{
	struct decrypt_view view;
	enum status st = visit.params == NULL ? ST_PHASE : share_due(&visit, &fault);

	if (st != ST_OK)
		return st;
	view = share_view(&visit.audit, command_conditions());
	return decrypt_policy_check(&view);
}

static enum status send_layer(void *ctx, const uint8_t *tx, size_t len, size_t i, size_t of,
                              struct fault *unused)
{
	(void)ctx, (void)i, (void)of, (void)unused;
	send_document(tx, len);
	return ST_OK;
}

enum status module_decrypt(void)
{
	uint8_t *tx = NULL;
	size_t len;
	enum status st = module_may_decrypt();

	if (st != ST_OK)
		return st;
	if (share_is_due(&visit) &&
	    (st = share_make(&visit, &tx, &len, command_conditions(), &fault)) == ST_OK)
		send_document(tx, len);
	free(tx);
	if (st != ST_OK || mixing_is_done(visit.params))
		return st;
	return layers_make(&visit, send_layer, NULL, &fault);
}
