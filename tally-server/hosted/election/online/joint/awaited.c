/*
 * awaited.c: determines each server's state, and puts it into words, the status and mails.
 *
 * The file `awaited-N` has the time at which server N entered its state, and the state's name.
 */
#include "tally-server/hosted/election/online/joint/awaited.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/online/joint/partners.h"

#include <stdlib.h>
#include <string.h>

enum { TELL_AFTER_MIN = 10, TELL_SILENT_MIN = 3, TELL_AGAIN_MIN = 3 * DAY_MIN };

enum state { READY, OFFERED, DECLINED, WITHDRAWN, WORKING, SILENT, ASKS, REFUSES, NO_KEY };

/* Format arguments: the host and, in some texts, the policy clause that is not met. */
static const struct {
	const char *name, *text;
	bool is_told_at_once;
} STATES[] = {
	[READY] = { "ready", "", false },
	[OFFERED] = { "offered", WORDS("%s has not answered yet."), false },
	[DECLINED] = { "declined", WORDS("%s has declined to take part (%s)."), true },
	[WITHDRAWN] = { "withdrawn", WORDS("%s has withdrawn from the election."), true },
	[WORKING] = { "working", WORDS("The election is waiting for %s."), false },
	[SILENT] = { "silent", WORDS("%s does not answer."), false },
	[ASKS] = { "asks", WORDS("The election is waiting for the operator of %s to approve a step "
	                         "(%s)."), true },
	[REFUSES] = { "refuses", WORDS("%s refuses a step (%s)."), true },
	[NO_KEY] = { "no-key", WORDS("%s has lost data or was restored from a backup, and can no "
	                             "longer use its part of the key."), true },
};

struct server {
	enum state state;
	char clause[PEER_WORD];
	char text[TALK_LINE];
};

/* --- states ----------------------------------------------------------------------------------- */

const char *awaited_own_trustee(const struct online *o)
{
	static const char *const NAMES[] = {
		[AUTO_YES] = "ready", [AUTO_WAIT] = "waits", [AUTO_ASK] = "asks", [AUTO_NEVER] = "refuses",
	};

	/* Partners' nodes cannot be repaired, and a key is of no use without a chain. */
	if (!partners_has_key(o) || nodes_has_halted_chain(&o->dir.work, 0))
		return STATES[NO_KEY].name;
	return NAMES[o->conductor.verdict.answer];
}

static const char *trustee_of(const struct online *o, unsigned int i)
{
	return i == o->own ? awaited_own_trustee(o) : o->partners->peer[i].trustee;
}

/* Is home holding up the opening? It has not proposed `open`, or a trustee awaits its input. */
static bool is_enrolment_awaited(const struct online *o)
{
	for (unsigned int i = 0; i < o->offer.count; i++)
		if (strcmp(trustee_of(o, i), "waits") == 0)
			return true;
	return !dir_has(&o->dir.work, LAYOUT_PROPOSAL);
}

/* Does the chain await something from this server's gateway, node or officials? */
static bool is_awaited(const struct online *o, unsigned int i)
{
	const struct audit *chain = &o->conductor.chain;
	const enum online_phase phase = online_phase(o);

	if (phase == ONLINE_CLOSED)
		return election_is_owing(chain->election, i + 1);   /* its report or ballots are missing */
	if (phase == ONLINE_COUNTING)
		return !trustee_in(chain->cosigned[COSIGNED_END - 1], i + 1);
	return i == 0 && phase == ONLINE_ENROLMENT && is_enrolment_awaited(o);
}

static enum state state_before_answer(struct server *out, const struct online *o, unsigned int i)
{
	char answer[PEER_WORD];

	(void)dir_get(&o->partners->fetched, answer, sizeof(answer),
	              wanted_name(i, WANTED_ANSWER).text);
	peer_take_word(out->clause, strcmp(answer, WANTED_ACCEPTED) == 0 ? "" : answer);
	return out->clause[0] != '\0' ? DECLINED : online_phase(o) == ONLINE_KEYS ? OFFERED :
	       partners_is_silent(o, i) ? SILENT : READY;
}

static enum state state_of(struct server *out, const struct online *o, unsigned int i)
{
	const struct peer_state *peer = &o->partners->peer[i];
	const char *trustee = trustee_of(o, i);

