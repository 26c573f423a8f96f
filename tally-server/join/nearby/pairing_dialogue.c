/*
 * pairing_dialogue.c: both terminals' sides of pairing (pairing_dialogue.h).
 */
#include "tally-server/join/nearby/pairing_dialogue.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/desk/network.h"
#include "common/net/ports.h"
#include "common/prompt/answer.h"
#include "common/prompt/busy.h"
#include "common/prompt/prompt.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/join/exchange/admit.h"
#include "tally-server/join/invite.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { REPLY_MS = 60000, JOINED_MS = 200, HALF = 1000 };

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
	       r->st == ST_EXISTS    ? ST_EXISTS :
	       r->st == ST_LIMIT     ? ST_LIMIT :
	       r->st == ST_DENIED    ? ST_DENIED :
	       r->st == ST_TIMEOUT   ? ST_TIMEOUT :
	                               ST_IO;
}

/* Asks until the answer has exactly so many digits.  ST_AGAIN: the user pressed Enter.
 * ST_INCOMPLETE: the user typed "end". */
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
		if (fold_is_same(line, "end"))
			return ST_INCOMPLETE;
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

struct round {
	struct child child;
	const struct snapshot *snapshot;
	struct notices *messages;
	uint64_t minutes;
	bool is_paired[SLOTS];
};

static void say_unmatched(struct round *round, enum status st, const struct pairing_reply *r)
{
	if (st == ST_EXISTS)
		talk_say(TALK_WAIT, "You have already typed these digits for another computer.");
	else if (st == ST_TIMEOUT)
		talk_say(TALK_WAIT, "That computer has stopped answering. Begin again on it, and type its "
		                    "new digits.");
	else if (st == ST_NOT_FOUND && r->has_no_nonces == 0)
		talk_say(TALK_WAIT, "No computer that is connected to yours shows these digits. Check "
		                    "them.");
	else if (st == ST_NOT_FOUND)
		talk_say(TALK_WAIT,
		         "No computer that is connected to yours shows these digits, and it accepts no "
		         "more than %d connections at a time. If fewer computers have tried, somebody on "
		         "this network is interfering. Check the digits, or type end and then pair.",
		         PAIRING_NONCES);
	else
		notices_add(round->messages, TALK_STOP,
		            "The digits still do not match. That computer may be connected to somebody "
		            "else's. Type pair to begin again, or use the invitation on your screen.");
}

/* A voting machine gets a new secret, which takes the place of its check number.  The others keep
 * the invitation that they may already have been sent. */
static enum status take_secret(uint8_t out[static INVITATION_SECRET_BYTES],
                               const struct round *round, unsigned int slot, struct fault *fault)
{
	const struct member *m = round->snapshot->member;
	struct invitations all;
	enum status st = ST_OK;

	if (slot >= SLOT_HOSTS) {
		rng_bytes(out, INVITATION_SECRET_BYTES);
		return ST_OK;
	}
	invite_load(&all, m);
	if (all.slot[slot].expires_s <= clock_unix_s())
		st = invite_renew(m, slot, round->minutes, fault);
	invite_load(&all, m);
	memcpy(out, all.slot[slot].secret, INVITATION_SECRET_BYTES);
	return st;
}

/* ST_AGAIN: the organiser has skipped this computer.  ST_INCOMPLETE: pairing ends here. */
static enum status invite_one(struct round *round, unsigned int slot, struct fault *fault)
{
	static struct pairing_reply r;
	const char *name = slot_person(&round->snapshot->workspace.people, slot)->name;
	struct pairing_order order = { .kind = PAIRING_ORDER_CHOOSE };
	char question[2 * TALK_LINE];
	enum status st;

