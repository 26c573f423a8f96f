/*
 * pairing_dialogue.c: both terminals' sides of pairing (pairing_dialogue.h).
 */
#include "tally-server/join/nearby/pairing_dialogue.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/prompt/answer.h"
#include "common/prompt/busy.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/join/invite.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { REPLY_MS = 60000, HALF = 1000 };

/* --- the child process ----------------------------------------------------------------------- */

/* All zeros: none. */
struct child {
	pid_t pid;
	int fd;
};

static void end_child(struct child *c)
{
	if (c->pid == 0)
		return;
	(void)close(c->fd);
	(void)kill(c->pid, SIGKILL);
	(void)subprocess_wait(c->pid);
	c->pid = 0;
}

/* It is a new program, because this process holds the other invitations. */
static void start_child(struct child *c, const struct member *organiser)
{
	int ends[2];

	end_child(c);
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return;
	c->fd = ends[0];
	if (subprocess_start(&c->pid, &(struct subprocess){
									  .argv = ARGV("kalpis-join", "pairing", "--",
	                                               organiser != NULL ? organiser->dir : NULL),
									  .is_sibling = true,
									  .input = SUBPROCESS_NULL,
									  .output = SUBPROCESS_NULL,
									  .error = SUBPROCESS_NULL,
									  .extra = SUBPROCESS_FD(ends[1]),
									  .group = SUBPROCESS_OWN_SESSION,
									  .orphan_signal = SIGKILL,
								  }) != ST_OK)
		(void)close(ends[0]);
	(void)close(ends[1]);
}

/* Sends the order, unless it is NULL, and waits for the next reply. */
static enum status call(const struct child *c, struct pairing_reply *r,
                        const struct pairing_order *order)
{
	bool has_reply;

	busy_begin(busy_print);
	has_reply = c->pid != 0 &&
	            (order == NULL || send(c->fd, order, sizeof(*order), MSG_NOSIGNAL) > 0) &&
	            poll(&(struct pollfd){ .fd = c->fd, .events = POLLIN }, 1, REPLY_MS) == 1 &&
	            recv(c->fd, r, sizeof(*r), 0) == sizeof(*r);
	busy_end();
	return !has_reply            ? ST_IO :
	       r->st == ST_OK        ? ST_OK :
	       r->st == ST_NOT_FOUND ? ST_NOT_FOUND :
	       r->st == ST_LIMIT     ? ST_LIMIT :
	       r->st == ST_DENIED    ? ST_DENIED :
	       r->st == ST_TIMEOUT   ? ST_TIMEOUT :
	                               ST_IO;
}

/* Asks until the answer has exactly so many digits.  ST_AGAIN: the user pressed Enter. */
static enum status ask_digits(uint32_t *out, unsigned int count, const char *question)
{
	for (;;) {
		char line[TALK_LINE];
		unsigned int digits = 0;
		const enum status st = talk_ask(line, "%s", question);

		if (st != ST_OK || line[0] == '\0')
			return st != ST_OK ? st : ST_AGAIN;
		if (answer_is_secret(line))
			continue;
		*out = 0;
		for (const char *c = line; *c != '\0'; c++)
			if (*c >= '0' && *c <= '9' && ++digits <= count)
				*out = *out * 10 + (uint32_t)(*c - '0');
		if (digits == count)
			return ST_OK;
		talk_say(TALK_WAIT, "There should be %u digits.", count);
	}
}

/* --- the organiser --------------------------------------------------------------------------- */

static void say_unmatched(enum status st, const struct pairing_reply *r)
{
	if (st == ST_TIMEOUT)
		talk_say(TALK_STOP, "That computer has stopped answering. Begin again on both computers.");
	else if (r->has_no_nonces != 0)
		talk_say(TALK_STOP,
		         "No computer here shows these digits, and too many have tried to "
		         "connect. Somebody on this network may be interfering. Begin again, or use the "
		         "invitation on your screen.");
	else if (st == ST_NOT_FOUND)
		talk_say(TALK_WAIT, "No computer that is connected to yours shows these digits. Check "
		                    "them.");
	else
		talk_say(TALK_STOP,
		         "The digits still do not match. That computer may be connected to "
		         "somebody else's. Begin again on both, or use the invitation on your screen.");
}

