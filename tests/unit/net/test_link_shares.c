/*
 * test_link_shares.c: what strangers, one kiosk or one reader can take from the others (N76).
 */
#include "common/base/clock.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/links.h"
#include "tests/unit/lib/test.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <zmq.h>

enum { KNOCKS = 300, HONEST = 12, GREEDY = 16, GREEDY_AT_ONCE_MS = 60 };

static struct world world;

static int teardown(void **state)
{
	world_free(&world);
	return 0;
}

/* --- strangers ------------------------------------------------------------------------------- */

static int knock(uint16_t port)
{
	struct sockaddr_in from = { .sin_family = AF_INET };
	struct sockaddr_in to = { .sin_family = AF_INET, .sin_port = htons(port) };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	from.sin_addr.s_addr = inet_addr("127.0.0.2");   /* not where honest ones come from */
	to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_int_equal(bind(fd, (struct sockaddr *)&from, sizeof(from)), 0);
	assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof(to)), 0);
	return fd;
}

/* Two connections that begin a long command before anybody let them in, again and again. */
struct stranger {
	uint16_t port;
	int fd[2];
	size_t sent[2], knocks;
	uint64_t last_ms;
};

static void stranger_turn(struct stranger *s, uint64_t now)
{
	static const uint8_t greeting[] = { 0xff, 0, 0, 0, 0, 0, 0, 0, 1, 0x7f, 3, 1,
	                                    'C', 'U', 'R', 'V', 'E' };
	static const uint8_t command[] = { 0x06, 0, 0, 0, 0, 0, 0, 0xff, 0xff };
	static uint8_t bytes[4 << 20];

	memcpy(bytes, greeting, sizeof(greeting));
	memcpy(bytes + 64, command, sizeof(command));
	if (now - s->last_ms >= 110) {
		size_t k = s->knocks++ % 2;

		if (s->fd[k] >= 0)
			(void)close(s->fd[k]);
		s->fd[k] = knock(s->port);
		s->sent[k] = 0;
		s->last_ms = now;
	}
	for (size_t k = 0; k < 2; k++) {
		ssize_t n = s->fd[k] < 0 || s->sent[k] == sizeof(bytes) ? 0 :
		            send(s->fd[k], bytes + s->sent[k], sizeof(bytes) - s->sent[k],
		                 MSG_NOSIGNAL | MSG_DONTWAIT);

		s->sent[k] += n > 0 ? (size_t)n : 0;
	}
}

/* Node 1 speaks all the while. */
static void bother(enum link_lane lane, enum address_lane port)
{
	struct stranger s = { .fd = { -1, -1 } };
	uint64_t start = 0, now = 0, said = 0, heard, silence = 0;

	world_make(&world, 2);
	world_up(&world, 0);
	world_up(&world, 1);
	world_connect(&world);
	s.port = address_port_peer(&world.nodes[0].address, 1, port);
	start = heard = clock_mono_ms();
	while ((now = clock_mono_ms()) - start < effort(4000, 8000)) {
		size_t before = world.heard_count[0];

		if (now - said >= 20) {
			(void)link_send(world.links[1], 0, lane, "v", 1);
			said = now;
		}
		stranger_turn(&s, now);
		world_turn(&world);
		if (now - heard > silence)
			silence = now - heard;
		if (world.heard_count[0] > before)
			heard = now;
	}
	(void)close(s.fd[0]);
	(void)close(s.fd[1]);
	assert_in_range(silence, 0, 1500);
}

static void a_stranger_does_not_part_two_nodes(void **state)
{
	bother(LINK_FAST, ADDRESS_FAST);
	world_free(&world);
	bother(LINK_BULK, ADDRESS_BULK);
}

/* --- kiosks ---------------------------------------------------------------------------------- */

struct kiosk {
	uint8_t key[LINK_KEY_BYTES], secret[LINK_KEY_BYTES];
	struct client *client;
};

