/*
 * meeting.c: queries about how a meeting is held.
 */
#include "tally-server/hosted/election/meeting/logic/meeting.h"


#include <string.h>

bool meeting_is_practice(const struct meeting *h)
{
	return h->is_rehearsal || strncmp(h->origin, "http://", strlen("http://")) == 0;
}

bool meeting_has_server_key(const struct meeting *h)
{
	return h->is_hosted && !h->has_phone_trustees;
}

const char *meeting_host(char out[static FORMAT_BYTES], const struct meeting *h)
{
	const char *slashes = strstr(h->origin, "//"), *from = slashes == NULL ? "" : slashes + 2;

	return format_into(out, "%.*s", (int)strcspn(from, ":"), from);
}

const char *meeting_item_number(char out[static FORMAT_BYTES], const struct meeting *h,
                                const struct meeting_question *q)
{
	unsigned int nth = 0;

	for (const struct meeting_question *other = h->question; other <= q; other++)
		nth += other->amends == q->amends;
	return q->amends == 0 ? format_into(out, "%u", (unsigned int)(q - h->question) + 1) :
	                        format_into(out, "%u.%u", q->amends, nth);
}
