/*
 * remote_booth.c: answers each effect of the session with an event.
 */
#include "voter-client/kiosk/remote/remote_booth.h"

#include "common/base/clock.h"
#include "common/define/online_finish.h"
#include "common/rules/option_order.h"
#include "crypto/mem.h"

#include <string.h>
#include <termios.h>

static struct session_event event_of(enum session_event_kind kind, uint32_t number)
{
	return (struct session_event){ .kind = kind, .number = number };
}

/* --- effects ---------------------------------------------------------------------------------- */

static struct session_event found(struct remote_booth *b)
{
	const struct manifest *m = b->polls->m;
	const struct open_state *opened = b->polls->opened;
	const struct manifest_style *style = &m->styles[b->member.style];
	const uint8_t *key = b->member.credential.key_bytes;

	b->remote.voters = opened->voters;
	b->notices_seen = open_state_notices(opened, 0, b->notices);
	b->found.style = b->member.style;
	b->found.weight = b->member.weight;
	b->found.notices = b->notices;
	b->found.fingerprint = credential_fingerprint(m->election_id, key, group_element_len(m->suite));
	for (uint16_t i = 0; i < style->contests_len; i++) {
		const uint16_t contest = style->contests[i].contest;
		const uint16_t named = manifest_named(&m->contests[contest]);
		uint16_t order[LIMIT_OPTIONS];

		option_order(order, m, opened->block, key, contest, named);
		session_found_order(&b->found, i, order, named);
	}
	return (struct session_event){ .kind = EV_FOUND, .found = &b->found };
}

/* The event that tells the session the member's state. */
static struct session_event report(struct remote_booth *b)
{
	struct session_event ev = { .kind = EV_OUTCOME, .tracker = b->member.tracker };

	b->shown = b->member.state;
	switch (b->member.state) {
	case MEMBER_NO_ANSWER:
		return event_of(EV_OUTCOME, OUTCOME_NO_ANSWER);
	case MEMBER_UNKNOWN:
		return event_of(EV_UNKNOWN, 0);
	case MEMBER_ON_PAPER:
		return event_of(EV_OUTCOME, OUTCOME_ON_PAPER);
	case MEMBER_UNUSED:
		return b->polls->service == SERVICE_CLOSED ? event_of(EV_OUTCOME, OUTCOME_CLOSED) :
		                                             found(b);
	case MEMBER_VOTED:
		return event_of(EV_CAST, 0);
	case MEMBER_PENDING:
		ev.number = OUTCOME_PENDING;
		break;
	case MEMBER_SENT:
		ev.number = OUTCOME_UNCONFIRMED;
		break;
	case MEMBER_REFUSED:
		ev.number = OUTCOME_REFUSED;
		break;
	case MEMBER_USED:
		ev.number = b->member.ballot == NULL ? OUTCOME_USED : OUTCOME_OVERTAKEN;
		break;
	}
	return ev;
}

static struct session_event look_up(struct remote_booth *b)
{
	const enum status st = polls_verify(b->polls);

	if (st != ST_OK)
		return event_of(EV_OUTCOME, st == ST_TIMEOUT ? OUTCOME_NO_ANSWER : OUTCOME_FALSE_DATA);
	member_look_up(&b->member, b->polls, &b->session.code);
	return report(b);
}

/* Finds the next contest with a notice that came after the lookup. A slow gateway does not hold
 * back the vote. */
static bool find_news(struct remote_booth *b, uint16_t *place)
{
	const struct manifest_style *style = &b->polls->m->styles[b->member.style];
	size_t count = b->session.notices_len;

	if (polls_update(b->polls) == ST_OK)
		count = open_state_notices(b->polls->opened, 0, b->notices);
	while (b->notices_seen < count) {
		const uint16_t contest = b->notices[b->notices_seen++].contest;

		for (*place = 0; *place < style->contests_len; ++*place)
			if (style->contests[*place].contest == contest)
				return true;
	}
	return false;
}

static struct session_event lock(struct remote_booth *b)
{
	struct member *v = &b->member;
	uint16_t place;

