/*
 * test_gateway.c: a gateway's endpoints against nodes that fail or lie, with full disks and closing
 * polls (remote.md §3, §4, §6).  tests/web/test_gateway covers HTTP and real processes.
 */
#include "common/base/file.h"
#include "common/office/draft.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/gateways.h"
#include "tests/unit/lib/test.h"
#include "voter-client/gateway/http.h"
#include "voter-client/gateway/intake.h"

#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static struct gateways g;

static void open_polls(const char *name)
{
	gateways_make(&g, name, GATEWAYS_ORIGIN);
	town_open(&g.town);
	gateways_up(&g);
}

static unsigned int post(enum api_endpoint endpoint, const struct town_tx *tx)
{
	return gateways_ask(&g, endpoint, tx->wire, tx->len);
}

static void assert_refused(enum api_endpoint endpoint, const struct town_tx *tx, unsigned int code,
                           const char *reason)
{
	assert_int_equal(post(endpoint, tx), code);
	assert_string_equal((const char *)g.answer, reason);
}

static unsigned int ask_receipt(const struct town_tx *ballot)
{
	const struct ballot decoded = gateways_decode(&g, ballot);

	return gateways_ask(&g, API_RECEIPT, decoded.body.tracker, 32);
}

static void assert_receipt(const struct town_tx *ballot)
{
	const struct ballot decoded = gateways_decode(&g, ballot);
	struct committee committee;
	struct receipt receipt;

	assert_int_equal(ask_receipt(ballot), 200);
	assert_int_equal(manifest_committee(&committee, g.town.m), ST_OK);
	assert_int_equal(receipt_decode(&receipt, g.answer, g.answer_len), ST_OK);
	assert_int_equal(receipt_check(&receipt, &committee), ST_OK);
	assert_memory_equal(receipt.tracker, decoded.body.tracker, 32);
}

static uint32_t in_spool(enum spool_state state)
{
	return spool_count_in(booth_spool(g.gateway->booth), state);
}

static const char *in_folder(const char *name)
{
	static char path[LIMIT_PATH_BYTES];

	assert_int_equal(file_join(path, sizeof(path), g.folder, name), ST_OK);
	return path;
}

static void a_batch_is_one_file_and_every_ballot_gets_a_receipt(void **state)
{
	enum { GOOD = 50 };
	struct town_tx ballots[GOOD + 1];
	struct upload uploads[GOOD + 2];

	open_polls("batch");
	g.port.character[1] = NODE_FORGETFUL;   /* promises, but stores nothing */
	for (uint32_t i = 0; i <= GOOD; i++) {
		ballots[i] = gateways_ballot(&g, i % GOOD);
		uploads[i + 1] = (struct upload){ ballots[i].wire, ballots[i].len, ST_INTERNAL };
	}
	uploads[0] = (struct upload){ ballots[0].wire, ballots[0].len - 1, ST_INTERNAL };
	intake_ballots(g.gateway, uploads, GOOD + 2);
	assert_int_equal(uploads[0].result, ST_FORMAT);
	assert_int_equal(uploads[GOOD + 1].result, ST_AGAIN);
	assert_refused(API_BALLOT, &ballots[GOOD], 409, "duplicate");
	assert_true(file_is_there(in_folder("spool/000001.group")));
	assert_false(file_is_there(in_folder("spool/000002.group")));
	assert_int_equal(ask_receipt(&ballots[0]), 202);
	gateways_run(&g, 20000);
	assert_refused(API_BALLOT, &ballots[GOOD], 409, "voted");
	for (uint32_t i = 0; i < GOOD; i++) {
		assert_int_equal(uploads[i + 1].result, ST_OK);
		assert_receipt(&ballots[i]);
	}
	gateways_down(&g);
	g.port.answer_blocks = 1;
	gateways_up(&g);
	gateways_run(&g, 20000);
	assert_int_equal(in_spool(SPOOL_CAST), GOOD);
	for (uint32_t i = 0; i <= GOOD; i++) {
		if (i < GOOD)
			assert_receipt(&ballots[i]);
		town_tx_free(&ballots[i]);
	}
	gateways_free(&g);
}

