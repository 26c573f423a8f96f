/*
 * cast.c: voters for tests of whole elections: many ballots, made beforehand, sent as kiosks do.
 *
 *	cast keygen SECRET PUB                       a kiosk's keys; PUB goes to the officer
 *	cast unlock KEY PASSPHRASE SECRET            the keys of a real kiosk, from its key file
 *	cast make ARCHIVE SECRET FOLDER CARD...      a ballot for each card: option 0, 1, 2, ...
 *	                                             CARD may be a folder of them
 *	cast send ARCHIVE SECRET NODE FLIGHT FILE... to one node (0..), at most FLIGHT under way;
 *	                                             or to several (0,2,3), FLIGHT at each
 *	cast receipts ARCHIVE SECRET NODE FILE...    is every ballot final?  Receipts are checked.
 *	cast vote ARCHIVE SECRET NODE FLIGHT FILE... sent, promised, and then its receipt: one time
 *	cast keep ARCHIVE SECRET NODE FLIGHT FILE... the same; FILE.promise is made when it is
 *	                                             promised, FILE.receipt when there is one
 *
 * SECRET may be a folder of several kiosks: each sends the next ballot that nobody has sent.  A
 * kiosk has no more than RULE_FLIGHT requests under way at a node.
 *
 * `send`, `receipts` and `vote` print figures: key=value, times in microseconds.
 *
 * Invariant: exit 0 only if every ballot was promised, or has a receipt that holds.
 */
#include "common/audit/audit.h"
#include "common/ballot/ballot.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/define/credential.h"
#include "common/ledger/archive.h"
#include "common/ledger/receipt.h"
#include "common/net/client.h"
#include "common/wire/message.h"
#include "common/wire/pubfile.h"
#include "crypto/belenios/belenios_credential.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/sign.h"
#include "tests/unit/lib/cheap_seal.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { FILES_MAX = 100000, FLIGHT_MAX = 60, ASK_TIMEOUT_MS = 60000 };   /* FLIGHT_MAX: in all */

static void die(const char *what, enum status st)
{
	(void)fprintf(stderr, "cast: %s: %s\n", what, status_text(st));
	exit(1);
}

static void need(enum status st, const char *what)
{
	if (st != ST_OK)
		die(what, st);
}

/* --- the election ---------------------------------------------------------------------------- */

static struct audit audit;           /* for whoever makes ballots: the key, the roll */
static const struct manifest *manifest;

static FILE *open_file(const char *path)
{
	FILE *f = fopen(path, "rb");

	if (f == NULL)
		die(path, ST_NOT_FOUND);
	return f;
}

static void open_archive(const char *path)
{
	const struct audit_options options = { 0 };
	FILE *f = open_file(path);

	need(audit_run(&audit, f, &options), path);
	(void)fclose(f);
	if (audit.verdict == AUDIT_PROBLEM)
		die(path, audit.failed_st);
	manifest = audit.manifest;
}

/* All that is needed to send: a kiosk does not check the whole chain before a ballot either. */
static void open_manifest(const char *path)
{
	FILE *f = open_file(path);
	struct archive_reader r;
	struct archive_record first;
	struct manifest *m;
	struct tx tx;

	need(archive_read_begin(&r, f), path);
	need(archive_read_next(&r, &first), path);
	need(archive_genesis(&tx, &first), path);
	need(manifest_load(&m, NULL, tx.payload, tx.payload_len), path);
	manifest = m;
	archive_read_end(&r);
	(void)fclose(f);
}

/* --- keys ------------------------------------------------------------------------------------ */

static void read_secret(struct keyfile *k, const char *path)
{
	size_t len;

	memset(k, 0, sizeof(*k));
	need(file_read_into(path, k, &len, sizeof(*k)), path);
}

static int keygen(const char *secret, const char *pub)
{
	struct keyfile k;
	struct pubfile p;
	char text[PUBFILE_TEXT_MAX];
	size_t len;

	keyfile_generate(&k, KEYFILE_KIOSK, NULL);
	need(pubfile_of(&p, &k), "public keys");
	need(pubfile_format(&p, text, sizeof(text), &len), "public keys");
	need(file_write(secret, &k, sizeof(k), FILE_NEW, FILE_PRIVATE), secret);
	need(file_write(pub, text, len, FILE_NEW, FILE_PUBLIC), pub);
	return 0;
}

