/*
 * home.c: CometBFT's home folder, data/cometbft, which only this user can read.
 *
 * config/ has genesis.json and config.toml, which are written at each start, and the two keys from
 * our trustee card. data/priv_validator_state.json is CometBFT's record of its last vote. Our own
 * files are "openings" (how often the folder was opened, which the signer also records), "noted"
 * (how many of CometBFT's blocks are in our store) and "stranger" (present while it runs with a
 * random key).
 *
 * A node that has lost CometBFT's vote record could contradict its earlier votes. It therefore runs
 * with a random validator key until a new block is decided, and uses its real key only above that
 * height.
 *
 * A block counts as new if its CometBFT time is at least a minute after the restart, and less than
 * ten minutes ahead of the node's clock. Half the votes for its parent then followed the restart,
 * so the node signed nothing above it. An older copy of the folder counts as lost.
 *
 * Invariant: the real validator key is present only together with a complete vote record.
 */
#include "tally-server/engine/comet/comet.h"

#include "common/base/file.h"
#include "common/text/hex.h"
#include "common/text/number.h"
#include "crypto/base64.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/sign.h"
#include "tally-server/log/wal.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { TEXT_BYTES = 16384, NOTE_BYTES = 256 };

static const char STATE[] = "data/priv_validator_state.json";
static const char RANDOM_KEY_FILE[] = "stranger";
static const char SAVED_HEIGHT_FILE[] = "noted";
static const char START_COUNT_FILE[] = "openings";

/* --- text buffers ----------------------------------------------------------------------------- */

struct text {
	char at[TEXT_BYTES];
	size_t len;
};

__attribute__((format(printf, 2, 3)))
static void put(struct text *t, const char *format, ...)
{
	va_list args;
	int len;

	va_start(args, format);
	len = vsnprintf(t->at + t->len, sizeof(t->at) - t->len, format, args);
	va_end(args);
	t->len = len < 0 || (size_t)len >= sizeof(t->at) - t->len ? sizeof(t->at)
	                                                          : t->len + (size_t)len;
}

static enum status write_text(const struct comet *c, const char *name, const struct text *t)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), c->path, name);

	if (t->len == sizeof(t->at))
		return ST_LIMIT;
	return st == ST_OK ? file_write(path, t->at, t->len, FILE_REPLACE, FILE_PRIVATE) : st;
}

static bool file_exists(const struct comet *c, const char *name)
{
	return faccessat(c->home, name, F_OK, 0) == 0;
}

/* --- names ------------------------------------------------------------------------------------ */

void home_chain(char out[static HOME_CHAIN_CHARS], const struct comet *c)
{
	char hex[33];

	hex_encode(hex, c->cfg.committee.election_id, 16);
	(void)snprintf(out, HOME_CHAIN_CHARS, "kalpis-%s", hex);
}

static void address_of(char out[static HOME_ID_CHARS], const uint8_t key[static 32])
{
	uint8_t hash[HASH256_BYTES];

	hash256(hash, key, 32);
	hex_encode(out, hash, ABCI_ADDRESS_BYTES);
}

void home_id(char out[static HOME_ID_CHARS], const struct card *trustee)
{
	address_of(out, trustee->peer_key);
}

/* CometBFT uses the node's ADDRESS_FAST port (address.h), which is unused with this engine. */
static unsigned int port_of(const struct comet *c, unsigned int i)
{
	const struct address *a = &c->cfg.outside.manifest->trustees[i].address;

	return address_port_peer(a, i, ADDRESS_FAST);
}

/* Writes a validator's address and public key, as members of a JSON object. */
static void put_validator(struct text *t, const uint8_t key[static SIGN_KEY_BYTES])
{
	char public[BASE64_CHARS(SIGN_KEY_BYTES)], address[HOME_ID_CHARS];

	base64_encode(public, key, SIGN_KEY_BYTES);
	address_of(address, key);
	for (char *p = address; *p != '\0'; p++)
		if (*p >= 'a')
			*p = (char)(*p - 'a' + 'A');
	put(t,
	    "\"address\":\"%s\",\"pub_key\":{\"type\":\"tendermint/PubKeyEd25519\","
	    "\"value\":\"%s\"},",
	    address, public);
}

/* --- configuration files ---------------------------------------------------------------------- */