/* The last ballots wait for ten seconds before their turn, but the nodes never stop working. */
static void a_long_queue_at_slow_nodes_is_submitted_only_once(void **state)
{
	const struct port *port = &g.port.port;
	struct client_event event;
	uint32_t submissions = 0;

	open_polls("queue");
	for (uint32_t i = 0; i < GATEWAYS_VOTERS; i++) {
		struct town_tx ballot = gateways_ballot(&g, i);

		assert_int_equal(post(API_BALLOT, &ballot), 202);
		town_tx_free(&ballot);
	}
	for (int turn = 1; in_spool(SPOOL_CAST) < GATEWAYS_VOTERS; turn++) {
		assert_in_range(turn, 1, 1000);
		gateway_tick(g.gateway, g.now_ms += 100);
		while (turn % 14 == 0 && port->poll(port->ctx, &event, 0) == ST_OK)
			booth_answer(g.gateway->booth, &event, g.now_ms);
	}
	for (uint32_t node = 0; node < g.town.n; node++)
		submissions += g.port.submitted[node];
	assert_int_equal(submissions, 2 * GATEWAYS_VOTERS);   /* each to f + 1 nodes */
	gateways_free(&g);
}

static uint32_t submissions_to_node_2(uint32_t first_voter)
{
	uint32_t before = g.port.submitted[2];

	for (uint32_t i = first_voter; i < first_voter + 25; i++) {
		struct town_tx ballot = gateways_ballot(&g, i);

		assert_int_equal(post(API_BALLOT, &ballot), 202);
		town_tx_free(&ballot);
	}
	gateways_run(&g, 3000);
	assert_int_equal(in_spool(SPOOL_CAST), first_voter + 25);
	return g.port.submitted[2] - before;
}

static void a_node_that_failed_is_avoided_until_it_answers_a_probe(void **state)
{
	open_polls("avoid");
	g.port.character[2] = NODE_SILENT;
	gateways_run(&g, 10000);
	g.port.character[2] = NODE_HONEST;
	assert_int_equal(submissions_to_node_2(0), 0);
	gateways_run(&g, CHAINLINK_PROBE_MS);
	assert_int_not_equal(submissions_to_node_2(25), 0);   /* each goes there with probability 1/2 */
	gateways_free(&g);
}

/* A ballot with another device commitment: its proof fails.  signer signs it again. */
static struct town_tx false_proof(const struct town_tx *good, uint8_t variant, uint32_t signer)
{
	struct town_tx tx = town_tx_copy(good);
	struct ballot decoded;
	struct signable message;

	tx.wire[3] ^= variant;
	decoded = gateways_decode(&g, &tx);
	message = ballot_message(g.town.setup, "ballot", &decoded.body);
	assert_int_equal(schnorr_sign(g.town.m->suite, tx.wire + tx.len - 64,
	                              &g.town.voter[signer].secret, &message), ST_OK);
	return tx;
}

static void only_the_holder_can_use_up_a_cards_invalid_proofs(void **state)
{
	struct town_tx good[2], bad;

	open_polls("quota");
	for (uint32_t voter = 0; voter < 2; voter++) {
		good[voter] = gateways_ballot(&g, voter);
		for (uint32_t i = 1; i < INTAKE_FALSE_PROOFS_MAX + voter; i++) {
			bad = false_proof(&good[voter], (uint8_t)i, voter);
			assert_refused(API_BALLOT, &bad, 409, "proof");
			assert_refused(API_BALLOT, &bad, 409, "proof");
			town_tx_free(&bad);
		}
	}
	bad = false_proof(&good[0], 99, 1);
	assert_refused(API_BALLOT, &bad, 409, "signature");
	assert_int_equal(spool_count(booth_spool(g.gateway->booth)), 0);
	assert_refused(API_BALLOT, &good[1], 429, "quota");
	assert_int_equal(post(API_BALLOT, &good[0]), 202);
	town_tx_free(&bad);
	town_tx_free(&good[0]);
	town_tx_free(&good[1]);
	gateways_free(&g);
}