	(void)snprintf(question, sizeof(question), talk_word("%s: type its six digits"), name);
	do {
		if ((st = ask_digits(&order.first, PAIRING_FIRST_DIGITS, question)) != ST_OK)
			return st == ST_DENIED ? talk_interrupted(fault) : st;
		if ((st = take_secret(order.secret, round, slot, fault)) != ST_OK)
			return st;
		if ((st = call(&round->child, &r, &order)) != ST_OK)
			say_unmatched(round, st, &r);
	} while (st == ST_NOT_FOUND || st == ST_EXISTS || st == ST_TIMEOUT);
	if (st != ST_OK)
		return ST_INCOMPLETE;
	if (slot >= SLOT_HOSTS && (st = invite_replace_by_pairing(round->snapshot->member, slot,
	                                                          order.secret, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "On the computer for %s, now type these four: %04u", name, r.last);
	round->is_paired[slot] = true;
	return ST_OK;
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

static void say_how_to_connect(const struct member *m)
{
	struct network_interface all[NETWORK_INTERFACES];
	const size_t count = ports_loopback(m->address.host) != NULL ? 0 : network_list(all);

	talk_gap();
	talk_say(TALK_PLAIN, "Everybody in this room can now type this at the same time:");
	talk_say(TALK_VERBATIM, "kalpis join --nearby");
	talk_say(TALK_PLAIN, "If that does not find your election, they type this instead:");
	talk_say(TALK_VERBATIM, "kalpis join --nearby %s:%u", m->address.host, m->address.base);
	for (size_t i = 0; i < count; i++)
		if (strcmp(all[i].host, m->address.host) != 0) {
			talk_say(TALK_PLAIN, "Or, on another network of this computer:");
			talk_say(TALK_VERBATIM, "kalpis join --nearby %s:%u", all[i].host, m->address.base);
		}
	talk_say(TALK_PLAIN, "Each computer then shows six digits. Look at its screen yourself. To "
	                     "skip a computer, press Enter. To skip all the rest, type: end");
}

/* Is a paired computer still missing, whose invitation has expired, or has not? */
static bool lacks_newcomer(const struct round *round, bool has_expired)
{
	struct invitations all;

	invite_load(&all, round->snapshot->member);
	for (unsigned int slot = 1; slot < SLOTS; slot++)
		if (round->is_paired[slot] && !invite_is_used(round->snapshot->member, slot) &&
		    (all.slot[slot].expires_s <= clock_unix_s()) == has_expired)
			return true;
	return false;
}

/* The officials' screen would cover the four digits. */
static void await_joining(const struct round *round)
{
	if (lacks_newcomer(round, false))
		talk_say(TALK_WAIT, "The four digits stay here until each computer has joined. To go on "
		                    "now, press Enter.");
	prompt_begin_wait();
	while (lacks_newcomer(round, false) &&
	       poll(&(struct pollfd){ .fd = STDIN_FILENO, .events = POLLIN }, 1, JOINED_MS) <= 0)
		continue;
	prompt_end_wait();
	if (lacks_newcomer(round, true)) {
		talk_clear();
		notices_add(round->messages, TALK_WAIT,
		            "A computer did not join before its digits expired. For new ones, type: pair");
	}
	talk_say(TALK_OK, "Pairing has ended.");
}

enum status pairing_invite(struct notices *messages, const struct snapshot *s, uint64_t minutes,
                           struct fault *fault)
{
	static struct pairing_reply r;
	const char *title = s->workspace.people.title;
	struct round round = { .snapshot = s, .messages = messages, .minutes = minutes };
	struct pairing_order order = {
		.kind = PAIRING_ORDER_OFFER,
		.offer = { .kind = DATAGRAM_OFFER, .address = s->member->address },
	};
	enum status st = ST_OK;

	memcpy(order.offer.title, title, text_fit(title, strlen(title), DATAGRAM_TITLE_BYTES));
	start_child(&round.child, s->member);
	if (call(&round.child, &r, &order) != ST_OK) {
		notices_add(messages, TALK_STOP,
		            "Another program may be using port %u. Use the invitation on your "
		            "screen instead.",
		            address_port_read(&s->member->address));
		end_child(&round.child);
		return ST_OK;
	}
	prompt_keep_page(talk_word("Pairing"));
	say_how_to_connect(s->member);
	for (unsigned int slot = 1; slot < SLOTS && (st == ST_OK || st == ST_AGAIN); slot++)
		if (is_unused(s, slot) && !invite_is_used(s->member, slot)) /* it may just have joined */
			st = invite_one(&round, slot, fault);
	/* A newcomer that misses this notices when the process has gone. */
	(void)call(&round.child, &r, &(struct pairing_order){ .kind = PAIRING_ORDER_END });
	end_child(&round.child);
	if (st != ST_OK && st != ST_AGAIN && st != ST_INCOMPLETE)
		return st;
	await_joining(&round);
	return ST_OK;
}

/* --- the newcomer ---------------------------------------------------------------------------- */

/* Offers with one title and port are taken for one organiser's.  If a stranger's hides hers, the
 * digits do not match, and her screen has an address to type. */
static bool has_better_address(const struct datagram *d, const struct datagram *all, size_t count)
{
	for (const struct datagram *other = all; other < all + count; other++)
		if (strcmp(other->title, d->title) == 0 && other->address.base == d->address.base &&
		    network_nearness(other->address.host) > network_nearness(d->address.host))
			return true;
	return false;
}

size_t pairing_list(struct datagram out[static PAIRING_OFFERS])
{
	static struct pairing_reply r;
	struct datagram heard[PAIRING_OFFERS];
	struct child c = { .pid = 0 };
	size_t count = 0, listed = 0;

	start_child(&c, NULL);
	if (call(&c, &r, &(struct pairing_order){ .kind = PAIRING_ORDER_LIST }) == ST_OK)
		for (size_t i = 0; i < PAIRING_OFFERS; i++)
			count += r.offer[i].len <= DATAGRAM_BYTES &&
			         datagram_read(&heard[count], r.offer[i].bytes, r.offer[i].len) == ST_OK;
	end_child(&c);
	for (size_t i = 0; i < count; i++)
		if (!has_better_address(&heard[i], heard, count))
			out[listed++] = heard[i];
	return listed;
}

static enum status compare_last(uint32_t own, struct fault *fault)
{
	for (unsigned int tries = 1;; tries++) {
		uint32_t typed;
		const enum status st = ask_digits(
			&typed, PAIRING_LAST_DIGITS,
			talk_word("The organiser's screen now shows four digits for this computer. Look at it "
		              "yourself, and type them. To stop, press Enter"));

		if (st != ST_OK)
			return talk_interrupted(fault);
		if (typed == own)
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

static enum status refuse(const char *what, struct fault *fault)
{
	(void)fault_set(fault, ST_DENIED, "%s", fault_word(what));
	fault_next(fault, "Ask the organiser to type pair again, and then run the same command again. "
	                  "Or use an invitation.");
	return ST_DENIED;
}

static enum status refuse_unconnected(enum pairing_progress progress, const struct address *at,
                                      bool was_offered, struct fault *fault)
{
	if (progress != PAIRING_HAS_KEY) {
		admit_explain_silence(&(struct invitation){ .address = *at }, progress == PAIRING_HAS_ROUTE,
		                      was_offered, fault);
		return fault->st = ST_FORMAT;
	}
	(void)fault_set(fault, ST_FORMAT, "the computer at %s answers, but is not pairing", at->host);
	fault_why(fault, "That is only an address, not a complete invitation.");
	fault_next(fault,
	           "If the organiser is in the room, ask them to type pair, and to check that their "
	           "firewall lets in TCP port %u. Otherwise, copy the whole line that they sent you.",
	           address_port_read(at));
	return ST_FORMAT;
}

/* Shows the six digits until the organiser has typed them, or has ended the pairing. */
static enum status await_secret(const struct child *c, struct pairing_reply *r, uint32_t first,
                                struct fault *fault)
{
	struct pollfd fds[] = { { .fd = c->fd, .events = POLLIN },
		                    { .fd = STDIN_FILENO, .events = POLLIN } };
	enum status st;

	talk_say(TALK_PLAIN, "Show the organiser these six digits:");
	talk_say(TALK_VERBATIM, "%03u %03u", first / HALF, first % HALF);
	talk_say(TALK_WAIT, "Wait until the organiser has typed them. To stop, press Enter.");
	prompt_begin_wait();
	while (poll(fds, 2, -1) <= 0)
		continue;
	prompt_end_wait();
	if (fds[0].revents == 0)
		return talk_interrupted(fault);
	if ((st = call(c, r, NULL)) == ST_OK)
		return ST_OK;
	talk_clear();
	talk_say(TALK_WAIT, "The six digits are no longer valid.");
	return refuse(st == ST_DENIED ?
	                  FAULT_TEXT("the organiser has ended the pairing without this computer") :
	                  FAULT_TEXT("the organiser's computer has stopped answering"),
	              fault);
}

enum status pairing_join(struct invitation *out, const struct address *at, bool was_offered,
                         struct fault *fault)
{
	static struct pairing_reply r;
	const struct pairing_order order = { .kind = PAIRING_ORDER_CONNECT, .offer.address = *at };
	struct invitation i = { .address = *at, .is_paired = true };
	struct pairing_digits digits;
	struct child c = { .pid = 0 };
	enum status st;

	start_child(&c, NULL);
	if ((st = call(&c, &r, &order)) != ST_OK) {
		end_child(&c);
		return st == ST_DENIED ?
		           refuse(FAULT_TEXT("the organiser's computer accepts no more connections"),
		                  fault) :
		           refuse_unconnected((enum pairing_progress)r.progress, at, was_offered, fault);
	}
	/* The invitation works only with the key that the digits cover. */
	invitation_pin(i.pin, r.run.organiser);
	digits = pairing_digits(&r.run);
	st = await_secret(&c, &r, digits.first, fault);
	end_child(&c);
	memcpy(i.secret, r.secret, sizeof(i.secret));
	mem_wipe(&r, sizeof(r));
	if (st == ST_OK && (st = compare_last(digits.last, fault)) == ST_OK)
		*out = i;
	return st;
}