/* The genesis time is the same on every node, and in the past, because CometBFT would wait for a
 * future one. */
static enum status write_genesis(const struct comet *c)
{
	struct text t = { .len = 0 };
	char chain[HOME_CHAIN_CHARS];

	home_chain(chain, c);
	put(&t, "{\"genesis_time\":\"2020-01-01T00:00:00Z\",\"chain_id\":\"%s\","
	    "\"initial_height\":\"1\",\"consensus_params\":{"
	    "\"block\":{\"max_bytes\":\"%d\",\"max_gas\":\"-1\"},"
	    "\"evidence\":{\"max_age_num_blocks\":\"100000\","
	    "\"max_age_duration\":\"172800000000000\",\"max_bytes\":\"65536\"},"
	    "\"validator\":{\"pub_key_types\":[\"ed25519\"]},\"version\":{\"app\":\"0\"},"
	    "\"abci\":{\"vote_extensions_enable_height\":\"0\"}},\"validators\":[",
	    chain, COMET_BLOCK_BYTES);
	for (uint16_t i = 0; i < c->cfg.outside.manifest->trustees_len; i++) {
		put(&t, i == 0 ? "{" : ",{");
		put_validator(&t, c->cfg.outside.manifest->trustees[i].vote_key);
		put(&t, "\"power\":\"1\",\"name\":\"\"}");
	}
	put(&t, "],\"app_hash\":\"\"}\n");
	return write_text(c, "config/genesis.json", &t);
}

static void put_peers(struct text *t, const struct comet *c)
{
	const struct manifest *m = c->cfg.outside.manifest;
	char id[HOME_ID_CHARS];
	bool first = true;

	for (uint16_t i = 0; i < m->trustees_len; i++) {
		if (i == c->cfg.self || c->reach.host[i][0] == '\0')
			continue;   /* an unresolved peer can still connect to us */
		home_id(id, &m->trustees[i]);
		put(t, "%s%s@%s:%u", first ? "" : ",", id, c->reach.host[i], port_of(c, i));
		first = false;
	}
}

/*
 * As in the embedded engine, a proposal gets two delta: one for the proposer's late start, and one
 * for delivery. Missing prevotes get one delta. Missing precommits get half, because late votes for
 * a block also count in the next round. The timeouts grow with each failed round, so a network
 * slower than delta still makes progress.
 *
 * CometBFT also applies block_time_tolerance (60 s by default) to blocks that are already decided,
 * and its consensus panics on a node whose clock is slow. So it is set to ten years, and the node
 * itself votes against a proposal that is ahead of its clock (calls.c).
 */
static void put_consensus(struct text *t, const struct comet *c)
{
	unsigned int delta = c->cfg.delta_ms;

	put(t, "[consensus]\ncreate_empty_blocks = false\ntimeout_commit = \"0s\"\n"
	    "timeout_propose = \"%ums\"\ntimeout_propose_delta = \"%ums\"\n"
	    "timeout_prevote = \"%ums\"\ntimeout_prevote_delta = \"%ums\"\n"
	    "timeout_precommit = \"%ums\"\ntimeout_precommit_delta = \"%ums\"\n"
	    "block_time_tolerance = \"87600h\"\n"
	    "peer_gossip_sleep_duration = \"10ms\"\n", 2 * delta, delta, delta, delta, delta / 2,
	    delta);
}

/*
 * With peer exchange (pex), CometBFT redials a lost peer every half minute; without it, the pauses
 * grow to hours. Its address book is deleted, so that it starts with only our addresses.
 */
enum status home_settings(const struct comet *c)
{
	const char *bind = c->cfg.outside.bind;
	struct text t = { .len = 0 };

	put(&t, "proxy_app = \"unix://app.sock\"\nmoniker = \"node-%u\"\nlog_level = \"error\"\n"
	    "filter_peers = true\n[rpc]\nladdr = \"unix://rpc.sock\"\n"
	    "[p2p]\nladdr = \"tcp://%s:%u\"\npex = true\naddr_book_strict = false\n"
	    "allow_duplicate_ip = true\nflush_throttle_timeout = \"5ms\"\n"
	    "max_packet_msg_payload_size = 65536\npersistent_peers = \"", c->cfg.self,
	    strcmp(bind, "*") == 0 ? "0.0.0.0" : bind, port_of(c, c->cfg.self));
	put_peers(&t, c);
	put(&t, "\"\npersistent_peers_max_dial_period = \"5s\"\n"
	    "[mempool]\nbroadcast = false\n[tx_index]\nindexer = \"null\"\n");
	put_consensus(&t, c);
	(void)unlinkat(c->home, "config/addrbook.json", 0);
	return write_text(c, "config/config.toml", &t);
}

