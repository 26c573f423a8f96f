/*
 * ui_sim.h: simulates a voter at the full-screen kiosk, with keys, touches and a fake clock. Every
 * code is valid, and every ballot is accepted.
 *
 * Invariant: drawing and key handling are production code (voter-client/kiosk/full/controller.h).
 * Only the terminal and the election are faked.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_UI_SIM_H
#define KALPIS_TESTS_UNIT_LIB_UI_SIM_H

#include "voter-client/kiosk/full/controller.h"

enum { UI_SIM_REST_MS = 900 };     /* a voter's pause to read the screen */

struct ui_sim {
	struct manifest *m;            /* borrowed */
	struct session *s;             /* secret memory */
	struct controller *h;                /* secret memory */
	uint64_t now;                        /* milliseconds */
	bool is_live;                  /* the current card has a ballot on the chain */
	uint32_t locks, casts, tests, voids, calls;   /* how often each session_effect occurred */
};

/* Allocates the simulator's memory. Returns false on failure. */
bool ui_sim_make(struct ui_sim *p);
void ui_sim_free(struct ui_sim *p);
/* A kiosk that is ready for its first voter, on a screen of that size. */
void ui_sim_begin(struct ui_sim *p, struct manifest *m, uint16_t columns, uint16_t rows,
                  bool has_start);   /* a start screen precedes the code entry */
/* Sends an event to the session, and carries out its effects. */
void ui_sim_step(struct ui_sim *p, struct session_event ev);
/* Time passes without a key. */
void ui_sim_wait(struct ui_sim *p, uint64_t ms);
/* Waits for wait_ms, and then presses a key. */
void ui_sim_press(struct ui_sim *p, uint64_t wait_ms, enum press_kind kind, char c);
void ui_sim_type(struct ui_sim *p, const char *text);
/* Makes a valid voting code, with hyphens. */
void ui_sim_code(const struct ui_sim *p, char out[static 32]);
/* Types a code, confirms the ballot, and stops at the first contest. */
void ui_sim_enter(struct ui_sim *p);
/* Taps an item, or its minus button. */
void ui_sim_touch(struct ui_sim *p, uint16_t item, bool on_minus);
/* The item that has the focus. */
struct menu_item ui_sim_focus(const struct ui_sim *p);
/* The first item with this command; the menu's length when there is none. */
uint16_t ui_sim_find(const struct ui_sim *p, enum session_command c);

#endif
