/*
 * handover.c: passes the task in an environment variable, as "TASK ROLE NUMBER" (handover.h).
 */
#include "common/desk/handover.h"

#include "common/base/clock.h"
#include "common/text/hex.h"
#include "crypto/hash.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char VARIABLE[] = "KALPIS_HANDOVER";

enum { TEXT_BYTES = 32, TICK_MS = 5000 };

static void describe(char out[static TEXT_BYTES], char task, enum desk_role role,
                     unsigned int number)
{
	(void)snprintf(out, TEXT_BYTES, "%c %s %u", task, people_role_name(role), number);
}

static enum handover_task task_of(char letter)
{
	return letter == HANDOVER_STEP || letter == HANDOVER_MORE || letter == HANDOVER_UNATTENDED ?
	       (enum handover_task)letter : HANDOVER_NONE;
}

void handover_compared(char out[static HANDOVER_NAME_BYTES], const uint8_t election_id[static 32])
{
	hex_encode(out + snprintf(out, HANDOVER_NAME_BYTES, "compared-"), election_id, 32);
}

void handover_code(uint8_t out[static 32], const uint8_t election_id[static 32], const void *keys,
                   size_t len)
{
	struct hash h;

	hash256_purpose(&h, "join-code");
	hash_field(&h, election_id, 32);
	hash_field(&h, keys, len);
	hash256_final(&h, out);
}

void handover_set(enum desk_role role, unsigned int number, enum handover_task task)
{
	char text[TEXT_BYTES];

	describe(text, (char)task, role, number);
	(void)setenv(VARIABLE, text, 1);   /* on failure, the program asks as it does with a drive */
}

enum handover_task handover_first_task(void)
{
	const char *given = getenv(VARIABLE);

	return given == NULL ? HANDOVER_NONE : task_of(given[0]);
}

bool handover_is_on(void)
{
	return handover_first_task() != HANDOVER_NONE;
}

const struct person *handover_person(const struct people *people)
{
	const char *given = getenv(VARIABLE);
	char text[TEXT_BYTES];

	for (size_t i = 0; given != NULL && i < people->count; i++) {
		describe(text, given[0], people->list[i].role, people->list[i].number);
		if (strcmp(text, given) == 0)
			return &people->list[i];
	}
	return NULL;
}

/* poll's timeout stands still while a laptop sleeps, but clock_mono_ms does not. */
enum handover_task handover_wait(uint64_t until_ms)
{
	struct pollfd caller = { .fd = HANDOVER_FD, .events = POLLIN };
	char letter = 0;

	(void)fflush(stdout);
	if (write(HANDOVER_FD, &letter, 1) != 1)
		return HANDOVER_NONE;
	while (clock_mono_ms() < until_ms && poll(&caller, 1, TICK_MS) <= 0)
		continue;
	return clock_mono_ms() < until_ms && read(HANDOVER_FD, &letter, 1) == 1 ? task_of(letter) :
	       HANDOVER_NONE;
}