/* --- keys ------------------------------------------------------------------------------------- */

static enum status write_key(const struct comet *c, const char *name, bool is_vote,
                             const uint8_t seed[static COMET_SEED_BYTES])
{
	struct text t = { .len = 0 };
	struct sign_secret secret;
	uint8_t key[SIGN_KEY_BYTES];
	char private[BASE64_CHARS(64)];
	enum status st;

	sign_from_seed(&secret, key, seed);
	base64_encode(private, secret.bytes, sizeof(secret.bytes));
	put(&t, "{");
	if (is_vote)
		put_validator(&t, key);
	put(&t, "\"priv_key\":{\"type\":\"tendermint/PrivKeyEd25519\",\"value\":\"%s\"}}\n", private);
	st = write_text(c, name, &t);
	sign_secret_wipe(&secret);
	mem_wipe(private, sizeof(private));
	mem_wipe(&t, sizeof(t));
	return st;
}

static enum status write_state(const struct comet *c, uint64_t height)
{
	struct text t = { .len = 0 };

	put(&t, "{\"height\":\"%" PRIu64 "\",\"round\":0,\"step\":%d}\n", height, height > 0 ? 3 : 0);
	return write_text(c, STATE, &t);
}

static enum status write_vote_key(const struct comet *c, const uint8_t *seed)
{
	static const char NAME[] = "config/priv_validator_key.json";
	uint8_t random_seed[COMET_SEED_BYTES];
	enum status st;

	if (!c->has_random_key)
		return write_key(c, NAME, true, seed);
	rng_bytes(random_seed, sizeof(random_seed));
	st = write_key(c, NAME, true, random_seed);
	mem_wipe(random_seed, sizeof(random_seed));
	return st;
}

enum status home_own_key(struct comet *c, uint64_t above)
{
	enum status st;

	c->has_random_key = false;
	if ((st = write_state(c, above)) != ST_OK || (st = write_vote_key(c, c->seed)) != ST_OK)
		return st;
	return unlinkat(c->home, RANDOM_KEY_FILE, 0) == 0 ? ST_OK : ST_IO;
}

/* --- the folder ------------------------------------------------------------------------------- */

static enum status make_folders(struct comet *c)
{
	static const char *const NAMES[] = { "", "config", "data" };
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(c->path, sizeof(c->path), c->cfg.folder, "cometbft");

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]) && st == ST_OK; i++) {
		if ((st = file_join(path, sizeof(path), c->path, NAMES[i])) != ST_OK)
			return st;
		st = file_make_folder(path, FILE_PRIVATE);
		st = st == ST_EXISTS ? ST_OK : st;
	}
	if (st == ST_OK && (c->home = open(c->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)) < 0)
		st = ST_IO;
	return st;
}

/* Parse a number, and skip the space or newline after it. */
static bool take_number(const char **text, uint64_t *out)
{
	size_t len = strcspn(*text, " \n");

	if ((*text)[len] == '\0' || number_decode(out, *text, len, INT64_MAX) != ST_OK)
		return false;
	*text += len + 1;
	return true;
}

static void read_small(const struct comet *c, const char *name, char out[static NOTE_BYTES])
{
	int fd = openat(c->home, name, O_RDONLY | O_CLOEXEC);
	ssize_t len = fd < 0 ? 0 : read(fd, out, NOTE_BYTES - 1);

	if (fd >= 0)
		(void)close(fd);
	out[len < 0 ? 0 : len] = '\0';
}

static uint64_t read_openings(const struct comet *c)
{
	char text[NOTE_BYTES];
	const char *at = text;
	uint64_t openings;

	read_small(c, START_COUNT_FILE, text);
	return take_number(&at, &openings) ? openings : 0;
}

