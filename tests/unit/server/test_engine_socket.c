/*
 * test_engine_socket.c: the socket on which an external consensus engine calls the node, over four
 * connections. The test acts as the engine, in the same thread.
 */
#include "tally-server/engine/comet/abci_field.h"
#include "tally-server/engine/comet/socket.h"
#include "tests/unit/lib/hex.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "tests/vectors/abci.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

enum { FRAME = 512, TIMEOUT_MS = 10000 };

static const char NAME[] = "abci.sock";
static struct socket_server *server;
static int folder;

/* --- the engine's side ------------------------------------------------------------------------ */

static int connect_engine(void)
{
	struct sockaddr_un un = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);

	(void)snprintf(un.sun_path, sizeof(un.sun_path), "/proc/self/fd/%d/%s", folder, NAME);
	assert_int_equal(connect(fd, (const struct sockaddr *)&un, sizeof(un)), 0);
	return fd;
}

static void ask(int fd, const char *hex)
{
	uint8_t frame[FRAME];
	size_t len = hex_bytes(frame, sizeof(frame), hex);

	assert_int_equal(send(fd, frame, len, 0), len);
}

static void assert_received(int fd, const char *hex)
{
	uint8_t right[FRAME], heard[FRAME];
	size_t len = hex_bytes(right, sizeof(right), hex);

	assert_int_equal(recv(fd, heard, len, 0), len);
	assert_memory_equal(heard, right, len);
}

static void assert_silent(int fd)
{
	uint8_t byte;

	assert_int_equal(recv(fd, &byte, 1, 0), -1);
	assert_int_equal(errno, EAGAIN);
}

static void assert_ended(int fd)
{
	uint8_t byte;
	ssize_t n = recv(fd, &byte, 1, 0);

	assert_true(n == 0 || (n < 0 && errno == ECONNRESET));
	assert_int_equal(close(fd), 0);
}

/* --- the node's side -------------------------------------------------------------------------- */

/* The server's descriptor becomes readable whenever it has work. */
static bool is_ready(int wait_ms)
{
	struct pollfd p = { .fd = socket_fd(server), .events = POLLIN };

	return poll(&p, 1, wait_ms) == 1;
}

static struct socket_call next(enum abci_kind kind)
{
	struct socket_call call;
	enum status st;

	do {
		assert_true(is_ready(TIMEOUT_MS));
		st = socket_next(server, &call);
	} while (st == ST_NOT_FOUND);
	assert_int_equal(st, ST_OK);
	assert_int_equal(call.request.kind, kind);
	return call;
}

/* Does all pending work, after which the descriptor must be quiet. */
static void drain(void)
{
	struct socket_call call;

	while (is_ready(0))
		assert_int_equal(socket_next(server, &call), ST_NOT_FOUND);
}

static void respond(const struct socket_call *call)
{
	const struct abci_response r = { .kind = call->request.kind, .accept = true };

	assert_int_equal(socket_answer(server, call->from, &r), ST_OK);
}

static int set_up(void **state)
{
	struct fault fault;

	folder = open(scratch_folder(), O_RDONLY | O_DIRECTORY);
	return socket_open(&server, folder, NAME, &fault) == ST_OK ? 0 : -1;
}

static int tear_down(void **state)
{
	socket_close(server);
	assert_int_not_equal(access(scratch_path(NAME), F_OK), 0);
	return close(folder);
}

/* --- tests ------------------------------------------------------------------------------------ */

static void answers_leave_in_the_order_of_their_requests(void **state)
{
	struct socket_call call;
	int fd = connect_engine();

	ask(fd, ASK_ECHO);
	ask(fd, ASK_PROCESS);
	ask(fd, ASK_FLUSH);
	ask(fd, ASK_COMMIT);
	call = next(ABCI_PROCESS_PROPOSAL);
	assert_received(fd, SAY_ECHO);
	drain();
	assert_silent(fd);
	assert_memory_equal(call.request.tx.at, "block", 5);
	respond(&call);
	call = next(ABCI_COMMIT);
	assert_received(fd, SAY_ACCEPT);
	assert_received(fd, SAY_FLUSH);
	assert_silent(fd);
	respond(&call);
	assert_received(fd, SAY_COMMIT);
	/* A second answer is refused. */
	assert_int_equal(socket_answer(server, call.from, &(struct abci_response){ 0 }), ST_NOT_FOUND);
	assert_int_equal(close(fd), 0);
}