	if (online_phase(o) >= ONLINE_FINAL && !dir_has(&o->dir.work, LAYOUT_PROPOSAL))
		return READY;
	if (i != o->own && peer->doc == NULL)
		return state_before_answer(out, o, i);
	if (strcmp(peer->phase, PEER_WITHDRAWN) == 0)
		return WITHDRAWN;
	if (partners_is_silent(o, i))
		return SILENT;
	for (enum state state = ASKS; state <= NO_KEY; state++)
		if (strcmp(trustee, STATES[state].name) == 0) {
			peer_take_word(out->clause, i == o->own ? o->conductor.verdict.clause : peer->clause);
			return state;
		}
	return is_awaited(o, i) || (conductor_task(&o->conductor, i) != TASK_WAIT &&
	                            strcmp(trustee, "waits") != 0) ? WORKING : READY;
}

void awaited_sentence(char out[static TALK_LINE], const char *language, const char *host,
                      const char *state, const char *clause)
{
	out[0] = '\0';
	for (enum state s = OFFERED; s <= NO_KEY; s++)
		if (strcmp(state, STATES[s].name) == 0)
			(void)snprintf(out, TALK_LINE, words_in(language, STATES[s].text), host, clause);
}

static struct server describe(const struct online *o, unsigned int i)
{
	struct server s = { .state = READY };

	s.state = state_of(&s, o, i);
	awaited_sentence(s.text, o->language, o->offer.servers[i].host, STATES[s.state].name, s.clause);
	return s;
}

static bool is_below_threshold(const struct online *o, unsigned int missing)
{
	return missing > online_trustees(o) - online_threshold(o);
}

/* During the count, a server that has already decrypted no longer needs its key. */
bool awaited_are_keys_lost(const struct online *o)
{
	const enum online_phase phase = online_phase(o);
	unsigned int lost = 0;

	if (o->partners == NULL || phase < ONLINE_OPEN || phase >= ONLINE_FINAL)
		return false;
	for (unsigned int i = 0; i < o->offer.count; i++)
		lost += strcmp(trustee_of(o, i), STATES[NO_KEY].name) == 0 &&
		        (phase != ONLINE_COUNTING || conductor_task(&o->conductor, i) == TASK_DECRYPT);
	return is_below_threshold(o, lost);
}

/* A document from the proposal's first minutes may still refer to the previous proposal. */
bool awaited_is_refused(const struct online *o)
{
	const uint64_t proposed = dir_number(&o->dir.work, LAYOUT_PROPOSED);
	unsigned int refusals = 0;

	if (o->partners == NULL || !dir_has(&o->dir.work, LAYOUT_PROPOSAL))
		return false;
	for (unsigned int i = 0; i < o->offer.count; i++)
		refusals += describe(o, i).state == REFUSES && o->partners->peer[i].time > proposed + 1;
	return is_below_threshold(o, refusals);
}

bool awaited_find_failure(const struct online *o, struct fault *out)
{
	for (unsigned int i = 0; o->partners != NULL && i < o->offer.count; i++) {
		const struct server s = describe(o, i);

		if (s.state == OFFERED ? partners_is_silent(o, i) :
		    s.state != READY && s.state != WORKING && s.state != ASKS) {
			(void)fault_set(out, ST_AGAIN, "%s", s.text);
			return true;
		}
	}
	return false;
}

/* --- the status ------------------------------------------------------------------------------- */

void awaited_put_json(json_t *to, const struct online *o)
{
	if (o->partners == NULL)
		return;
	json_put_text(to, "role", o->own == 0 ? "home" : "partner");
	to = json_put(to, "servers", json_array());
	for (unsigned int i = 0; i < o->offer.count; i++) {
		const struct server s = describe(o, i);

		json_append(to, json_pack("{ss ss ss so sI so}", "host", o->offer.servers[i].host,
			"origin", o->offer.servers[i].origin, "state", STATES[s.state].name,
			"clause", json_of_text(s.clause),
			"since", (json_int_t)(s.state == SILENT ? 60 * o->partners->peer[i].time : 0),
			"text", json_of_text(s.text)));
	}
}

void awaited_put_lines(FILE *f, const struct online *o, void (*put_text)(FILE *, const char *))
{
	for (unsigned int i = 0; o->partners != NULL && i < o->offer.count; i++) {
		const struct server s = describe(o, i);

		if (s.state != READY) {
			put_text(f, s.text);
			(void)fputc('\n', f);
		}
	}
}

