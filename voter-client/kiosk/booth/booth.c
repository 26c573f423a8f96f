/*
 * booth.c: the shell's frame: see booth.h.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/log.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

enum { LOOK_MS = 1000, TABLES_MAX = 256, LOADING_QUIET_MS = 2000 };

/* --- life ------------------------------------------------------------------------------------ */

/* Made, or rid of what a power cut left half written. */
static enum status make_folder(const char *path, struct fault *fault)
{
	enum status st = file_make_folder(path, FILE_PRIVATE);

	if (st == ST_EXISTS)
		st = file_sweep(path);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "the folder %s cannot be used: %s", path, status_text(st));
	fault_next(fault, "Make its parent folder, or name another one in the kiosk's file.");
	return st;
}

static enum status open_spool(struct booth *b, struct fault *fault)
{
	struct spool_owner *owner = mem_secret_alloc(sizeof(*owner));
	enum status st;

	if (owner == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	memcpy(owner->election_id, b->m->election_id, sizeof(owner->election_id));
	owner->kiosk = b->c.session.kiosk;
	spool_key(owner->key, b->c.key->device_secret, b->m->election_id);
	st = spool_open(&b->spool, b->c.spool, owner, fault);
	mem_secret_free(owner);
	return st;
}

static enum status allocate(struct booth *b, struct fault *fault)
{
	b->session = mem_secret_alloc(sizeof(*b->session));
	b->voter = mem_secret_alloc(sizeof(*b->voter));
	b->sign = mem_secret_alloc(sizeof(*b->sign));
	if (b->session == NULL || b->voter == NULL || b->sign == NULL) {
		(void)fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
		fault_next(fault, "Raise the limit of locked memory (ulimit -l).");
		return ST_NO_MEMORY;
	}
	return ST_OK;
}

enum status booth_new(struct booth **out, const struct booth_config *c, struct fault *fault)
{
	struct booth *b = alloc_zero(1, sizeof(*b));
	enum status st;