static void kiosk_open(struct kiosk *k)
{
	uint32_t slot;

	assert_int_equal(client_open(&k->client, k->secret), ST_OK);
	assert_int_equal(client_add(k->client, &slot, CLIENT_KIOSK, &world.nodes[0].address,
	                            world.nodes[0].key), ST_OK);
}

/* How many of them are answered within so long, while somebody knocks at the door. */
static unsigned int ask_all(struct kiosk *k, unsigned int count, uint32_t ms, int *fds, size_t *len)
{
	uint16_t port = address_port_kiosk(&world.nodes[0].address);
	uint64_t start = clock_mono_ms(), last = 0, request;
	unsigned int answered = 0;
	struct client_event ev;

	for (unsigned int i = 0; i < count; i++)
		assert_int_equal(client_ask(k[i].client, &request, 0, "a", 1, ms), ST_OK);
	while (clock_mono_ms() - start < ms) {
		if (answered == count)
			(void)usleep(33000);   /* only time has to pass now */
		if (fds != NULL && *len < KNOCKS && clock_mono_ms() - last >= 33) {
			fds[(*len)++] = knock(port);
			last = clock_mono_ms();
		}
		world_turn(&world);
		for (unsigned int i = 0; i < count; i++)
			answered += client_poll(k[i].client, &ev, 0) == ST_OK &&
			            ev.kind == CLIENT_ANSWER;
	}
	return answered;
}

static void strangers_do_not_drive_out_idle_kiosks(void **state)
{
	uint8_t keys[HONEST][LINK_KEY_BYTES];
	struct kiosk k[HONEST];
	int fds[KNOCKS];
	size_t len = 0;

	world_make(&world, 1);   /* sixteen places */
	world.is_echo = true;
	world_up(&world, 0);
	for (unsigned int i = 0; i < HONEST; i++) {
		link_keygen(k[i].key, k[i].secret);
		memcpy(keys[i], k[i].key, sizeof(keys[i]));
	}
	assert_int_equal(link_kiosk_keys(world.links[0], keys[0], HONEST), ST_OK);
	for (unsigned int i = 0; i < HONEST; i++)
		kiosk_open(&k[i]);
	assert_int_equal(ask_all(k, HONEST, 11000, NULL, NULL), HONEST);   /* then they are idle */
	(void)ask_all(k, 0, 7000, fds, &len);
	assert_in_range(ask_all(k, HONEST, 2500, fds, &len), HONEST - 1, HONEST);
	for (unsigned int i = 0; i < HONEST; i++)
		client_close(k[i].client);
	while (len > 0)
		(void)close(fds[--len]);
}

static void *greedy_open(void *context, const struct kiosk *k, int address)
{
	void *s = zmq_socket(context, ZMQ_DEALER);
	const int zero = 0;
	char url[96];

	(void)zmq_setsockopt(s, ZMQ_LINGER, &zero, sizeof(zero));
	(void)zmq_setsockopt(s, ZMQ_CURVE_SERVERKEY, world.nodes[0].key, LINK_KEY_BYTES);
	(void)zmq_setsockopt(s, ZMQ_CURVE_PUBLICKEY, k->key, LINK_KEY_BYTES);
	(void)zmq_setsockopt(s, ZMQ_CURVE_SECRETKEY, k->secret, LINK_KEY_BYTES);
	(void)snprintf(url, sizeof(url), "tcp://127.0.0.%d:0;127.0.0.1:%u", address,
	               address_port_kiosk(&world.nodes[0].address));
	assert_int_equal(zmq_connect(s, url), 0);
	return s;
}

