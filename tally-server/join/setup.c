/*
 * setup.c: makes a member's keys, and finds free ports for it (setup.h).
 */
#include "tally-server/join/setup.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/desk/keyring.h"
#include "common/net/link.h"
#include "common/net/ports.h"
#include "common/view/public_page.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/join/next.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static enum status put_keys(struct member *m, const struct computer_keys *k)
{
	const enum status st = file_write(member_path(m, MEMBER_TRANSPORT_KEY).text, k->transport,
	                                  sizeof(k->transport), FILE_REPLACE, FILE_PRIVATE);

	m->own = k->own;
	return st != ST_OK ? st :
	                     file_write(member_path(m, MEMBER_SIGNING_KEY).text, k->seed,
	                                sizeof(k->seed), FILE_REPLACE, FILE_PRIVATE);
}

static enum status make_keys(struct member *m)
{
	struct sign_secret signing;
	struct computer_keys k;
	enum status st;

	link_keygen(k.own.transport, k.transport);
	rng_bytes(k.seed, sizeof(k.seed));
	sign_from_seed(&signing, k.own.signing, k.seed);
	st = put_keys(m, &k);
	sign_secret_wipe(&signing);
	mem_wipe(&k, sizeof(k));
	return st;
}

enum status member_back_up(const struct member *m, struct fault *fault)
{
	struct computer_keys k = { .slot = (uint8_t)m->slot, .own = m->own, .organiser = m->organiser };
	enum status st = ST_KEY;

	if (member_read(k.transport, sizeof(k.transport), member_path(m, MEMBER_TRANSPORT_KEY).text) &&
	    member_read(k.seed, sizeof(k.seed), member_path(m, MEMBER_SIGNING_KEY).text))
		st = file_write(member_path(m, MEMBER_KEYS "/" SPARE_COMPUTER).text, &k, sizeof(k),
		                FILE_REPLACE, FILE_PRIVATE);
	mem_wipe(&k, sizeof(k));
	return member_written(m, st, fault);
}

enum status member_restore(struct member *m, struct computer_keys *k)
{
	const enum status st = put_keys(m, k);

	mem_wipe(k->transport, sizeof(k->transport));
	mem_wipe(k->seed, sizeof(k->seed));
	m->slot = k->slot % SLOT_HOSTS;
	m->organiser = k->organiser;
	m->is_replacement = true;
	return st;
}

enum status member_create(struct member *m, const char *home, struct fault *fault)
{
	const char *const *inside = ARGV(MEMBER_KEYS, MEMBER_NODE, MEMBER_WORK, MEMBER_OUT, MEMBER_IN);
	char parent[LIMIT_PATH_BYTES];
	static unsigned int suffix; /* counts up, so an organiser's second role sorts after her first */
	uint16_t random;
	enum status st = file_join(parent, sizeof(parent), home, MEMBER_FOLDER);

	*m = (struct member){ .slot = SLOT_ORGANISER };
	rng_bytes(&random, sizeof(random));
	suffix = (suffix > 0 ? suffix : random / 2u) + 1;
	if (st != ST_OK || snprintf(m->dir, sizeof(m->dir), "%s/%" PRIu64 "-%04x", parent,
	                            clock_unix_s(), suffix) >= (int)sizeof(m->dir))
		return fault_set(fault, ST_LIMIT, "the folder name is too long");
	if ((st = file_make_folder(parent, FILE_PRIVATE)) == ST_OK || st == ST_EXISTS)
		st = file_make_folder(m->dir, FILE_PRIVATE);
	for (; st == ST_OK && *inside != NULL; inside++)
		st = file_make_folder(member_path(m, "%s", *inside).text, FILE_PRIVATE);
	if (st == ST_OK)
		st = make_keys(m);
	return st == ST_OK ? member_save(m, fault) : member_written(m, st, fault);
}

/* --- ports ----------------------------------------------------------------------------------- */

/* An open tie still needs the nodes, to record the lot. */
static bool is_finished(const struct member *m)
{
	struct snapshot *s = snapshot_load(m);
	struct fault ignored = { .st = ST_OK };
	const bool is_over = s != NULL && snapshot_open(s, "ports", false, &ignored) == ST_OK &&
	                     next_is_over(s) &&
	                     !(s->workspace.due.act == DUE_NOTHING &&
	                       next_has_tie(s->workspace.audit.election));

	snapshot_free(s);
	return is_over;
}

/* The ports from 4000 on that browsers refuse (the Fetch standard's "bad ports"). */
static bool is_refused_by_browsers(unsigned int port)
{
	static const uint16_t PORTS[] = { 4045, 4190, 5060, 5061, 6000, 6566, 6665,
		                              6666, 6667, 6668, 6669, 6679, 6697, 10080 };

	for (size_t i = 0; i < sizeof(PORTS) / sizeof(PORTS[0]); i++)
		if (PORTS[i] == port)
			return true;
	return false;
}

/* An unfinished election keeps its ports even while nothing listens on them. */
static unsigned int find_block(const struct member *m, const char *home)
{
	struct member *all;
	const size_t count = member_list(&all, home);
	unsigned int base = PORT_FIRST;

	for (; base + PORT_BLOCK <= PORT_BASE_MAX; base += PORT_BLOCK) {
		bool is_taken = is_refused_by_browsers(base + PUBLIC_PAGE_PORT) ||
		                !ports_are_free(base, PORT_BLOCK);

		for (size_t i = 0; i < count && !is_taken; i++)
			is_taken = strcmp(all[i].dir, m->dir) != 0 &&
			           abs((int)all[i].address.base - (int)base) < PORT_BLOCK &&
			           !is_finished(&all[i]);
		if (!is_taken)
			break;
	}
	free(all);
	return base;
}

static enum status choose_address(struct member *m, const char *home, const char *text,
                                  struct fault *fault)
{
	char with_port[2 * ADDRESS_TEXT_MAX];
	struct address a;

	if (address_parse(&a, text, strlen(text)) != ST_OK) {
		(void)snprintf(with_port, sizeof(with_port), "%s:%u", text,
		               m->address.base != 0 ? m->address.base : find_block(m, home));
		if (address_parse(&a, with_port, strlen(with_port)) != ST_OK)
			a.base = 0;
	}
	if (a.base == 0 || a.base > PORT_BASE_MAX) {
		(void)fault_set(fault, ST_FORMAT, "\"%s\" is not a valid address", text);
		fault_next(fault, "Give a name or an IP address, such as court.example.org or "
		                  "192.168.1.20:4000.");
		return ST_FORMAT;
	}
	m->address = a;
	return ST_OK;
}

/* The lock keeps two windows that join at the same moment from choosing the same ports. */
enum status member_set_address(struct member *m, const char *home, const char *text,
                               struct fault *fault)
{
	const struct member_path path = member_path(m, "../ports.lock");
	int lock;
	enum status st = member_wait_for_lock(&lock, path.text);

	if (st != ST_OK)
		return member_locked(m, st, fault);
	if ((st = choose_address(m, home, text, fault)) == ST_OK)
		st = member_save(m, fault);
	file_unlock(lock);
	return st;
}
