/*
 * signer_thread.c: runs a signer in a thread, at the other end of a socket (signer_thread.h).
 */
#include "common/wire/keyfile.h"
#include "tests/unit/lib/signer_thread.h"

#include "tally-server/signer/serve.h"
#include "tests/unit/lib/must.h"

#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static void answer_all(const struct signer_thread *b, struct serve *s)
{
	uint8_t *in = malloc(TALK_BYTES_MAX), *out = malloc(TALK_BYTES_MAX);
	size_t len, out_len;

	must(in != NULL && out != NULL);
	while (talk_receive(b->fd, in, TALK_BYTES_MAX, &len) == ST_OK) {
		enum status st = serve_answer(s, out, &out_len, in, len);

		if (b->answered != NULL)
			b->answered(in, len, out, out_len);
		if (talk_send(b->fd, out, out_len) != ST_OK || st != ST_OK)
			break;
	}
	free(in);
	free(out);
}

static void *be_signer(void *arg)
{
	const struct signer_thread *b = arg;
	const struct serve_config cfg = {
		.secret = &b->town->node[b->node], .checkpoint = b->checkpoint,
		.log = b->log, .memory = b->memory,
	};
	uint8_t hello[TALK_HELLO_BYTES + 1 + 64 + KEYFILE_ENGINE_SEEDS] = TALK_HELLO;
	struct serve *s;

	must_ok(serve_new(&s, &cfg));
	sign_secret_key(cfg.secret, hello + TALK_HELLO_BYTES + 1);
	memcpy(hello + TALK_HELLO_BYTES + 33, b->town->m->trustees[b->node].curve_key, 32);
	must_ok(talk_send(b->fd, hello, sizeof(hello)));
	answer_all(b, s);
	serve_free(s);
	(void)close(b->fd);
	return NULL;
}

int signer_thread_start(struct signer_thread *b)
{
	int ends[2];

	must(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0);
	b->fd = ends[1];
	must(pthread_create(&b->thread, NULL, be_signer, b) == 0);
	return ends[0];
}

void signer_thread_join(struct signer_thread *b)
{
	must(pthread_join(b->thread, NULL) == 0);
}
