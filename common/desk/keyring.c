/*
 * keyring.c: finds and unlocks an official's key on this laptop or on the spare USB drive.
 */
#include "common/desk/keyring.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/prompt/answer.h"
#include "crypto/mem.h"

#include <string.h>

enum { TRIES = 3, UNLOCKED_MS = 4 * 60 * 60 * 1000 };

enum keyfile_kind keyring_kind(enum person_role role)
{
	switch (role) {
	case PERSON_OFFICER:
		return KEYFILE_OFFICER;
	case PERSON_REGISTRAR:
		return KEYFILE_REGISTRAR;
	case PERSON_TRUSTEE:
		return KEYFILE_TRUSTEE;
	case PERSON_SERVER:
		return KEYFILE_NODE;
	case PERSON_MACHINE:
		break;
	}
	return KEYFILE_KIOSK;
}

enum status keyring_take(struct keyring *s, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];

	s->kind = keyring_kind(s->workspace->me.role);
	if (workspace_key_path(s->workspace, s->workspace->me.role, s->workspace->me.number, path) !=
	    ST_OK)
		return fault_set(fault, ST_LIMIT, "the folder name is too long");
	s->is_open = s->is_open && strcmp(path, s->path) == 0;   /* stays unlocked if it is the same
	                                                          * key */
	memcpy(s->path, path, sizeof(path));
	return ST_OK;
}

enum status keyring_begin(struct keyring *s, const struct workflow_options *o, struct fault *fault)
{
	*s = (struct keyring){
		.spare = o->spare, .key = mem_secret_alloc(sizeof(*s->key)),
		.words = mem_secret_alloc(sizeof(*s->words)),
	};
	s->workspace = &s->flow.workspace;
	if (s->key == NULL || s->words == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	return workflow_begin(&s->flow, o, fault);
}

enum status keyring_identify(struct keyring *s, const enum person_role *roles, struct fault *fault)
{
	enum status st = workflow_identify(&s->flow, roles, fault);

	return st == ST_OK ? keyring_take(s, fault) : st;
}

void keyring_free(struct keyring *s)
{
	mem_secret_free(s->key);
	mem_secret_free(s->words);
}

int keyring_end(struct keyring *s, enum status st, struct fault *fault)
{
	int code = workflow_end(&s->flow, st, fault);

	if (!s->flow.stays)
		keyring_free(s);
	return code;
}

enum status keyring_reload(struct keyring *s, const struct workflow_options *o, struct fault *fault)
{
	enum status st = ST_TIMEOUT;

	if (s->is_open)
		st = workflow_reload(&s->flow, o, s->opened_ms + UNLOCKED_MS, fault);
	if (st != ST_TIMEOUT)
		return st;
	mem_wipe(s->key, sizeof(*s->key));
	mem_wipe(s->words, sizeof(*s->words));
	s->is_open = false;
	return workflow_reload(&s->flow, o, UINT64_MAX, fault);
}

static void mark_unlocked(struct keyring *s)
{
	s->is_open = true;
	s->opened_ms = clock_mono_ms();
}

bool keyring_has_key(const struct keyring *s)
{
	return file_is_there(s->path);
}

static bool is_first_set_up(const struct workspace *d)
{
	return (d->manifest == NULL || d->manifest->previous.number == 0) &&
	       (!d->has_chain || d->params->phase < PHASE_OPEN);
}

static void keep_words(const struct keyring *s)
{
	if (s->kind == KEYFILE_KIOSK && !people_is_gateway(&s->workspace->me))
		kept_words_put(s->words, KEPT_FOR_KIOSK, NULL);
	else if (s->kind != KEYFILE_KIOSK && is_first_set_up(s->workspace))
		kept_words_put(s->words, KEPT_FOR_SET_UP, NULL);
}

static enum status make_key(struct keyring *s, const struct group *suite, struct fault *fault)
{
	const char *name = s->workspace->me.name;
	enum status st;