	if (find_news(b, &place))
		return event_of(EV_NEWS, place);
	if (member_lock(v, session_selections(&b->session, v->selections)) != ST_OK)
		return event_of(EV_FAILED, 0);
	return (struct session_event){ .kind = EV_LOCKED, .tracker = v->ballot->tracker };
}

static struct session_event cast(struct remote_booth *b)
{
	const enum status st = member_cast(&b->member);

	b->shown = b->member.state;
	return event_of(st == ST_OK ? EV_SIGNED : EV_FAILED, 0);
}

static struct session_event offer_check(struct remote_booth *b)
{
	if (!member_offer_check(&b->member, b->check_code))
		return event_of(EV_OUTCOME, OUTCOME_NO_CHECK_CODE);
	return (struct session_event){ .kind = EV_OUTCOME, .number = OUTCOME_CHECK_CODE,
	                               .text = b->check_code };
}

static struct session_event check(struct remote_booth *b)
{
	struct member *v = &b->member;
	const enum status st = member_check(v, &b->session.code);

	if (st != ST_OK)
		return event_of(EV_OUTCOME, st == ST_TIMEOUT ? OUTCOME_NO_ANSWER : OUTCOME_CHECK_FAILED);
	return (struct session_event){ .kind = EV_CHECKED, .number = v->style, .values = v->selections,
	                               .values_len = b->polls->m->styles[v->style].ciphertexts_len };
}

/* Returns false if the effects need no answer. */
static bool carry_out(struct remote_booth *b, struct session_event *answer, unsigned int effects)
{
	static const struct {
		enum session_effect effect;
		struct session_event (*run)(struct remote_booth *b);
	} EFFECTS[] = {
		{ EFFECT_LOOKUP, look_up }, { EFFECT_LOCK, lock }, { EFFECT_CAST, cast },
		{ EFFECT_TEST, offer_check }, { EFFECT_OLD, check },
	};

	for (size_t i = 0; i < sizeof(EFFECTS) / sizeof(EFFECTS[0]); i++)
		if ((effects & EFFECTS[i].effect) != 0) {
			*answer = EFFECTS[i].run(b);
			return true;
		}
	return false;
}

/* --- steps ------------------------------------------------------------------------------------ */

static bool is_before_lookup(const struct session *s)
{
	return s->at == AT_OUT || s->at == AT_START || s->at == AT_CREDENTIAL;
}

/* Does the event give this command, by its key, its word or its button? */
static bool chooses(const struct session *s, const struct session_event *ev,
                    enum session_command command)
{
	struct menu m;

	if (ev->kind != EV_SELECT)
		return ev->kind == EV_COMMAND && ev->number == command;
	session_menu(s, &m);
	return m.len > 0 && m.item[session_focus(s)].command == command;
}

static void forget_member(struct remote_booth *b)
{
	member_forget(&b->member);
	b->shown = b->member.state;
	mem_wipe(&b->found, sizeof(b->found));
	mem_wipe(b->check_code, sizeof(b->check_code));
}

static unsigned int step(struct remote_booth *b, struct session_event ev)
{
	struct session *s = &b->session;
	const bool had_member = !is_before_lookup(s);
	const bool was_out = s->at == AT_OUT && s->service != SERVICE_STARTING;
	const bool stays = b->remote.is_station || ev.kind == EV_UNKNOWN ||
	                   chooses(s, &ev, CMD_VOTE_NOW);
	unsigned int effects;

	ev.now_ms = clock_mono_ms();
	effects = session_step(s, &ev);
	if (had_member && is_before_lookup(s)) {
		b->is_done = !stays;
		if (stays)
			forget_member(b);
		effects |= EFFECT_FORGET;
	}
	/* In line mode, the terminal has kept any code that a member typed before giving up. */
	if (was_out && s->at != AT_OUT) {
		(void)tcflush(b->face->fd, TCIFLUSH);   /* a script's input is not a terminal */
		effects |= EFFECT_FORGET;
	}
	if (s->notices != NULL) {   /* both the notices and the voter's language may have changed */
		s->notices_len = open_state_notices(b->polls->opened, s->set.language, b->notices);
		s->may_miss_notices = b->polls->opened->notices_count > LIMIT_NOTICES;
	}
	if ((effects & EFFECT_FORGET) != 0)
		b->face->forget(b->face->ctx);
	return effects;
}