static void a_slow_request_blocks_no_other_connection(void **state)
{
	int fds[4];
	struct socket_call held, call;

	for (unsigned int i = 0; i < 4; i++)
		fds[i] = connect_engine();
	ask(fds[3], ASK_PROCESS);
	held = next(ABCI_PROCESS_PROPOSAL);
	for (unsigned int i = 0; i < 100; i++) {
		ask(fds[i % 3], ASK_CHECK_TX);
		call = next(ABCI_CHECK_TX);
		respond(&call);
	}
	assert_memory_equal(held.request.tx.at, "block", 5);
	respond(&held);
	assert_received(fds[3], SAY_ACCEPT);
	for (unsigned int i = 0; i < 4; i++)
		assert_int_equal(close(fds[i]), 0);
	drain();
}

static void an_engine_that_dies_comes_back(void **state)
{
	const struct abci_response r = { .kind = ABCI_PROCESS_PROPOSAL };
	struct socket_call open, call;
	int fds[4];

	for (unsigned int life = 0; life < 20; life++) {
		for (unsigned int i = 0; i < 4; i++)
			fds[i] = connect_engine();
		ask(fds[0], ASK_PROCESS);
		open = next(ABCI_PROCESS_PROPOSAL);
		ask(fds[1], ASK_INFO);
		call = next(ABCI_INFO);
		respond(&call);
		for (unsigned int i = 0; i < 4; i++)
			assert_int_equal(close(fds[i]), 0);
		if (life % 2 == 0)   /* sometimes it reconnects before the exit is noticed */
			continue;
		drain();
		assert_int_equal(socket_answer(server, open.from, &r), ST_NOT_FOUND);
	}
}

static void a_disconnected_client_may_reconnect(void **state)
{
	struct socket_call call;
	int fd = connect_engine();

	ask(fd, ASK_PROCESS);
	call = next(ABCI_PROCESS_PROPOSAL);
	socket_hang_up(server);
	assert_ended(fd);
	assert_int_equal(socket_answer(server, call.from, &(struct abci_response){ 0 }), ST_NOT_FOUND);
	fd = connect_engine();
	ask(fd, ASK_COMMIT);
	call = next(ABCI_COMMIT);
	respond(&call);
	assert_received(fd, SAY_COMMIT);
	assert_int_equal(close(fd), 0);
}

static void garbage_closes_only_its_own_connection(void **state)
{
	static const char *const BAD[] = { "024200ff00", "03420800", "8080", "81808002", "8000" };
	int good = connect_engine();
	struct socket_call call;

	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		int fd = connect_engine();

		ask(fd, BAD[i]);
		if (i == 0) {   /* a valid request, followed by garbage */
			call = next(ABCI_CHECK_TX);
			respond(&call);
			assert_received(fd, "024a00");
		}
		drain();
		if (i == 2) {   /* an incomplete length prefix */
			assert_silent(fd);
			ask(fd, "8002");
			drain();
			ask(fd, "00");
			drain();
			assert_silent(fd);
			assert_int_equal(close(fd), 0);
		} else {
			assert_ended(fd);
		}
	}
	ask(good, ASK_CHECK_TX);
	call = next(ABCI_CHECK_TX);
	respond(&call);
	assert_int_equal(close(good), 0);
}

static void request_length_is_bounded(void **state)
{
	uint8_t *frame = calloc(1, ABCI_REQUEST_BYTES_MAX + 64);
	struct socket_call call = { 0 };
	struct writer w;
	size_t done = 0, tx = ABCI_REQUEST_BYTES_MAX - 10;
	int fd = connect_engine();

	assert_non_null(frame);
	writer_init(&w, frame, ABCI_REQUEST_BYTES_MAX + 64);
	abci_put_varint(&w, ABCI_REQUEST_BYTES_MAX);
	abci_put_varint(&w, ABCI_CHECK_TX << 3 | 2);
	abci_put_varint(&w, tx + 5);
	abci_put_varint(&w, 1 << 3 | 2);
	abci_put_varint(&w, tx);
	w.pos += tx;
	while (socket_next(server, &call) == ST_NOT_FOUND) {
		ssize_t n = send(fd, frame + done, w.pos - done, 0);

		done += n > 0 ? (size_t)n : 0;
	}
	assert_int_equal(done, w.pos);
	assert_int_equal(call.request.tx.len, tx);
	free(frame);
	respond(&call);
	assert_received(fd, "024a00");
	ask(fd, "81808002");   /* one byte more */
	drain();
	assert_ended(fd);
}

