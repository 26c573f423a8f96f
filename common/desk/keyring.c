/*
 * keyring.c: finds and unlocks an official's key on this laptop or on the spare USB drive.
 */
#include "common/desk/keyring.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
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

/* Asks for the words, and loads this key file with them into s->key. */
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
	return st == ST_OK ? ST_OK : refuse(s->workspace, st, fault);
}

enum status keyring_open(struct keyring *s, const char *what_for, struct fault *fault)
{
	enum status st;

	talk_say(TALK_PLAIN, "%s", talk_word(what_for));
	if ((st = unlock(s, s->path, s->kind, fault)) == ST_OK)
		mark_unlocked(s);
	return st;
}

enum status keyring_new_key(struct keyring *s, const struct group *suite, struct fault *fault)
{
	const char *first = s->flow.options->first_key;
	char called[WORKFLOW_NAME];
	enum status st;

	if (first != NULL && file_is_there(first)) {
		talk_say(TALK_PLAIN, "You are also a trustee. That takes another key, which has the same "
		                     "secret words.");
		talk_say(TALK_PLAIN, "%s", talk_word(KEYRING_CONTINUE));
		st = unlock(s, first, KEYFILE_OFFICER, fault);
		return st == ST_OK ? make_key(s, suite, fault) : st;
	}
	workflow_name(called, &s->workspace->me);
	if ((st = talk_new_secret(s->words, called)) != ST_OK)
		return fault_set(fault, st, "no key was made");
	return make_key(s, suite, fault);
}

enum status keyring_second_key(struct keyring *s, struct fault *fault)
{
	return make_key(s, NULL, fault);
}
