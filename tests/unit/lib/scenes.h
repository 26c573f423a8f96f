/*
 * scenes.h: named scenes, each of which drives a fresh kiosk session to one screen.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_SCENES_H
#define KALPIS_TESTS_UNIT_LIB_SCENES_H

#include "voter-client/kiosk/session/session.h"

struct scene {
	const char *name;
	void (*play)(void);
};

extern const struct scene SCENES[];
extern const size_t SCENES_LEN;

/* Whether the kiosk of later scenes has no printer. */
extern bool scenes_print_nothing;

/* Creates the election and the session for the scenes. Returns -1 on failure. */
int scenes_setup(struct manifest **manifest, struct session **session);
void scenes_free(void);
/* Plays a scene. Fails the test if the name is unknown. */
void scenes_play(const char *name);
/* Sends one more event to the current scene. */
void scenes_send(enum session_event_kind kind, uint32_t number);

#endif
