/*
 * server_keys.h: the service's tasks when this server, not a group of people, holds the election's
 * decryption keys (docs/spec/auto-trustee.md).
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_SERVER_KEYS_H
#define KALPIS_HOST_ONLINE_SERVICE_SERVER_KEYS_H

#include "common/office/auto_record.h"
#include "tally-server/hosted/election/online/online.h"

/* Mails the operator what the automatic trustees ask, and erases the decryption keys once the
 * election is over. */
online_step step_server_keys;

/* Gets the automatic trustees' pending request for the operator's approval. Returns false if there
 * is none. */
bool server_keys_question(struct auto_question *out, const struct online *o);
/* The election has decryption keys on this server that are still to be erased. */
bool server_keys_remain(const struct online *o);

#endif