static void one_kiosk_does_not_fill_the_endpoint(void **state)
{
	void *context = zmq_ctx_new(), *s[GREEDY];
	uint8_t keys[2][LINK_KEY_BYTES];
	struct kiosk k[2];

	world_make(&world, 1);
	world.is_echo = true;
	world_up(&world, 0);
	for (unsigned int i = 0; i < 2; i++) {
		link_keygen(k[i].key, k[i].secret);
		memcpy(keys[i], k[i].key, sizeof(keys[i]));
	}
	assert_int_equal(link_kiosk_keys(world.links[0], keys[0], 2), ST_OK);
	for (int i = 0; i < GREEDY; i++) {
		s[i] = greedy_open(context, &k[0], i < 12 ? 2 : 3);
		world_run(&world, GREEDY_AT_ONCE_MS);
	}
	world_run(&world, 1000);
	kiosk_open(&k[1]);
	assert_int_equal(ask_all(&k[1], 1, 10000, NULL, NULL), 1);
	client_close(k[1].client);
	for (int i = 0; i < GREEDY; i++)
		(void)zmq_close(s[i]);
	(void)zmq_ctx_term(context);
}

/* All behind one address.  Who has as many places as kiosks can still close the polls. */
static void as_many_kiosks_as_places_leave_room_for_the_nodes_own_tools(void **state)
{
	enum { PLACES = 16, MORE = PLACES + 1 };
	uint8_t keys[MORE + 1][LINK_KEY_BYTES];
	struct kiosk k[MORE], own;
	struct link_stats stats;

	world_make(&world, 1);
	world.is_echo = true;
	world_up(&world, 0);
	for (unsigned int i = 0; i < MORE; i++) {
		link_keygen(k[i].key, k[i].secret);
		memcpy(keys[i], k[i].key, sizeof(keys[i]));
	}
	memcpy(keys[MORE], world.nodes[0].key, sizeof(keys[MORE]));
	memcpy(own.secret, world.secrets[0], sizeof(own.secret));
	assert_int_equal(link_kiosk_keys(world.links[0], keys[0], MORE + 1), ST_OK);
	for (unsigned int i = 0; i < PLACES; i++)
		kiosk_open(&k[i]);
	assert_int_equal(ask_all(k, PLACES, 8000, NULL, NULL), PLACES);
	kiosk_open(&k[PLACES]);
	assert_int_equal(ask_all(&k[PLACES], 1, 2000, NULL, NULL), 0);   /* the place is not for it */
	kiosk_open(&own);
	assert_int_equal(ask_all(&own, 1, 4000, NULL, NULL), 1);
	link_stats(world.links[0], &stats);
	assert_true(stats.kiosks_turned_away > 0 || stats.denied > 0);
	client_close(own.client);
	for (unsigned int i = 0; i < MORE; i++)
		client_close(k[i].client);
}

/* --- readers --------------------------------------------------------------------------------- */

/* It asks for a megabyte as often as it may. */
static void long_answers_count_for_more(void **state)
{
	static uint8_t answer[1 << 20];
	uint64_t request, start;
	struct client_event ev;
	size_t answered = 0;
	struct client *c;
	uint32_t slot;

	world_make(&world, 1);
	world_up(&world, 0);
	assert_int_equal(client_open(&c, NULL), ST_OK);
	assert_int_equal(client_add(c, &slot, CLIENT_READ, &world.nodes[0].address,
	                            world.nodes[0].key), ST_OK);
	start = clock_mono_ms();
	while (clock_mono_ms() - start < 4000) {
		(void)!client_ask(c, &request, slot, "blocks", 6, 4000);
		world_turn(&world);
		for (; answered < world.heard_count[0]; answered++)
			(void)link_reply(world.links[0], &world.heard[0][answered].event.token, answer,
			                 sizeof(answer));
		(void)!client_poll(c, &ev, 1);
	}
	client_close(c);
	assert_in_range(answered, 1, 50);
}

#define CASE(name) cmocka_unit_test_teardown(name, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(a_stranger_does_not_part_two_nodes),
		CASE(strangers_do_not_drive_out_idle_kiosks),
		CASE(one_kiosk_does_not_fill_the_endpoint),
		CASE(as_many_kiosks_as_places_leave_room_for_the_nodes_own_tools),
		CASE(long_answers_count_for_more),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
