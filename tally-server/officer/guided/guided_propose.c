/*
 * guided_propose.c: the officer proposes notices, extensions, cancellations and decisions to the
 * trustees, and countersigns the registrar's proposals (guided.h).
 */
#include "tally-server/officer/official.h"
#include "tally-server/officer/guided/guided.h"

#include "common/base/clock.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "common/prompt/prompt.h"
#include "common/text/moment.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- choosing the topic ---------------------------------------------------------------------- */

struct topic {
	enum tx_type type;
	const char *kind;        /* as draft.h names it */
	const char *what;
	bool has_contest;
	bool has_option;
	bool needs_option;
};

static const struct topic TOPICS[] = {
	{ TX_NOTICE, "correction", WORDS("A name or a title on the ballot is wrong"), true, true,
	  false },
	{ TX_NOTICE, "withdrawal", WORDS("A candidate withdraws"), true, true, true },
	{ TX_NOTICE, "named", WORDS("A new candidate fills a free place on the ballot"), true, false,
	  false },
	{ TX_NOTICE, "called-off", WORDS("One question is called off permanently"),
	                                 true, false, false },
	{ TX_EXTEND, NULL, WORDS("Voting hours are extended"), false, false, false },
	{ TX_CANCEL, NULL, WORDS("The election is cancelled permanently"), false, false, false },
	{ TX_DECISION, "lot", WORDS("A lot was drawn"), true, true, false },
	{ TX_DECISION, "declined", WORDS("An elected candidate declines"), true, true, false },
	{ TX_DECISION, "annulled", WORDS("The result was annulled"), false, false, false },
	{ TX_DECISION, "other", WORDS("Something else was decided"), false, false, false },
	/* Last, so that the numbers that people type for the others stay the same. */
	{ TX_CANCEL, NULL, WORDS("The opening time or another rule is wrong"), false, false, false },
	{ TX_DECISION, "run-off", WORDS("A run-off was held as another election"), true, true, true },
};
enum { MINUTES_MAX = 7 * 24 * 60 };
enum { TOPICS_LEN = sizeof(TOPICS) / sizeof(TOPICS[0]) };

static bool is_naming(const struct topic *t)
{
	return t->kind != NULL && strcmp(t->kind, "named") == 0;
}

/* Whether the contest has a placeholder candidate, who can be named before the polls open. */
static bool has_placeholder(const struct manifest_contest *c)
{
	return manifest_named(c) < c->options_len;
}

static bool is_possible_now(const struct workspace *d, const struct topic *t)
{
	struct election_day day;
	bool can_name = false;

	for (uint16_t i = 0; i < d->manifest->contests_len; i++)
		can_name |= has_placeholder(&d->manifest->contests[i]);
	election_day(d->audit.election, &day);
	return check_is_of_phase(d->manifest, t->type, d->params->phase) &&
	       (t->type != TX_EXTEND || day.closes != 0) &&
	       (t->kind == NULL || strcmp(t->kind, "run-off") != 0 ||
	        d->manifest->format >= MANIFEST_FORMAT_10) &&
	       (!is_naming(t) || (can_name && d->params->phase < PHASE_OPEN));
}

/* Lets the officer choose among the topics that are possible now. *out is NULL if there are none,
 * or if the officer chooses none. */
static enum status choose_topic(const struct topic **out, const struct workspace *d)
{
	const struct topic *of[TOPICS_LEN];
	unsigned int count = 0, chosen;
	enum status st;

	*out = NULL;
	for (size_t i = 0; i < TOPICS_LEN; i++)
		if (is_possible_now(d, &TOPICS[i]))
			of[count++] = &TOPICS[i];
	if (count == 0)
		return ST_OK;
	talk_say(TALK_PLAIN, "Has something happened that all voters need to know about?");
	for (unsigned int i = 0; i < count; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, talk_word(of[i]->what));
	st = talk_choose(&chosen, count, "Type its number. If nothing has happened, press Enter");
	if (st == ST_OK && chosen > 0)
		*out = of[chosen - 1];
	return st;
}

/* --- asking for the details ------------------------------------------------------------------ */

