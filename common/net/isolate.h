/*
 * isolate.h: the sandbox of a node or gateway that runs in a person's own account, as under
 * `kalpis join`.  Whoever reaches that account's session bus can run any program, and so read a
 * trustee's key.
 */
#ifndef KALPIS_NET_ISOLATE_H
#define KALPIS_NET_ISOLATE_H

#include "crypto/status.h"

#include <stdbool.h>

/* Asks the programs that this process starts from now on to isolate themselves. */
MUST_USE enum status isolate_children(void);
bool isolate_is_asked(void);
/* Like sandbox_child with TCP, and with sandbox_protect_account.  Call it after lookup_start, and
 * before there are threads.  ST_NOT_FOUND: the kernel lacks Landlock, so only the latter
 * applies. */
MUST_USE enum status isolate(const char *const *write, const char *const *read);

#endif
