/*
 * settings.c: sets up an online election from the configuration file online.ini, instead of by
 * questions at the terminal.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "common/base/alloc.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/members/members_import.h"
#include "tally-server/officer/form/form_ask.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { RULE_BYTES = 64 };

static const struct conf_key BALLOT_KEYS[] = {
	{ "ballot", "form", CONF_PATH, "", 0, LIMIT_PATH_BYTES, "a filled-in election form" },
	{ "ballot", "title", CONF_EXACT_TEXT, "", 0, LIMIT_TEXT_BYTES, "or the name of the election" },
	{ "ballot", "question", CONF_EXACT_TEXT, "", 0, LIMIT_TEXT_BYTES, "its one question" },
	{ "ballot", "candidates", CONF_EXACT_TEXT, "", 0, CONF_LINE_BYTES, "names, separated by |" },
	{ "ballot", "seats", CONF_NUMBER, "1", 1, LIMIT_OPTIONS, "how many are elected" },
	{ "ballot", "majority", CONF_TEXT, "", 0, RULE_BYTES, "the share of the votes that is needed" },
	{ "ballot", "majority_of", CONF_TEXT, "", 0, RULE_BYTES, "what it is a share of" },
	{ "ballot", "quorum", CONF_TEXT, "", 0, RULE_BYTES, "the fewest ballots for a decision" },
	{ "ballot", "min_votes", CONF_TEXT, "", 0, RULE_BYTES, "the fewest votes for a winner" },
	{ "ballot", "tie", CONF_TEXT, "", 0, RULE_BYTES, "how a tie is settled" },
};
static const struct conf_key MESSAGE_KEY = {
	"online", "message", CONF_FREE_TEXT, "", 0, ONLINE_MESSAGE_BYTES, "a personal message"
};
enum { FIRST_TEXT = 1, TEXTS = 3, FIRST_RULE = 5 };
enum { BALLOT_KEYS_LEN = sizeof(BALLOT_KEYS) / sizeof(BALLOT_KEYS[0]) };

enum { KEYS_LEN = ANSWERS + BALLOT_KEYS_LEN + MEMBERS_IMPORT_KEYS + 1 };

struct settings {
	struct conf_key keys[KEYS_LEN + 1];
	struct conf conf;
};
_Static_assert((int)KEYS_LEN <= (int)CONF_KEYS_MAX, "the key table");

static bool is_trustee(enum answer which)
{
	return which >= ANSWER_TRUSTEE_1 && which <= ANSWER_TRUSTEE_7;
}

static enum conf_kind kind_of(enum answer which)
{
	if (which == ANSWER_MEMBERS)
		return CONF_PATH;
	return which == ANSWER_FROM || which == ANSWER_MAIL_USER || which == ANSWER_MAIL_PASSWORD ||
	       which == ANSWER_ORGANISATION || is_trustee(which) ? CONF_FREE_TEXT : CONF_TEXT;
}

static enum status load(struct settings *s, const char *path, struct fault *fault)
{
	enum status st;

	for (enum answer a = 0; a < ANSWERS; a++)
		s->keys[a] = (struct conf_key){ "online", QUESTIONS[a].key, kind_of(a),
		                                is_trustee(a) ? "" : QUESTIONS[a].usual, 0,
		                                LIMIT_TEXT_BYTES, QUESTIONS[a].key };
	s->keys[KEYS_LEN - 1] = MESSAGE_KEY;
	memcpy(s->keys + ANSWERS, BALLOT_KEYS, sizeof(BALLOT_KEYS));
	memcpy(s->keys + ANSWERS + BALLOT_KEYS_LEN, MEMBERS_IMPORT_KEY, sizeof(MEMBERS_IMPORT_KEY));
	conf_init(&s->conf, s->keys);
	home_as_root(true);
	st = conf_load(&s->conf, path, fault);
	home_as_root(false);
	if (st == ST_OK)
		conf_warn(&s->conf);
	return st;
}

static enum status blame(const struct conf *c, const char *section, const char *key, enum status st,
                         struct fault *fault)
{
	if (st != ST_OK && fault->why[0] == '\0')
		fault_why(fault, "This concerns %s.", conf_origin(c, section, key));
	return st;
}

/* --- the ballot ------------------------------------------------------------------------------- */

static enum status read_typed_ballot(struct online *o, const struct conf *c, struct fault *fault)
{
	const char *names = conf_text(c, "ballot", "candidates");
	enum status st;