/* Only a decision can concern an uncontested post, and they come last. */
static enum status choose_contest(const struct manifest_contest **out, const struct manifest *m,
                                  enum tx_type type)
{
	const unsigned int count = type == TX_DECISION ? m->posts_len : m->contests_len;
	unsigned int chosen = 1;
	enum status st = ST_OK;

	for (unsigned int i = 0; count > 1 && i < count; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, m->contests[i].title.in[0]);
	if (count > 1)
		st = talk_choose(&chosen, count, "Which question on the ballot is affected? Type its "
		                 "number");
	*out = chosen == 0 ? NULL : &m->contests[chosen - 1];
	return st;
}

static enum status choose_option(struct draft_request *request, const struct manifest_contest *c,
                                 bool is_needed)
{
	unsigned int chosen;
	enum status st;

	for (unsigned int i = 0; i < c->options_len; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, c->options[i].name.in[0]);
	st = talk_choose(&chosen, c->options_len, is_needed ?
	                 WORDS("Which candidate? Type the number") :
	                 WORDS("Which name is affected? Type its number. If none is, press Enter"));
	if (st == ST_OK && chosen > 0)
		request->option = c->options[chosen - 1].id;
	return st == ST_OK && chosen == 0 && is_needed ? ST_AGAIN : st;
}

static enum status ask_subject(struct draft_request *request, const struct topic *t,
                               const struct manifest *m)
{
	const struct manifest_contest *c = NULL;
	enum status st = t->has_contest ? choose_contest(&c, m, t->type) : ST_OK;

	if (st != ST_OK || !t->has_contest)
		return st;
	if (c == NULL)
		return ST_AGAIN;
	request->contest = c->id;
	if (t->type == TX_DECISION && strcmp(t->kind, "lot") == 0)
		talk_say(TALK_PLAIN, "Choose the name that has won the tie.");
	return t->has_option && c->options_len > 0 ? choose_option(request, c, t->needs_option) : ST_OK;
}

/* Ask for an extension in minutes, and format the new closing time like "2026-11-03T21:00Z". */
static enum status ask_closes(char out[static MOMENT_TEXT], const struct workspace *d)
{
	char line[TALK_LINE], text[MOMENT_TEXT], until[CLOCK_TEXT_BYTES];
	struct election_day day;
	unsigned long minutes = 0;
	enum status st;

	election_day(d->audit.election, &day);
	clock_format_here(until, day.closes);
	talk_say(TALK_PLAIN, "The polls are due to close at %s.", until);
	while ((st = talk_ask(line, "How many minutes longer should they stay open?")) == ST_OK &&
	       line[0] != '\0' &&
	       (!talk_number(&minutes, line, "m") || minutes == 0 || minutes > MINUTES_MAX))
		talk_say(TALK_PLAIN, "Please type a number from 1 to %u, or just press Enter.",
		         (unsigned int)MINUTES_MAX);
	if (st != ST_OK || line[0] == '\0')
		return st == ST_OK ? ST_AGAIN : st;
	moment_print(text, day.closes + (uint32_t)minutes);
	(void)snprintf(out, MOMENT_TEXT, "%.16sZ", text);
	return ST_OK;
}

struct texts {
	char line[LIMIT_LANGUAGES][LIMIT_LANGUAGE_BYTES + 1 + TALK_LINE];
	const char *word[LIMIT_LANGUAGES];
};

static enum status ask_texts(struct texts *t, const struct manifest *m, bool is_name)
{
	char line[TALK_LINE];
	enum status st;

	for (unsigned int i = 0; i < m->languages_len; i++) {
		if ((st = talk_ask(line, is_name ? WORDS("What is the name, in %s?") :
		                   WORDS("What should voters be told, in %s?"),
		                   words_name(m->languages[i]))) != ST_OK)
			return st;
		if (line[0] == '\0')
			return ST_AGAIN;
		(void)snprintf(t->line[i], sizeof(t->line[i]), "%s=%s", m->languages[i], line);
		t->word[i] = t->line[i];
	}
	return ST_OK;
}

/* --- making the proposal --------------------------------------------------------------------- */

