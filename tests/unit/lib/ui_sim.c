/*
 * ui_sim.c: simulates a voter's input, and carries out the session's effects (ui_sim.h).
 */
#include "tests/unit/lib/ui_sim.h"

#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

enum { TICK_MS = 50 };

bool ui_sim_make(struct ui_sim *p)
{
	*p = (struct ui_sim){ .now = 1000 };
	p->s = mem_secret_alloc(sizeof(*p->s));
	p->h = mem_secret_alloc(sizeof(*p->h));
	return p->s != NULL && p->h != NULL;
}

void ui_sim_free(struct ui_sim *p)
{
	mem_secret_free(p->s);
	mem_secret_free(p->h);
}

/* --- the fake election ------------------------------------------------------------------------ */

static struct session_event answer(struct ui_sim *p, unsigned int effects)
{
	static const uint8_t tracker[32] = { 31, 41, 59, 26, 53, 58, 97, 93, 23, 84 };
	static struct session_found found;
	static uint32_t values[LIMIT_BALLOT_CIPHERTEXTS];

	found = (struct session_found){ .fingerprint = 12345,
	                                .live_tracker = p->is_live ? tracker : NULL };
	if ((effects & EFFECT_LOOKUP) != 0)
		return (struct session_event){ .kind = EV_FOUND, .found = &found };
	if ((effects & EFFECT_OLD) != 0)   /* a revote: check the earlier slip's secret */
		return (struct session_event){ .kind = EV_OLD_GOOD };
	if ((effects & EFFECT_LOCK) != 0)
		return (struct session_event){ .kind = EV_LOCKED, .tracker = tracker };
	if ((effects & EFFECT_TEST) != 0)
		return (struct session_event){ .kind = EV_OPENED, .values = values, .number = 5,
		                               .values_len = session_selections(p->s, values) };
	p->is_live = true;
	return (struct session_event){ .kind = EV_CAST };
}

void ui_sim_step(struct ui_sim *p, struct session_event ev)
{
	const unsigned int asks = EFFECT_LOOKUP | EFFECT_OLD | EFFECT_LOCK | EFFECT_CAST | EFFECT_TEST;
	unsigned int effects;

	for (;;) {
		ev.now_ms = p->now;
		effects = session_step(p->s, &ev);
		p->locks += (effects & EFFECT_LOCK) != 0;
		p->casts += (effects & EFFECT_CAST) != 0;
		p->tests += (effects & EFFECT_TEST) != 0;
		p->voids += (effects & EFFECT_VOID) != 0;
		p->calls += (effects & EFFECT_CALL) != 0;
		if ((effects & EFFECT_FORGET) != 0)
			controller_forget(p->h);
		if ((effects & asks) == 0)
			break;
		ev = answer(p, effects);
	}
	(void)controller_show(p->h, p->s, p->now);
}

void ui_sim_begin(struct ui_sim *p, struct manifest *m, uint16_t columns, uint16_t rows,
                  bool has_start)
{
	const struct session_config c = {
		.manifest = m, .kiosk = 3, .idle_ms = SESSION_IDLE_MS, .warn_ms = SESSION_WARN_MS,
		.patience_ms = SESSION_PATIENCE_MS, .end_ms = SESSION_END_MS, .has_start = has_start,
		.can = { .sizes = true, .colours = true, .voice = true, .order = true,
		         .confirms_test = true },
		.first = { .size = SIZE_MIDDLE, .speed = 3, .volume = 3 },
	};

	p->m = m;
	p->is_live = false;
	p->locks = p->casts = p->tests = p->voids = p->calls = 0;
	controller_init(p->h);
	p->h->columns = columns;
	p->h->rows = rows;
	session_init(p->s, &c);
	p->s->now_ms = p->now;
	ui_sim_step(p, (struct session_event){ .kind = EV_SERVICE, .number = SERVICE_READY });
}

/* --- keys ------------------------------------------------------------------------------------ */

static void take(struct ui_sim *p, enum controller_result result, const struct session_event *ev)
{
	struct session_event next;

	while (result != CONTROLLER_NOTHING) {
		if (result == CONTROLLER_EVENT)
			ui_sim_step(p, *ev);
		result = controller_wait(p->h, p->s, p->now, &next);
		ev = &next;
	}
}

