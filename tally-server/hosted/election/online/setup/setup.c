/*
 * setup.c: starts an online election once it is set up, returns it to the setup for changes,
 * restores it from a backup, and deletes an unfinished setup.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/invitations.h"
#include "tally-server/hosted/election/conductor/objection.h"
#include "tally-server/hosted/election/state/delivery.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define TITLE_FILE   "%s.title"     /* the title of the earlier result in this folder */

/* Empties the work folder, apart from these files, and whatever the gateway shows to trustees. */
static enum status clear(struct online *o, unsigned int kept, struct fault *fault)
{
	enum status st = files_remove(&o->dir.home, LAYOUT_WORK, kept, false, fault);

	dir_empty(&o->dir.inbox, ".");
	dir_empty(&o->dir.public, ".");
	return st == ST_OK ? home_make_folders(&o->dir, fault) : st;
}

/* --- the start -------------------------------------------------------------------------------- */

enum status setup_save_definition(const struct dir *work, const struct setup_definition *d,
                                  struct fault *fault)
{
	enum status st = dir_write(work, fault, LAYOUT_DEFINITION, d->text, d->len, FILE_PRIVATE);

	if (st != ST_OK || (st = dir_put(work, fault, STATE_TITLE, "%s", d->title)) != ST_OK ||
	    (st = dir_put(work, fault, STATE_LANGUAGE, "%s", d->language)) != ST_OK)
		return st;
	return dir_put(work, fault, STATE_VACANT, "%u", d->vacant);
}

static enum status write_definition(struct online *o, const void *argument, struct fault *fault)
{
	const struct plan *p = &o->form->plan;
	struct setup_definition d = { .title = p->title.in[0], .language = p->language[0],
	                              .vacant = p->late_voters };
	char *text;
	enum status st = plan_write(&text, &d.len, p);

	(void)argument;
	if (st != ST_OK)
		return fault_set(fault, st, "not enough memory");
	d.text = text;
	st = setup_save_definition(&o->dir.work, &d, fault);
	free(text);
	return st;
}

/* Returns the settings that trustee i's key and link depend on: the number of trustees, which
 * determines the nodes' ports, and the trustee's name and address. */
static struct path describe_invited(const struct online *o, unsigned int i)
{
	struct path p;

	(void)snprintf(p.text, sizeof(p.text), "%u %s", online_trustees(o),
	               online_has_people(o) ? o->answer[ANSWER_TRUSTEE_1 + i] : "");
	return p;
}

enum status setup_replace_trustee(const struct online *o, unsigned int i, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const char *name = FORMAT(SETUP_INVITED, i + 1);
	char invited[2 * TALK_LINE], id[INVITATION_ID];
	enum status st = ST_OK;

	if (!dir_get(work, invited, sizeof(invited), name))
		return ST_OK;
	if (strtoul(invited, NULL, 10) != online_trustees(o))
		(void)dir_remove(work, LAYOUT_KEYS_MADE);
	if (strcmp(invited, describe_invited(o, i).text) != 0 && invitation_id(id, work, i)) {
		(void)dir_remove(&o->dir.public, FORMAT(INVITATION_FILE, id));
		(void)dir_remove(&o->dir.inbox, FORMAT(INVITATION_CARD, id));
		(void)dir_remove(work, layout_name(TRUSTEE_CARD, i).text);
		(void)dir_remove(work, layout_name(TRUSTEE_TOKEN, i).text);
	}
	if (online_has_people(o) && i < online_trustees(o))
		st = invitation_make_token(work, i, fault);
	if (st == ST_OK)
		(void)dir_remove(work, name);
	return st;
}

enum status setup_note_invited(const struct online *o, unsigned int trustee, const char *answer,
                               struct fault *fault)
{
	const char *name = FORMAT(SETUP_INVITED, trustee + 1);

	return dir_has(&o->dir.work, name) ?
	           ST_OK :
	           dir_put(&o->dir.work, fault, name, "%u %s", online_trustees(o), answer);
}

/* Renames the previous election's result folder to result-TIME. The gateway serves it as
 * /result-TIME/, and the status page links to it. */
static enum status archive_result(const struct online *o, struct fault *fault)
{
	const struct dir *home = &o->dir.home;
	const char *folder = FORMAT("result-%llu", (unsigned long long)clock_unix_s());
	char title[TALK_LINE];
	enum status st;

	if (!dir_has(&o->dir.result, "."))
		return ST_OK;
	(void)dir_get(home, title, sizeof(title), STATE_RESULT_TITLE);
	if ((st = dir_put(home, fault, FORMAT(TITLE_FILE, folder), "%s", title)) == ST_OK &&
	    (st = dir_rename(home, fault, LAYOUT_RESULT, folder)) == ST_OK)
		(void)dir_remove(home, STATE_RESULT_TITLE);
	return st;
}

enum status setup_start(struct online *o, struct fault *fault)
{
	enum status st = backup_take_recovery_key(o, fault);

	if (st == ST_OK)
		st = setup_with_ballot(o, write_definition, NULL, fault);
	for (unsigned int i = 0; st == ST_OK && i < ONLINE_TRUSTEES_MAX; i++)
		st = setup_replace_trustee(o, i, fault);
	if (st == ST_OK)
		st = archive_result(o, fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_STARTED) : st;
}

enum status setup_start_with(struct online *o, const struct setup_definition *d,
                             struct fault *fault)
{
	const enum status st = setup_save_definition(&o->dir.work, d, fault);

	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_STARTED) : st;
}