/* Enters the link's code wherever the session asks for one, until that code has been refused. */
static unsigned int enter_code(struct remote_booth *b)
{
	if (b->session.at != AT_CREDENTIAL || b->is_done || b->code[0] == '\0')
		return 0;
	return step(b, (struct session_event){ .kind = EV_LINE, .text = b->code,
	                                       .text_len = strlen(b->code) });
}

/* What time or the gateways' status can change on the screen. */
struct appearance {
	uint64_t since_ms, at, over, notice, minutes_left, service;
};

static struct appearance appearance_of(const struct session *s)
{
	return (struct appearance){ s->since_ms, s->at, s->over, s->notice, s->minutes_left,
	                            s->service };
}

static void handle(struct remote_booth *b, struct session_event ev)
{
	unsigned int effects;

	do {
		const struct appearance before = appearance_of(&b->session);
		struct appearance after;

		effects = step(b, ev);
		if (b->session.notice == NOTICE_NONE)
			effects |= enter_code(b);
		if (b->session.at == AT_CREDENTIAL)
			mem_wipe(b->code, sizeof(b->code));
		after = appearance_of(&b->session);
		if (!b->is_done && (ev.kind != EV_TICK || memcmp(&before, &after, sizeof(after)) != 0))
			b->face->show(b->face->ctx, &b->session);
	} while (carry_out(b, &ev, effects));
}

/* On the voter's own computer, a code can still be looked up after voting has closed. */
static void report_status(struct remote_booth *b)
{
	const struct polls *p = b->polls;
	const uint32_t end = p->closes == 0 ? 0 : p->closes + online_finish_minutes(p->m);
	const bool is_finishing = p->closes <= p->now && p->now < end;
	const bool is_over = (p->service == SERVICE_CLOSED && !is_finishing) ||
	                     p->service == SERVICE_CANCELLED;
	const struct session_event left = {
		.kind = EV_LEFT, .value = is_over, .closes = p->closes,
		.number = end > p->now ? end - p->now : SESSION_NO_END,
	};

	(void)step(b, left);   /* it has no effect that needs an answer */
	handle(b, event_of(EV_SERVICE, b->remote.is_station ? p->service : SERVICE_READY));
}

void remote_booth_start(struct remote_booth *b, const struct session_settings *first)
{
	const bool is_station = b->remote.is_station, is_full_screen = b->face->keys != NULL;
	const uint32_t idle_ms = is_station ? SESSION_IDLE_MS : UINT32_MAX;

	session_init(&b->session, &(struct session_config){
		.manifest = b->polls->m, .first = *first, .can = b->face->can, .remote = &b->remote,
		.prints_nothing = true, .may_leave = !is_station,
		.has_start = is_full_screen && (is_station || b->polls->m->languages_len > 1),
		.idle_ms = idle_ms, .call_ms = idle_ms, .warn_ms = SESSION_WARN_MS,
		.patience_ms = SESSION_PATIENCE_MS, .end_ms = is_station ? SESSION_END_MS : UINT32_MAX,
	});
	report_status(b);
}

void remote_booth_event(struct remote_booth *b, const struct session_event *event)
{
	const struct session *s = &b->session;

	if (s->c.may_leave && is_before_lookup(s) && s->typed_len == 0 && chooses(s, event, CMD_STOP))
		b->is_done = true;
	else
		handle(b, *event);
}

void remote_booth_tick(struct remote_booth *b)
{
	member_step(&b->member);
	if (b->member.state != b->shown)
		handle(b, report(b));
	if (polls_step(b->polls))
		report_status(b);
	handle(b, event_of(EV_TICK, 0));
}
