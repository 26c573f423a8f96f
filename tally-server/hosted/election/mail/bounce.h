/*
 * bounce.h: what a returned mail says, and the ids by which it names one of our messages
 * (docs/spec/server.md §8).
 *
 * An id carries its facts and a MAC, so sending stores nothing, and ids outlast a restore. Each
 * election has its own key, which the supervisor derives from the server's.
 */
#ifndef KALPIS_HOST_MAIL_BOUNCE_H
#define KALPIS_HOST_MAIL_BOUNCE_H

#include <stdbool.h>
#include <stdint.h>

#define BOUNCE_ID_PREFIX "kalpis."

enum {
	BOUNCE_ID_DIGITS = 72, BOUNCE_ID_TEXT = sizeof(BOUNCE_ID_PREFIX) + BOUNCE_ID_DIGITS,
	BOUNCE_STATUS_TEXT = sizeof("5.999.999"), BOUNCE_REPLY_TEXT = 200, BOUNCE_TEXT = 384,
	BOUNCE_KEY_BYTES = 32,
	BOUNCE_MESSAGE_BYTES = 512 << 10   /* only this much of a message is parsed */
};

enum bounce_verdict {
	BOUNCE_NONE,        /* other mail, or a report that was not understood */
	BOUNCE_AUTOMATIC,   /* an automatic reply, or a report of success */
	BOUNCE_DELAY,
	/* The rest are permanent failures. */
	BOUNCE_ADDRESS,     /* there is no such mailbox or domain */
	BOUNCE_FULL,        /* the recipient's mailbox is full */
	BOUNCE_FAILED,      /* for another reason */
	BOUNCE_SENDER,      /* the sender is blocked, or the mail was taken for spam */
	BOUNCE_QUOTA,       /* the sender has exceeded a limit */
	BOUNCE_VERDICTS
};

struct bounce {
	enum bounce_verdict verdict;
	char status[BOUNCE_STATUS_TEXT];   /* RFC 3463, or "" */
	char id[BOUNCE_ID_TEXT];           /* not verified; "" if there is none */
	bool is_forwarded;                 /* it failed after the recipient had forwarded it */
	/* The remote server's words, or "". They have no voting code, address or link. */
	char reply[BOUNCE_REPLY_TEXT];
	bool deserves_retry;               /* set by bounce_pauses_count, and not encoded */
};

/* The lines "verdict=", "status=" and "id=", and where they apply "forwarded=1" and "reply=".
 * Returns out. */
const char *bounce_format(char out[static BOUNCE_TEXT], const struct bounce *b);
bool bounce_parse(struct bounce *out, const char *text);
bool bounce_is_failure(const struct bounce *b);
bool bounce_blames_sender(const struct bounce *b);
/* False if the failure certainly concerns this recipient alone. */
bool bounce_may_be_block(const struct bounce *b);

/* --- ids -------------------------------------------------------------------------------------- */

/* The file in which the supervisor leaves an election's key, in its settings folder. */
#define BOUNCE_KEY_FILE "bounce-key"

struct bounce_key {
	uint32_t election; /* its label in ids, which is not its number; 0: the setup's test */
	uint8_t bytes[BOUNCE_KEY_BYTES];
};

enum bounce_topic {
	BOUNCE_OF_NOTICE,       /* any other mail; the organiser never learns who did not get it */
	BOUNCE_OF_INVITATION,   /* a member's way to the ballot */
	BOUNCE_OF_TRUSTEE       /* a trustee's invitation */
};

struct bounce_id {
	enum bounce_topic topic;
	uint32_t member;            /* of an invitation, counted from 1; otherwise 0 */
	uint32_t recipient, card;   /* bounce_digest of the address, and of the member's card */
	uint32_t sent_s;            /* Unix time */
};

/* A keyed hash that tells texts apart. */
uint32_t bounce_digest(const struct bounce_key *key, const char *text);
/* Each call gives a different id. */
void bounce_id_make(char out[static BOUNCE_ID_TEXT], const struct bounce_key *key,
                    const struct bounce_id *id);
/* The label of the election whose key must open this id. */
uint32_t bounce_id_election(const char *text);
/* False unless the id was made with this key. */
bool bounce_id_open(struct bounce_id *out, const struct bounce_key *key, const char *text);

#endif
