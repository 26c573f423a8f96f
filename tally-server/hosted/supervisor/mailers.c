/*
 * mailers.c: starts and stops the drafts' mailers.
 */
#include "tally-server/hosted/supervisor/mailers.h"

#include "common/base/log.h"
#include "tally-server/hosted/election/mail/mailer_state.h"
#include "tally-server/hosted/supervisor/bounces/mailbox.h"
#include "tally-server/hosted/supervisor/delegate.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/takedown.h"

json_t *mailers_drafts(const struct mailers *m, struct store *store)
{
	return store_rows(store, "SELECT id, kind, name, port FROM elections WHERE NOT is_started AND "
	                  TAKEDOWN_MAY_RUN " ORDER BY id <= ?, id", "n", m->last_id);
}

/* A draft keeps its slot during the delay after a failure. */
static struct mailer *find_free(struct mailers *m, uint64_t id)
{
	struct mailer *unused = NULL;

	for (struct mailer *e = m->at; e < m->at + MAILERS_MAX; e++) {
		if (e->id == id)
			return child_is_due(&e->child) ? e : NULL;
		if (child_is_due(&e->child) && (unused == NULL || e->id == 0))
			unused = e;
	}
	return unused;
}

static bool is_listed(const json_t *drafts, uint64_t id)
{
	for (size_t i = 0; i < json_array_size(drafts); i++)
		if (json_uint(json_array_get(drafts, i), "id") == id)
			return true;
	return false;
}

static void start_if_due(struct mailers *m, const struct settings *s, const struct dir *run,
                         const struct record *r)
{
	const struct dir work = folders_work(&s->home, r->id);
	struct mailer *e = find_free(m, r->id);

	if (e == NULL || !mailer_state_is_due(&work))
		return;
	m->last_id = e->id = r->id;
	mailbox_expect(&s->home);
	child_begin(&e->child, delegate_start_mailer(s, run, r));
	if (e->child.pid != 0)   /* without this file, a backup cannot pause it, and tries again */
		(void)!dir_put(&s->home, NULL, FORMAT(FOLDERS_MAILER, (unsigned long long)r->id), "%d",
		               (int)e->child.pid);
}

void mailers_update(struct mailers *m, const struct settings *s, const struct dir *run,
                    const json_t *drafts)
{
	struct record r;

	for (const struct mailer *e = m->at; e < m->at + MAILERS_MAX; e++)
		if (e->child.pid != 0 && !is_listed(drafts, e->id))
			child_stop(&e->child);
	for (size_t i = 0; i < json_array_size(drafts); i++)
		if (records_parse(&r, json_array_get(drafts, i)))
			start_if_due(m, s, run, &r);
}

bool mailers_take_exit(struct mailers *m, const struct dir *home, pid_t pid, int how)
{
	struct mailer *e = m->at;
	struct log_line line;

	while (e < m->at + MAILERS_MAX && e->child.pid != pid)
		e++;
	if (e == m->at + MAILERS_MAX)
		return false;
	(void)dir_remove(home, FORMAT(FOLDERS_MAILER, (unsigned long long)e->id));
	child_note_end(&e->child);
	if (how == 0) {
		*e = (struct mailer){ 0 };
		return true;
	}
	log_begin(&line, LOG_LEVEL_WARN, "mailer-ended");
	log_number(&line, "election", e->id);
	log_number(&line, "wait-status", (uint64_t)how);
	log_end(&line);
	return true;
}

bool mailers_halt(const struct mailers *m)
{
	bool is_idle = true;

	for (const struct mailer *e = m->at; e < m->at + MAILERS_MAX; e++) {
		child_stop(&e->child);
		is_idle = is_idle && e->child.pid == 0;
	}
	return is_idle;
}

void mailers_await(const struct mailers *m, uint64_t deadline_ms)
{
	for (const struct mailer *e = m->at; e < m->at + MAILERS_MAX; e++)
		child_await(&e->child, deadline_ms);
}