static unsigned int ask_check(uint8_t name)
{
	uint8_t bytes[32];

	memset(bytes, name, sizeof(bytes));
	return gateways_ask(&g, API_CHECK, bytes, sizeof(bytes));
}

static unsigned int post_opening(const struct town_tx *ballot, uint8_t name, uint32_t signer)
{
	struct town_tx opening = gateways_opening(&g, ballot, name, signer);
	unsigned int code = post(API_OPENING, &opening);

	if (code == 200) {
		assert_int_equal(ask_check(name), 200);
		assert_int_equal(g.answer_len, opening.len);
		assert_memory_equal(g.answer, opening.wire, opening.len);
	}
	town_tx_free(&opening);
	return code;
}

static void one_signed_opening_is_kept_for_each_ballot_for_ten_minutes(void **state)
{
	struct town_tx ballots[2];

	open_polls("openings");
	for (uint32_t i = 0; i < 2; i++) {
		ballots[i] = gateways_ballot(&g, i);
		assert_int_equal(post_opening(&ballots[i], 1, i), 409);
		assert_string_equal((const char *)g.answer, "tracker");
		town_block_one(&g.town, town_tx_copy(&ballots[i]));   /* through another gateway */
	}
	gateways_run(&g, 2000);
	assert_int_equal(post_opening(&ballots[0], 1, 1), 409);
	assert_string_equal((const char *)g.answer, "signature");
	assert_int_equal(ask_check(1), 404);
	assert_int_equal(post_opening(&ballots[0], 1, 0), 200);
	assert_int_equal(post_opening(&ballots[1], 1, 1), 409);
	assert_string_equal((const char *)g.answer, "duplicate");
	assert_int_equal(post_opening(&ballots[0], 2, 0), 200);
	assert_int_equal(ask_check(1), 404);
	g.gateway->openings.bytes += OPENINGS_BYTES_MAX;
	assert_int_equal(post_opening(&ballots[1], 3, 1), 503);
	g.gateway->openings.bytes -= OPENINGS_BYTES_MAX;
	g.now_ms += OPENINGS_KEEP_MS - 2000;
	gateways_run(&g, 1000);
	assert_int_equal(ask_check(2), 200);
	gateways_run(&g, 2000);
	assert_int_equal(ask_check(2), 404);
	town_tx_free(&ballots[0]);
	town_tx_free(&ballots[1]);
	gateways_free(&g);
}

static struct town_tx add_notice(void)
{
	static const unsigned int SIGNERS[] = { ACT_OFFICER, 1, 2, 3, 0 };
	static const char *texts[] = { "en=It is spelt Adah." };
	static uint8_t bytes[4096];
	const struct draft_request request = { .kind = "correction",
		                                   .contest = "chair",
		                                   .option = "ada",
		                                   .texts = texts,
		                                   .texts_len = 1 };
	struct proposal p;
	struct town_tx tx;

	assert_int_equal(draft_make(&p, bytes, sizeof(bytes), TX_NOTICE, &request, g.town.e, NULL),
	                 ST_OK);
	tx = acts_sign(&g.town, &p, SIGNERS);
	town_block_one(&g.town, town_tx_copy(&tx));
	return tx;
}

