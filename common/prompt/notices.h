/*
 * notices.h: a list of translated messages.  Code that decides what to say fills one in, and the
 * terminal, the full screen or a JSON writer shows it.
 */
#ifndef KALPIS_PROMPT_NOTICES_H
#define KALPIS_PROMPT_NOTICES_H

#include "common/desk/talk.h"

struct notice {
	enum talk_sign sign;
	char *text; /* owned */
};

/* All zeros is an empty list. */
struct notices {
	struct notice *list; /* owned */
	size_t count;
	unsigned int warnings; /* how many were added by notices_warn */
	bool is_incomplete;    /* memory ran out, so a message is missing */
};

/* Translates the format, and appends the message. */
__attribute__((format(printf, 3, 4))) void notices_add(struct notices *n, enum talk_sign sign,
                                                       const char *format, ...);
/* The same for a message that a person must read before anything is signed. */
__attribute__((format(printf, 3, 4))) void notices_warn(struct notices *n, enum talk_sign sign,
                                                        const char *format, ...);
/* Appends copies. */
void notices_append(struct notices *n, const struct notices *more);
/* Appends an error with its reason and remedy. */
void notices_fault(struct notices *n, const struct fault *fault);
/* Appends all 64 hexadecimal digits of a fingerprint or digest, in two lines. */
void notices_digits(struct notices *n, const uint8_t hash[static 32]);

void notices_print(const struct notices *n);
/* Prints the list, and frees it. */
void notices_flush(struct notices *n);
bool notices_have_stop(const struct notices *n);
/* Leaves an empty list. */
void notices_free(struct notices *n);

#endif