	*out = NULL;
	if (b == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	b->c = *c;
	b->logged = SERVICE_STARTING;
	progress_begin(&b->loading, fault_word("Getting ready"), 100);
	b->m = c->session.manifest;
	if (b->c.minute == NULL)
		b->c.minute = clock_unix_min;
	if (b->c.page == NULL)
		b->c.page = "";
	if ((st = allocate(b, fault)) != ST_OK)
		goto out;
	b->c.session.hall_page = b->hall_page;
	session_init(b->session, &b->c.session);
	sign_from_seed(b->sign, b->sign_key, c->key->sign_seed);
	/* First the spool: who holds it is alone in the other folders, too. */
	if ((st = open_spool(b, fault)) != ST_OK ||
	    (st = make_folder(c->receipts, fault)) != ST_OK ||
	    (!c->is_gateway && (st = make_folder(c->slips, fault)) != ST_OK) ||
	    (st = booth_recover(b, fault)) != ST_OK)
		goto out;
	if ((st = chainlink_new(&b->link, c->port, b->m, &c->memory)) != ST_OK) {
		(void)fault_set(fault, st, "the election cannot be followed: %s", status_text(st));
		goto out;
	}
	*out = b;
	return ST_OK;
out:
	booth_free(b);
	return st;
}

void booth_free(struct booth *b)
{
	if (b == NULL)
		return;
	progress_end(&b->loading);
	b->c.printer = NULL;   /* nothing is printed any more */
	if (b->locked != NULL)
		booth_void(b);
	chainlink_free(b->link);
	spool_close(b->spool);
	ballot_room_free(b->room);
	ballot_setup_free(b->setup);
	mem_secret_free(b->session);
	mem_secret_free(b->voter);
	mem_secret_free(b->sign);
	free(b);
}

const struct session *booth_session(const struct booth *b)
{
	return b->session;
}

const char *booth_place(const struct booth *b)
{
	return b->c.place;
}

struct spool *booth_spool(struct booth *b)
{
	return b->spool;
}

struct chainlink *booth_link(struct booth *b)
{
	return b->link;
}

uint64_t booth_changes(const struct booth *b)
{
	return b->changes;
}

uint32_t booth_pending(const struct booth *b)
{
	return spool_count_in(b->spool, SPOOL_CAST_REQUESTED);
}

void booth_tell(const struct booth *b, const char *key, const char *value)
{
	if (b->c.face != NULL)
		b->c.face->tell(b->c.face->ctx, key, value);
}

void booth_break(struct booth *b, const char *what, enum status st)
{
	b->is_broken = true;
	b->is_mended = false;
	LOG_EVENT(LOG_LEVEL_ERROR, "kiosk-failed", LOG_TEXT("at", what), LOG_STATUS(st));
	events_add(b->c.events, EVENT_FAULT, ROLE_MACHINE, false, what);
}

/* --- effects --------------------------------------------------------------------------------- */

/* A ballot without a receipt yet: the slip says so, and it stays pending. */
static void leave_waiting(struct booth *b)
{
	const struct spool_record *r;
	enum status st;

	if (b->sequence == 0)
		return;
	if (b->session->end == END_REJECTED) {
		booth_tell(b, "fate", "REJECTED");   /* the slip stays as it is until the chain decides */
		return;
	}
	r = spool_at(b->spool, b->sequence - 1);
	if (r->state == SPOOL_CAST_REQUESTED && (st = booth_say_waiting(b, r)) != ST_OK)
		booth_break(b, "slip", st);
	events_visit(b->c.events, VISIT_RECORDED);
	crash_point("waiting-slip");
	booth_tell(b, "fate", "RECORDED");
}

/* One effect that is answered.  False: nothing is answered now. */
static bool carry_out(struct booth *b, unsigned int effects, struct session_event *answer,
                      struct session_found *found, uint32_t *values)
{
	if (effects & EFFECT_LOOKUP)
		*answer = booth_lookup(b, found);
	else if (effects & EFFECT_OLD)
		*answer = booth_old_slip(b);
	else if (effects & EFFECT_LOCK)
		return booth_lock(b, answer);
	else if (effects & EFFECT_CAST)
		*answer = booth_sign(b);
	else if (effects & EFFECT_TEST)
		*answer = booth_test(b, values);
	else
		return false;
	return true;
}

/* Those who leave with a ballot are counted where its fate is known. */
static void count_visit(const struct booth *b)
{
	const struct session *s = b->session;

	if (s->at == AT_END && (s->end == END_CLEARED || s->end == END_STOPPED ||
	                        s->end == END_NOT_MINE || s->end == END_USED ||
	                        s->end == END_MISSED))
		events_visit(b->c.events, VISIT_LEFT);
}

/* A Belenios ballot takes a second: what it is waiting for must be on the screen before. */
static void show_waiting(const struct booth *b, unsigned int effects)
{
	if ((effects & EFFECT_LOCK) && session_is_belenios(b->session) && b->c.face != NULL)
		b->c.face->show(b->c.face->ctx, b->session);
}

/* What officials say is in the voter's language, too.  No block is applied while a voter is there:
 * these are the same notices. */
static void translate_notices(struct booth *b)
{
	const struct election *e = chainview_election(chainlink_view(b->link));

	if (b->session->notices_len > 0 && e != NULL)
		(void)election_notices(e, b->session->set.language, b->notices);
}

void booth_step(struct booth *b, const struct session_event *event)
{
	struct session_event ev = *event;
	struct session_found found;
	uint32_t *values = b->voter->selections;   /* locked memory that is free by then */
	bool goes_on = true;

	while (goes_on) {
		uint16_t language = b->session->set.language;
		bool was_end = b->session->at == AT_END;
		unsigned int effects;

		ev.now_ms = b->now_ms;
		effects = session_step(b->session, &ev);
		if (was_end && b->session->at != AT_END)
			booth_print_leave(b);
		if (b->session->set.language != language)
			translate_notices(b);
		show_waiting(b, effects);
		goes_on = carry_out(b, effects, &ev, &found, values);
		if (effects & EFFECT_VOID)
			booth_void(b);
		if (effects & EFFECT_LATE)
			leave_waiting(b);
		if (effects & EFFECT_CALL)
			events_visit(b->c.events, VISIT_CALLED);
		if (effects & EFFECT_FORGET) {
			count_visit(b);
			booth_forget(b);
		}
	}
	b->changes++;
}

void booth_event(struct booth *b, const struct session_event *event)
{
	if (event->now_ms > b->now_ms)
		b->now_ms = event->now_ms;
	booth_step(b, event);
}

/* --- service --------------------------------------------------------------------------------- */

void booth_prepare(struct booth *b, const struct election *e)
{
	const struct election_params *p;
	enum status st;

	if (b->setup != NULL)
		return;
	p = election_params(e);
	st = p->has_key ? ballot_setup_new(&b->setup, b->m, &p->y, TABLES_MAX) : ST_OK;
	params_unref(p);
	if (st != ST_OK)
		booth_break(b, "prepare", st);
	else if (b->setup != NULL && ballot_room_new(&b->room, b->setup, BALLOT_ROOM_ALL) != ST_OK)
		b->room = NULL;   /* each ballot finds its own, if it can */
}

bool booth_is_registered(const struct booth *b, const struct election *e)
{
	struct params_device device;

	return election_device(e, b->c.session.kiosk, &device) == ST_OK && device.known &&
	       memcmp(device.sign_key, b->sign_key, sizeof(device.sign_key)) == 0;
}

/* protocol.md 7.13.  A clock that is slow hears the time from the chain. */
static bool is_past_closing(const struct booth *b, const struct election *e)
{
	struct election_day day;

	election_day(e, &day);
	return day.closes != 0 && (booth_minute(b) >= day.closes || election_time(e) >= day.closes);
}

static enum session_service service_in_phase(const struct booth *b, const struct election *e)
{
	switch (election_phase(e)) {
	case PHASE_COMMIT:
	case PHASE_DEAL:
	case PHASE_COMPLAIN:
	case PHASE_CONFIRM:
		return SERVICE_NOT_OPEN;
	case PHASE_ENROL:   /* a wrong number is told while there is time to mend it */
		return booth_is_registered(b, e) ? SERVICE_NOT_OPEN : SERVICE_NOT_REGISTERED;
	case PHASE_OPEN:
		if (is_past_closing(b, e) || chainlink_is_at(b->link, PHASE_CLOSED))
			break;
		return booth_is_registered(b, e) ? SERVICE_READY : SERVICE_NOT_REGISTERED;
	case PHASE_CANCELLED:
		return SERVICE_CANCELLED;
	case PHASE_CLOSED:
	case PHASE_ENDED:
	case PHASE_FINAL:
	case PHASE_FAILED:
		break;
	}
	return SERVICE_CLOSED;
}

static enum session_service service_of(struct booth *b)
{
	const struct election *e = chainview_election(chainlink_view(b->link));
	enum session_service service;