static enum status write_openings(const struct comet *c, uint64_t openings)
{
	struct text t = { .len = 0 };

	put(&t, "%" PRIu64 "\n", openings);
	return write_text(c, START_COUNT_FILE, &t);
}

/*
 * Count this opening of the folder, and write the genesis and key files. An older copy of the
 * folder has fewer openings than the signer recorded. The "stranger" file is written before the new
 * count, because afterwards the older copy could no longer be detected.
 */
static enum status write_all(struct comet *c, const struct engine_past *past, uint64_t *openings)
{
	static const struct text mark = { .at = "\n", .len = 1 };
	/* A chain that was copied from elsewhere also means that earlier votes are unknown. */
	bool was_used = past->known || c->cfg.node.tip(c->cfg.node.ctx)->height > 0;
	bool has_state = file_exists(c, STATE), is_older;
	enum status st;

	*openings = read_openings(c);
	is_older = past->known && *openings < past->log_instance;
	/* After a rollback, jump far past any count that the lost folder may have reached. */
	*openings = (is_older ? past->log_instance + WAL_OPENINGS_APART : *openings) + 1;
	c->has_random_key = file_exists(c, RANDOM_KEY_FILE) || is_older || (was_used && !has_state);
	if (c->has_random_key && (st = write_text(c, RANDOM_KEY_FILE, &mark)) != ST_OK)
		return st;
	if ((st = write_openings(c, *openings)) != ST_OK)
		return st;
	if ((st = write_genesis(c)) != ST_OK ||
	    (st = write_key(c, "config/node_key.json", false, c->seed + COMET_SEED_BYTES)) != ST_OK ||
	    (st = write_vote_key(c, c->seed)) != ST_OK)
		return st;
	return has_state ? ST_OK : write_state(c, 0);
}

enum status home_open(struct comet *c, const struct engine_past *past, uint64_t *openings,
                      struct fault *fault)
{
	enum status st = make_folders(c);

	if (st == ST_OK)
		st = write_all(c, past, openings);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "the folder %s of the engine cannot be written", c->path);
	fault_next(fault, "See that the disk has room, and that all files in there belong to the user "
	           "who runs the node.");
	return st;
}

/* --- the replay position ---------------------------------------------------------------------- */

/*
 * The file "noted" holds "HEIGHT OURS ID": at CometBFT's height HEIGHT, our newest block had height
 * OURS and this id. A lost or mismatched file only causes a replay, so it is not synced and write
 * errors are ignored.
 */
void home_save_height(struct comet *c)
{
	const struct block_header *tip = c->cfg.node.tip(c->cfg.node.ctx);
	uint8_t id[BLOCK_ID_BYTES];
	char text[NOTE_BYTES], hex[2 * BLOCK_ID_BYTES + 1];
	int fd, len;
	bool done;

	if (c->decided_len > 0 || c->engine_height == c->noted_height)
		return;   /* unchanged, or some blocks are not in our store yet */
	block_id(id, tip);
	hex_encode(hex, id, sizeof(id));
	len = snprintf(text, sizeof(text), "%" PRIu64 " %" PRIu64 " %s\n", c->engine_height,
	               tip->height, hex);
	fd = openat(c->home, "noted.new", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	if (fd < 0)
		return;
	done = write(fd, text, (size_t)len) == len;
	if (close(fd) == 0 && done && renameat(c->home, "noted.new", c->home, SAVED_HEIGHT_FILE) == 0)
		c->noted_height = c->engine_height;
}

uint64_t home_saved_height(struct comet *c)
{
	char text[NOTE_BYTES];
	const char *at = text;
	uint8_t noted[BLOCK_ID_BYTES], id[BLOCK_ID_BYTES];
	uint64_t height, ours;

	read_small(c, SAVED_HEIGHT_FILE, text);
	if (!take_number(&at, &height) || !take_number(&at, &ours) ||
	    strlen(at) != (size_t)2 * BLOCK_ID_BYTES + 1 ||
	    hex_decode(noted, sizeof(noted), at, 2 * sizeof(noted)) != ST_OK ||
	    c->cfg.app.committed(c->cfg.app.ctx, id, ours) != ST_OK ||
	    memcmp(id, noted, sizeof(id)) != 0)
		return 0;
	c->noted_height = height;
	return height;
}
