/*
 * visit.c: keys, archives and questions: see trustee.h.
 */
#include "tally-server/trustee/trustee.h"

#include "common/words/words.h"
#include "crypto/ceremony/dkg.h"
#include "crypto/mem.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

/* --- sessions -------------------------------------------------------------------------------- */

enum status visit_find_self(struct visit *s, struct fault *fault)
{
	uint8_t key[SIGN_KEY_BYTES];
	uint16_t at;

	sign_from_seed(&s->secret, key, s->key->sign_seed);
	at = manifest_find_trustee(s->audit.manifest, key);
	if (at == MANIFEST_NONE) {
		(void)fault_set(fault, ST_ROLE, "this key does not belong to a trustee of this election");
		fault_why(fault, "Only the trustees named in the manifest can do this.");
		fault_next(fault, "Check --key and --archive; tally-trustee inspect lists the trustees.");
		return ST_ROLE;
	}
	s->index = at + 1u;
	return ST_OK;
}

/* The archive is sound, and of another election than the one that KEY.election names. */
static enum status refuse_other(const struct visit *s, struct fault *fault)
{
	char print[OFFICE_FINGERPRINT_TEXT];

	office_fingerprint_format(print, s->audit.manifest->election_id);
	(void)fault_set(fault, ST_ELECTION, "%s belongs to a different election from %s", opt.key,
	                opt.archive);
	fault_why(fault, "The archive has the fingerprint %s.", print);
	fault_next(fault, "Use the archive of the election whose manifest you signed last. If the "
	           "poster shows the fingerprint above, confirm it with --fingerprint.");
	return ST_ELECTION;
}

enum status visit_begin(struct visit *s, bool only_looks, struct fault *fault)
{
	uint8_t election_id[32];
	bool is_known;
	enum status st;

	*s = (struct visit){ 0 };
	st = bound_election(election_id, fault);
	is_known = st == ST_OK;
	if (!is_known && (!only_looks || opt.fingerprint != NULL))
		return st;
	if ((st = office_archive(&s->audit, opt.archive, is_known ? election_id : NULL,
	                         fault)) != ST_OK)
		return s->audit.cause == CAUSE_STRANGER && opt.fingerprint == NULL ?
		       refuse_other(s, fault) : st;
	if ((st = office_key(&s->key, opt.key, KEYFILE_TRUSTEE, opt.passphrase_file,
	                     fault)) != ST_OK ||
	    (st = visit_find_self(s, fault)) != ST_OK)
		return st;
	bind_phase(&s->audit);
	s->params = election_params(s->audit.election);
	return ST_OK;
}

void visit_end(struct visit *s)
{
	params_unref(s->params);
	audit_free(&s->audit);
	sign_secret_wipe(&s->secret);
	office_forget(s->key);
	*s = (struct visit){ 0 };
}

/* --- people ---------------------------------------------------------------------------------- */

/* Somebody may type a passphrase here: nothing but the answer is shown. */
static void show_yes(char out[static PASSPHRASE_ECHO], const struct passphrase *typed)
{
	if (typed->len <= 3 && strncasecmp(typed->text, "yes", typed->len) == 0)
		(void)snprintf(out, PASSPHRASE_ECHO, "%.*s", (int)typed->len, typed->text);
}

static bool read_yes(int tty, const char *question)
{
	struct passphrase *typed = mem_secret_alloc(sizeof(*typed));
	char prompt[256];
	bool is_yes;

	(void)snprintf(prompt, sizeof(prompt), fault_word("%s Type yes to go on: "),
	               fault_word(question));
	is_yes = typed != NULL && passphrase_ask_echo(typed, tty, prompt, show_yes) == ST_OK &&
	         typed->len == 3 && strncasecmp(typed->text, "yes", 3) == 0;
	mem_secret_free(typed);
	return is_yes;
}

enum status ask_yes(const char *question, struct fault *fault)
{
	bool is_yes;
	int tty;

	if (opt.yes)
		return ST_OK;
	(void)fflush(stdout);
	tty = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC);
	if (tty < 0) {
		(void)fault_set(fault, ST_DENIED, "there is no terminal to ask for confirmation");
		fault_next(fault, "Review the text above, then run the command again with --yes.");
		return ST_DENIED;
	}
	is_yes = read_yes(tty, question);
	(void)close(tty);
	if (is_yes)
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "you did not type yes");
	fault_why(fault, "Nothing was signed.");
	fault_next(fault, "When you are sure, run the same command again and type yes.");
	return ST_DENIED;
}

const char ANNOUNCE_FINGERPRINT[] = FAULT_TEXT("Send the election's fingerprint to the voters "
	"yourself, not through the organiser. They compare it with the one on their voting page.");

enum status ask_small_group(uint32_t ballots, struct fault *fault)
{
	return consent_is_small(ballots) ? ask_yes("Do you accept that votes may be revealed?", fault) :
	       ST_OK;
}

static void print_line(enum consent_kind kind, const char *label, const char *text)
{
	switch (kind) {
	case CONSENT_TERM:
		cli_words(fault_word("rules        "), "%s: %s", label, text);
		break;
	case CONSENT_CONTEST:
		cli_words(fault_word("contest      "), "%s: %s", label, text);
		break;
	case CONSENT_NOTE:
		cli_words("             ", "%s", text);
		break;
	case CONSENT_OPTION:
		cli_words("             - ", "%s", text);
		break;
	case CONSENT_OPTION_NOTE:
		cli_words("               ", "%s", text);
		break;
	case CONSENT_GROUP:
		cli_words("  ", "%s: %s", label, text);
		break;
	case CONSENT_WARNING:
		cli_words(fault_word("WARNING      "), "%s", text);
		break;
	}
}

struct consent print_consent(const struct manifest *m, uint16_t names)
{
	return (struct consent){ print_line, m, words_user_language(), names, false };
}

/* Why trustees who have done it all are asked again. */
static void print_round(const struct audit *a)
{
	const struct election_params *p = election_params(a->election);

	if (p->round > 1 && p->phase <= PHASE_COMPLAIN) {
		cli_say("round        %u: the remaining trustees make the key again, without", p->round);
		for (unsigned int i = 1; i <= a->manifest->trustees_len; i++)
			if (trustee_in(p->excluded, i))
				cli_words("             ", "%u %s", i, a->manifest->trustees[i - 1].name);
	}
	params_unref(p);
}

void print_election(const struct audit *a)
{
	char print[OFFICE_FINGERPRINT_TEXT], head[OFFICE_FINGERPRINT_TEXT];

	office_fingerprint_format(print, a->manifest->election_id);
	office_fingerprint_format(head, a->head_id);
	cli_words(fault_word("election     "), "%s", a->manifest->title.in[0]);
	cli_say("fingerprint  %s", print);
	cli_say("phase        %s", election_phase_name(election_phase(a->election)));
	print_round(a);
	cli_say("chain        %llu blocks, newest final; head %.19s ...", (unsigned long long)a->blocks,
	        head);
	if (election_phase(a->election) == PHASE_FAILED) {
		struct fault why = { 0 };

		(void)election_failure(a->election, &why);
		cli_say("note         %s. %s", why.what, why.next);
	}
}
