/*
 * session_stop.c: stops the roles' processes, and destroys their folders if the user wants that
 * (session_stop.h).
 */
#include "tally-server/join/session_stop.h"

#include "common/base/scratch.h"
#include "common/desk/motion.h"
#include "common/prompt/answer.h"
#include "common/prompt/busy.h"
#include "common/prompt/platform.h"
#include "tally-server/join/next.h"
#include "tally-server/join/result_folder.h"
#include "tally-server/join/service/service.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* In release 0.8.0, `stop` asked nothing, so a script may wait for the end without answering. */
enum { ANSWER_S = 60, FILES_MAX = 1 << 16 };

/* Returns why the keys must stay, untranslated, or NULL. */
static const char *reason_to_keep(const struct roles *all)
{
	for (const struct role *r = all->role; r < all->role + all->count; r++) {
		const struct workspace *d = &r->now->workspace;
		struct proposal p;

		if (!role_is_sound(r) || file_is_there(member_path(&r->member, MEMBER_EVIDENCE).text))
			return WORDS("Keep these files, because the observers may need them.");
		if (r == roles_main(all) && next_has_tie(d->audit.election))
			return WORDS("A tie is still open. The keys are needed to record the lot.");
		if (motion_of(&p, d, PERSON_OFFICER) || motion_waits(d, TX_DECISION))
			return WORDS("A request is still waiting. The keys are needed to record it.");
	}
	return NULL;
}

static void interrupt(int number)
{
	(void)number;
}

static bool wants_to_destroy(void)
{
	struct sigaction before;
	bool is_typed = false;
	enum status st;

	talk_gap();
	talk_say(TALK_PLAIN,
	         "You can now destroy this election's keys and logs on this computer, "
	         "which helps to keep the votes secret. Afterwards, nobody can record that a winner "
	         "declines, or annul a vote. Without an answer in a minute, the keys are kept.");
	(void)sigaction(SIGALRM, &(struct sigaction){ .sa_handler = interrupt }, &before);
	(void)alarm(ANSWER_S);
	st = answer_word(&is_typed, "To keep them, press Enter. To destroy them, type [destroy]");
	(void)alarm(0);
	(void)sigaction(SIGALRM, &before, NULL);
	return st == ST_OK && is_typed;
}

/* Removes everything in a folder but `kept`.  Returns whether all of it is gone. */
static bool remove_all_but(const char *folder, const char *kept)
{
	struct file_names names = { .count = 0 };
	char path[LIMIT_PATH_BYTES];
	bool is_gone = file_list(&names, folder, FILES_MAX) == ST_OK;

	for (size_t i = 0; i < names.count; i++) {
		if (strcmp(names.name[i], kept) == 0)
			continue;
		if (file_join(path, sizeof(path), folder, names.name[i]) == ST_OK)
			scratch_remove(path);
		is_gone &= !file_is_there(path);
	}
	file_names_free(&names);
	return is_gone;
}

/* A computer that was replaced, and then took over again, has the same keys in its old folder. */
static bool remove_retired(const struct member *m)
{
	struct file_names names = { .count = 0 };
	bool is_gone = file_list(&names, member_path(m, "..").text, MEMBERS_MAX) == ST_OK;

	for (size_t i = 0; i < names.count; i++) {
		const struct member_path old = member_path(m, "../%.100s", names.name[i]);
		struct file_bytes settings = { .bytes = NULL };

		member_files_read(&settings,
		                  member_path(m, "../%.100s/" MEMBER_RETIRED, names.name[i]).text,
		                  LIMIT_PATH_BYTES);
		if (settings.len > 0 && memmem(settings.bytes, settings.len, &m->own, sizeof(m->own))) {
			scratch_remove(old.text);
			is_gone &= !file_is_there(old.text);
		}
		free(settings.bytes);
	}
	file_names_free(&names);
	return is_gone;
}

/* The organiser keeps her documents, such as the minutes.  The settings go first, so that a folder
 * that is half removed is never taken for a member. */
static enum status destroy(const struct member *m, struct fault *fault)
{
	bool is_gone = unlink(member_path(m, MEMBER_SETTINGS).text) == 0;

	is_gone &= remove_retired(m);
	if (m->slot == SLOT_ORGANISER) {
		is_gone &= remove_all_but(m->dir, MEMBER_WORK);
		is_gone &= remove_all_but(member_path(m, MEMBER_WORK).text, "files");
	} else {
		scratch_remove(m->dir);
		is_gone &= !file_is_there(m->dir);
	}
	if (is_gone)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "some files in %s could not be deleted", m->dir);
	fault_next(fault, "They may include keys. Delete that folder yourself.");
	return ST_IO;
}

static enum status destroy_all(struct session *s, struct fault *fault)
{
	const struct member *first = &s->roles.role[0].member;
	enum status st = ST_OK;

	for (size_t i = 0; i < s->roles.count; i++) {
		visit_finish(&s->of[i].visitor);
		if (destroy(&s->roles.role[i].member, fault) != ST_OK)
			st = ST_IO;
	}
	if (st != ST_OK)
		return st;
	talk_say(TALK_OK, "The keys and logs have been deleted from this computer.");
	if (first->slot < SLOT_HOSTS)
		talk_say(TALK_NEXT, "Also delete this election's spare key from the red USB drive, and "
		                    "destroy the paper with your secret words.");
	if (first->slot == SLOT_ORGANISER && platform()->chooser == NULL) {
		talk_say(TALK_PLAIN, "The minutes and the other documents (%s) are in:", PRINT_FOLDER);
		talk_say(TALK_VERBATIM, "%s", member_path(first, MEMBER_DOCUMENTS).text);
	}
	return ST_OK;
}

/* A failure to save does not undo the stop, so it is only shown.  Returns whether all is saved. */
static bool save_result(struct notices *to, const struct snapshot *now)
{
	struct fault fault = { 0 };

	if (!result_folder_is_due(now))
		return true;
	if (result_folder_save(now, &fault) != ST_OK) {
		notices_fault(to, &fault);
		return false;
	}
	result_folder_describe(to, now);
	return true;
}

static enum status stop_processes(const struct roles *all, struct fault *fault)
{
	const bool is_over = next_is_over(roles_main(all)->now);
	enum status st = ST_OK;

	for (size_t i = 0; i < all->count && st == ST_OK; i++) {
		const struct member *m = &all->role[i].member;

		st = service_stop(m, fault);
		if (st == ST_OK && slot_is_trustee(m->slot) && !m->is_replacement && is_over)
			st = service_stop_node(m, fault);
	}
	return st;
}

enum status session_stop(struct session *s, struct fault *fault)
{
	const struct snapshot *now = roles_main(&s->roles)->now;
	const char *reason = NULL;
	bool is_saved;
	enum status st;

	s->is_done = true;
	screen_begin_wait(&s->screen);
	st = stop_processes(&s->roles, fault);
	is_saved = st == ST_OK && save_result(&s->messages, now);
	busy_end();
	if (st != ST_OK)
		return st;
	screen_lend(&s->screen);
	notices_flush(&s->messages);
	talk_say(TALK_OK, "This computer has stopped taking part.");
	if (is_saved && next_is_over(now) && now->workspace.due.act == DUE_NOTHING &&
	    (reason = reason_to_keep(&s->roles)) == NULL && wants_to_destroy())
		return destroy_all(s, fault);
	if (reason != NULL)
		talk_say(TALK_WAIT, "%s", talk_word(reason));
	talk_say(TALK_PLAIN, "Its files are kept. To come back to this election, type: kalpis join");
	return ST_OK;
}
