/*
 * phones.c: many voters at once at a gateway on loopback.  Each sends a ballot, asks for the
 * receipt as the voting page does, and verifies it.  Prints `seconds=` until the last receipt.
 *
 *	phones MANIFEST PORT AT_ONCE BALLOT...
 *
 * Invariant: exit 0 only if every ballot has a valid receipt within five minutes.
 */
#include "common/ballot/ballot.h"
#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/ledger/receipt.h"
#include "crypto/mem.h"
#include "tests/unit/lib/must.h"

#include <arpa/inet.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

enum { PAUSE_MS = 100, PAUSE_MS_MAX = 1000, GIVE_UP_MS = 300000, ANSWER_BYTES = 4096 };

struct phone {
	const char *file;          /* NULL when this phone has finished */
	uint8_t *ballot;
	size_t len;
	uint8_t tracker[32];
	bool is_accepted;
	unsigned int tries;
	uint64_t ask_ms;           /* when to send the next request; 0: one is under way */
	char answer[ANSWER_BYTES];
	size_t answer_len;
};

static struct manifest *manifest;
static struct committee committee;
static struct sockaddr_in gateway = { .sin_family = AF_INET };
static char **next_file;

static void take_next_ballot(struct phone *p)
{
	struct ballot ballot;
	struct tx tx;

	free(p->ballot);
	*p = (struct phone){ .file = *next_file, .ask_ms = 1 };
	if (p->file == NULL)
		return;
	next_file++;
	must_ok(file_read(p->file, &p->ballot, &p->len, LIMIT_TX_BYTES));
	must_ok(tx_decode(&tx, p->ballot, p->len));
	must_ok(ballot_decode(&ballot, manifest, &tx));
	memcpy(p->tracker, ballot.body.tracker, sizeof(p->tracker));
}

static void pause_before_retry(struct phone *p)
{
	unsigned int ms = ++p->tries * PAUSE_MS;

	p->ask_ms = clock_mono_ms() + (ms < PAUSE_MS_MAX ? ms : PAUSE_MS_MAX);
	p->answer_len = 0;
}

static void ask(struct phone *p, struct pollfd *fd)
{
	size_t len = p->is_accepted ? sizeof(p->tracker) : p->len;
	char head[128];
	int head_len = snprintf(head, sizeof(head),
	                        "POST /%s HTTP/1.1\r\nHost: gateway\r\nContent-Length: %zu\r\n\r\n",
	                        p->is_accepted ? "receipt" : "ballot", len);

	if (fd->fd < 0) {
		must((fd->fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) >= 0);
		must(connect(fd->fd, (const struct sockaddr *)&gateway, sizeof(gateway)) == 0);
	}
	/* A closed connection shows when the answer is read. */
	(void)send(fd->fd, head, (size_t)head_len, MSG_NOSIGNAL | MSG_MORE);
	(void)send(fd->fd, p->is_accepted ? p->tracker : p->ballot, len, MSG_NOSIGNAL);
	p->ask_ms = 0;
}

/* Phones verify on their own processors, so each certificate is verified only once here. */
static void verify(const struct phone *p, const char *bytes, size_t len)
{
	static uint8_t verified[BLOCK_ID_BYTES];
	uint8_t id[BLOCK_ID_BYTES];
	struct receipt receipt;

	must_ok(receipt_decode(&receipt, bytes, len));
	must(memcmp(receipt.tracker, p->tracker, sizeof(p->tracker)) == 0);
	block_id(id, &receipt.head.header);
	must_ok(memcmp(id, verified, sizeof(id)) == 0 ? receipt_check_path(&receipt, &committee) :
	                                                receipt_check(&receipt, &committee));
	memcpy(verified, id, sizeof(id));
}

/* Reads the gateway's response. Returns true once the phone has its receipt. */
static bool read_response(struct phone *p, struct pollfd *fd)
{
	ssize_t n = read(fd->fd, p->answer + p->answer_len, ANSWER_BYTES - 1 - p->answer_len);
	const char *body, *length;
	unsigned long code, len;

	if (n <= 0) {
		must(close(fd->fd) == 0);
		fd->fd = -1;
		pause_before_retry(p);
		return false;
	}
	p->answer_len += (size_t)n;
	p->answer[p->answer_len] = '\0';
	if ((body = strstr(p->answer, "\r\n\r\n")) == NULL)
		return false;
	body += 4;
	must((length = strstr(p->answer, "Content-Length: ")) != NULL);
	len = strtoul(length + strlen("Content-Length: "), NULL, 10);
	if (p->answer + p->answer_len < body + len)
		return false;
	code = strtoul(p->answer + strlen("HTTP/1.1 "), NULL, 10);
	if (code == 200) {
		verify(p, body, len);
		return true;
	}
	must(code == 202 || code == 503);
	p->is_accepted = p->is_accepted || code == 202;
	pause_before_retry(p);
	return false;
}

static void run(struct phone *phones, struct pollfd *fds, size_t count, size_t left)
{
	const uint64_t begun_ms = clock_mono_ms();

	while (left > 0) {
		uint64_t now_ms = clock_mono_ms();

		must(now_ms < begun_ms + GIVE_UP_MS);
		for (size_t i = 0; i < count; i++)
			if (phones[i].file != NULL && phones[i].ask_ms != 0 && now_ms >= phones[i].ask_ms)
				ask(&phones[i], &fds[i]);
		(void)usleep(5000);   /* leaves the processors to gateway and nodes */
		must(poll(fds, count, 0) >= 0);
		for (size_t i = 0; i < count; i++)
			if (fds[i].revents != 0 && read_response(&phones[i], &fds[i])) {
				left--;
				take_next_ballot(&phones[i]);
			}
	}
	printf("seconds=%.3f\n", (double)(clock_mono_ms() - begun_ms) / 1000);
}

int main(int argc, char **argv)
{
	struct refusal why = { "", "", 0 };
	struct phone *phones;
	struct pollfd *fds;
	uint8_t *bytes;
	size_t len, count;

	must(argc > 4);
	must_ok(crypto_init());
	must_ok(file_read(argv[1], &bytes, &len, LIMIT_MANIFEST_BYTES));
	must_ok(manifest_load(&manifest, &why, bytes, len));
	free(bytes);
	must_ok(manifest_committee(&committee, manifest));
	gateway.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	gateway.sin_port = htons((uint16_t)strtoul(argv[2], NULL, 10));
	count = strtoul(argv[3], NULL, 10);
	next_file = argv + 4;
	phones = alloc_zero(count, sizeof(*phones));
	fds = alloc_zero(count, sizeof(*fds));
	must(phones != NULL && fds != NULL);
	for (size_t i = 0; i < count; i++) {
		fds[i] = (struct pollfd){ .fd = -1, .events = POLLIN };
		take_next_ballot(&phones[i]);
	}
	run(phones, fds, count, (size_t)argc - 4);
	free(phones);
	free(fds);
	manifest_free(manifest);
	return 0;
}