static int unlock(const char *key, const char *passphrase, const char *secret)
{
	static struct keyfile k;
	static struct passphrase p;

	cheap_seal();
	need(passphrase_file(&p, passphrase), passphrase);
	need(keyfile_load(&k, key, KEYFILE_KIOSK, &p), key);
	need(file_write(secret, &k, sizeof(k), FILE_NEW, FILE_PRIVATE), secret);
	return 0;
}

/* --- ballots --------------------------------------------------------------------------------- */

/* The voting code stands on the card in a line of its own, behind four spaces. */
static void read_card(struct credential *out, const char *path)
{
	const struct manifest *m = manifest;
	char theirs[BELENIOS_CODE_TEXT];
	struct credential_code code;
	uint8_t *text;
	const char *line;
	size_t len, wrong;

	need(file_read(path, &text, &len, 4096), path);
	line = strstr((char *)text, "\n    ");
	if (line == NULL)
		die(path, ST_FORMAT);
	line += 5;
	if (manifest_is_belenios(m)) {
		need(belenios_code_parse(theirs, line, strcspn(line, "\n")), path);
		need(credential_derive_belenios(out, m->suite, m->belenios.uuid, theirs), path);
	} else {
		need(credential_code_parse(&code, &wrong, line, strcspn(line, "\n")), path);
		need(credential_derive(out, m->suite, m->election_id, &code), path);
	}
	free(text);
}

static uint16_t style_of(const struct credential *c)
{
	const struct roll *roll = election_roll(audit.election);
	uint32_t voter = roll_find(roll, c->key_bytes);
	struct roll_entry entry;

	if (voter == ROLL_NONE)
		die("a card", ST_ROLL);
	roll_at(roll, voter, &entry);
	return entry.style;
}

/* One option in every contest: the nth, counting round.  A ranking begins with it, and must be
 * one number (ranked.md 1). */
static void choose(uint32_t *selections, uint16_t style, size_t nth)
{
	const struct manifest *m = manifest;
	const struct manifest_style *s = &m->styles[style];

	for (uint16_t i = 0; i < s->contests_len; i++) {
		const struct manifest_style_contest *sc = &s->contests[i];
		const struct manifest_contest *c = &m->contests[sc->contest];
		const size_t each = c->rankings / c->options_len; /* rankings with one first choice */

		if (c->rankings > 0)
			selections[sc->first] = (uint32_t)(1 + nth % c->options_len * each + nth * 7919 % each);
		else
			selections[sc->first + (size_t)c->blank + nth % c->options_len] = 1;
	}
}

/* Not synced: there may be 100,000, and whoever loses them makes others. */
static void write_ballot(const char *path, const struct ballot_locked *b)
{
	FILE *f = fopen(path, "wbx");

	if (f == NULL || fwrite(b->wire, 1, b->wire_len, f) != b->wire_len || fclose(f) != 0)
		die(path, ST_IO);
}

static void make_one(const struct ballot_setup *setup, const struct keyfile *k, const char *card,
                     const char *out, size_t nth)
{
	uint32_t selections[LIMIT_BALLOT_CIPHERTEXTS] = { 0 };
	uint8_t blinding[32], device[32];
	struct credential credential;
	struct ballot_locked *locked;
	struct ballot_intent intent = {
		.credential = &credential, .blinding = blinding, .device = device,
		.device_secret = k->device_secret, .device_secret_len = sizeof(k->device_secret),
	};

	read_card(&credential, card);
	intent.style = style_of(&credential);
	rng_bytes(blinding, sizeof(blinding));
	rng_bytes(device, sizeof(device));
	choose(selections, intent.style, nth);
	need(ballot_lock(&locked, setup, &intent, selections,
	                 manifest->styles[intent.style].ciphertexts_len), "a ballot");
	need(ballot_cast(locked, setup, &intent), "a ballot");
	write_ballot(out, locked);
	ballot_locked_free(locked);
	credential_wipe(&credential);
}