static void the_open_proof_has_a_certified_chain_and_every_notice(void **state)
{
	struct town_tx notices[2];
	struct certified_head head = { .header.height = 0 };
	struct committee committee;
	const uint8_t *item;
	uint64_t open_height;
	uint16_t count;
	struct reader r;
	size_t len;

	gateways_make(&g, "proof", GATEWAYS_ORIGIN);
	notices[0] = add_notice();
	town_open(&g.town);
	open_height = election_height(g.town.e);
	town_block_one(&g.town, gateways_ballot(&g, 0));
	gateways_up(&g);
	assert_int_equal(gateways_ask(&g, API_OPEN, NULL, 0), 200);
	notices[1] = add_notice();
	gateways_run(&g, 2000);
	assert_int_equal(gateways_ask(&g, API_OPEN, NULL, 0), 200);
	reader_init(&r, g.answer, g.answer_len);
	assert_int_equal(reader_vec32(&r, &item, &len, LIMIT_TX_BYTES), ST_OK);
	assert_int_equal(item[0], TX_OPEN);
	assert_int_equal(reader_u16(&r, &count), ST_OK);
	assert_int_equal(count, 2);
	assert_int_equal(block_header_read(&r, &head.header), ST_OK);
	assert_int_equal(head.header.height, open_height);
	assert_int_equal(certified_head_read(&r, &head), ST_OK);
	assert_int_equal(manifest_committee(&committee, g.town.m), ST_OK);
	assert_int_equal(certified_head_check(&head, &committee), ST_OK);
	for (size_t i = 0; i < 2; i++)
		assert_int_equal(reader_vec16(&r, &item, &len, 1024), ST_OK);
	assert_int_equal(reader_magic(&r, "\0\1\0\2", 4), ST_OK);   /* one before `open`, two in all */
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(block_item_next(&r, &item, &len), ST_OK);
		assert_int_equal(len, notices[i].len);
		assert_memory_equal(item, notices[i].wire, len);
		town_tx_free(&notices[i]);
	}
	assert_int_equal(reader_end(&r), ST_OK);
	gateways_free(&g);
}

static void a_device_that_was_admitted_as_a_kiosk_relays_nothing(void **state)
{
	struct town_tx ballot;

	gateways_make(&g, "kiosk", "Hall, left");
	town_open(&g.town);
	gateways_up(&g);
	ballot = gateways_ballot(&g, 0);
	assert_int_equal(g.gateway->state, GATEWAY_NOT_ADMITTED);
	assert_refused(API_BALLOT, &ballot, 503, "again");
	town_tx_free(&ballot);
	gateways_free(&g);
}

static void nothing_is_acknowledged_that_the_disk_did_not_take(void **state)
{
	struct town_tx ballots[2];
	struct fault fault = { 0 };
	struct gateway_config config;

	open_polls("disk");
	ballots[0] = gateways_ballot(&g, 0);
	ballots[1] = gateways_ballot(&g, 1);
	assert_int_equal(post(API_BALLOT, &ballots[0]), 202);
	assert_int_equal(file_make_folder(in_folder("spool/000002.group"), FILE_PRIVATE), ST_OK);
	assert_refused(API_BALLOT, &ballots[1], 503, "again");
	assert_int_equal(rmdir(in_folder("spool/000002.group")), 0);
	gateways_run(&g, 5000);
	assert_int_equal(g.gateway->state, GATEWAY_CANNOT_WRITE);
	assert_receipt(&ballots[0]);
	assert_int_equal(ask_receipt(&ballots[1]), 404);
	gateways_down(&g);
	gateways_up(&g);
	assert_int_equal(post(API_BALLOT, &ballots[1]), 202);
	config = g.gateway->c;
	gateways_down(&g);
	assert_int_equal(unlink(in_folder("spool/000002.group")), 0);
	assert_int_equal(gateway_new(&g.gateway, &config, &fault), ST_HASH);
	town_tx_free(&ballots[0]);
	town_tx_free(&ballots[1]);
	gateways_free(&g);
}

static void close_polls(void)
{
	g.town.minutes = GATEWAYS_CLOSES;
	town_block_one(&g.town, town_phase(&g.town, TX_CLOSE, town_everyone(&g.town)));
}