enum status guided_sign(struct proposal *p, const struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct official o;
	const enum status st = official_take(&o, d->manifest, s->key, d->me.role == PERSON_REGISTRAR,
	                                     fault);

	if (st == ST_OK)
		official_sign(&o, d->params, p);
	official_forget(&o);
	return st;
}

static enum status confirm_and_save(struct keyring *s, const struct topic *t, struct proposal *p,
                                    struct fault *fault)
{
	struct workspace *d = s->workspace;
	bool agrees = !moves_successor(d->audit.election, p);
	enum status st;

	talk_gap();
	talk_say(TALK_PLAIN, "You are about to ask the trustees to approve this:");
	if ((st = pages_motion(d->audit.election, p)) != ST_OK)
		return fault_set(fault, st, "this cannot be shown");
	if (!agrees)
		st = answer_word(&agrees, "If everybody named above has agreed to give up their other post "
		                 "for good, type [agreed]. Otherwise press Enter");
	if (!agrees)
		return st == ST_OK ? ST_AGAIN : st;
	if (kept_words_has_two_roles())
		talk_say(TALK_PLAIN, "You are also a trustee, so your words give your approval too.");
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) != ST_OK)
		return st;
	if (act_needs(d->manifest, t->type).officer)
		st = guided_sign(p, s, fault);
	if (st != ST_OK || (st = motion_add(d, p, fault)) != ST_OK)
		return st;
	if (kept_words_has_two_roles())
		kept_words_put(s->words, KEPT_FOR_REQUEST, p);
	if (p->by_len == 0)
		talk_say(TALK_OK, "Your request is ready. Only trustees can sign this kind of request, so "
		         "they will call you to check that it is yours.");
	else
		talk_say(TALK_OK,
		         words_count(words_locale(),
		                     "You have signed the request. Once %u trustee has agreed, a server "
		                     "will publish it.",
		                     "You have signed the request. Once %u trustees have agreed, a server "
		                     "will publish it.", d->manifest->threshold), d->manifest->threshold);
	return st;
}

static enum status draft(struct keyring *s, const struct topic *t, struct fault *fault)
{
	struct workspace *d = s->workspace;
	char closes[MOMENT_TEXT];
	struct texts texts;
	struct draft_request request = { .kind = t->kind, .texts = texts.word,
	                                 .texts_len = d->manifest->languages_len };
	uint8_t *tx = malloc(LIMIT_TX_BYTES);
	struct proposal p;
	enum status st = tx == NULL ? ST_NO_MEMORY : ask_subject(&request, t, d->manifest);

	if (st == ST_OK && t->type == TX_EXTEND) {
		request.closes = closes;
		st = ask_closes(closes, d);
	} else if (st == ST_OK) {
		st = ask_texts(&texts, d->manifest, is_naming(t));
	}
	if (st == ST_NO_MEMORY)
		(void)fault_set(fault, st, "not enough memory");
	else if (st == ST_OK && (st = draft_make(&p, tx, LIMIT_TX_BYTES, t->type, &request,
	                                         d->audit.election, fault)) == ST_OK)
		st = confirm_and_save(s, t, &p, fault);
	free(tx);
	return st;
}

static enum status propose_new(struct keyring *s, struct fault *fault)
{
	const struct topic *t;
	enum status st;

	do {
		*fault = (struct fault){ .st = ST_OK };
		if ((st = choose_topic(&t, s->workspace)) != ST_OK || t == NULL)
			return st;
		if (t->type == TX_CANCEL)
			talk_say(TALK_PLAIN,
			         "The opening time and the rules are signed, and cannot be changed. To correct "
			         "them, cancel this election and start a new one, for which you can reuse your "
			         "answers. To cancel, type the reason. To go back, press Enter.");
		prompt_allow_back();
		st = draft(s, t, fault);
	} while (prompt_went_back(st));
	return st == ST_AGAIN ? ST_OK : st; /* the user just pressed Enter */
}

enum status guided_propose(struct keyring *s, struct fault *fault)
{
	struct proposal p;
	bool withdraws;
	enum status st;

