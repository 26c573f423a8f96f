/*
 * fault.c: three texts of bounded length, each translated and without what a terminal would obey.
 *
 * Invariant: every text passes through put, which cuts and cleans it.
 */
#include "common/base/fault.h"

#include "common/base/fault_cause.h"
#include "common/text/text.h"

#include <errno.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

static const char FREE_SPACE[] = FAULT_TEXT(
	"Free some space, but delete none of the election's files. Then try again.");

static const struct cause {
	int error;
	const char *why, *next;
} CAUSES[] = {
	{ ENOSPC, FAULT_TEXT("The disk is full."), FREE_SPACE },
	{ EDQUOT, FAULT_TEXT("This user's share of the disk is full."), FREE_SPACE },
	{ EROFS, FAULT_TEXT("The disk is read-only."),
	  FAULT_TEXT("Turn off its write protection, or use another disk. A disk that became "
	             "read-only by itself may be failing.") },
	{ EIO, FAULT_TEXT("The device reported an error."),
	  FAULT_TEXT("If it is a USB drive, plug it in again. Otherwise the disk may be failing: copy "
	             "your files to another one.") },
	{ EFBIG, FAULT_TEXT("The file is too large for this disk."),
	  FAULT_TEXT("Use another disk. One that is formatted as FAT32 allows only 4 GB in a file.") },
	{ EMFILE, FAULT_TEXT("The program has reached its limit of open files."),
	  FAULT_TEXT("Raise the limit with ulimit -n, or with LimitNOFILE for a service.") },
	{ ENFILE, FAULT_TEXT("The computer has reached its limit of open files."),
	  FAULT_TEXT("Close other programs, and try again.") },
};
enum { CAUSE_COUNT = sizeof(CAUSES) / sizeof(CAUSES[0]) };

static const char *(*speak)(const char *text);

void fault_speak(const char *(*look_up)(const char *text))
{
	speak = look_up;
}

const char *fault_word(const char *text)
{
	const int error = errno;
	const char *said = speak == NULL ? text : speak(text);

	errno = error;
	return said;
}

static const struct cause *find_cause(enum status st)
{
	for (size_t i = 0; st == ST_IO && i < CAUSE_COUNT; i++)
		if (CAUSES[i].error == errno)
			return &CAUSES[i];
	return NULL;
}

/* Returns the cause with which fault->why begins, as it is said now, or NULL. */
static const char *stated_cause(const struct fault *fault)
{
	for (size_t i = 0; fault->st == ST_IO && i < CAUSE_COUNT; i++) {
		const char *why = fault_word(CAUSES[i].why);

		if (strncmp(fault->why, why, strlen(why)) == 0)
			return why;
	}
	return NULL;
}

const char *fault_reason(enum status st)
{
	const struct cause *cause = find_cause(st);

	return fault_word(cause != NULL ? cause->why : status_text(st));
}

const char *fault_remedy(enum status st)
{
	const struct cause *cause = find_cause(st);

	if (st == ST_NO_MEMORY)
		return fault_word("Close other programs, or use a computer with more memory.");
	return cause != NULL ? fault_word(cause->next) : NULL;
}

__attribute__((format(printf, 2, 0)))
static void put(char out[static FAULT_TEXT_BYTES], const char *format, va_list args)
{
	static const char dots[] = "...";
	int len = vsnprintf(out, FAULT_TEXT_BYTES, fault_word(format), args);

	if (len < 0)
		out[0] = '\0';
	if (len >= FAULT_TEXT_BYTES)
		memcpy(out + FAULT_TEXT_BYTES - sizeof(dots), dots, sizeof(dots));
	text_mask(out);
}

/* How much of it to say: without a reason at its end that the next line gives anyway. */
static int len_without(const char *what, const char *why)
{
	static const char blank[] = "\xc2\xa0"; /* French has one before the colon */
	size_t len = strlen(what), tail = strlen(why) + strlen(": ");

	if (len <= tail || strcmp(what + len - strlen(why), why) != 0 ||
	    strncmp(what + len - tail, ": ", strlen(": ")) != 0)
		return (int)len;
	len -= tail;
	if (len > strlen(blank) && strncmp(what + len - strlen(blank), blank, strlen(blank)) == 0)
		len -= strlen(blank);
	return (int)len;
}

enum status fault_set(struct fault *fault, enum status st, const char *format, ...)
{
	const struct cause *cause = find_cause(st);
	va_list args;

	if (fault == NULL)
		return st;
	fault->st = st;
	fault->why[0] = '\0';
	fault->next[0] = '\0';
	va_start(args, format);
	put(fault->what, format, args);
	va_end(args);
	if (cause != NULL) {
		(void)snprintf(fault->why, sizeof(fault->why), "%s", fault_word(cause->why));
		(void)snprintf(fault->next, sizeof(fault->next), "%s", fault_word(cause->next));
		fault->what[len_without(fault->what, fault->why)] = '\0';
		fault->what[len_without(fault->what, status_text(st))] = '\0';
	}
	return st;
}

void fault_why(struct fault *fault, const char *format, ...)
{
	char why[FAULT_TEXT_BYTES];
	const char *cause;
	va_list args;

	if (fault == NULL)
		return;
	va_start(args, format);
	put(why, format, args);
	va_end(args);
	if ((cause = stated_cause(fault)) == NULL || strstr(why, cause) != NULL)
		memcpy(fault->why, why, strlen(why) + 1);
	else
		(void)snprintf(fault->why, sizeof(fault->why), "%s %.*s", cause,
		               (int)text_fit(why, strlen(why), sizeof(why) - strlen(cause) - 2), why);
}

void fault_next(struct fault *fault, const char *format, ...)
{
	va_list args;

	if (fault == NULL || stated_cause(fault) != NULL)
		return;
	va_start(args, format);
	put(fault->next, format, args);
	va_end(args);
}

void fault_format(char *out, size_t out_size, const char *program, const struct fault *fault)
{
	const char *why = fault->why[0] != '\0' ? fault->why : fault_word(status_text(fault->st));
	bool has_next = fault->next[0] != '\0';

	snprintf(out, out_size, "%s: %.*s\n%s%s\n%s%s%s", program,
	         len_without(fault->what, why), fault->what, fault_word("  why:  "), why,
	         has_next ? fault_word("  next: ") : "", fault->next, has_next ? "\n" : "");
}