/* ST_OK: it has the invitation.  ST_DENIED: the user quit.  Anything else has been explained. */
static enum status compare_first(const struct child *c, struct pairing_order *order,
                                 const char *name)
{
	static struct pairing_reply r;
	enum status st = ST_NOT_FOUND;

	order->kind = PAIRING_ORDER_CHOOSE;
	while (st == ST_NOT_FOUND) {
		st = ask_digits(&order->first, PAIRING_FIRST_DIGITS,
		                talk_word("Look at that computer's screen yourself, and type its six "
		                          "digits. To go back, press Enter"));
		if (st != ST_OK)
			return st;
		if ((st = call(c, &r, order)) != ST_OK)
			say_unmatched(st, &r);
	}
	if (st != ST_OK)
		return ST_AGAIN;
	talk_say(TALK_OK, "The digits match. On the computer for %s, type these four:", name);
	talk_say(TALK_VERBATIM, "%04u", r.last);
	return ST_OK;
}

static enum status invite_one(struct child *c, const struct snapshot *s, unsigned int slot,
                              struct fault *fault)
{
	static struct pairing_reply r;
	const struct member *m = s->member;
	const char *title = s->workspace.people.title;
	const char *name = slot_person(&s->workspace.people, slot)->name;
	struct pairing_order order = { .kind = PAIRING_ORDER_OFFER,
		                           .offer = { .kind = DATAGRAM_OFFER, .address = m->address } };
	char own[ADDRESS_TEXT_MAX + 1];
	struct invitations all;
	enum status st;

	memcpy(order.offer.title, title, text_fit(title, strlen(title), DATAGRAM_TITLE_BYTES));
	start_child(c, m);
	if (call(c, &r, &order) != ST_OK) {
		talk_say(TALK_STOP,
		         "Another program may be using port %u. Use the invitation on your "
		         "screen instead.",
		         address_port_read(&m->address));
		return ST_AGAIN;
	}
	address_format(own, &m->address);
	talk_say(TALK_PLAIN, "On the computer for %s, type this, and choose your election:", name);
	talk_say(TALK_VERBATIM, "kalpis join --nearby");
	talk_say(TALK_PLAIN, "If your election is not listed, type this instead:");
	talk_say(TALK_VERBATIM, "kalpis join --nearby %s", own);
	invite_load(&all, m);
	memcpy(order.secret, all.slot[slot].secret, sizeof(order.secret));
	st = compare_first(c, &order, name);
	return st == ST_DENIED ? talk_interrupted(fault) : st;
}

static bool is_unused(const struct snapshot *s, unsigned int slot)
{
	return slot_person(&s->workspace.people, slot) != NULL && !roster_has(&s->held.roster, slot);
}

bool pairing_is_needed(const struct snapshot *s)
{
	for (unsigned int slot = 1; slot < SLOTS; slot++)
		if (is_unused(s, slot))
			return true;
	return false;
}

/* Sets *slot to 0 if nobody is left, or the organiser chooses nobody. */
static enum status choose_slot(unsigned int *slot, const struct snapshot *s,
                               const bool is_paired[static SLOTS], struct fault *fault)
{
	unsigned int slots[SLOTS] = { 0 }, count = 0, chosen = 0;
	char line[TALK_LINE];
	enum status st;

	talk_gap();
	for (unsigned int i = 1; i < SLOTS; i++)
		if (is_unused(s, i) && !is_paired[i]) {
			slots[++count] = i;
			talk_say(TALK_LIST, "%u  %s", count, slot_person(&s->workspace.people, i)->name);
		}
	st = count == 0 ?
	         talk_ask(line, "To go on, press Enter") :
	         talk_choose(&chosen, count,
	                     "Whose computer is next? Type the number. To go back, press Enter");
	*slot = slots[chosen];
	return st == ST_OK ? ST_OK : talk_interrupted(fault);
}