/* --- back to the setup ------------------------------------------------------------------------ */

/* No node has run yet, so only the manifest and what refers to it must go. */
static enum status withdraw_manifest(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work, *home = &o->dir.home;
	enum status st;

	if ((st = files_remove(home, LAYOUT_WORK, RESET_MANIFEST, true, fault)) == ST_OK &&
	    (st = files_remove(home, LAYOUT_PUBLIC, RESET_MANIFEST, true, fault)) == ST_OK &&
	    (st = files_remove(home, LAYOUT_INBOX, KEPT_BY_CHANGE, false, fault)) == ST_OK)
		st = home_make_folders(&o->dir, fault);
	for (unsigned int i = 0; st == ST_OK && i < online_trustees(o); i++) {
		objection_drop(&o->dir, i);
		st = dir_put(work, fault, FORMAT(SETUP_INVITED, i + 1), "%s", describe_invited(o, i).text);
	}
	return st;
}

/* The file `started` is removed last, so that an interrupted call can be repeated. */
enum status setup_reopen(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const bool keeps_keys = online_has_people(o) && !dir_has(work, LAYOUT_GENESIS) &&
	                        !facts_is(work, FACT_ABANDONED);
	enum status st = ST_OK;

	if (facts_is(work, FACT_OPENED) || facts_is(work, FACT_RESTORED) ||
	    facts_is(work, FACT_DELETING)) {
		(void)fault_set(fault, ST_PHASE, "the setup cannot be changed once voting may have opened");
		fault_next(fault, "To see what you can still do, run: kalpis online");
		return ST_PHASE;
	}
	if (!keeps_keys && online_has_people(o))
		talk_say(TALK_WAIT, "Your answers are kept, but the trustees will have to start again with "
		         "a new invitation.");
	if (!keeps_keys && o->is_asking)
		st = setup_ask_word(talk_word("To go on, type"), "change", fault);
	if (st == ST_OK)
		st = dir_mark(work, fault, STATE_REOPENED);
	if (st == ST_OK)
		st = keeps_keys ? withdraw_manifest(o, fault) : clear(o, KEPT_BY_CHANGE, fault);
	if (st != ST_OK || (st = delivery_reset(&o->dir, fault)) != ST_OK ||
	    (st = web_configure(o, fault)) != ST_OK)
		return st;
	(void)dir_remove(&o->dir.status, LAYOUT_INDEX);
	(void)dir_remove(work, STATE_STARTED);
	return ST_OK;
}

/* --- restoring -------------------------------------------------------------------------------- */

static enum status decrypt_backup(const struct online *o, const char *path, struct fault *fault)
{
	char key[TALK_LINE] = "";
	enum status st;
	FILE *in;
	int error;

	home_as_root(true);
	in = fopen(path, "re");
	error = errno;
	home_as_root(false);
	if (in == NULL)
		return fault_set(fault, file_status(error), "%s cannot be read: %s", path, strerror(error));
	if (o->is_asking ? talk_ask(key, "Paste the recovery key from where you keep it") != ST_OK :
	                   fgets(key, sizeof(key), stdin) == NULL) {
		(void)fclose(in);
		return talk_interrupted(fault);
	}
	key[strcspn(key, "\r\n")] = '\0';
	st = sealed_file_read(&o->dir.work, BACKUP_TAR, in, key, fault);
	mem_wipe(key, sizeof(key));
	return st;
}

enum status setup_restore(struct online *o, const char *path, struct fault *fault)
{
	enum status st;

	if ((st = decrypt_backup(o, path, fault)) != ST_OK ||
	    (st = files_remove(&o->dir.home, LAYOUT_WORK, KEPT_BY_UNPACK, false, fault)) != ST_OK ||
	    (st = backup_unpack(o, fault)) != ST_OK)
		return st;
	answers_load(o);
	if ((st = step_answers(o, fault)) != ST_OK ||
	    (st = backup_take_recovery_key(o, fault)) != ST_OK ||
	    (st = web_configure(o, fault)) != ST_OK ||
	    (o->is_system && (st = web_install(o, fault)) != ST_OK))
		return st;
	return dir_mark(&o->dir.work, fault, STATE_STARTED);
}

/* --- an unfinished setup ---------------------------------------------------------------------- */

bool setup_is_unfinished(const struct online *o)
{
	const struct dir *work = &o->dir.work;

	return !facts_is(work, FACT_STARTED) &&
	       (facts_is(work, FACT_PORT_ANSWER) || facts_is(work, FACT_MEMBERS) ||
	        dir_has(work, SETUP_TOUCHED));
}

/* The remote backup is not erased, because it may belong to another election. */
enum status setup_discard(struct online *o, struct fault *fault)
{
	enum status st = clear(o, KEPT_BY_DISCARD, fault);

	if (st == ST_OK)
		(void)dir_remove(&o->dir.work, SETUP_TOUCHED);
	return st;
}

enum status setup_expire(struct online *o, struct fault *fault)
{
	const uint64_t touched = dir_number(&o->dir.work, SETUP_TOUCHED);

	if (!setup_is_unfinished(o))
		return ST_OK;
	if (touched == 0)   /* an earlier release began this setup */
		return dir_mark(&o->dir.work, fault, SETUP_TOUCHED);
	return clock_unix_min() < touched + (uint64_t)ONLINE_KEEP_DAYS * DAY_MIN ? ST_OK :
	       setup_discard(o, fault);
}