	if (b->is_broken && !b->is_mended)
		return SERVICE_BROKEN;
	if (chainlink_is_lost(b->link, b->now_ms))
		return SERVICE_UNREACHABLE;
	if (e == NULL || !chainlink_is_ready(b->link))
		return SERVICE_STARTING;
	service = service_in_phase(b, e);
	if (b->c.session.lacks_printer && (service == SERVICE_READY || service == SERVICE_NOT_OPEN))
		return SERVICE_NO_PRINTER;   /* while there is time to connect one */
	if (service != SERVICE_READY)
		return service;
	if (b->is_broken)
		return SERVICE_BROKEN;
	if (b->c.is_gateway)
		return SERVICE_READY;
	if (spool_count_in(b->spool, SPOOL_TESTED) >= b->m->tests_per_kiosk)
		return SERVICE_TESTS_USED;
	booth_prepare(b, e);
	if (b->is_broken)
		return SERVICE_BROKEN;
	return b->is_paused ? SERVICE_PAUSED : booth_print_service(b);
}

/* --- time and answers ------------------------------------------------------------------------ */

static void take_outcomes(struct booth *b)
{
	while (chainlink_outcome(b->link, &b->outcome)) {
		const struct spool_record *r = b->sequence == 0 ? NULL :
		                               spool_at(b->spool, b->sequence - 1);
		bool is_at_hand = b->is_casting && r != NULL &&
		                  memcmp(r->tracker, b->outcome.tracker, sizeof(r->tracker)) == 0;

		if (b->outcome.news == CHAINLINK_RECEIPT)
			booth_receipt(b, &b->outcome);
		else if (is_at_hand)
			booth_step(b, &(struct session_event){ .kind = EV_REJECTED,
			                                       .value = booth_is_late(b, &b->outcome) });
	}
}

/* The kiosk begins or ends to serve.  After each vote it reads the chain for a moment: that is not
 * logged, as it would say when somebody voted. */
static void change_service(struct booth *b, enum session_service service)
{
	static const char *const names[SERVICE_COUNT] = {
		[SERVICE_READY] = "ready", [SERVICE_STARTING] = "starting",
		[SERVICE_NOT_OPEN] = "not open", [SERVICE_CLOSED] = "closed",
		[SERVICE_NOT_REGISTERED] = "not registered", [SERVICE_TESTS_USED] = "tests used",
		[SERVICE_UNREACHABLE] = "nodes unreachable", [SERVICE_BROKEN] = "broken",
		[SERVICE_CANCELLED] = "cancelled", [SERVICE_PAUSED] = "paused",
		[SERVICE_NO_PAPER] = "no paper", [SERVICE_NO_PRINTER] = "no printer",
	};

	if (service != SERVICE_STARTING && service != b->logged) {
		events_add(b->c.events, EVENT_SERVICE, ROLE_MACHINE, service == SERVICE_READY,
		           names[service]);
		b->logged = service;
	}
	booth_step(b, &(struct session_event){ .kind = EV_SERVICE, .number = service });
}

/* A long start shows its progress in steps of 5 % on the full screen, or else on standard error. */
static void show_loading(struct booth *b)
{
	const unsigned int percent = chainview_percent(chainlink_view(b->link));

	if (b->first_tick_ms == 0)
		b->first_tick_ms = b->now_ms;
	if (!b->c.session.has_start && !b->c.session.starts_with_code)
		progress_share(&b->loading, percent);
	else if (percent / 5 > b->session->loaded_percent / 5 && percent < 100 &&
	         b->now_ms >= b->first_tick_ms + LOADING_QUIET_MS)
		booth_step(b, &(struct session_event){ .kind = EV_SERVICE, .number = SERVICE_STARTING,
		                                       .value = percent / 5 * 5 });
}

static void pass_time(struct booth *b, uint64_t now_ms)
{
	enum session_at at = b->session->at;
	enum session_over over = b->session->over;
	enum session_notice notice = b->session->notice;
	uint16_t language = b->session->set.language, focus = session_focus(b->session);
	uint64_t changes = b->changes;
	enum session_service service;

	/* Blocks are applied while nobody votes: a large one takes a second. */
	if (!session_has_voter(b->session))
		(void)chainlink_work(b->link);
	chainlink_tick(b->link, now_ms);
	take_outcomes(b);
	if (now_ms >= b->look_ms) {
		b->look_ms = now_ms + LOOK_MS;
		booth_look_at_pending(b);
	}
	service = service_of(b);
	if (service == SERVICE_STARTING && b->logged == SERVICE_STARTING) {
		show_loading(b);
		changes = b->changes;
	} else if (service != b->session->service) {
		progress_end(&b->loading);
		change_service(b, service);
		if (b->session->at == AT_OUT)
			changes = b->changes;   /* another reason is another screen */
	}
	booth_step(b, &(struct session_event){ .kind = EV_TICK });
	/* Time moves the focus and the settings only where somebody tried them and left. */
	if (b->session->at == at && b->session->over == over && b->session->notice == notice &&
	    b->session->set.language == language && session_focus(b->session) == focus)
		b->changes = changes;
}

void booth_tick(struct booth *b, uint64_t now_ms)
{
	b->now_ms = now_ms;
	booth_watch_clock(b);
	booth_mend(b);
	booth_print_tick(b);
	events_tick(b->c.events);
	pass_time(b, now_ms);
	booth_watch_end(b);
	booth_work_ahead(b);
}

void booth_pause(struct booth *b, bool is_paused)
{
	b->is_paused = is_paused;
}

void booth_refresh(struct booth *b)
{
	b->changes++;
}

bool booth_is_paused(const struct booth *b)
{
	return b->is_paused;
}

void booth_answer(struct booth *b, const struct client_event *event, uint64_t now_ms)
{
	b->now_ms = now_ms;
	chainlink_answer(b->link, event, now_ms);
	take_outcomes(b);
}