static void of_two_ballots_through_two_gateways_one_counts(void **state)
{
	struct town_tx here, there;

	open_polls("two");
	here = gateways_ballot(&g, 0);
	there = gateways_ballot(&g, 0);
	g.port.is_away = true;   /* no node answers */
	assert_int_equal(post(API_BALLOT, &here), 202);
	town_block_one(&g.town, town_tx_copy(&there));
	g.port.is_away = false;
	gateways_run(&g, 15000);
	assert_int_equal(ask_receipt(&here), 404);
	assert_receipt(&there);
	assert_int_equal(in_spool(SPOOL_VOID), 1);
	close_polls();
	gateways_run(&g, 5000);
	assert_true(gateway_has_reported(g.gateway));
	assert_int_equal(booth_lost(g.gateway->booth), 0);
	town_tx_free(&here);
	town_tx_free(&there);
	gateways_free(&g);
}

/* More ballots than can be submitted at once, with a restart in between. */
static void ballots_that_were_cut_off_count_once_trustees_sign(void **state)
{
	static const unsigned int SIGNERS[] = { 1, 2, 3, 0 };
	enum { LATE = CHAINLINK_JOBS_MAX + 8 };
	struct town_tx ballot;
	struct proposal p;
	uint8_t *paper;
	size_t len;

	open_polls("late");
	g.port.is_away = true;
	for (uint32_t i = 0; i < LATE; i++) {
		ballot = gateways_ballot(&g, i);
		assert_int_equal(post(API_BALLOT, &ballot), 202);
		town_tx_free(&ballot);
	}
	gateways_run(&g, CHAINLINK_LOST_MS + 1000);
	ballot = gateways_ballot(&g, LATE);
	assert_refused(API_BALLOT, &ballot, 503, "again");
	gateways_down(&g);
	close_polls();
	g.port.is_away = false;
	gateways_up(&g);
	assert_refused(API_BALLOT, &ballot, 409, "phase");
	for (int i = 0; i < 120 && g.gateway->closing_state != CLOSING_PAPER; i++)
		gateways_run(&g, 1000);
	assert_int_equal(file_read(in_folder("report/closing-7.proposal"), &paper, &len, 1 << 20),
	                 ST_OK);
	assert_int_equal(proposal_decode(&p, paper, len), ST_OK);
	town_block_one(&g.town, acts_sign(&g.town, &p, SIGNERS));
	for (int i = 0; i < 120 && !gateway_has_reported(g.gateway); i++)
		gateways_run(&g, 1000);
	assert_true(gateway_has_reported(g.gateway));
	assert_int_equal(in_spool(SPOOL_CAST), LATE);
	free(paper);
	town_tx_free(&ballot);
	gateways_free(&g);
}

static void no_ballot_is_taken_after_the_closing_time(void **state)
{
	struct town_tx ballot;

	open_polls("hours");
	ballot = gateways_ballot(&g, 0);
	g.town.minutes = GATEWAYS_CLOSES;
	gateways_run(&g, 200);
	assert_refused(API_BALLOT, &ballot, 409, "phase");
	town_tx_free(&ballot);
	gateways_free(&g);
}

static void ballots_are_taken_until_a_minute_before_the_finish_time(void **state)
{
	struct town_tx ballots[3];

	gateways_make_finishing(&g, "finish", GATEWAYS_ORIGIN, 5);
	town_open(&g.town);
	gateways_up(&g);
	for (uint32_t i = 0; i < 3; i++)
		ballots[i] = gateways_ballot(&g, i);
	close_polls();
	for (uint32_t i = 0; i < 2; i++) {
		g.town.minutes = GATEWAYS_CLOSES + 3 * i;
		gateways_run(&g, 20000);
		assert_int_equal(gateways_ask(&g, API_PHASE, NULL, 0), 200);
		assert_int_equal(g.answer[32], 2);   /* closed: no page begins a ballot */
		assert_int_equal(post(API_BALLOT, &ballots[i]), 202);
		gateways_run(&g, 20000);
		assert_receipt(&ballots[i]);
		assert_false(gateway_has_reported(g.gateway));
	}
	g.town.minutes = GATEWAYS_CLOSES + 4;
	gateways_run(&g, 20000);
	assert_refused(API_BALLOT, &ballots[2], 409, "phase");
	assert_true(gateway_has_reported(g.gateway));
	g.town.minutes = GATEWAYS_CLOSES + 3;
	assert_refused(API_BALLOT, &ballots[2], 409, "phase");
	for (uint32_t i = 0; i < 3; i++)
		town_tx_free(&ballots[i]);
	gateways_free(&g);
}

