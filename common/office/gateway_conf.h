/*
 * gateway_conf.h: the gateway's configuration file, which the service of `kalpis join` reads too.
 */
#ifndef KALPIS_OFFICE_GATEWAY_CONF_H
#define KALPIS_OFFICE_GATEWAY_CONF_H

#include "common/base/conf.h"

extern const struct conf_key GATEWAY_KEYS[];

/* The path of an election's subfolder in the data folder.  Each election has its own, so that a
 * reload can move on to the next one. */
MUST_USE enum status gateway_folder(char *out, size_t cap, const struct conf *c,
                                    const uint8_t election_id[32]);

#endif
