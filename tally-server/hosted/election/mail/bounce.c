/*
 * bounce.c: encodes and decodes verdicts on returned mail, and the ids of our messages.
 */
#include "tally-server/hosted/election/mail/bounce.h"

#include "common/text/hex.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <arpa/inet.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

enum { PREFIX_LEN = sizeof(BOUNCE_ID_PREFIX) - 1, TAG_BYTES = 12, MEMBER_BITS = 24 };

static const char *const NAMES[BOUNCE_VERDICTS] = {
	[BOUNCE_NONE] = "none", [BOUNCE_AUTOMATIC] = "automatic", [BOUNCE_DELAY] = "delay",
	[BOUNCE_ADDRESS] = "address", [BOUNCE_FULL] = "full", [BOUNCE_FAILED] = "failed",
	[BOUNCE_SENDER] = "sender", [BOUNCE_QUOTA] = "quota",
};

/* The numbers are big-endian. */
struct packed_id {
	uint32_t election, topic_and_member, recipient, card, sent_s, nonce;
	uint8_t tag[TAG_BYTES];
};
_Static_assert(2 * sizeof(struct packed_id) == BOUNCE_ID_DIGITS, "an id has no padding");

static bool unpack(struct packed_id *out, const char *text)
{
	return strncmp(text, BOUNCE_ID_PREFIX, PREFIX_LEN) == 0 &&
	       strspn(text + PREFIX_LEN, "0123456789abcdef") == BOUNCE_ID_DIGITS &&
	       hex_decode(out, sizeof(*out), text + PREFIX_LEN, strlen(text + PREFIX_LEN)) == ST_OK;
}

/* --- verdicts --------------------------------------------------------------------------------- */

const char *bounce_format(char out[static BOUNCE_TEXT], const struct bounce *b)
{
	const bool has_reply = b->reply[0] != '\0';

	(void)snprintf(out, BOUNCE_TEXT, "verdict=%s\nstatus=%s\nid=%s\n%s%s%s%s", NAMES[b->verdict],
	               b->status, b->id, b->is_forwarded ? "forwarded=1\n" : "",
	               has_reply ? "reply=" : "", b->reply, has_reply ? "\n" : "");
	return out;
}

static bool take_line(char *out, size_t size, const char **at, const char *key)
{
	const size_t skip = strlen(key), len = strcspn(*at, "\n");

	if (strncmp(*at, key, skip) != 0 || len - skip >= size || (*at)[len] != '\n')
		return false;
	memcpy(out, *at + skip, len - skip);
	out[len - skip] = '\0';
	*at += len + 1;
	return true;
}

bool bounce_parse(struct bounce *out, const char *text)
{
	struct bounce b = { .verdict = BOUNCE_NONE };
	struct packed_id packed;
	char name[16], nothing[1];

	if (!take_line(name, sizeof(name), &text, "verdict=") ||
	    !take_line(b.status, sizeof(b.status), &text, "status=") ||
	    !take_line(b.id, sizeof(b.id), &text, "id="))
		return false;
	b.is_forwarded = take_line(nothing, sizeof(nothing), &text, "forwarded=1");
	if ((take_line(b.reply, sizeof(b.reply), &text, "reply=") && b.reply[0] == '\0') ||
	    *text != '\0' || text_flaw(b.reply, strlen(b.reply), NULL) != TEXT_FINE ||
	    b.status[strspn(b.status, "0123456789.")] != '\0' ||
	    (b.id[0] != '\0' && !unpack(&packed, b.id)))
		return false;
	for (; b.verdict < BOUNCE_VERDICTS; b.verdict++)
		if (strcmp(name, NAMES[b.verdict]) == 0) {
			*out = b;
			return true;
		}
	return false;
}

bool bounce_is_failure(const struct bounce *b)
{
	return b->verdict >= BOUNCE_ADDRESS;
}

bool bounce_blames_sender(const struct bounce *b)
{
	return b->verdict == BOUNCE_SENDER || b->verdict == BOUNCE_QUOTA;
}

bool bounce_may_be_block(const struct bounce *b)
{
	return b->verdict > BOUNCE_ADDRESS && !b->is_forwarded;
}

/* --- ids -------------------------------------------------------------------------------------- */

static void mac(uint8_t out[static TAG_BYTES], const struct bounce_key *key, const void *bytes,
                size_t len, bool is_id)
{
	uint8_t hash[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, "bounce-id");
	hash_field(&h, key->bytes, sizeof(key->bytes));
	hash_field_u8(&h, is_id);
	hash_field(&h, bytes, len);
	hash256_final(&h, hash);
	memcpy(out, hash, TAG_BYTES);
}

uint32_t bounce_digest(const struct bounce_key *key, const char *text)
{
	uint8_t tag[TAG_BYTES];
	uint32_t digest;

	mac(tag, key, text, strlen(text), false);
	memcpy(&digest, tag, sizeof(digest));
	return ntohl(digest);
}

void bounce_id_make(char out[static BOUNCE_ID_TEXT], const struct bounce_key *key,
                    const struct bounce_id *id)
{
	struct packed_id p = {
		.election = htonl(key->election), .recipient = htonl(id->recipient),
		.topic_and_member = htonl((uint32_t)id->topic << MEMBER_BITS | id->member),
		.card = htonl(id->card), .sent_s = htonl(id->sent_s)
	};

	rng_bytes(&p.nonce, sizeof(p.nonce));
	mac(p.tag, key, &p, offsetof(struct packed_id, tag), true);
	memcpy(out, BOUNCE_ID_PREFIX, sizeof(BOUNCE_ID_PREFIX));
	hex_encode(out + PREFIX_LEN, &p, sizeof(p));
}

uint32_t bounce_id_election(const char *text)
{
	struct packed_id p;

	return unpack(&p, text) ? ntohl(p.election) : 0;
}

bool bounce_id_open(struct bounce_id *out, const struct bounce_key *key, const char *text)
{
	uint8_t tag[TAG_BYTES];
	struct packed_id p;

	if (!unpack(&p, text))
		return false;
	mac(tag, key, &p, offsetof(struct packed_id, tag), true);
	if (!mem_is_equal(tag, p.tag, sizeof(tag)))
		return false;
	*out = (struct bounce_id){
		.topic = (enum bounce_topic)(ntohl(p.topic_and_member) >> MEMBER_BITS),
		.member = ntohl(p.topic_and_member) % (1U << MEMBER_BITS),
		.recipient = ntohl(p.recipient), .card = ntohl(p.card), .sent_s = ntohl(p.sent_s)
	};
	return true;
}