/* --- mails ------------------------------------------------------------------------------------ */

static const char *advice(const struct online *o, enum state state)
{
	const char *l = o->language;
	unsigned int silent = 0;

	for (unsigned int i = 0; i < o->offer.count; i++)
		silent += partners_is_silent(o, i);
	if (awaited_are_keys_lost(o))
		return words_in(l, "The votes cannot be counted, so this election must be repeated.");
	if (state == ASKS)
		return words_in(l, "That operator was asked by email. Please get in touch if it is "
		                "urgent.");
	if (!facts_is(&o->dir.work, FACT_OPENED))
		return words_in(l, "Voting cannot open before all servers are ready. Ask that server's "
		                "operator, or replace a partner to start the setup again.");
	if (state == REFUSES)
		return words_in(l, "Please get in touch with that server's operator.");
	if (silent > 1)
		return words_in(l, "Several servers do not answer. Nobody can vote, and nothing can be "
		                "counted, until they are back. Please get in touch with their operators.");
	if (online_trustees(o) > online_threshold(o))
		return words_in(l, "Voting and the count need three of the four servers. With only three, "
		                "their operators may have to approve the count, a day after voting "
		                "closes.");
	return words_in(l, "Voting and the count need every server. Please get in touch with that "
	                "server's operator. If its data is lost, the election must be repeated.");
}

static enum status tell(const struct online *o, unsigned int i, const struct server *s,
                        unsigned long long since, struct fault *fault)
{
	const unsigned long long lasted = clock_unix_min() - since;
	const bool is_own = i == o->own;
	char text[ONLINE_TEXT], key[64];

	/* A state that comes and goes is mailed once a day. */
	(void)snprintf(key, sizeof(key), "server-%.6s-%u-%s-%llu-%llu", o->offer.id, i + 1,
	               STATES[s->state].name, since / DAY_MIN,
	               s->state == NO_KEY ? 0 : lasted / TELL_AGAIN_MIN);
	(void)snprintf(text, sizeof(text), "%s %s\n\n%s/status/", s->text,
	               is_own && s->state == REFUSES ? o->conductor.verdict.reason :
	               advice(o, s->state), o->answer[ANSWER_ADDRESS]);
	if (is_own && (s->state == ASKS || s->state == NO_KEY))
		return ST_OK;   /* the question and the restore have mails of their own */
	if (o->own == 0)
		return outbox_tell_organiser(o, key, text, fault);
	return (is_own && s->state == REFUSES) ||
	       (facts_is(&o->dir.work, FACT_OPENED) &&
	        (partners_is_silent(o, 0) || (lasted >= TELL_AGAIN_MIN && s->state != NO_KEY))) ?
	       outbox_tell_operator(o, key, text, fault) : ST_OK;
}

static enum status follow(const struct online *o, unsigned int i, struct fault *fault)
{
	const struct server s = describe(o, i);
	const char *file = FORMAT(STATE_AWAITED, i + 1);
	char record[64], *name;
	unsigned long long since;

	if (s.state == READY) {
		(void)dir_remove(&o->dir.work, file);
		return ST_OK;
	}
	(void)dir_get(&o->dir.work, record, sizeof(record), file);
	since = strtoull(record, &name, 10);
	if (strcmp(name + (name[0] == ' '), STATES[s.state].name) != 0)
		return dir_put(&o->dir.work, fault, file, "%llu %s", (unsigned long long)clock_unix_min(),
		               STATES[s.state].name);
	if (partners_is_silent(o, i) && clock_unix_min() >= since + TELL_SILENT_MIN)
		return tell(o, i, &s, since, fault);
	if (!STATES[s.state].is_told_at_once &&
	    (clock_unix_min() < since + TELL_AFTER_MIN ||
	     clock_unix_min() < o->partners->up_since + TELL_AFTER_MIN))
		return ST_OK;
	return tell(o, i, &s, since, fault);
}

enum status step_awaited(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	o->are_keys_lost = awaited_are_keys_lost(o);
	if (o->conductor.chain.election == NULL && dir_has(&o->dir.work, LAYOUT_ARCHIVE))
		return ST_OK;   /* nothing is known until the node answers */
	for (unsigned int i = 0; st == ST_OK && o->partners != NULL && i < o->offer.count; i++)
		st = follow(o, i, fault);
	return st;
}
