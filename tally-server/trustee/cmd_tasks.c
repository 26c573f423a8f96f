/*
 * cmd_tasks.c: one visit of an online election's trustee, with the files that `kalpis` downloads
 * (common/office/trustee_tasks.h). It follows the rules of the trustee's page
 * (docs/spec/trustee-page.md §1 to §3).
 *
 * Invariant: a task only selects what is tried. Whatever is signed was verified here.
 */
#include "tally-server/trustee/chat.h"

#include "common/base/file.h"
#include "common/base/plain_locale.h"
#include "common/desk/review/pages.h"
#include "common/desk/talk.h"
#include "common/office/ready.h"
#include "common/office/trustee_tasks.h"
#include "common/prompt/answer.h"
#include "common/prompt/pager.h"
#include "common/rules/mixing.h"
#include "common/text/hex.h"
#include "common/wire/pubfile.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TRIES = 3, SIGNED_BYTES = 1 << 16 };

struct path { char text[LIMIT_PATH_BYTES]; };

struct tasks {
	struct visit visit;
	uint32_t answers;                 /* written for the current task */
	const char *objection;            /* the kind that a refusal would be now, or NULL */
	bool has_compared, has_compared_totals;
	uint8_t card[CARD_BYTES_MAX];     /* kept, because the server takes only an identical repeat */
	size_t card_len;
	char signed_before[SIGNED_BYTES]; /* KEY.signed: one fingerprint to a line */
};

/* --- files ------------------------------------------------------------------------------------ */

static struct path in_folder(const char *name)
{
	struct path p;

	(void)snprintf(p.text, sizeof(p.text), "%s/%s", opt.file, name);
	return p;
}

static struct path signed_path(void)
{
	struct path p;

	(void)snprintf(p.text, sizeof(p.text), "%s.signed", opt.key);
	return p;
}

static enum status read_text(char *out, size_t size, const char *path, struct fault *fault)
{
	size_t len = 0;
	const enum status st = file_read_into(path, out, &len, size - 1);

	out[st == ST_OK ? len : 0] = '\0';
	return st == ST_OK ? st : fault_set(fault, st, "%s cannot be read", path);
}

static struct path next_answer(struct tasks *t)
{
	char name[32];

	(void)snprintf(name, sizeof(name), TASKS_ANSWER, t->answers++);
	(void)unlink(in_folder(name).text);   /* it may be left from an earlier task */
	return in_folder(name);
}

static enum status answer(struct tasks *t, const uint8_t *bytes, size_t len, struct fault *fault)
{
	return office_write(next_answer(t).text, bytes, len, fault);
}

/* --- the key ---------------------------------------------------------------------------------- */

static void advise_backup(void)
{
	talk_say(TALK_NEXT, "Copy your key file to a USB drive, and keep the paper somewhere else:");
	printf("%s\n", opt.key);
}

/* The key is read back, so that the card is made only for a file that opens. */
static enum status make_key(struct tasks *t, struct fault *fault)
{
	struct passphrase *words = mem_secret_alloc(sizeof(*words));
	struct keyfile *k = t->visit.key = mem_secret_alloc(sizeof(*k));
	enum status st = ST_NO_MEMORY;

	if (words != NULL && k != NULL) {
		keyfile_generate(k, KEYFILE_TRUSTEE, group_ristretto255());
		if ((st = read_text(k->name, sizeof(k->name), in_folder(TASKS_NAME).text, NULL)) == ST_OK &&
		    (st = talk_new_secret(words, k->name)) == ST_OK &&
		    (st = keyfile_save(opt.key, k, words)) == ST_OK)
			st = keyfile_load(k, opt.key, KEYFILE_TRUSTEE, words);
	}
	mem_secret_free(words);
	if (st != ST_OK)
		return fault_set(fault, st, "the key could not be written to %s", opt.key);
	advise_backup();
	return ST_OK;
}

static enum status unlock(struct tasks *t, bool may_make, struct fault *fault)
{
	enum status st = ST_SEAL;

