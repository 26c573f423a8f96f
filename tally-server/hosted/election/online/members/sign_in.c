/*
 * sign_in.c: stores the provider and the codes of an election with sign-in, describes the election
 * for the sign-in pages, and mails the members who sign in.
 */
#include "tally-server/hosted/election/online/members/sign_in.h"

#include "common/base/alloc.h"
#include "common/office/sign_in_name.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/accounts/code_store.h"
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/base/html.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/state/delivery.h"
#include "tally-server/officer/cards/card_files.h"
#include "tally-server/officer/cards/link.h"
#include "tally-server/officer/mail/voter_text.h"

#include <stdlib.h>
#include <string.h>

enum { REPORTS_PER_ROUND = 200 };

static const char PROVIDER[] = "provider", REPORTED[] = "reported";

static struct dir folder_of(const struct election_dir *dir)
{
	return dir_child(&dir->work, CODE_STORE_FOLDER);
}

/* --- the choice ------------------------------------------------------------------------------- */

enum status sign_in_choose(const struct election_dir *dir, const json_t *provider,
                           struct fault *fault)
{
	const struct dir folder = folder_of(dir);
	enum status st;

	if (provider == NULL) {
		(void)dir_remove(&folder, CODE_STORE_PROVIDER);
		(void)dir_remove(&folder, PROVIDER);
		return ST_OK;
	}
	if ((st = dir_make(&folder, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = json_save(&folder, PROVIDER, provider, fault)) != ST_OK)
		return st;
	return dir_put(&folder, fault, CODE_STORE_PROVIDER, "%s", json_text(provider, "name"));
}

bool sign_in_is_used(const struct election_dir *dir)
{
	return dir_has(&dir->work, CODE_STORE_FOLDER "/" CODE_STORE_PROVIDER);
}

static json_t *load_provider(const struct election_dir *dir)
{
	const struct dir folder = folder_of(dir);

	return sign_in_is_used(dir) ? json_read(&folder, PROVIDER) : NULL;
}

bool sign_in_label(char out[static TALK_LINE], const struct election_dir *dir)
{
	json_t *provider = load_provider(dir);

	(void)snprintf(out, TALK_LINE, "%s", json_text(provider, "label"));
	json_decref(provider);
	return sign_in_is_used(dir);
}

struct path sign_in_url(const struct online *o)
{
	const char *origin = o->answer[ANSWER_ADDRESS], *name = strstr(origin, "://");
	struct path url = { "" };
	int len;

	if (name == NULL)
		return url;
	name += strlen("://");
	len = (int)strcspn(name, ".");
	(void)snprintf(url.text, sizeof(url.text), "%.*ssignin%s/%.*s", (int)(name - origin), origin,
	               name + len, len, name);
	return url;
}

/* A member whose code was replaced can have several accounts. */
size_t sign_in_count(const struct election_dir *dir)
{
	const struct dir folder = folder_of(dir);
	const uint64_t places = dir_number(&dir->work, STATE_ENROLLED) +
	                        dir_number(&dir->work, STATE_VACANT);
	bool *is_counted = alloc_zero(places + 1, sizeof(bool));
	struct stored_account *accounts;
	size_t count, total = 0;

	if (code_store_accounts(&accounts, &count, &folder) != ST_OK || is_counted == NULL)
		count = 0;
	for (size_t i = 0; i < count; i++) {
		const uint64_t member = code_store_number(accounts[i].member);

		if (member <= places && !is_counted[member]) {
			is_counted[member] = true;
			total++;
		}
	}
	free(accounts);
	free(is_counted);
	return total;
}

enum status sign_in_load_rule(struct identifier_rule *out, const struct election_dir *dir,
                              struct fault *fault)
{
	json_t *provider = load_provider(dir);
	enum status st = identifier_rule_init(out, provider, fault);

	if (provider == NULL && sign_in_is_used(dir))
		st = fault_set(fault, ST_IO, "%s cannot be read: %s", PROVIDER, fault_reason(ST_IO));
	json_decref(provider);
	return st;
}

enum status sign_in_read_identifier(char *out, const struct identifier_rule *rule, const char *cell,
                                    struct fault *fault)
{
	char text[2 * IDENTIFIER_BYTES], address[MAIL_ADDRESS_BYTES];
	size_t len = strlen(cell += strspn(cell, " "));

