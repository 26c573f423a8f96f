/*
 * cmd_close.c: close and tests: what a kiosk does after the close.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/office/office.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/booth/closing.h"
#include "voter-client/kiosk/kiosk_conf.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BEAT_MS = 50 };

static struct booth_config config_of(const struct kiosk *k, const struct port *port)
{
	return (struct booth_config){ .session = k->session, .key = k->key, .spool = k->spool,
	                              .receipts = k->receipts, .slips = k->slips, .port = port,
	                              .memory = { .folder = k->memory, .least = KIOSK_MEMORY_LEAST } };
}

/* Gives the report to `kalpis join`, which sends it while this program keeps running. */
static bool ask_trustees(const struct closing *c, unsigned int kiosk)
{
	uint8_t *report = NULL;
	size_t len;
	const bool is_sent = closing_paper(c, &report, &len) == ST_OK &&
	                     joined_send_report(report, len, kiosk);

	free(report);
	if (is_sent)
		talk_say(TALK_WAIT, "Some votes on this machine are late. They count only if enough "
		         "trustees approve them on their screens. Call them now, and leave this running.");
	return is_sent;
}

static enum closing_state drive(struct booth *b, struct closing *c, const struct port *port)
{
	uint64_t until = clock_mono_ms() + kiosk_opt.wait_s * 1000;
	enum closing_state state = CLOSING_WAITS;
	struct client_event ev;
	bool has_asked = false;

	while (kiosk_stop == 0 && clock_mono_ms() < until) {
		int timeout = chainview_has_work(chainlink_view(booth_link(b))) ? 0 : BEAT_MS;

		booth_tick(b, clock_mono_ms());
		state = closing_step(c, clock_mono_ms());
		if (state == CLOSING_PAPER && !has_asked && kiosk_opt.member != NULL)
			has_asked = ask_trustees(c, booth_session(b)->c.kiosk);
		if (state == CLOSING_DONE || state == CLOSING_LATE || state == CLOSING_CANCELLED ||
		    (state == CLOSING_PAPER && !has_asked))
			break;
		while (port->poll(port->ctx, &ev, timeout) == ST_OK) {
			booth_answer(b, &ev, clock_mono_ms());
			timeout = 0;
		}
	}
	return state;
}

static enum status write_list(const struct kiosk *k, struct booth *b, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = closing_write_list(path, booth_spool(b), k->receipts, k->session.kiosk);

	if (st != ST_OK)
		return fault_set(fault, st, "the closing list cannot be written: %s", fault_reason(st));
	if (!kiosk_opt.speaks)
		printf("list=%s\n", path);
	return ST_OK;
}

/* All is said, and somebody's vote is not in the result. */
static int tell_lost(const struct kiosk *k, uint32_t lost, struct fault *fault)
{
	printf("closing=lost\n");
	(void)fault_set(fault, ST_INCOMPLETE, words_count(words_locale(),
	                "%u ballot cast here is not in the public record and will not count",
	                "%u ballots cast here are not in the public record and will not count",
	                lost), lost);
	fault_why(fault, "The election ended first, or the nodes rejected the ballots. Their slips now "
	          "say VOID.");
	fault_next(fault, "Tell the election officer now. Keep this kiosk's folder: it contains the "
	           "ballots that were cast, and %s contains the nodes' promises to record them.",
	           k->receipts);
	(void)cli_fault(fault);
	return cli_done(CLI_NO);
}

static int tell_unfinished(enum closing_state state, struct fault *fault)
{
	(void)fault_set(fault, ST_AGAIN, state == CLOSING_WAITS ?
	                "the election is not closed yet, or the nodes do not answer" :
	                state == CLOSING_LATE ?
	                FAULT_TEXT("the election ended before everything was published") :
	                FAULT_TEXT("some of this kiosk's data is not in the public record yet"));
	fault_why(fault, "This kiosk's tests and closing report must reach the public record before "
	          "the election ends.");
	fault_next(
		fault,
		state == CLOSING_LATE ?
			"Tell the election officer. It will appear as an incident, but will not stop the "
			"election." :
			FAULT_TEXT("Run it again: voter-client close --config %s"),
		cli_typed((char[CLI_TYPED_BYTES]){ 0 }, kiosk_opt.config));
	return cli_fault(fault);
}

/* protocol.md 7.10: nodes take these ballots once t trustees have signed for them. */
static int tell_paper(const struct kiosk *k, const struct closing *c, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = closing_write_paper(path, c, k->receipts);

	if (st != ST_OK) {
		(void)fault_set(fault, st, "the closing report cannot be written: %s", fault_reason(st));
		return cli_fault(fault);
	}
	printf("paper=%s\nclosing=waiting\n", path);
	(void)fault_set(fault, ST_AGAIN, "this kiosk was offline, so its ballots are late");
	fault_why(fault, "They count if enough trustees approve them and they arrive before voting "
	          "ends.");
	fault_next(fault, "Take %s to the trustees now (tally-trustee approve), have it submitted, and "
	           "run this again.", path);
	return cli_fault(fault);
}

static int tell(const struct kiosk *k, struct booth *b, const struct closing *c,
                enum closing_state state, struct fault *fault)
{
	uint32_t lost = booth_lost(b);
	bool has_list = state == CLOSING_DONE || state == CLOSING_CANCELLED;
	struct closing_account a;
	char root[65];
	enum status st = closing_account(&a, booth_spool(b));