	if (!s->workspace->has_chain)
		return ST_OK;
	if (motion_of(&p, s->workspace, PERSON_OFFICER)) {
		const unsigned int needed = motion_approvals_needed(s->workspace, &p);

		if (needed == 0)
			talk_say(TALK_WAIT, "Enough trustees have agreed to your request. A server must still "
			         "publish it.");
		else
			talk_say(TALK_WAIT,
			         words_count(words_locale(),
			                     "Your request is still open: %u more trustee must agree.",
			                     "Your request is still open: %u more trustees must agree.",
			                     needed), needed);
		if (p.tx[0] == TX_DECISION && s->workspace->manifest->hall.is_set &&
		    needed < s->workspace->manifest->threshold)
			talk_say(TALK_PLAIN, "A trustee has already agreed. If you withdraw the request, any "
			                     "run-off must be held as a new election.");
		if ((st = pages_motion(s->workspace->audit.election, &p)) == ST_OK)
			st = answer_word(&withdraws, "To withdraw it, type [back]. To wait, press Enter");
		if (st != ST_OK || !withdraws)
			return st;
		if ((st = memo_withdraw(s->workspace, fault)) != ST_OK ||
		    (st = workflow_save(&s->flow, fault)) != ST_OK)
			return st;
		talk_say(TALK_OK, "Your request has been withdrawn.");
	}
	return propose_new(s, fault);
}

/* --- the registrar's proposals --------------------------------------------------------------- */

/* Add the officer's signature, which completes the proposal into a transaction. */
static enum status countersign(struct keyring *s, struct proposal *p, struct fault *fault)
{
	struct workspace *d = s->workspace;
	size_t cap = p->tx_len + 1024, len;
	uint8_t *tx = malloc(cap);
	enum status st = tx == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	                              guided_sign(p, s, fault);

	if (st == ST_OK && (st = motion_combine(d, p, tx, cap, &len)) != ST_OK)
		(void)fault_set(fault, st, "this cannot be signed: %s", fault_reason(st));
	if (st == ST_OK)
		st = workspace_add(d, WORKFLOW_FILE_TX, tx, len, fault);
	free(tx);
	return st;
}

/* If the words do not open the officer's key, guided_countersign asks for them later. */
enum status guided_countersign_own(struct keyring *s, size_t first_file, struct fault *fault)
{
	struct workspace *d = s->workspace;
	const struct person registrar = d->me, *officer = people_find(&d->people, PERSON_OFFICER, 1);
	struct proposal p;
	size_t at = first_file;
	enum status st;

	if (!s->is_open || !d->has_chain || !motion_next(&p, d, officer, &at))
		return ST_OK;
	d->me = *officer;
	if ((st = keyring_take(s, fault)) == ST_OK && keyring_open_second(s))
		for (at = first_file; st == ST_OK && motion_next(&p, d, officer, &at);)
			st = countersign(s, &p, fault);
	d->me = registrar;
	return st == ST_OK ? keyring_take(s, fault) : st;
}

enum status guided_countersign(struct keyring *s, bool *was_due, struct fault *fault)
{
	struct workspace *d = s->workspace;
	struct proposal p;
	size_t at = 0;
	enum status st = ST_OK;

	if (!d->has_chain || !motion_for(&p, d, &d->me))
		return ST_OK;
	*was_due = true;
	talk_say(TALK_PLAIN, "%s asks you to agree to this:", d->manifest->registrar->name);
	while (st == ST_OK && motion_next(&p, d, &d->me, &at))
		st = pages_motion(d->audit.election, &p);
	if (st != ST_OK)
		return fault_set(fault, st, "the request cannot be shown");
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) != ST_OK)
		return st == ST_AGAIN ? ST_OK : st;   /* declined; the workflow continues */
	for (at = 0; st == ST_OK && motion_next(&p, d, &d->me, &at);)
		st = countersign(s, &p, fault);
	if (st == ST_OK)
		talk_say(
			TALK_OK,
			d->transport.is_network ?
				WORDS("You have agreed.") :
				WORDS("You have agreed. The change takes effect once the USB drive has been taken "
		              "to a server."));
	return st;
}
