/*
 * web_chair.h: the chair's user interface in a browser, an implementation of struct chair_view. An
 * "order" is a command from the chair; the "view" is the meeting's state as JSON for the API.
 *
 * Each order gets one reply. A short order gets it when it is done. A long one gets it as soon as
 * it is accepted, and the browser then follows its progress in the view. If a decision is needed, a
 * prompt is added to the view, and the process blocks until the order `answer` arrives.
 *
 * Invariant: the view is published before each reply, so a client always sees its order's effect.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_CHAIR_H
#define KALPIS_HOST_MEETING_WEB_WEB_CHAIR_H

#include "common/http/envelope.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

struct web_chair {
	struct meeting *h;
	int listener, client;              /* sockets; -1: none, as in a draft */
	json_t *order;                     /* borrowed; NULL: none is being carried out */
	json_t *messages, *prompt;         /* for the chair; prompt is NULL if nothing is asked */
	bool is_busy;                      /* the order has had its reply, but is still running */
	bool needs_confirmation;           /* the order must be sent again with "confirmed" */
	char *undo_state;                  /* the meeting before the last change; NULL: that is final */
	json_t *undo_text;                 /* describes that change */
	uint64_t finishes_s;               /* when the meeting ends if no order comes; 0: a draft */
	uint64_t gaps_ns;                  /* the working folder's time when its gaps were read */
	unsigned long ballots;             /* the number of ballots in the open vote */
	bool is_closed;                    /* that vote accepts no more ballots */
	char mailed[MEETING_MEMBERS + 1];  /* each card's mail status; see web_mail.h */
};

/* Initialises c, and makes it this process's chair_view. Call web_chair_free afterwards. */
void web_chair_use(struct web_chair *c, struct meeting *h, int listener);
void web_chair_free(struct web_chair *c);

/* Offers to undo the running order, which concerned q. Takes ownership of `before`, the state from
 * meeting_snapshot. If that is NULL, nothing can be undone. */
void web_chair_offer_undo(struct web_chair *c, char *before, const struct meeting_question *q);

/* Builds the view: the changing fields of the API's Summary, and the field `meeting`. */
json_t *web_chair_describe(const struct web_chair *c);
/* Writes the view to the file that the API serves. Does nothing before the meeting has started. */
void web_chair_publish(const struct web_chair *c);
/* The rows of a QR code, as strings of 0 and 1. */
json_t *web_chair_qr(const char *text);

/* Sets and stores c->finishes_s. A process that is still blocked then, by a prompt or by a
 * trustee's phone, is ended by SIGALRM, so that its successor finishes the meeting. */
void web_chair_finish_at(struct web_chair *c, uint64_t unix_s);
/* Waits up to wait_ms for an order, returns it and sets c->client. Returns NULL if none came. */
json_t *web_chair_receive(struct web_chair *c, int wait_ms);
/* Sends the response to c->client, if there is one, and frees it. */
void web_chair_reply(struct web_chair *c, struct envelope *response);

/* Starts an order, and clears the previous order's messages. */
void web_chair_begin(struct web_chair *c, json_t *order);
/*
 * Builds the response to an order that ended with st. ST_AGAIN means that the order was refused,
 * and ST_FORMAT without a message that it does not fit the API's schema.
 */
void web_chair_end(struct web_chair *c, struct envelope *response, enum status st);
/* Returns the stored order if it was interrupted before it changed the meeting's state file, or
 * else NULL. The caller releases the order. */
json_t *web_chair_interrupted(const struct web_chair *c);

#endif
