/*
 * key_holders.h: who holds an election's key, according to the trustees' signed names
 * (docs/spec/auto-trustee.md §5).
 *
 * A name is only a claim: an operator can name its own keys after people.
 */
#ifndef KALPIS_OFFICE_KEY_HOLDERS_H
#define KALPIS_OFFICE_KEY_HOLDERS_H

#include "common/define/manifest.h"

#define KEY_HOLDERS_PREFIX "server:"

enum {
	KEY_HOLDERS_NAME = LIMIT_TEXT_BYTES + 1,
	KEY_HOLDERS_LIST = LIMIT_TRUSTEES * (LIMIT_TEXT_BYTES + 16),
	KEY_HOLDERS_TEXT = 512 + KEY_HOLDERS_LIST
};

/* The name of an automatic trustee: "server:HOST/NUMBER". */
void key_holders_name(char out[static KEY_HOLDERS_NAME], const char *host, unsigned int number);
/* Returns the largest number of trustee keys that one server holds; 0 if no trustee is a server. */
unsigned int key_holders_on_one_server(const struct manifest *m);
/* Whether the trustee's name marks it as a server.  trustee counts from 0. */
bool key_holders_is_server(const struct manifest *m, unsigned int trustee);
/* True if there are several trustees, and each is a different server.  The first is home. */
bool key_holders_are_partners(const struct manifest *m);
/* Writes the hosts of the servers in `set`, separated by commas.  Bit i is trustee i.  Returns
 * out. */
const char *key_holders_hosts(char out[static KEY_HOLDERS_LIST], const struct manifest *m,
                              unsigned int set);
/* With partners: writes how the home server could still cheat.  Returns out. */
const char *key_holders_home_sentence(char out[static KEY_HOLDERS_TEXT], const struct manifest *m,
                                      const char *language);
/* With partners: writes which servers cosigned the result.  Returns out. */
const char *key_holders_cosigners_sentence(char out[static KEY_HOLDERS_TEXT],
                                           const struct manifest *m, unsigned int set,
                                           const char *language);
/* Writes a sentence that tells voters who can decrypt their ballots. Returns out. */
const char *key_holders_sentence(char out[static KEY_HOLDERS_TEXT], const struct manifest *m,
                                 const char *language);
/* Writes the sentence that tells voters that the server `host` can decrypt by itself. It needs no
 * manifest. Returns out. */
const char *key_holders_server_sentence(char out[static KEY_HOLDERS_TEXT], const char *host,
                                        const char *language);
/* Tells a voter who uses the voting page who could read their vote. */
const char *key_holders_reader_sentence(char out[static KEY_HOLDERS_TEXT], const struct manifest *m,
                                        const char *language);

/* Whether this is an online election whose nodes all have one network address. Its trustees hold
 * keys, but the server's operator runs their nodes. */
bool key_holders_have_one_operator(const struct manifest *m);
/* Who runs a node, counted from 0, according to the manifest: that operator (by name, or else by
 * website), a partner server, or the node's trustee. Returns out. */
const char *key_holders_node_operator(char out[static KEY_HOLDERS_NAME], const struct manifest *m,
                                      unsigned int node);

#endif