/* The nth card of all that were named. */
static void make_next(const struct ballot_setup *setup, const struct keyfile *k, const char *card,
                      const char *folder, size_t *nth)
{
	char out[LIMIT_PATH_BYTES];

	(void)snprintf(out, sizeof(out), "%s/%06zu.tx", folder, *nth + 1);
	make_one(setup, k, card, out, (*nth)++);
}

static void make_of_folder(const struct ballot_setup *setup, const struct keyfile *k,
                           const char *cards, const char *folder, size_t *nth)
{
	char card[LIMIT_PATH_BYTES];
	struct file_names names;

	need(file_list(&names, cards, FILES_MAX), cards);
	for (size_t i = 0; i < names.count; i++) {
		need(file_join(card, sizeof(card), cards, names.name[i]), cards);
		make_next(setup, k, card, folder, nth);
	}
	file_names_free(&names);
}

static int make(const char *secret, const char *folder, char **cards, size_t count)
{
	const struct election_params *p = election_params(audit.election);
	struct ballot_setup *setup;
	struct keyfile k;
	size_t nth = 0;

	if (!p->has_key)
		die("the election", ST_PHASE);
	read_secret(&k, secret);
	need(ballot_setup_new(&setup, manifest, &p->y, 8), "the key");
	for (size_t i = 0; i < count; i++)
		if (file_is_folder(cards[i]))
			make_of_folder(setup, &k, cards[i], folder, &nth);
		else
			make_next(setup, &k, cards[i], folder, &nth);
	ballot_setup_free(setup);
	params_unref(p);
	return 0;
}

/* --- asking ---------------------------------------------------------------------------------- */

struct ballot_file {
	const char *path;
	uint8_t *wire;
	size_t len;
	uint8_t id[32];
	uint8_t tracker[32];
	enum message_kind kind;   /* what it is asked for now */
	uint32_t slot;            /* whom */
	uint64_t request;
	uint64_t asked_us;
	uint64_t took_us;
};

static bool keeps;
static struct ballot_file *ballots;
static size_t ballots_len;
static struct {                       /* of all kiosks */
	atomic_size_t taken;              /* ballots */
	atomic_uint_least64_t cpu_us;     /* for them */
} *all;
static struct client *client;
static uint32_t nodes[LIMIT_TRUSTEES];   /* by slot */
static size_t nodes_len;