	keyfile_generate(s->key, s->kind, suite);
	if (s->kind == KEYFILE_TRUSTEE && strlen(name) < sizeof(s->key->name))
		memcpy(s->key->name, name, strlen(name));
	if ((st = keyfile_save(s->path, s->key, s->words)) != ST_OK)
		return fault_set(fault, st, "the key could not be written to %s", s->path);
	mark_unlocked(s);
	keep_words(s);
	return s->kind == KEYFILE_KIOSK ? ST_OK : spare_make(s, fault);
}

/* Under `kalpis join`, says what happens without the words. */
static void say_if_forgotten(const struct workspace *d)
{
	const bool is_trustee = d->me.role == PERSON_TRUSTEE;
	const bool is_registrar = d->me.role == PERSON_REGISTRAR;
	const bool is_organiser = d->me.role == PERSON_OFFICER ||
	                          (is_registrar && people_has_one_official(&d->people));

	talk_say(TALK_PLAIN, "If your secret words are lost, so is your key. Nobody can recover them, "
	                     "and your spare key needs them too.");
	if (!d->has_chain && d->me.role != PERSON_OFFICER)
		talk_say(TALK_PLAIN, "In that case, type stop, and ask the organiser for a new invitation. "
		                     "To make one, the organiser types: invite");
	else if (!d->has_chain)
		talk_say(TALK_PLAIN, "In that case, start again: type stop, and then: kalpis new --again");
	else if (is_organiser && d->due.act <= DUE_ENROL)
		talk_say(TALK_PLAIN, "In that case, start again, and invite everybody anew: type quit, and "
		                     "then: kalpis new --again");
	else if (is_trustee && turn_other_trustees(d) >= d->manifest->threshold)
		talk_say(TALK_PLAIN,
		         "In that case, leave this computer running, because its server still works. Tell "
		         "the other trustees, who can go on as long as %u of them have their keys. If the "
		         "next step is yours alone, they type: more",
		         d->manifest->threshold);
	else if (is_trustee || d->due.act <= DUE_ENROL)
		talk_say(TALK_PLAIN, "In that case, the election cannot be finished, and must be held "
		                     "again.");
	else
		talk_say(TALK_PLAIN, "In that case, the trustees can still finish the election, "
		                     "but you can make no more changes.");
}

static enum status refuse(const struct workspace *d, enum status st, struct fault *fault)
{
	kept_words_forget();
	if (d->transport.is_network && d->me.role != PERSON_MACHINE &&
	    (st == ST_AGAIN || st == ST_SEAL))
		say_if_forgotten(d);
	if (st == ST_AGAIN) {
		talk_say(TALK_OK, "You have not agreed. Nothing was signed.");
		return st;
	}
	if (st != ST_SEAL)
		return fault_set(fault, st, "your key cannot be opened: %s", fault_reason(st));
	(void)fault_set(fault, st, "these are not your secret words");
	if (d->transport.is_network) {
		fault_why(fault, "You are not locked out. If you find your words, try again.");
		return st;
	}
	fault_why(fault, "Nothing is lost, and you are not locked out. Take your time to find the "
	          "words that you wrote down.");
	fault_next(fault, "Then run the same command again. The others can continue in the meantime.");
	return st;
}

/* Asks for the words, and loads this key file with them into s->key.  ST_AGAIN: the user pressed
 * Enter, which the caller must answer. */
static enum status unlock(struct keyring *s, const char *path, enum keyfile_kind kind,
                          struct fault *fault)
{
	enum status st = ST_SEAL;

	s->is_open = false;
	for (unsigned int i = 0; i < TRIES && st == ST_SEAL; i++) {
		if ((st = talk_secret(s->words)) == ST_DENIED)
			return talk_interrupted(fault);
		if (st != ST_OK)
			break;
		st = keyfile_load(s->key, path, kind, s->words);
		if (st == ST_SEAL)
			talk_say(TALK_PLAIN, "      These are not your secret words. Check that you have the "
			         "right sheet of paper.");
	}
	return st == ST_OK || st == ST_AGAIN ? st : refuse(s->workspace, st, fault);
}

enum status keyring_offer(struct keyring *s, const char *what_for, struct fault *fault)
{
	enum status st;

