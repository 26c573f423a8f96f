/*
 * peer.c: reads a /peer document, and converts the files in it from and to hexadecimal.
 */
#include "tally-server/hosted/election/partners/peer.h"

#include "common/text/hex.h"
#include "tally-server/hosted/election/base/json.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

void peer_take_word(char out[static PEER_WORD], const char *text)
{
	const size_t len = strspn(text, "abcdefghijklmnopqrstuvwxyz-");

	(void)snprintf(out, PEER_WORD, "%s", len == 0 || len >= PEER_WORD || text[len] != '\0' ? "" :
	                                     text);
}

static uint64_t number_of(const json_t *doc, const char *key)
{
	const json_int_t value = json_integer_value(json_object_get(doc, key));

	return value < 0 ? 0 : (uint64_t)value;
}

void peer_read(struct peer_state *p, const struct dir *fetched, const struct offer *offer,
               unsigned int server)
{
	uint8_t *bytes = NULL;
	size_t len;
	json_t *doc = dir_read(fetched, wanted_name(server, WANTED_PEER).text, &bytes, &len,
	                       WANTED_SOURCES[WANTED_PEER].bytes_max) != ST_OK ? NULL :
	              json_loadb((const char *)bytes, len, JSON_REJECT_DUPLICATES, NULL);
	const char *digest = json_string_value(json_object_get(doc, "offer"));

	free(bytes);
	peer_free(p);
	p->has_other_offer = digest != NULL && strcmp(digest, offer->digest) != 0;
	if (digest == NULL || p->has_other_offer || number_of(doc, "server") != server + 1) {
		json_decref(doc);
		return;
	}
	p->doc = doc;
	p->has_node = json_is_true(json_object_get(doc, "node"));
	p->time = number_of(doc, "time") / 60;
	p->height = number_of(doc, "height");
	p->refused = number_of(doc, "refused");
	peer_take_word(p->phase, json_text(doc, "phase"));
	peer_take_word(p->trustee, json_text(doc, "trustee"));
	peer_take_word(p->clause, json_text(doc, "clause"));
}

void peer_free(struct peer_state *p)
{
	json_decref(p->doc);
	*p = (struct peer_state){ .doc = NULL };
}

uint8_t *peer_decode(size_t *len, const json_t *value)
{
	const size_t digits = json_string_length(value);
	uint8_t *bytes = digits < 2 ? NULL : malloc(digits / 2);

	*len = digits / 2;
	if (bytes != NULL && hex_decode(bytes, *len, json_string_value(value), digits) == ST_OK)
		return bytes;
	free(bytes);
	return NULL;
}

json_t *peer_encode(const uint8_t *bytes, size_t len)
{
	char *digits = bytes == NULL ? NULL : malloc(2 * len + 1);
	json_t *value;

	if (digits == NULL)
		return NULL;
	hex_encode(digits, bytes, len);
	value = json_string(digits);
	free(digits);
	return value;
}

json_t *peer_encode_file(const struct dir *d, const char *name)
{
	uint8_t *bytes = NULL;
	size_t len;
	json_t *value = dir_read(d, name, &bytes, &len, LIMIT_TX_BYTES) == ST_OK ?
	                peer_encode(bytes, len) : NULL;

	free(bytes);
	return value;
}