void ui_sim_wait(struct ui_sim *p, uint64_t ms)
{
	uint64_t until = p->now + ms;
	struct session_event ev;

	while (p->now < until) {
		enum session_at at = p->s->at;
		enum session_over over = p->s->over;

		p->now = p->now + TICK_MS < until ? p->now + TICK_MS : until;
		pace_quiet(&p->h->pace, p->now);
		ev = (struct session_event){ .kind = EV_TICK, .now_ms = p->now };
		if ((session_step(p->s, &ev) & EFFECT_VOID) != 0)
			p->voids++;
		if (p->s->at != at || p->s->over != over)
			(void)controller_show(p->h, p->s, p->now);
		take(p, controller_wait(p->h, p->s, p->now, &ev), &ev);
	}
}

static void send_press(struct ui_sim *p, const struct press *key)
{
	struct session_event ev;

	if (!session_is_waiting(p->s))
		take(p, controller_press(p->h, p->s, key, p->now, &ev), &ev);
}

void ui_sim_press(struct ui_sim *p, uint64_t wait_ms, enum press_kind kind, char c)
{
	ui_sim_wait(p, wait_ms);
	send_press(p, &(struct press){ .kind = kind, .c = c });
}

void ui_sim_type(struct ui_sim *p, const char *text)
{
	for (; *text != '\0'; text++)
		ui_sim_press(p, 1, PRESS_CHAR, *text);
}

void ui_sim_code(const struct ui_sim *p, char out[static 32])
{
	struct credential_code code;

	if (manifest_is_belenios(p->m)) {
		belenios_code_generate(out);
		return;
	}
	credential_code_generate(&code);
	credential_code_format(out, &code);
}

void ui_sim_enter(struct ui_sim *p)
{
	char text[32];

	if (p->s->at == AT_START)
		ui_sim_step(p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_START });
	ui_sim_code(p, text);
	ui_sim_type(p, text);
	ui_sim_press(p, 1, PRESS_ENTER, 0);
	ui_sim_press(p, UI_SIM_REST_MS, PRESS_ENTER, 0);
	ui_sim_wait(p, PACE_HELD_MS);   /* lets a deferred key press take effect */
	/* A long introduction has several pages. */
	for (unsigned int page = 0; p->s->at == AT_BALLOT && page < 100; page++)
		ui_sim_press(p, 1000, PRESS_ENTER, 0);
	if (p->s->at != AT_CONTEST)
		abort();
}

/* on_minus: on the option's minus button */
static const struct draw_target *target_of(const struct ui_sim *p, uint16_t item, bool on_minus)
{
	for (uint16_t i = 0; i < p->h->at.targets_len; i++)
		if (p->h->at.target[i].item == item && p->h->at.target[i].on_minus == on_minus)
			return &p->h->at.target[i];
	return NULL;
}

void ui_sim_touch(struct ui_sim *p, uint16_t item, bool on_minus)
{
	const struct draw_target *t = target_of(p, item, on_minus);
	struct press key = { .kind = PRESS_TOUCH };

	if (t == NULL)
		return;
	key.row = t->row;
	key.column = (uint16_t)(t->column + 1);
	ui_sim_wait(p, UI_SIM_REST_MS);
	send_press(p, &key);
	ui_sim_wait(p, TICK_MS);
	key.kind = PRESS_RELEASE;
	send_press(p, &key);
}

/* --- queries ---------------------------------------------------------------------------------- */

struct menu_item ui_sim_focus(const struct ui_sim *p)
{
	struct menu m;

	session_menu(p->s, &m);
	return m.len == 0 ? (struct menu_item){ .kind = MENU_ASK } : m.item[session_focus(p->s)];
}

uint16_t ui_sim_find(const struct ui_sim *p, enum session_command c)
{
	struct menu m;
	uint16_t i = 0;

	session_menu(p->s, &m);
	while (i < m.len && m.item[i].command != c)
		i++;
	return i;
}