	for (size_t i = FIRST_TEXT; i < FIRST_TEXT + TEXTS; i++)
		if (conf_text(c, "ballot", BALLOT_KEYS[i].name)[0] == '\0') {
			(void)fault_set(fault, ST_FORMAT, "[ballot] has no value for \"%s\"",
			                BALLOT_KEYS[i].name);
			fault_why(fault, "A ballot needs either a form, or a title, a question and "
			          "candidates.");
			return ST_FORMAT;
		}
	if (strchr(names, '|') == NULL && strpbrk(names, ",;") != NULL) {
		(void)fault_set(fault, ST_FORMAT, "\"%s\" would be a single candidate", names);
		fault_next(fault, "Separate the names with |, like Ada | Ben. If it really is one name, "
		           "put | after it.");
		return blame(c, "ballot", "candidates", ST_FORMAT, fault);
	}
	st = setup_ballot(o, conf_text(c, "ballot", "title"), conf_text(c, "ballot", "question"), names,
	                  (uint32_t)conf_number(c, "ballot", "seats"), fault);
	for (size_t i = FIRST_RULE; st == ST_OK && i < BALLOT_KEYS_LEN; i++) {
		const char *key = BALLOT_KEYS[i].name;

		st = form_set_rule(o->form, 0, key, conf_text(c, "ballot", key), fault);
		st = blame(c, "ballot", key, st, fault);
	}
	return st == ST_OK ? setup_keep_ballot(o, fault) : st;
}

static enum status read_ballot(struct online *o, const struct conf *c, struct fault *fault)
{
	const char *form = conf_path(c, "ballot", "form");

	setup_forget_ballot(o);
	if (form[0] == '\0')
		return read_typed_ballot(o, c, fault);
	for (size_t i = FIRST_TEXT; i < BALLOT_KEYS_LEN; i++) {
		const char *origin = conf_origin(c, "ballot", BALLOT_KEYS[i].name);

		if (strcmp(origin, "default") != 0)
			talk_say(TALK_WAIT, "%s is ignored, because the form describes the ballot.", origin);
	}
	return setup_keep_form(o, form, fault);
}

/* --- the whole file --------------------------------------------------------------------------- */

static enum status check_trustees(const struct conf *c, struct fault *fault)
{
	const bool has_people = strcasecmp(conf_text(c, "online", "key_holders"), "server") != 0;

	for (enum answer a = ANSWER_TRUSTEE_1; a <= ANSWER_TRUSTEE_7; a++) {
		const char *key = QUESTIONS[a].key;
		const bool is_given = conf_text(c, "online", key)[0] != '\0';

		if (has_people && !is_given && QUESTIONS[a].usual == NULL)
			return fault_set(fault, ST_CONFIG, "[online] has no value for \"%s\"", key);
		if (!has_people && is_given)
			return blame(c, "online", key, fault_set(fault, ST_CONFIG, "there are no trustees if "
			             "this server holds the key"), fault);
	}
	return ST_OK;
}

static enum status apply(struct online *o, const struct conf *c, struct fault *fault)
{
	enum status st = dir_mark(&o->dir.work, fault, STATE_AGREED);   /* --yes counts as consent */

	for (enum answer a = 0; a < ANSWERS; a++)
		answer_forget(o, a);
	for (enum answer a = 0; st == ST_OK && a < ANSWERS; a++) {
		const char *key = QUESTIONS[a].key;

		if (a == ANSWER_MEMBERS && (st = read_ballot(o, c, fault)) != ST_OK)
			return st;
		st = answer_give(o, a, a == ANSWER_MEMBERS ? conf_path(c, "online", key) :
		                                             conf_text(c, "online", key), fault);
		st = blame(c, "online", key, st, fault);
	}
	if (st != ST_OK ||
	    (st = answer_give_message(o, conf_text(c, "online", "message"), fault)) != ST_OK)
		return st;
	mail_settings_estimate(o);
	return setup_warn(o, fault);
}

/* If a setting is refused, the partial setup is deleted, unless the election's keys have already
 * been made. */
enum status setup_read(struct online *o, const char *path, struct fault *fault)
{
	struct settings *s = alloc_zero(1, sizeof(*s));
	struct fault cleanup;
	enum status st;

	if (s == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	o->settings = &s->conf;
	if ((st = load(s, path, fault)) == ST_OK && (st = check_trustees(&s->conf, fault)) == ST_OK &&
	    (st = apply(o, &s->conf, fault)) != ST_OK &&
	    !dir_has(&o->dir.work, LAYOUT_KEYS_MADE) && setup_discard(o, &cleanup) != ST_OK)
		talk_fault(&cleanup);
	o->settings = NULL;
	conf_free(&s->conf);
	free(s);
	if (st == ST_OK && (st = setup_start(o, fault)) == ST_OK)
		talk_say(TALK_PLAIN, "%s contains the recovery key. Keep a copy elsewhere, and delete it "
		         "from this server.", path);
	return st;
}