	crash_point("closing-done");
	if (st == ST_OK && has_list && (st = write_list(k, b, fault)) != ST_OK)
		return cli_fault(fault);
	hex_encode(root, a.root, sizeof(a.root));
	if (kiosk_opt.speaks) {
		talk_say(TALK_OK, "Votes cast on this machine: %u. Tests: %u.", a.cast, a.tested);
		if (state == CLOSING_DONE && lost == 0 && k->manifest->hall.is_set)
			talk_say(TALK_NEXT, "All votes have reached the servers. If another vote may follow, "
			                    "leave the machine on. Otherwise you can switch it off.");
		else if (state == CLOSING_DONE && lost == 0)
			talk_say(TALK_NEXT, "All votes have reached the servers. You can switch the machine "
			         "off.");
	} else {
		printf("cast=%u\ntested=%u\nvoid=%u\nlost=%u\nwaiting=%u\n", a.cast, a.tested, a.voided,
		       lost, booth_pending(b));
		if (state == CLOSING_DONE)
			printf("root=%s\n", root);
	}
	if (state == CLOSING_CANCELLED) {   /* no vote counts, so none is missing */
		printf("closing=cancelled\n");
		return cli_done(CLI_YES);
	}
	if (state == CLOSING_PAPER)
		return tell_paper(k, c, fault);
	if (lost > 0 && (state == CLOSING_DONE || state == CLOSING_LATE))
		return tell_lost(k, lost, fault);
	if (state != CLOSING_DONE)
		return tell_unfinished(state, fault);
	if (!kiosk_opt.speaks)
		printf("closing=done\n");
	return cli_done(CLI_YES);
}

static void log_closing(const struct kiosk *k, bool is_done)
{
	struct fault unsaid = { 0 };   /* the chain has the closing; the log is for auditors */
	struct events *e = NULL;

	if (k->events[0] == '\0' || events_open(&e, k->events, clock_unix_min, &unsaid) != ST_OK)
		return;
	events_add(e, EVENT_CLOSED, ROLE_POLL_WORKER, is_done, NULL);
	events_close(e);
}

int close_with(const struct kiosk *k, const struct port *port, struct fault *fault)
{
	const struct booth_config config = config_of(k, port);
	struct closing *c = NULL;
	struct booth *b = NULL;
	enum status st;
	int code;

	if ((st = booth_new(&b, &config, fault)) != ST_OK)
		return cli_fault(fault);
	if ((st = closing_new(&c, b, k->key)) != ST_OK) {
		(void)fault_set(fault, st, "the closing report cannot be made: %s", fault_reason(st));
		code = cli_fault(fault);
	} else {
		code = tell(k, b, c, drive(b, c, port), fault);
	}
	closing_free(c);
	booth_free(b);
	log_closing(k, code == CLI_YES);
	return code;
}

int run_close(void)
{
	struct fault fault = { 0 };
	struct port port;
	struct kiosk k;
	int code;

	kiosk_signals();
	if (kiosk_load(&k, kiosk_opt.config, &fault) != ST_OK ||
	    port_kiosk(&port, k.manifest, k.key->curve_secret, &fault) != ST_OK) {
		kiosk_unload(&k);
		return cli_fault(&fault);
	}
	code = close_with(&k, &port, &fault);
	port.close(port.ctx);
	kiosk_unload(&k);
	return code;
}

/* --- tests as files -------------------------------------------------------------------------- */

static enum status write_tests(struct spool *spool, uint32_t *written, struct fault *fault)
{
	char name[32], path[LIMIT_PATH_BYTES];
	uint32_t *order = NULL, len = 0;
	enum status st = closing_tests(&order, &len, spool);

	for (uint32_t i = 0; st == ST_OK && i < len; i++) {
		const struct spool_record *r = spool_at(spool, order[i]);

		(void)snprintf(name, sizeof(name), "test-%05u.tx", i + 1);
		if ((st = file_join(path, sizeof(path), kiosk_opt.out, name)) == ST_OK)
			st = office_write(path, r->bytes, r->bytes_len, fault);
	}
	free(order);
	*written = len;
	return st;
}

int run_tests(void)
{
	struct fault fault = { 0 };
	struct spool_owner owner;
	struct spool *spool = NULL;
	uint32_t written = 0;
	struct kiosk k;
	enum status st = kiosk_load(&k, kiosk_opt.config, &fault);

	if (st == ST_OK) {
		memcpy(owner.election_id, k.manifest->election_id, sizeof(owner.election_id));
		owner.kiosk = k.session.kiosk;
		spool_key(owner.key, k.key->device_secret, owner.election_id);
		st = spool_open(&spool, k.spool, &owner, &fault);
		mem_wipe(&owner, sizeof(owner));
	}
	if (st == ST_OK) {
		st = file_make_folder(kiosk_opt.out, FILE_PUBLIC);
		st = st == ST_EXISTS ? ST_OK : st;
		if (st != ST_OK)
			(void)fault_set(&fault, st, "the folder %s cannot be made", kiosk_opt.out);
	}
	if (st == ST_OK)
		st = write_tests(spool, &written, &fault);
	spool_close(spool);
	kiosk_unload(&k);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("tests=%u\n", written);
	return cli_done(CLI_YES);
}
