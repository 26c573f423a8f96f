/*
 * announce.c: announces this host while it misses a member, and collects the hints that other hosts
 * and the user give (exchange.h).
 */
#include "tally-server/join/exchange/exchange.h"

#include "common/base/clock.h"
#include "common/base/thread.h"
#include "common/net/ports.h"
#include "crypto/mem.h"
#include "tally-server/join/nearby/datagram.h"

#include <unistd.h>

enum {
	ANNOUNCE_MS = 2000,
	MISSING_MS = 2 * EXCHANGE_HOLD_MS + 2000,
	BURST = 64, /* datagrams between two pauses, which bound the cost of a flood */
	PAUSE_US = 2000
};

void announce_hint(struct exchange *x, unsigned int slot, enum hint_source source,
                   const struct address *at)
{
	hints_add(&x->hints[slot], source, at);
	(void)pthread_cond_broadcast(&x->changed);
}

/* The user does not say whose address it is, so it is tried for every host. */
static void take_typed_address(struct exchange *x)
{
	char text[ADDRESS_TEXT_MAX + 1];
	struct address typed;
	size_t len;

	if (file_read_into(member_path(&x->member, MEMBER_TYPED_ADDRESS).text, (uint8_t *)text, &len,
	                   sizeof(text)) != ST_OK ||
	    address_parse(&typed, text, len) != ST_OK)
		return;
	(void)pthread_mutex_lock(&x->mutex);
	for (unsigned int slot = 0; slot < SLOT_HOSTS; slot++) {
		struct address at = typed;

		if (x->hints[slot].list[HINT_STATED].at.base != 0)
			at.base = x->hints[slot].list[HINT_STATED].at.base;
		announce_hint(x, slot, HINT_TYPED, &at);
	}
	(void)pthread_mutex_unlock(&x->mutex);
}

/* Every member asks every host for its index, so one that does not has lost this host. */
static bool misses_a_member(struct exchange *x)
{
	const uint64_t now_ms = clock_mono_ms();
	bool misses = false;

	(void)pthread_mutex_lock(&x->mutex);
	for (unsigned int slot = 0; slot < SLOTS; slot++)
		misses |= slot != x->member.slot && roster_has(&x->plan.roster, slot) &&
		          (x->asked_ms[slot] == 0 || x->asked_ms[slot] + MISSING_MS < now_ms);
	(void)pthread_mutex_unlock(&x->mutex);
	return misses;
}

static void take_announcement(struct exchange *x, const struct datagram *d)
{
	uint8_t tag[DATAGRAM_TAG_BYTES];

	datagram_tag(tag, d, x->member.workflow_id);
	if (d->kind != DATAGRAM_ANNOUNCEMENT || !mem_is_equal(tag, d->tag, sizeof(tag)))
		return;
	(void)pthread_mutex_lock(&x->mutex);
	announce_hint(x, d->slot, HINT_ANNOUNCED, &d->address);
	(void)pthread_mutex_unlock(&x->mutex);
}

static void *run(void *argument)
{
	struct exchange *x = argument;
	const struct member *m = &x->member;
	const struct datagram own = { .kind = DATAGRAM_ANNOUNCEMENT,
		                          .address = m->address,
		                          .slot = (uint8_t)m->slot };
	const bool is_host = m->slot < SLOT_HOSTS;
	/* An election on loopback stays off the network. */
	const bool is_local = ports_loopback(is_host ? m->address.host : m->organiser_address.host) !=
	                      NULL;
	int fd = -1;

	for (unsigned int received = 0;;) {
		const uint64_t until_ms = clock_mono_ms() + ANNOUNCE_MS;
		struct datagram d;

		if (fd < 0 && !is_local)
			fd = broadcast_listen();
		take_typed_address(x);
		if (is_host && !is_local && misses_a_member(x))
			broadcast_send(own, m->workflow_id);
		for (uint64_t now_ms; (now_ms = clock_mono_ms()) < until_ms;) {
			if (broadcast_receive(&d, fd, (int)(until_ms - now_ms)))
				take_announcement(x, &d);
			if (++received % BURST == 0)
				(void)usleep(PAUSE_US);
		}
	}
	return NULL;
}

enum status announce_start(struct exchange *x)
{
	pthread_t thread;

	return thread_start(&thread, run, x);
}