	while (len > 0 && cell[len - 1] == ' ')
		len--;
	out[0] = '\0';
	if (len == 0)
		return ST_OK;
	(void)snprintf(text, sizeof(text), "%.*s", (int)len, cell);
	if (rule->is_email && !mail_address(address, cell))
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address", text);
	return identifier_check(out, rule, rule->is_email ? address : text, fault);
}

/* --- codes ------------------------------------------------------------------------------------ */

static void fill_code(struct stored_code *out, const struct identifier_rule *rule, size_t member,
                      const struct member *who, const struct print_card *card)
{
	code_store_fill(out, member, identifier_key(rule, who->identifier), card->code, card->print);
}

enum status sign_in_store_all(const struct online *o, const struct members *m,
                              const struct card_files *cards, struct fault *fault)
{
	const struct dir folder = folder_of(&o->dir);
	struct identifier_rule rule;
	struct stored_code *codes;
	size_t count = 0;
	enum status st;

	if (!sign_in_is_used(&o->dir))
		return ST_OK;
	if ((codes = alloc_zero(cards->count + 1, sizeof(*codes))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	(void)dir_remove(&o->dir.work, SIGN_IN_USERNAMES);
	st = sign_in_load_rule(&rule, &o->dir, fault);
	for (const struct print_card *c = cards->list; c < cards->list + cards->count; c++) {
		const size_t member = strtoul(c->note, NULL, 10);

		if (member >= 1 && member <= m->count && members_signs_in(&m->at[member - 1]) &&
		    !delivery_is_removed(&o->dir, member))
			fill_code(&codes[count++], &rule, member, &m->at[member - 1], c);
	}
	identifier_rule_free(&rule);
	if (st == ST_OK && (st = dir_make(&folder, fault, CODE_STORE_WORKER, FILE_PRIVATE)) == ST_OK)
		st = code_store_write(&folder, codes, count, fault);
	wipe_and_free(codes, count * sizeof(*codes));
	return st;
}

enum status sign_in_store(const struct online *o, size_t member, const struct member *who,
                          const struct print_card *card, struct fault *fault)
{
	const struct dir folder = folder_of(&o->dir);
	const bool has_code = card != NULL && members_signs_in(who);
	struct identifier_rule rule;
	struct stored_code code;
	enum status st;

	if (!sign_in_is_used(&o->dir))
		return ST_OK;
	st = sign_in_load_rule(&rule, &o->dir, fault);
	if (has_code)
		fill_code(&code, &rule, member, who, card);
	identifier_rule_free(&rule);
	if (st == ST_OK)
		st = code_store_replace(&folder, member, has_code ? &code : NULL, fault);
	mem_wipe(&code, sizeof(code));
	return st == ST_OK ? code_store_withhold(&folder, member, false, fault) : st;
}

enum status sign_in_withhold(const struct election_dir *dir, size_t member, bool is_withheld,
                             struct fault *fault)
{
	const struct dir folder = folder_of(dir);

	return sign_in_is_used(dir) ? code_store_withhold(&folder, member, is_withheld, fault) : ST_OK;
}

/* --- mail and pages --------------------------------------------------------------------------- */

enum status sign_in_invite(const struct online *o, size_t member, const struct member *who,
                           bool is_replacement, struct fault *fault)
{
	char note[ONLINE_TEXT], name[TALK_LINE], when[WORDS_MOMENT], safeguards[2 * MAIL_TRUST_TEXT];
	const struct mail_roll roll = mail_roll_of(o->conductor.chain.election);
	const char *l = o->language, *help = o->answer[ANSWER_ORGANISER];
	const char *advice = gaps_advise_invited(&o->dir.work, o->language);
	struct writer w;
	size_t len = 0;
	struct draft d;
	enum status st = ST_OK;

	if (who->address[0] == '\0' || (st = draft_open(&d, fault)) != ST_OK)
		return st;
	online_quote(note, o->message);
	online_time_in_words(when, o, online_closes(o));
	(void)sign_in_label(name, &o->dir);
	(void)fprintf(d.f, words_in(l, "Voting closes: %s"), when);
	(void)fprintf(d.f, "\n\n%s%s", note, note[0] == '\0' ? "" : "\n");
	if (advice[0] != '\0')
		(void)fprintf(d.f, "%s\n\n", advice);
	if (is_replacement)
		(void)fprintf(d.f, words_in(l, "The organiser has reset your access to this election. "
		              "Earlier voting links no longer work. If you cannot sign in now, write to %s "
		              "at once.\n\n"), help);
	(void)fprintf(d.f, words_in(l, "To vote, open this page and sign in with %s. You need no "
	              "voting code.\n\n%s\n\n"), name, sign_in_url(o).text);
	(void)fprintf(d.f, "%s\n", words_in(l, "Vote in private. You can vote only once, and you "
	                                    "cannot change your vote afterwards."));
	(void)fprintf(d.f, words_in(l, "Help: %s"), help);
	writer_init(&w, (uint8_t *)safeguards, sizeof(safeguards));
	voter_text_safeguards(&w, o->conductor.chain.manifest, &roll, l);
	if (writer_end(&w, &len) == ST_OK)
		(void)fprintf(d.f, "\n%.*s", (int)len, safeguards);
	return queue_draft(&o->dir, "signin", member, who->address, &d, ST_OK, fault);
}

const char *sign_in_registrar(const struct online *o, const char *name)
{
	static char text[SIGN_IN_NAME_TEXT];
	json_t *provider = load_provider(&o->dir);

	if (provider != NULL)
		name = sign_in_name_make(text, name, json_text(provider, "host"));
	json_decref(provider);
	return name;
}

void sign_in_put_link(FILE *f, const struct online *o)
{
	char name[TALK_LINE], text[2 * TALK_LINE];

	if (!sign_in_label(name, &o->dir))
		return;
	(void)snprintf(text, sizeof(text), words_in(o->language, "Sign in with %s"), name);
	(void)fprintf(f, "<p><a class=\"go\" href=\"%s\">", sign_in_url(o).text);
	html_put_text(f, text);
	(void)fputs("</a>\n", f);
}

void sign_in_put_json(json_t *to, const struct online *o)
{
	char name[TALK_LINE];

	if (sign_in_label(name, &o->dir))
		json_put(to, "sign_in", json_pack("{so ss}", "name", json_of_text(name),
		                                  "address", sign_in_url(o).text));
}

/* --- the step --------------------------------------------------------------------------------- */

/* Like the mailed codes, sign-in waits for a backup of the opening. */
static const char *phase_of(const struct online *o)
{
	if (online_phase(o) > ONLINE_FINAL)
		return "cancelled";
	if (online_phase(o) > ONLINE_OPEN && facts_is(&o->dir.work, FACT_OPENED))
		return "closed";
	return outbox_may_invite(o) ? "open" : "waiting";
}

static enum status describe_election(const struct online *o, struct fault *fault)
{
	const struct manifest *m = o->conductor.chain.manifest;
	const uint64_t opening = answer_time(o, ANSWER_OPENS);
	const struct dir folder = folder_of(&o->dir);
	char opens[WORDS_MOMENT] = "", closes[WORDS_MOMENT], link[CARD_LINK_BYTES];
	json_t *links = json_array(), *election;
	enum status st;

	if (opening > clock_unix_min())
		online_time_in_words(opens, o, opening);
	online_time_in_words(closes, o, online_closes(o));
	for (uint16_t i = 0; m != NULL && i < m->remote.gateways_len; i++) {
		card_link(link, m, i, "");
		json_append(links, json_string(link));
	}
	election = json_pack("{ss ss ss ss ss ss ss so}", "title", o->title, "organisation",
	                     o->answer[ANSWER_ORGANISATION], "contact", o->answer[ANSWER_ORGANISER],
	                     "language", o->language, "phase", phase_of(o), "opens", opens, "closes",
	                     closes, "links", links);
	st = json_save(&folder, CODE_STORE_ELECTION, election, fault);
	json_decref(election);
	return st;
}

static enum status report_account(const struct online *o, const struct members *m,
                                  const struct stored_account *a, struct fault *fault)
{
	const uint64_t member = code_store_number(a->member);
	char name[TALK_LINE], when[WORDS_MOMENT];
	struct draft d;
	enum status st = ST_OK;

	if (member < 1 || member > m->count || m->at[member - 1].address[0] == '\0' ||
	    (st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)sign_in_label(name, &o->dir);
	online_time_in_words(when, o, code_store_number(a->began_s) / 60);
	(void)fprintf(d.f, words_in(o->language, "You signed in to this election with %s on %s. If "
	              "that was not you, somebody else can vote in your place: write to %s at "
	              "once.\n\nTo vote, or to check that your vote is recorded, sign in again "
	              "here:\n\n%s"), name, when, o->answer[ANSWER_ORGANISER], sign_in_url(o).text);
	return queue_draft(&o->dir, "signedin", member, m->at[member - 1].address, &d, ST_OK, fault);
}

/* The file `reported` has the number of accounts whose member has been told. */
static enum status report_accounts(const struct online *o, struct fault *fault)
{
	const struct dir folder = folder_of(&o->dir);
	const uint64_t first = dir_number(&folder, REPORTED);
	struct members m = { .text = NULL };
	struct stored_account *accounts;
	size_t count, next = first;
	enum status st = code_store_accounts(&accounts, &count, &folder);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", folder.path, fault_reason(st));
	if (first < count)
		st = members_read(&m, &o->dir, fault);
	while (st == ST_OK && next < count && next < first + REPORTS_PER_ROUND)
		st = report_account(o, &m, &accounts[next++], fault);
	members_free(&m);
	free(accounts);
	return st != ST_OK || next == first ? st : dir_put(&folder, fault, REPORTED, "%zu", next);
}

enum status step_sign_in(struct online *o, struct fault *fault)
{
	enum status st;

	/* After a restart, the phase is not known until the nodes answer. */
	if (!sign_in_is_used(&o->dir) ||
	    (online_phase(o) < ONLINE_OPEN && facts_is(&o->dir.work, FACT_OPENED)))
		return ST_OK;
	st = describe_election(o, fault);
	return st == ST_OK ? report_accounts(o, fault) : st;
}