/* Runs the server until it has begun so many requests, or until `fd` (if not -1) is readable. */
static void serve_until(struct http *h, const struct http_site *site, uint64_t requests, int fd)
{
	struct pollfd answer = { .fd = fd, .events = POLLIN };

	for (int i = 0; http_peers(h)->requests < requests && poll(&answer, 1, 5) == 0; i++) {
		assert_true(i < 5000);
		http_run(h, site, 0);
	}
}

static void a_request_that_outlasts_its_election_is_told_to_retry(void **state)
{
	static const char *const PATHS[] = { "/voter", "/ballot" };
	static const char BODY[32], EXPECTED[] = "HTTP/1.1 503";
	struct http_site site = { NULL, "", "", "", { "", "" } };
	struct sockaddr_in address = { .sin_family = AF_INET,
	                               .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	struct http *h;

	open_polls("unloaded");
	assert_int_equal(http_start(&h, "127.0.0.1", 0), ST_OK);
	address.sin_port = htons(http_port(h));
	for (size_t i = 0; i < sizeof(PATHS) / sizeof(PATHS[0]); i++) {
		char answer[sizeof(EXPECTED)] = "";
		int fd = socket(AF_INET, SOCK_STREAM, 0);

		assert_int_equal(connect(fd, (struct sockaddr *)&address, sizeof(address)), 0);
		assert_true(dprintf(fd, "POST %s HTTP/1.1\r\nHost: localhost\r\n"
		                    "Content-Length: %zu\r\n\r\n", PATHS[i], sizeof(BODY)) > 0);
		site.gateway = g.gateway;
		serve_until(h, &site, i + 1, -1);
		site.gateway = NULL;
		assert_int_equal(write(fd, BODY, sizeof(BODY)), sizeof(BODY));
		serve_until(h, &site, UINT64_MAX, fd);
		assert_int_equal(read(fd, answer, strlen(EXPECTED)), strlen(EXPECTED));
		assert_string_equal(answer, EXPECTED);
		assert_int_equal(close(fd), 0);
	}
	http_stop(h);
	gateways_free(&g);
}

/* Sends a POST, and runs the server until it has read it. Returns the connection. */
static int send_post(struct http *h, const struct http_site *site, const char *path,
                     const void *body, size_t len)
{
	const struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(http_port(h)),
	                                     .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	const int fd = socket(AF_INET, SOCK_STREAM, 0);

	assert_int_equal(connect(fd, (const struct sockaddr *)&address, sizeof(address)), 0);
	assert_true(dprintf(fd, "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %zu\r\n\r\n",
	                    path, len) > 0);
	assert_int_equal(write(fd, body, len), len);
	serve_until(h, site, http_peers(h)->requests + 1, -1);
	return fd;
}

/* A held connection is not counted among the open ones. */
static int hold_request(struct http *h, const struct http_site *site, const uint8_t *tracker)
{
	const int fd = send_post(h, site, "/receipt", tracker, 32);

	for (int i = 0; http_peers(h)->listed > 0; i++) {
		assert_true(i < 5000 && poll(&(struct pollfd){ .fd = fd, .events = POLLIN }, 1, 5) == 0);
		http_run(h, site, 0);
	}
	return fd;
}

static void assert_status(struct http *h, const struct http_site *site, int fd, const char *line)
{
	char answer[16] = "";

	serve_until(h, site, UINT64_MAX, fd);
	assert_int_equal(read(fd, answer, strlen(line)), strlen(line));
	assert_string_equal(answer, line);
	assert_int_equal(close(fd), 0);
}

static void a_request_waits_up_to_a_second_for_its_receipt(void **state)
{
	struct http_site site = { NULL, "", "", "", { "", "" } };
	struct http *h;

	open_polls("held");
	site.gateway = g.gateway;
	assert_int_equal(http_start(&h, "127.0.0.1", 0), ST_OK);
	for (uint32_t voter = 0; voter < 2; voter++) {
		struct town_tx ballot = gateways_ballot(&g, voter);
		const struct ballot decoded = gateways_decode(&g, &ballot);
		int fd = send_post(h, &site, "/ballot", ballot.wire, ballot.len);

		assert_status(h, &site, fd, "HTTP/1.1 202");
		fd = hold_request(h, &site, decoded.body.tracker);
		http_run(h, &site, 1000);
		assert_status(h, &site, fd, "HTTP/1.1 202");
		fd = hold_request(h, &site, decoded.body.tracker);
		if (voter == 0) {
			gateways_run(&g, 2000);
			assert_status(h, &site, fd, "HTTP/1.1 200");
		} else {
			http_stop(h);   /* with a request still held */
			assert_int_equal(close(fd), 0);
		}
		town_tx_free(&ballot);
	}
	gateways_free(&g);
}

/* One turn of the gateway, in which every node but node 2 takes 100 ms to answer. */
static void run_beside_node_2(void)
{
	const struct port *port = &g.port.port;
	const uint64_t asked_ms = g.now_ms += 25;
	struct client_event event;

	gateway_tick(g.gateway, asked_ms);
	while (port->poll(port->ctx, &event, 0) == ST_OK)
		booth_answer(g.gateway->booth, &event, asked_ms + (event.slot == 2 ? 0 : 100));
}

static void the_nearest_node_is_preferred_but_cannot_withhold_a_receipt(void **state)
{
	open_polls("nearest");
	for (int i = 0; i < 200; i++)
		run_beside_node_2();
	for (uint32_t voter = 0; voter < 8; voter++) {
		struct town_tx ballot = gateways_ballot(&g, voter);

		/* At first only node 2 has new blocks, and then only the others. */
		for (uint32_t node = 0; node < g.town.n; node++)
			g.port.character[node] = (node == 2) == (voter < 6) ? NODE_HONEST : NODE_STALE;
		assert_int_equal(post(API_BALLOT, &ballot), 202);
		assert_int_equal(g.port.submitted[2], voter + 1);
		for (int turns = 0; ask_receipt(&ballot) != 200; turns++) {
			assert_in_range(turns, 0, voter < 6 ? 4 : 50);
			run_beside_node_2();
		}
		town_tx_free(&ballot);
	}
	gateways_free(&g);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_batch_is_one_file_and_every_ballot_gets_a_receipt),
		cmocka_unit_test(a_long_queue_at_slow_nodes_is_submitted_only_once),
		cmocka_unit_test(a_node_that_failed_is_avoided_until_it_answers_a_probe),
		cmocka_unit_test(only_the_holder_can_use_up_a_cards_invalid_proofs),
		cmocka_unit_test(one_signed_opening_is_kept_for_each_ballot_for_ten_minutes),
		cmocka_unit_test(the_open_proof_has_a_certified_chain_and_every_notice),
		cmocka_unit_test(a_device_that_was_admitted_as_a_kiosk_relays_nothing),
		cmocka_unit_test(nothing_is_acknowledged_that_the_disk_did_not_take),
		cmocka_unit_test(of_two_ballots_through_two_gateways_one_counts),
		cmocka_unit_test(ballots_that_were_cut_off_count_once_trustees_sign),
		cmocka_unit_test(no_ballot_is_taken_after_the_closing_time),
		cmocka_unit_test(ballots_are_taken_until_a_minute_before_the_finish_time),
		cmocka_unit_test(a_request_that_outlasts_its_election_is_told_to_retry),
		cmocka_unit_test(a_request_waits_up_to_a_second_for_its_receipt),
		cmocka_unit_test(the_nearest_node_is_preferred_but_cannot_withhold_a_receipt),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
