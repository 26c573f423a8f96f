/*
 * ui_case.h: the simulated kiosk of a test program (ui_sim.h), and short names for what its voter
 * does.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_UI_CASE_H
#define KALPIS_TESTS_UNIT_LIB_UI_CASE_H

#include "tests/unit/lib/test.h"
#include "tests/unit/lib/ui_sim.h"
#include "voter-client/kiosk/plain/plain.h"

#include <string.h>

enum { SECOND_MS = 1000 };

static struct ui_sim p;

static inline void go(enum session_command c)
{
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = c });
}

static inline void press(enum press_kind kind)
{
	ui_sim_press(&p, SECOND_MS, kind, 0);
	ui_sim_wait(&p, PACE_HELD_MS);   /* lets a deferred key press take effect */
}

static inline void type(const char *line)
{
	static uint32_t values[LIMIT_CHOICES + 1];
	struct session_event ev;

	assert_int_equal(plain_parse(&ev, values, p.s, false, line, strlen(line)), PLAIN_EVENT);
	ui_sim_step(&p, ev);
}

#endif