	if (!file_is_there(opt.key)) {
		if (may_make)
			return make_key(t, fault);
		t->objection = "lost-key";
		(void)fault_set(fault, ST_DENIED, "your key file was not found");
		fault_next(fault, "If you have it somewhere else, add --key FILE to the command.");
		return ST_DENIED;
	}
	talk_say(TALK_PLAIN, "To unlock your key, type your five words. They are its passphrase.");
	for (unsigned int i = 0; i < TRIES && st == ST_SEAL; i++) {
		if (i > 0)
			talk_say(TALK_PLAIN, "That passphrase is wrong. Check the paper, and type it once "
			         "more.");
		st = office_key(&t->visit.key, opt.key, KEYFILE_TRUSTEE, NULL, fault);
	}
	return st;
}

static enum status send_card(struct tasks *t, struct fault *fault)
{
	char name[KEYFILE_NAME_BYTES], address[LIMIT_PATH_BYTES], text[PUBFILE_TEXT_MAX + 1];
	uint8_t bound[HASH256_BYTES];
	struct pubfile node;
	enum status st;

	if (bound_election(bound, NULL) == ST_OK)
		return chat_stop(fault, fault_word("This key has already signed an election."));
	if ((st = read_text(name, sizeof(name), in_folder(TASKS_NAME).text, fault)) != ST_OK ||
	    (st = read_text(address, sizeof(address), in_folder(TASKS_ADDRESS).text, fault)) != ST_OK ||
	    (st = read_text(text, sizeof(text), in_folder(TASKS_NODE).text, fault)) != ST_OK)
		return st;
	if (pubfile_parse(&node, text, strlen(text)) != ST_OK)
		return chat_stop(fault, fault_word("What the server sent did not pass the checks."));
	if (t->card_len == 0)
		st = trustee_card(t->visit.key, &node, name, address, t->card, &t->card_len, fault);
	return st == ST_OK ? answer(t, t->card, t->card_len, fault) : st;
}

/* --- the manifest and the chain --------------------------------------------------------------- */

static void forget_election(struct visit *v)
{
	struct keyfile *key = v->key;

	v->key = NULL;
	visit_end(v);
	v->key = key;
}

/* trustee-page.md 2.1 */
static enum status check_rules(struct visit *v, struct fault *fault)
{
	const struct manifest *m = v->audit.manifest;

	if (m->threshold < 2 || m->threshold >= m->trustees_len ||
	    (!m->day.closes_automatically && !m->rehearsal))
		return chat_stop(fault, fault_word("The rules of this election do not protect the votes."));
	if (visit_find_self(v, fault) == ST_OK)
		return ST_OK;
	fault_next(fault, "Try again with the right key file. If this is the right one, tell the other "
	           "trustees.");
	return ST_ROLE;
}

/* The other warnings concern kiosks, or repeat what the pages say. */
static void show_warnings(const struct manifest *m)
{
	enum manifest_warning warnings[WARNING_COUNT];
	const size_t count = manifest_warnings(m, warnings);

	for (size_t i = 0; i < count; i++)
		if (warnings[i] != WARNING_BATCH_MIN && warnings[i] != WARNING_FINISH &&
		    warnings[i] != WARNING_REHEARSAL)
			talk_say(TALK_PLAIN, "%s", fault_word(manifest_warning_text(warnings[i])));
}

/* Scripts expect one prompt here. The advice on the key heads the first page, which would
 * otherwise scroll it away. */
static enum status read_ballot(const struct manifest *m)
{
	char line[TALK_LINE];
	bool wants_all = false;
	enum status st;

	talk_gap();
	pager_begin();
	advise_backup();
	talk_gap();
	pages_print_rules(m);
	show_warnings(m);
	if (pages_print_ballot(m, true)) {
		st = answer_word(&wants_all, "You also sign the full texts and statements. To see them, "
		                 "type [read]. When you have read this, press Enter");
		if (st != ST_OK || !wants_all)
			return st;
		pager_begin();
		(void)pages_print_ballot(m, false);   /* nothing is left out now */
	}
	return talk_ask(line, "When you have read this, press Enter");
}

static enum status agree_to_ballot(struct tasks *t, struct fault *fault)
{
	const struct manifest *m = t->visit.audit.manifest;
	const struct consent consent = print_consent(m, 0);
	const size_t len = strlen(t->signed_before);
	char digits[2 * HASH256_BYTES + 1];
	uint32_t smallest;
	enum status st;

