/*
 * excerpt.h: the parts of a mail that say whether it is a bounce, and of which message.
 */
#ifndef KALPIS_BOUNCES_EXCERPT_H
#define KALPIS_BOUNCES_EXCERPT_H

#include "tally-server/hosted/election/mail/bounce.h"

#include <stddef.h>

enum { EXCERPT_HEADER_BYTES = 256, EXCERPT_REPLY_BYTES = 1024, EXCERPT_TEXT_BYTES = 16 << 10 };

/* The texts are decoded and in lower case, with one space for each run of white space. None
 * includes the returned message's text, whose words the organiser chose. */
struct excerpt {
	char from[EXCERPT_HEADER_BYTES];
	char subject[EXCERPT_HEADER_BYTES];   /* up to its first colon, which our subject may follow */
	char notice[EXCERPT_TEXT_BYTES];      /* the explanation for people */
	char fields[EXCERPT_TEXT_BYTES];      /* the delivery status (RFC 3464), or "" */
	char id[BOUNCE_ID_TEXT];              /* of the message that it returns or answers, or "" */
	char written_to[EXCERPT_HEADER_BYTES];          /* the returned message's To, or "" */
	char failed_recipients[EXCERPT_HEADER_BYTES];   /* X-Failed-Recipients, or "" */
	char reply[EXCERPT_REPLY_BYTES];      /* the remote server's, in its own case, or "" */
	bool is_resent;                       /* the returned message has a forwarder's header */
	bool has_null_sender, is_auto_replied;   /* from the headers */
	bool is_feedback;                     /* a complaint or a DMARC report (RFC 5965) */
};

/* Call it once, before the process is confined. */
void excerpt_start(void);
/* Accepts any bytes, including a message that is cut off. */
void excerpt_read(struct excerpt *out, const char *message, size_t len);

#endif