	talk_say(TALK_PLAIN, "%s", talk_word(what_for));
	if ((st = unlock(s, s->path, s->kind, fault)) == ST_OK)
		mark_unlocked(s);
	return st;
}

enum status keyring_open(struct keyring *s, const char *what_for, struct fault *fault)
{
	const enum status st = keyring_offer(s, what_for, fault);

	return st == ST_AGAIN ? refuse(s->workspace, st, fault) : st;
}

bool keyring_open_second(struct keyring *s)
{
	s->is_open = false;
	if (keyfile_load(s->key, s->path, s->kind, s->words) == ST_OK)
		mark_unlocked(s);
	return s->is_open;
}

bool keyring_open_kept(struct keyring *s, enum kept_purpose purpose, const struct proposal *request)
{
	return kept_words_get(s->words, purpose, request) && keyring_open_second(s);
}

bool keyring_open_for_draft(struct keyring *s, const struct manifest *m)
{
	const struct proposal draft = kept_words_draft(m);

	return keyring_open_kept(s, KEPT_FOR_DRAFT, &draft);
}

bool keyring_is_unlocked(const struct keyring *s)
{
	return is_first_set_up(s->workspace) && kept_words_are_for(KEPT_FOR_SET_UP, NULL);
}

enum status keyring_take_consent(struct keyring *s, struct fault *fault)
{
	enum status st;

	if (keyring_is_unlocked(s) && keyring_open_kept(s, KEPT_FOR_SET_UP, NULL))
		return ST_OK;
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK)
		keep_words(s);
	return st;
}

enum status keyring_ask_word(struct fault *fault)
{
	bool agrees;

	if (answer_word(&agrees, "To agree, type [agree]. To stop, just press Enter") != ST_OK)
		return talk_interrupted(fault);
	if (agrees)
		return ST_OK;
	kept_words_forget();
	talk_say(TALK_OK, "You have not agreed. Nothing was signed.");
	return ST_AGAIN;
}

enum status keyring_consent(struct keyring *s, struct fault *fault)
{
	const enum status st = keyring_is_unlocked(s) ? keyring_ask_word(fault) : ST_OK;

	return st == ST_OK ? keyring_take_consent(s, fault) : st;
}

enum status keyring_new_key(struct keyring *s, const struct group *suite, struct fault *fault)
{
	const char *first = s->flow.options->first_key;
	const bool is_place = s->workspace->me.role == PERSON_MACHINE &&
	                      s->workspace->transport.is_network;
	char called[WORKFLOW_NAME];
	enum status st;

	if (first != NULL && file_is_there(first)) {
		if (kept_words_get(s->words, KEPT_FOR_SET_UP, NULL) &&
		    keyfile_load(s->key, first, KEYFILE_OFFICER, s->words) == ST_OK)
			return make_key(s, suite, fault);
		talk_say(TALK_PLAIN, "You are also a trustee. That takes another key, which has the same "
		                     "secret words.");
		talk_say(TALK_PLAIN, "%s", talk_word(KEYRING_CONTINUE));
		if ((st = unlock(s, first, KEYFILE_OFFICER, fault)) == ST_AGAIN)
			return refuse(s->workspace, st, fault);
		return st == ST_OK ? make_key(s, suite, fault) : st;
	}
	workflow_name(called, &s->workspace->me);
	if ((st = talk_new_secret(s->words, is_place ? NULL : called)) != ST_OK)
		return fault_set(fault, st, "no key was made");
	if ((st = make_key(s, suite, fault)) == ST_OK && keyring_is_unlocked(s))
		talk_say(TALK_WAIT, "During the set-up, your key stays unlocked until you have typed "
		                    "nothing for ten minutes. If you leave this computer, type quit.");
	return st;
}

enum status keyring_second_key(struct keyring *s, struct fault *fault)
{
	return make_key(s, NULL, fault);
}