	t->objection = "ballot";
	if ((st = read_ballot(m)) != ST_OK)
		return fault_set(fault, st, "you did not type yes");
	if ((st = picture_page_offer(m, opt.file, fault)) != ST_OK)
		return st;
	smallest = consent_groups(&consent, NULL);
	if (len > 0)
		talk_say(TALK_PLAIN, "The ballot has changed since you last agreed to it.");
	if ((st = bind_ask(m->election_id, false, fault)) != ST_OK ||
	    (st = ask_yes("Do you agree to this ballot and these rules?", fault)) != ST_OK ||
	    (st = ask_small_group(smallest, fault)) != ST_OK)
		return st;
	chat_print_line(&t->visit, CHAT_ELECTION);
	hex_encode(digits, m->election_id, HASH256_BYTES);
	(void)snprintf(t->signed_before + len, sizeof(t->signed_before) - len, "%s\n", digits);
	st = file_write(signed_path().text, t->signed_before, strlen(t->signed_before), FILE_REPLACE,
	                FILE_PRIVATE);
	return st == ST_OK ? st : fault_set(fault, st, "%s cannot be written", signed_path().text);
}

static enum status ceremony_step(struct tasks *t, struct fault *fault)
{
	struct ceremony_findings found;
	uint8_t *tx = NULL;
	size_t len;
	enum status st = ceremony_make(&t->visit, &tx, &len, &found, fault);

	if (st == ST_OK)
		st = answer(t, tx, len, fault);
	free(tx);
	return st;
}

/* The ceremony's first step goes with the signature, which saves a visit (online.md 3.6). */
static enum status sign(struct tasks *t, struct fault *fault)
{
	static struct path manifest;
	struct visit *v = &t->visit;
	uint8_t bound[HASH256_BYTES], signature[SIGN_BYTES];
	enum status st;

	manifest = in_folder(TASKS_MANIFEST);
	opt.manifest = manifest.text;
	if ((st = manifest_read(&v->audit.manifest, fault)) != ST_OK ||
	    (st = check_rules(v, fault)) != ST_OK)
		return st;
	if (bound_election(bound, NULL) != ST_OK ||
	    memcmp(bound, v->audit.manifest->election_id, sizeof(bound)) != 0)
		st = agree_to_ballot(t, fault);
	if (st != ST_OK || (st = manifest_sign(v->audit.manifest, v->key, signature, fault)) != ST_OK ||
	    (st = answer(t, signature, sizeof(signature), fault)) != ST_OK)
		return st;
	if ((st = election_new(&v->audit.election, v->audit.manifest)) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	v->params = election_params(v->audit.election);
	return ceremony_step(t, fault);
}

/* If the key is not bound yet, a valid chain proves that it signed the manifest. The key is
 * confirmed only after the comparison, so a confirmation proves that the comparison was done. */
static enum status read_chain(struct tasks *t, struct fault *fault)
{
	static struct path chain;
	struct visit *v = &t->visit;
	uint8_t bound[HASH256_BYTES];
	enum status st = bound_election(bound, fault);

	if (st != ST_OK && st != ST_NOT_FOUND)
		return st;
	chain = in_folder(TASKS_CHAIN);
	opt.archive = chain.text;
	if (office_archive(&v->audit, opt.archive, st == ST_OK ? bound : NULL, fault) != ST_OK)
		return chat_stop(fault, v->audit.cause == CAUSE_STRANGER ?
		                 fault_word("This is not the election that you agreed to.") :
		                 fault_word("What the server sent did not pass the checks."));
	if ((st = check_rules(v, fault)) != ST_OK ||
	    (st = bind_election(v->audit.manifest->election_id, fault)) != ST_OK)
		return st;
	bind_phase(&v->audit);
	v->params = election_params(v->audit.election);
	if (v->params->phase < PHASE_COMPLAIN || v->params->phase >= PHASE_FINAL)
		return ST_OK;
	if (!t->has_compared && !trustee_in(election_confirmed(v->audit.election), v->index) &&
	    (st = chat_compare(v, CHAT_ELECTION, t->signed_before, fault)) != ST_OK)
		return st;
	t->has_compared = true;
	if (v->params->phase >= PHASE_ENROL && visit_try_key(v) != ST_OK)
		return chat_stop(fault, fault_word("this key file cannot decrypt your share of the "
		                                   "election key"));
	return ST_OK;
}

/* --- tasks on the chain ----------------------------------------------------------------------- */

/* Uses the guided workflow's wording for the proposals that it has. read_chain has tested the
 * key. */
static enum status ask_approval(struct visit *v, const struct proposal *p, struct fault *fault)
{
	const enum tx_type type = (enum tx_type)p->tx[0];
	bool is_red = false;
	enum status st;

