/*
 * mailer.c: queues and sends what is due, and records when it must run again (mailer_state.h).
 *
 * It uses the election's own queue and limits, so the service sends whatever is left at the start.
 */
#include "tally-server/hosted/election/host.h"

#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/mail/mailer_state.h"
#include "tally-server/hosted/election/online/nominations/call_bounces.h"
#include "tally-server/hosted/election/online/nominations/nomination_mail.h"

#include <signal.h>
#include <unistd.h>

enum { RUN_MS = 30000, STALLED_MS = 5000, PAUSE_US = 150000, LIMITED_S = 20, RETRY_S = 300 };
/* The queue is kept this short, so that a candidate's mail does not wait behind a large mailing. */
enum { BATCH = 50 };

struct mailer {
	struct online *o;
	struct nominations n;
	void *cursor;
	uint64_t next_s;
	size_t fresh, later;   /* the messages in the queue that may be sent */
	struct bounce_pauses pauses;
	bool is_paused;        /* bounces hold back some or all of the mail */
};

static volatile sig_atomic_t must_stop;

static void on_signal(int number)
{
	(void)number;
	must_stop = 1;
}

static enum status use_sender(struct online *o, const json_t *sender, struct fault *fault)
{
	const char *language = json_text(sender, "language");
	enum status st;

	(void)snprintf(o->title, sizeof(o->title), "%s", json_text(sender, "title"));
	(void)snprintf(o->language, sizeof(o->language), "%s", words_has(language) ? language : "en");
	if ((st = answer_try(o, ANSWER_ORGANISER, json_text(sender, "contact"), fault)) != ST_OK ||
	    (st = answer_try(o, ANSWER_ZONE, json_text(sender, "zone"), fault)) != ST_OK)
		return st;
	return answer_try(o, ANSWER_ORGANISATION, json_text(sender, "organisation"), fault);
}

static void count_entry(const struct queue_entry *e, void *context)
{
	struct mailer *m = context;

	if (m->is_paused && outbox_is_held(m->o, &m->pauses, e))
		return;
	m->fresh += e->stage == QUEUE_FRESH;
	m->later += e->stage == QUEUE_LATER;
}

static enum status count_queue(struct mailer *m, struct fault *fault)
{
	m->fresh = m->later = 0;
	return queue_scan(&m->o->dir, count_entry, m, fault);
}

/* Refusals are reported by the round after the last message, so that one must run too. */
static enum status take_round(struct mailer *m, bool *is_done, struct fault *fault)
{
	enum status st = call_bounces_read(m->o, &m->n, fault);

	bounce_pauses_read(&m->pauses, &m->o->dir.work);
	if (m->is_paused && !bounce_pauses_hold_any(&m->pauses))
		m->next_s = 0;   /* the next run repeats the calls that came back */
	m->is_paused = bounce_pauses_hold_any(&m->pauses);
	if (st == ST_OK)
		st = count_queue(m, fault);
	while (st == ST_OK && !bounce_pauses_hold(&m->pauses, "") && m->cursor != NULL &&
	       m->fresh < BATCH)
		if ((st = nomination_mail_everybody(m->o, &m->n, &m->cursor, BATCH, fault)) == ST_OK)
			st = count_queue(m, fault);
	*is_done = m->fresh == 0;
	if (st == ST_OK)
		st = step_send(m->o, fault);
	if (st == ST_OK || (st == ST_AGAIN && m->is_paused))
		st = count_queue(m, fault);
	*is_done = *is_done && m->fresh == 0;
	return st;
}

/* Once the time is up, no message is begun, but the one under way is awaited. */
static enum status send_all(struct mailer *m, struct fault *fault)
{
	struct outbox *outbox = &m->o->outbox;
	const uint64_t begun_ms = clock_mono_ms();
	enum status st = ST_OK;
	bool is_done = false;
	int lock;

	outbox->sent_ms = begun_ms;
	for (bool is_first = true; st == ST_OK && must_stop == 0; is_first = false) {
		if ((st = home_lock(&m->o->dir, &lock, fault)) != ST_OK)
			break;
		if (facts_is(&m->o->dir.work, FACT_STARTED))
			must_stop = 1;
		else if (!is_first ||
		         (st = nomination_mail_notices(m->o, &m->n, &m->next_s, fault)) == ST_OK)
			st = take_round(m, &is_done, fault);
		file_unlock(lock);
		if (clock_mono_ms() >= begun_ms + RUN_MS) {
			outbox->next_mail_ms = UINT64_MAX / 2;
			m->next_s = 0;
			is_done = true;
		}
		if (!outbox->sender.is_busy && (is_done || clock_mono_ms() >= outbox->sent_ms + STALLED_MS))
			break;
		(void)usleep(PAUSE_US);
	}
	return st;
}

static enum status run(struct mailer *m, struct fault *fault)
{
	const struct election_dir *dir = &m->o->dir;
	const uint64_t stamp = mailer_state_stamp(&dir->work), begun_s = clock_unix_s();
	uint64_t wait_s;
	enum status st;

	if ((st = nominations_open(&m->n, dir, fault)) == ST_OK &&
	    (st = nominations_read_members(&m->n, fault)) == ST_OK &&
	    (st = use_sender(m->o, json_object_get(m->n.record, "sender"), fault)) == ST_OK) {
		bounce_pauses_read(&m->pauses, &dir->work);
		m->is_paused = bounce_pauses_hold_any(&m->pauses);
		m->cursor = json_object_iter(m->n.people);
		st = send_all(m, fault);
	}
	outbox_stop(m->o);
	nominations_close(&m->n);
	wait_s = st != ST_OK ? RETRY_S : must_stop != 0 || m->fresh > 0 ? LIMITED_S :
	         m->later > 0 || m->is_paused ? RETRY_S : 0;
	if (wait_s != 0 && begun_s + wait_s < m->next_s)
		m->next_s = begun_s + wait_s;
	return mailer_state_rest(&dir->work, stamp, m->next_s, fault) == ST_OK ? st : fault->st;
}

int run_mailer(void)
{
	const struct sigaction action = { .sa_handler = on_signal, .sa_flags = SA_RESTART };
	struct mailer m = { .o = alloc_zero(1, sizeof(*m.o)), .next_s = UINT64_MAX };
	struct fault fault = { 0 };
	enum status st;

	if (m.o == NULL)
		return CLI_OS;
	(void)sigaction(SIGTERM, &action, NULL);
	if ((st = online_use_hosted(m.o, host_opt.hosted, true, &fault)) == ST_OK &&
	    (st = home_attach(&m.o->dir, host_opt.home, &fault)) == ST_OK &&
	    nominations_exist(&m.o->dir)) {
		answers_load(m.o);
		st = run(&m, &fault);
	}
	online_free(m.o);
	return st == ST_OK ? CLI_YES : cli_fault(&fault);
}
