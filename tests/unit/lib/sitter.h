/*
 * sitter.h: simulates a voter at the full-screen kiosk, with keys, touches and a fake clock. Every
 * code is valid, and every ballot is accepted.
 *
 * Invariant: drawing and key handling are production code (voter-client/kiosk/full/controller.h).
 * Only the terminal and the election are faked.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_SITTER_H
#define KALPIS_TESTS_UNIT_LIB_SITTER_H

#include "voter-client/kiosk/full/controller.h"

enum { SITTER_REST_MS = 900 };     /* a voter's pause to read the screen */

struct sitter {
	struct manifest *m;            /* borrowed */
	struct session *s;             /* secret memory */
	struct controller *h;                /* secret memory */
	uint64_t now;
	bool is_live;                  /* the current card has a ballot on the chain */
	uint32_t locks, casts, tests, voids, calls;
};

/* Allocates the simulator's memory. Returns false on failure. */
bool sitter_make(struct sitter *p);
void sitter_free(struct sitter *p);
/* A kiosk that is ready for its first voter, on a screen of that size. */
void sitter_begin(struct sitter *p, struct manifest *m, uint16_t columns, uint16_t rows,
                  bool has_start);
/* Sends an event to the session, and carries out its effects. */
void sitter_step(struct sitter *p, struct session_event ev);
/* Time passes without a key. */
void sitter_wait(struct sitter *p, uint64_t ms);
/* Waits for wait_ms, and then presses a key. */
void sitter_press(struct sitter *p, uint64_t wait_ms, enum press_kind kind, char c);
void sitter_type(struct sitter *p, const char *text);
/* Makes a valid voting code, with hyphens. */
void sitter_code(const struct sitter *p, char out[static 32]);
/* Types a code, confirms the ballot, and stops at the first contest. */
void sitter_enter(struct sitter *p);
/* Taps an item, or its minus button. */
void sitter_touch(struct sitter *p, uint16_t item, bool on_minus);
/* The item that has the focus. */
struct menu_item sitter_focus(const struct sitter *p);
/* The first item with this command; the menu's length when there is none. */
uint16_t sitter_find(const struct sitter *p, enum session_command c);

#endif