	if (type == TX_KIOSK_CLOSING || type == TX_MIXERS)
		return approval_ask(v, p, fault);
	talk_gap();
	st = ready_has(type) ? pages_checklist(v->audit.election, &is_red, type) :
	                       pages_motion(v->audit.election, p);
	if (st != ST_OK)
		return fault_set(fault, st, "the proposal cannot be shown: %s", fault_reason(st));
	if (ready_has(type))
		pages_step(type, is_red);
	st = ask_yes("Sign this proposal?", fault);
	return st == ST_OK ? approval_write(v, p, fault) : st;
}

static enum status approve(struct tasks *t, struct fault *fault)
{
	static const uint8_t ALLOWED[] = { TX_OPEN, TX_EXTEND, TX_CANCEL, TX_NOTICE, TX_DECISION,
	                                   TX_KIOSK_CLOSING, TX_END, TX_MIXERS };
	static struct path out;
	struct proposal p;
	uint8_t *file;
	size_t len;
	enum status st = office_read(&file, &len, in_folder(TASKS_PROPOSAL).text, PROPOSAL_BYTES_MAX,
	                             fault);

	if (st != ST_OK)
		return st;
	st = proposal_decode(&p, file, len);
	if (st == ST_OK && !t->visit.audit.manifest->day.closes_automatically &&
	    (p.tx[0] == TX_CLOSE || p.tx[0] == TX_END)) {
		st = ST_AGAIN;   /* a rehearsal's scripted trustees close it */
	} else if (st != ST_OK || memchr(ALLOWED, p.tx[0], sizeof(ALLOWED)) == NULL) {
		st = chat_stop(fault, fault_word("What the server sent did not pass the checks."));
	} else if ((st = approval_judge(&t->visit, &p, fault)) == ST_OK) {
		t->objection = "proposal";
		out = next_answer(t);
		opt.out = out.text;
		st = ask_approval(&t->visit, &p, fault);
	}
	free(file);
	return st;
}

/* trustee-page.md 2.5 */
static void print_weights(const struct roll *roll)
{
	uint32_t least, most;

	ready_weight_range(&least, &most, roll);
	if (least < most)
		talk_say(TALK_PLAIN, "Votes have weights from %u to %u. The result may reveal how people "
		         "with an unusual weight voted.", least, most);
}

static enum status take_layer(void *ctx, const uint8_t *tx, size_t len, size_t i, size_t of,
                              struct fault *fault)
{
	cli_say("Mixed list %zu of %zu.", i, of);
	return answer(ctx, tx, len, fault);
}

static enum status decrypt(struct tasks *t, struct fault *fault)
{
	const struct visit *v = &t->visit;
	struct decrypt_conditions conditions = command_conditions();
	const struct decrypt_view view = share_view(&v->audit, conditions);
	uint8_t *tx = NULL;
	size_t len;
	enum status st;