enum status pairing_invite(const struct snapshot *s, uint64_t minutes, struct fault *fault)
{
	bool is_paired[SLOTS] = { false };
	struct child c = { .pid = 0 };
	struct invitations all;
	unsigned int slot;
	enum status st;

	while ((st = choose_slot(&slot, s, is_paired, fault)) == ST_OK && slot != 0) {
		invite_load(&all, s->member);
		if (all.slot[slot].expires_s <= clock_unix_s() &&
		    (st = invite_renew(s->member, slot, minutes, fault)) != ST_OK)
			break;
		if ((st = invite_one(&c, s, slot, fault)) == ST_DENIED)
			break;
		if (!(is_paired[slot] = st == ST_OK))
			end_child(&c);
	}
	end_child(&c);
	return st;
}

/* --- the newcomer ---------------------------------------------------------------------------- */

size_t pairing_list(struct datagram out[static PAIRING_OFFERS])
{
	static struct pairing_reply r;
	struct child c = { .pid = 0 };
	size_t count = 0;

	start_child(&c, NULL);
	if (call(&c, &r, &(struct pairing_order){ .kind = PAIRING_ORDER_LIST }) == ST_OK)
		for (size_t i = 0; i < PAIRING_OFFERS; i++)
			count += r.offer[i].len <= DATAGRAM_BYTES &&
			         datagram_read(&out[count], r.offer[i].bytes, r.offer[i].len) == ST_OK;
	end_child(&c);
	return count;
}

static enum status compare_last(struct pairing_digits own, struct fault *fault)
{
	talk_say(TALK_PLAIN, "Show the organiser these six digits:");
	talk_say(TALK_VERBATIM, "%03u %03u", own.first / HALF, own.first % HALF);
	for (unsigned int tries = 1;; tries++) {
		uint32_t typed;
		const enum status st = ask_digits(
			&typed, PAIRING_LAST_DIGITS,
			talk_word("The organiser's screen then shows four digits. Look at it yourself, and "
		              "type them. To stop, press Enter"));

		if (st != ST_OK)
			return talk_interrupted(fault);
		if (typed == own.last)
			return ST_OK;
		if (tries == PAIRING_TRIES)
			break;
		talk_say(TALK_WAIT, "These digits do not match. Check them.");
	}
	(void)fault_set(fault, ST_DENIED, "the digits do not match, so this computer has not joined");
	fault_why(fault, "Another computer may be between yours and the organiser's, and may now have "
	                 "your invitation.");
	fault_next(fault, "Tell the organiser to type invite for a new one. Then begin again.");
	return ST_DENIED;
}

static enum status refuse(enum status st, struct fault *fault)
{
	(void)fault_set(fault, ST_DENIED, "%s",
	                fault_word(
						st == ST_DENIED ?
							FAULT_TEXT("the organiser's computer accepts no more connections") :
							FAULT_TEXT("the organiser's computer has stopped answering")));
	fault_next(fault, "Ask the organiser to begin again, or to give you an invitation.");
	return ST_DENIED;
}

enum status pairing_join(struct invitation *out, const struct address *at, struct fault *fault)
{
	static struct pairing_reply r;
	const struct pairing_order order = { .kind = PAIRING_ORDER_CONNECT, .offer.address = *at };
	struct invitation i = { .address = *at };
	struct child c = { .pid = 0 };
	enum status st;

	start_child(&c, NULL);
	if ((st = call(&c, &r, &order)) != ST_OK) {
		end_child(&c);
		return st == ST_DENIED ? refuse(st, fault) : ST_NOT_FOUND;
	}
	/* The invitation works only with the key that the digits cover. */
	invitation_pin(i.pin, r.run.organiser);
	if ((st = compare_last(pairing_digits(&r.run), fault)) == ST_OK &&
	    (st = call(&c, &r, NULL)) != ST_OK)
		st = refuse(st, fault);
	end_child(&c);
	memcpy(i.secret, r.secret, sizeof(i.secret));
	mem_wipe(&r, sizeof(r));
	if (st == ST_OK)
		*out = i;
	return st;
}
