/*
 * notices.c: collects and prints lists of messages (notices.h).
 */
#include "common/prompt/notices.h"

#include "common/office/office.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

__attribute__((format(printf, 3, 0))) static void append(struct notices *n, enum talk_sign sign,
                                                         const char *format, va_list args)
{
	struct notice *more = realloc(n->list, (n->count + 1) * sizeof(*more));
	char *text;

	if (more != NULL)
		n->list = more;
	if (more == NULL || vasprintf(&text, format, args) < 0)
		n->is_incomplete = true;
	else
		more[n->count++] = (struct notice){ sign, text };
}

void notices_add(struct notices *n, enum talk_sign sign, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	append(n, sign, talk_word(format), args);
	va_end(args);
}

void notices_warn(struct notices *n, enum talk_sign sign, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	append(n, sign, talk_word(format), args);
	va_end(args);
	n->warnings++;
}

void notices_append(struct notices *n, const struct notices *more)
{
	for (size_t i = 0; i < more->count; i++)
		notices_add(n, more->list[i].sign, "%s", more->list[i].text);
}

static struct notices *receiver;

static void receive(enum talk_sign sign, const char *text)
{
	notices_add(receiver, sign, "%s", text);
}

void notices_fault(struct notices *n, const struct fault *fault)
{
	receiver = n;
	talk_fault_to(receive, fault);
	receiver = NULL;
}

/* An attacker who forks the chain could make a shortened hash collide. */
void notices_digits(struct notices *n, const uint8_t hash[static 32])
{
	enum { LINE = 39 }; /* the length of 32 digits with their separators */
	char digits[OFFICE_FINGERPRINT_TEXT];

	office_fingerprint_format(digits, hash);
	notices_add(n, TALK_LIST, "    %.*s", LINE, digits);
	notices_add(n, TALK_LIST, "    %s", digits + LINE + 1);
}

void notices_print(const struct notices *n)
{
	for (size_t i = 0; i < n->count; i++)
		talk_say(n->list[i].sign, "%s", n->list[i].text);
}

void notices_flush(struct notices *n)
{
	notices_print(n);
	notices_free(n);
}

bool notices_have_stop(const struct notices *n)
{
	for (size_t i = 0; i < n->count; i++)
		if (n->list[i].sign == TALK_STOP)
			return true;
	return false;
}

void notices_free(struct notices *n)
{
	for (size_t i = 0; i < n->count; i++)
		free(n->list[i].text);
	free(n->list);
	*n = (struct notices){ .count = 0 };
}