	if ((st = share_due(v, fault)) != ST_OK ||
	    (st = share_explain(decrypt_policy_check(&view), &view, fault)) != ST_OK)
		return st;
	if ((st = share_check_marker(v, fault)) == ST_ONCE)
		return chat_stop(fault, fault_word("You have already decrypted different ballots. A second "
		                                   "count could reveal a vote."));
	if (st != ST_OK)
		return st;
	if (!t->has_compared_totals) {
		t->objection = "count";
		print_weights(election_roll(v->audit.election));
		if ((st = ask_small_group(print_sums(v), fault)) != ST_OK ||
		    (st = chat_compare(v, CHAT_TOTALS, "", fault)) != ST_OK ||
		    (st = ask_yes("Count the votes?", fault)) != ST_OK ||
		    (st = share_intend(v, fault)) != ST_OK)
			return st;
		t->has_compared_totals = true;
	}
	conditions.is_confirmed = true;
	if (share_is_due(v) && (st = share_make(v, &tx, &len, conditions, fault)) == ST_OK)
		st = answer(t, tx, len, fault);
	free(tx);
	return st != ST_OK || mixing_is_done(v->params) ? st : layers_make(v, take_layer, t, fault);
}

static void print_standing(const struct visit *v)
{
	char digits[OFFICE_FINGERPRINT_TEXT];

	if (v->params->phase >= PHASE_ENROL && v->params->phase <= PHASE_OPEN) {
		office_fingerprint_format(digits, v->audit.manifest->election_id);
		talk_say(TALK_OK, "Your key works.");
		talk_say(TALK_NEXT, "%s", fault_word(ANNOUNCE_FINGERPRINT));
		printf("\n%s\n\n", digits);
	} else if (v->params->phase == PHASE_FINAL) {
		talk_say(TALK_OK, "The count is complete.");
	} else if (v->params->phase > PHASE_FINAL) {
		talk_say(TALK_STOP, "This election has ended without a count.");
	}
}

static enum status perform(struct tasks *t, const char *task, struct fault *fault)
{
	const bool is_card = strcmp(task, "card") == 0;
	enum status st = t->visit.key != NULL ? ST_OK : unlock(t, is_card, fault);

	if (st != ST_OK)
		return st;
	if (is_card)
		return send_card(t, fault);
	if (strcmp(task, "sign") == 0)
		return sign(t, fault);
	if ((st = read_chain(t, fault)) != ST_OK)
		return st;
	if (strcmp(task, "ceremony") == 0)
		st = ceremony_step(t, fault);
	else if (strcmp(task, "approve") == 0)
		st = approve(t, fault);
	else if (strcmp(task, "decrypt") == 0)
		st = decrypt(t, fault);
	else
		print_standing(&t->visit);
	/* The chain may be newer than the task, which is then done or has become somebody else's. */
	return st == ST_AGAIN || st == ST_PHASE ? ST_OK : st;
}

static void offer_objection(const char *kind)
{
	char reason[TALK_LINE], text[2 * TALK_LINE];
	struct fault fault = { 0 };

	/* Somebody who expects another question may type their five words here. */
	if (talk_ask(reason, "To tell the organiser why you cannot go on, type your reason. Otherwise "
	             "press Enter") != ST_OK || reason[0] == '\0' || talk_is_secret(reason))
		return;
	(void)snprintf(text, sizeof(text), "kalpis-objection %s\n%s", kind, reason);
	if (office_write(in_folder(TASKS_OBJECTION).text, text, strlen(text), &fault) != ST_OK)
		talk_fault(&fault);
}

int run_tasks(void)
{
	static struct tasks t;
	char task[TASKS_NAME_BYTES];
	struct fault fault = { 0 };
	enum status st = ST_OK;
	ssize_t len = 0;

	talk_begin();
	plain_locale_filter_stdout();
	(void)read_text(t.signed_before, sizeof(t.signed_before), signed_path().text, NULL);
	while (st == ST_OK && (len = read(TASKS_FD, task, sizeof(task) - 1)) > 0) {
		task[len] = '\0';
		t.answers = 0;
		t.objection = NULL;
		st = perform(&t, task, &fault);
		forget_election(&t.visit);
		(void)fflush(stdout);
		if (st == ST_OK && write(TASKS_FD, &t.answers, sizeof(t.answers)) < 0)
			break;
	}
	visit_end(&t.visit);
	if (len < 0)
		st = fault_set(&fault, ST_USAGE, "use kalpis trustee online, which starts this command");
	if (st != ST_OK)
		talk_fault(&fault);
	if (st == ST_DENIED && t.objection != NULL)
		offer_objection(t.objection);
	return cli_done(cli_exit_code(st));
}