static void a_long_answer_waits_for_a_slow_reader(void **state)
{
	enum { LONG = ABCI_RESPONSE_BYTES_MAX - 256 };
	static uint8_t block[LONG + 1], heard[LONG + 64];
	struct abci_response r = { .kind = ABCI_PREPARE_PROPOSAL, .tx = { block, LONG } };
	struct socket_call call;
	size_t len = 0;
	int fd = connect_engine();

	memset(block, 0xab, LONG);
	ask(fd, ASK_PREPARE);
	ask(fd, ASK_FLUSH);
	call = next(ABCI_PREPARE_PROPOSAL);
	assert_int_equal(socket_answer(server, call.from, &r), ST_OK);
	while (len < LONG || memcmp(heard + len - 3, "\x02\x1a", 3) != 0) {
		ssize_t n = recv(fd, heard + len, LONG + 64 - len, 0);

		len += n > 0 ? (size_t)n : 0;
		drain();
	}
	assert_memory_equal(heard + len - 3 - LONG, block, LONG);
	/* An oversized response is refused. */
	ask(fd, ASK_PREPARE);
	call = next(ABCI_PREPARE_PROPOSAL);
	r.tx.len++;
	assert_int_equal(socket_answer(server, call.from, &r), ST_OK);
	assert_ended(fd);
}

static void after_an_exception_the_connection_ends(void **state)
{
	const struct abci_response r = { .error = "why" };
	struct socket_call call;
	int fd = connect_engine();

	ask(fd, ASK_FINALIZE);
	call = next(ABCI_FINALIZE_BLOCK);
	assert_int_equal(socket_answer(server, call.from, &r), ST_OK);
	assert_received(fd, SAY_ERROR);
	assert_ended(fd);
}

static void more_connections_than_an_engine_has_are_turned_away(void **state)
{
	int fds[9];

	for (unsigned int i = 0; i < 8; i++) {
		fds[i] = connect_engine();
		drain();
	}
	fds[8] = connect_engine();
	drain();
	assert_ended(fds[8]);
	for (unsigned int i = 0; i < 8; i++) {
		assert_silent(fds[i]);
		assert_int_equal(close(fds[i]), 0);
	}
	drain();
}

static void a_stale_socket_is_replaced_by_a_private_one(void **state)
{
	struct socket_server *first = server;
	struct stat st;
	struct fault fault;

	assert_int_equal(socket_open(&server, folder, NAME, &fault), ST_OK);
	assert_int_equal(stat(scratch_path(NAME), &st), 0);
	assert_int_equal(st.st_mode & 07777, 0600);
	assert_int_equal(close(connect_engine()), 0);
	drain();
	socket_close(server);
	server = first;
	assert_int_equal(mkdir(scratch_path("taken"), 0700), 0);
	assert_int_equal(socket_open(&first, folder, "taken", &fault), ST_IO);
	assert_null(first);
	assert_non_null(strstr(fault.what, "taken"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(answers_leave_in_the_order_of_their_requests),
		cmocka_unit_test(a_slow_request_blocks_no_other_connection),
		cmocka_unit_test(an_engine_that_dies_comes_back),
		cmocka_unit_test(a_disconnected_client_may_reconnect),
		cmocka_unit_test(garbage_closes_only_its_own_connection),
		cmocka_unit_test(request_length_is_bounded),
		cmocka_unit_test(a_long_answer_waits_for_a_slow_reader),
		cmocka_unit_test(after_an_exception_the_connection_ends),
		cmocka_unit_test(more_connections_than_an_engine_has_are_turned_away),
		cmocka_unit_test(a_stale_socket_is_replaced_by_a_private_one),
	};
	int failed = cmocka_run_group_tests(tests, set_up, tear_down);

	scratch_remove();
	return failed;
}
