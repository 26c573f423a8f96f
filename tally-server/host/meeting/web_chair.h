/*
 * web_chair.h: the browser as the chair's view (chair.h).
 *
 * An order gets one reply.  A short order gets it when it is done.  A long one gets it as soon as
 * it is accepted, and the chair then follows it in the published view.  If the logic needs a
 * decision, the view publishes a prompt and blocks until the order `answer` arrives.
 *
 * Invariant: the view is published before each reply, so a client never sees an older state than
 * its own order left.
 */
#ifndef KALPIS_HOST_MEETING_WEB_CHAIR_H
#define KALPIS_HOST_MEETING_WEB_CHAIR_H

#include "common/http/envelope.h"
#include "tally-server/host/meeting/meeting.h"

struct web_chair {
	struct here *h;
	int listener, client;              /* sockets; -1: none, as in a draft */
	json_t *order;                     /* borrowed; NULL: none is being carried out */
	json_t *messages, *prompt;
	bool is_busy;                      /* the order has been answered, and is not done */
	bool has_warned;                   /* one of the messages reports a problem */
	bool needs_confirmation;
	unsigned long ballots;             /* of the open vote */
	bool is_closed;                    /* it takes no more ballots */
	char mailed[HERE_MEMBERS + 1];     /* see web_mail.h */
};

/* Makes it this process's view.  Call web_chair_free afterwards. */
void web_chair_use(struct web_chair *c, struct here *h, int listener);
void web_chair_free(struct web_chair *c);

/* The Summary's keys that change, and `meeting`. */
json_t *web_chair_describe(const struct web_chair *c);
/* Stores that for the API.  Does nothing in a draft. */
void web_chair_publish(const struct web_chair *c);
/* The rows of a QR code, as strings of 0 and 1. */
json_t *web_chair_qr(const char *text);

/* Waits for a request, and sets c->client.  NULL: none came. */
json_t *web_chair_receive(struct web_chair *c, int wait_ms);
/* Sends the response to c->client, if there is one, and frees it. */
void web_chair_reply(struct web_chair *c, struct envelope *response);

/* Forgets the messages of the order before. */
void web_chair_begin(struct web_chair *c, json_t *order);
/*
 * Makes the response to an order that ended with st.  ST_AGAIN: it was refused.  ST_FORMAT without
 * a message: it does not fit the schema.
 */
void web_chair_end(struct web_chair *c, struct envelope *response, enum status st);
/* The stored order, if it was interrupted before it changed the meeting.  NULL: there is none. */
json_t *web_chair_interrupted(const struct web_chair *c);

#endif
