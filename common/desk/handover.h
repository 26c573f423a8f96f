/*
 * handover.h: lets `kalpis join` run a role's guided workflow.  The "USB drive" is then a folder
 * that it fills from the network, so the program need not ask who the user is, or say who gets the
 * drive next.
 *
 * Invariant: the caller can say which dialogue to begin, but cannot consent to anything.
 */
#ifndef KALPIS_DESK_HANDOVER_H
#define KALPIS_DESK_HANDOVER_H

#include "common/desk/people.h"

enum handover_task {
	HANDOVER_NONE = 0,
	HANDOVER_STEP = 's',         /* the step that is due */
	HANDOVER_MORE = 'm',         /* whatever else the user can do now */
	HANDOVER_UNATTENDED = 'u'    /* only what the user has already agreed to; ask nothing */
};

/* A trustee's program can stay between steps.  It writes a byte to this descriptor when it has
 * finished with the folder, and reads its next task from it. */
enum { HANDOVER_FD = 3 };

/* A file in the folder, with the keys of the trustees' computers. */
#define HANDOVER_KEYS "computers"

/* A file in the program's home folder, with the keys of this computer.  It is saved with the spare
 * key, and the election's workflow id replaces its first bytes. */
#define HANDOVER_COMPUTER "computer"

enum { HANDOVER_NAME_BYTES = 80 };

/* Names the file in the election's home folder that keeps HANDOVER_KEYS as they were compared. */
void handover_compared(char out[static HANDOVER_NAME_BYTES], const uint8_t election_id[static 32]);
/* The code that trustees compare before they sign.  It covers the manifest and those keys. */
void handover_code(uint8_t out[static 32], const uint8_t election_id[static 32], const void *keys,
                   size_t len);

/* For the caller: describes the task to the program that is started next. */
void handover_set(enum desk_role role, unsigned int number, enum handover_task task);

/* Was this program started by `kalpis join`? */
bool handover_is_on(void);
enum handover_task handover_first_task(void);
/* The user, or NULL if the list has no such person. */
const struct person *handover_person(const struct people *people);
/* Hands the folder back and waits for the next task.  Returns HANDOVER_NONE at until_ms (by
 * clock_mono_ms), or when the caller has gone. */
enum handover_task handover_wait(uint64_t until_ms);

#endif