static void *shared(size_t len)
{
	void *out = mmap(NULL, len, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (out == MAP_FAILED)
		die("ballots", ST_NO_MEMORY);
	return out;
}

static void load(char **files, size_t count)
{
	struct tx tx;
	struct ballot b;

	if (count > FILES_MAX)
		die("ballots", ST_LIMIT);
	ballots = shared(count * sizeof(*ballots));
	all = shared(sizeof(*all));
	ballots_len = count;
	for (size_t i = 0; i < count; i++) {
		ballots[i].path = files[i];
		need(file_read(files[i], &ballots[i].wire, &ballots[i].len, LIMIT_TX_BYTES), files[i]);
		need(tx_decode(&tx, ballots[i].wire, ballots[i].len), files[i]);
		need(ballot_decode(&b, manifest, &tx), files[i]);
		memcpy(ballots[i].id, b.id, sizeof(b.id));
		memcpy(ballots[i].tracker, b.body.tracker, sizeof(b.body.tracker));
	}
}

static void connect_to(const char *secret)
{
	struct keyfile k;
	uint32_t slot;

	read_secret(&k, secret);
	need(client_open(&client, k.curve_secret), "network");
	for (size_t i = 0; i < nodes_len; i++)
		need(client_add(client, &slot, CLIENT_KIOSK, &manifest->trustees[nodes[i]].address,
		                manifest->trustees[nodes[i]].curve_key), "network");
}

static void ask(struct ballot_file *b)
{
	const struct message_request req = {
		.kind = b->kind, .tx = b->wire, .tx_len = b->len, .tracker = b->tracker,
	};
	static uint8_t bytes[LIMIT_REQUEST];
	size_t len;

	need(message_request_encode(&req, bytes, sizeof(bytes), &len), "request");
	need(client_ask(client, &b->request, b->slot, bytes, len, ASK_TIMEOUT_MS), "request");
}

static void check_promise(const struct ballot_file *b, const struct promise *p)
{
	const uint32_t node = nodes[b->slot];
	uint8_t body[PROMISE_BODY_BYTES];
	const struct signable m = {
		.purpose = "promise", .group = manifest->suite,
		.election_id = manifest->election_id, .body = body, .body_len = sizeof(body),
	};

	promise_body(body, p);
	if (p->node != node || memcmp(p->tx_id, b->id, sizeof(b->id)) != 0)
		die("promise", ST_SIGNATURE);
	need(sign_verify(manifest->trustees[node].node_key, p->sig, &m), "promise");
}

/* Is this header final?  Many ballots stand in one block: its signatures are checked once. */
static void check_head(const struct certified_head *head, const struct committee *committee)
{
	static uint8_t known[RECEIPT_BYTES_MAX];
	static size_t known_len;
	uint8_t bytes[RECEIPT_BYTES_MAX];
	struct writer w;
	size_t len;

	writer_init(&w, bytes, sizeof(bytes));
	certified_head_write(&w, head);
	need(writer_end(&w, &len), "receipt");
	if (len == known_len && memcmp(bytes, known, len) == 0)
		return;
	need(certified_head_check(head, committee), "receipt");
	memcpy(known, bytes, len);
	known_len = len;
}

static void check_receipt(const struct ballot_file *b, const uint8_t *bytes, size_t len)
{
	struct committee committee;
	struct receipt r;

	need(manifest_committee(&committee, manifest), "committee");
	need(receipt_decode(&r, bytes, len), "receipt");
	if (memcmp(r.tracker, b->tracker, sizeof(b->tracker)) != 0)
		die("receipt", ST_TRACKER);
	check_head(&r.head, &committee);
	need(receipt_check_path(&r, &committee), "receipt");
}

/* What the node gave: on the disk before anybody counts on it. */
static void keep(const struct ballot_file *b, const char *what, const void *bytes, size_t len)
{
	char path[LIMIT_PATH_BYTES];

	(void)snprintf(path, sizeof(path), "%s.%s", b->path, what);
	need(file_write(path, bytes, len, FILE_REPLACE, FILE_PUBLIC), path);
}

/* false: ask, again or for what comes next. */
static bool settle(struct ballot_file *b, const struct client_event *ev, enum message_kind last)
{
	const enum message_kind kind = b->kind;
	struct message_response r;

	if (ev->kind == CLIENT_BUSY)
		return false;
	if (ev->kind != CLIENT_ANSWER)
		die("no answer", ST_TIMEOUT);
	need(message_response_decode(&r, ev->bytes, ev->len), "answer");
	if (r.answer == ANSWER_NOT_YET || (r.answer == ANSWER_REFUSED && r.status == ST_AGAIN) ||
	    (r.answer == ANSWER_REFUSED && r.status == ST_NOT_FOUND && kind == MESSAGE_RECEIPT))
		return false;
	if (r.answer != ANSWER_OK) {
		(void)fprintf(stderr, "cast: refused: %.*s\n", (int)r.text_len, r.text);
		exit(1);
	}
	if (kind == MESSAGE_SUBMIT)
		check_promise(b, &r.promise);
	else
		check_receipt(b, r.bytes, r.bytes_len);
	if (keeps && kind == MESSAGE_SUBMIT)
		keep(b, "promise", r.promise.sig, sizeof(r.promise.sig));
	else if (keeps)
		keep(b, "receipt", r.bytes, r.bytes_len);
	if (kind != last) {
		b->kind = last;
		return false;
	}
	b->took_us = clock_mono_us() - b->asked_us;
	return true;
}

/* --- figures --------------------------------------------------------------------------------- */

static int compare_times(const void *a, const void *b)
{
	const struct ballot_file *x = a, *y = b;

	return x->took_us < y->took_us ? -1 : x->took_us > y->took_us;
}

static void print_figures(const char *what, uint64_t begun_us)
{
	uint64_t total_us = 0;

	for (size_t i = 0; i < ballots_len; i++)
		if (ballots[i].asked_us + ballots[i].took_us - begun_us > total_us)
			total_us = ballots[i].asked_us + ballots[i].took_us - begun_us;
	qsort(ballots, ballots_len, sizeof(*ballots), compare_times);
	printf("what=%s ballots=%zu total_us=%" PRIu64 " per_s=%" PRIu64 " p50_us=%" PRIu64
	       " p99_us=%" PRIu64 " max_us=%" PRIu64 " cpu_us=%" PRIu64 "\n",
	       what, ballots_len, total_us, (uint64_t)ballots_len * 1000000 / (total_us + 1),
	       ballots[ballots_len / 2].took_us, ballots[ballots_len * 99 / 100].took_us,
	       ballots[ballots_len - 1].took_us, (uint64_t)all->cpu_us);
}

/* --- kiosks ---------------------------------------------------------------------------------- */

/* What is to be done with each ballot: from first to last. */
struct task {
	const char *what;
	enum message_kind first, last;
	size_t flight;
};

/* The next ballot that nobody has taken goes to this node.  NULL: there is none. */
static struct ballot_file *take_next(const struct task *t, uint32_t slot)
{
	const size_t i = atomic_fetch_add(&all->taken, 1);
	struct ballot_file *b = ballots + i;

	if (i >= ballots_len)
		return NULL;
	b->asked_us = clock_mono_us();
	b->kind = t->first;
	b->slot = slot;
	ask(b);
	return b;
}

static void hear(const struct task *t, struct ballot_file **b, const struct client_event *ev)
{
	const enum message_kind kind = (*b)->kind;

	if (settle(*b, ev, t->last)) {
		*b = take_next(t, (*b)->slot);
		return;
	}
	if ((*b)->kind == kind)
		(void)usleep(10000);
	ask(*b);
}

static uint64_t cpu_us(void)
{
	struct timespec t;

	if (clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t) != 0)
		die("clock", ST_IO);
	return (uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_nsec / 1000;
}

static void work_off(const struct task *t)
{
	struct ballot_file *under_way[FLIGHT_MAX];
	const size_t most = t->flight * nodes_len;
	const uint64_t before = cpu_us();
	struct client_event ev;
	size_t left = 0;

	for (size_t i = 0; i < most; i++)
		left += (under_way[i] = take_next(t, (uint32_t)(i / t->flight))) != NULL;
	while (left > 0) {
		if (client_poll(client, &ev, 1000) != ST_OK || ev.kind == CLIENT_READABLE)
			continue;
		for (size_t i = 0; i < most; i++)
			if (under_way[i] != NULL && under_way[i]->request == ev.request) {
				hear(t, &under_way[i], &ev);
				left -= under_way[i] == NULL;
				break;
			}
	}
	all->cpu_us += cpu_us() - before;
}

/* Kiosks are connected all day: each one is, and says so, before any of them votes. */
struct start {
	int ready[2], go[2];          /* pipes: a byte from each kiosk; the end of the other */
};

static void greet(uint32_t slot)
{
	const struct message_request req = { .kind = MESSAGE_STATUS };
	struct client_event ev = { .kind = CLIENT_READABLE };
	uint8_t bytes[LIMIT_REQUEST];
	uint64_t request;
	size_t len;

	need(message_request_encode(&req, bytes, sizeof(bytes), &len), "request");
	need(client_ask(client, &request, slot, bytes, len, ASK_TIMEOUT_MS), "request");
	while (client_poll(client, &ev, ASK_TIMEOUT_MS) == ST_OK && ev.kind == CLIENT_READABLE)
		continue;
	if (ev.kind != CLIENT_ANSWER)
		die("no answer", ST_TIMEOUT);
}

/* A kiosk, in a process of its own. */
static void start_kiosk(const struct task *t, const char *secret, const struct start *s)
{
	pid_t child = fork();
	char byte = 0;

	if (child < 0)
		die(secret, ST_NO_MEMORY);
	if (child > 0)
		return;
	(void)close(s->go[1]);
	connect_to(secret);
	for (uint32_t i = 0; i < nodes_len; i++)
		greet(i);
	if (write(s->ready[1], &byte, 1) != 1 || read(s->go[0], &byte, 1) != 0)
		die(secret, ST_IO);
	work_off(t);
	client_close(client);
	_exit(0);
}

/* When they began. */
static uint64_t run_kiosks(const struct task *t, const char *folder)
{
	char secret[LIMIT_PATH_BYTES];
	struct file_names names;
	struct start s;
	uint64_t begun;
	int how, failed = 0;
	char byte;

	need(file_list(&names, folder, LIMIT_KIOSKS), folder);
	if (pipe(s.ready) != 0 || pipe(s.go) != 0)
		die(folder, ST_IO);
	for (size_t i = 0; i < names.count; i++) {
		need(file_join(secret, sizeof(secret), folder, names.name[i]), folder);
		start_kiosk(t, secret, &s);
	}
	(void)close(s.ready[1]);
	for (size_t i = 0; i < names.count; i++)   /* the end comes early when one has failed */
		if (read(s.ready[0], &byte, 1) != 1)
			die(folder, ST_IO);
	begun = clock_mono_us();
	(void)close(s.go[1]);
	for (size_t i = 0; i < names.count; i++)
		failed += wait(&how) < 0 || how != 0;
	file_names_free(&names);
	if (failed > 0)
		exit(1);
	return begun;
}

static int run(const char *secret, const struct task *t)
{
	uint64_t begun = clock_mono_us();

	if (file_is_folder(secret)) {
		begun = run_kiosks(t, secret);
	} else {
		connect_to(secret);
		work_off(t);
		client_close(client);
	}
	print_figures(t->what, begun);
	return 0;
}

/* 2, or 0,2,3 */
static void read_nodes(const char *text)
{
	char *end;

	do {
		unsigned long node = strtoul(text, &end, 10);

		if (end == text || node >= manifest->trustees_len || nodes_len == LIMIT_TRUSTEES)
			die("nodes", ST_USAGE);
		nodes[nodes_len++] = (uint32_t)node;
		text = end + 1;
	} while (*end == ',');
}

int main(int argc, char **argv)
{
	need(crypto_init(), "crypto");
	if (argc == 4 && strcmp(argv[1], "keygen") == 0)
		return keygen(argv[2], argv[3]);
	if (argc == 5 && strcmp(argv[1], "unlock") == 0)
		return unlock(argv[2], argv[3], argv[4]);
	if (argc < 5)
		die("usage", ST_USAGE);
	if (strcmp(argv[1], "make") == 0) {
		open_archive(argv[2]);
		return make(argv[3], argv[4], argv + 5, (size_t)argc - 5);
	}
	open_manifest(argv[2]);
	read_nodes(argv[4]);
	keeps = strcmp(argv[1], "keep") == 0;
	if (argc > 6 && (keeps || strcmp(argv[1], "send") == 0 || strcmp(argv[1], "vote") == 0)) {
		struct task t = { "votes", MESSAGE_SUBMIT, MESSAGE_RECEIPT, strtoul(argv[5], NULL, 10) };

		t.flight = t.flight < FLIGHT_MAX / nodes_len ? t.flight : FLIGHT_MAX / nodes_len;
		load(argv + 6, (size_t)argc - 6);
		if (strcmp(argv[1], "send") == 0) {
			t.what = "promises";
			t.last = MESSAGE_SUBMIT;
		}
		return run(argv[3], &t);
	}
	if (strcmp(argv[1], "receipts") == 0 && argc > 5) {
		const struct task t = { "receipts", MESSAGE_RECEIPT, MESSAGE_RECEIPT,
		                        FLIGHT_MAX / nodes_len };

		load(argv + 5, (size_t)argc - 5);
		return run(argv[3], &t);
	}
	die("usage", ST_USAGE);
}
