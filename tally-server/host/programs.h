/*
 * programs.h: the host's calls that still use the current directory.
 */
#ifndef KALPIS_HOST_PROGRAMS_H
#define KALPIS_HOST_PROGRAMS_H

#include "tally-server/host/nodes.h"
#include "tally-server/host/program.h"

enum { HOST_NODES = 3, HOST_THRESHOLD = 2 };

/* Are the programs for a meeting installed? */
MUST_USE enum status host_is_whole(struct fault *fault);
/* A short name in one of 16 static buffers, which are reused in turn. */
const char *host_name(const char *format, ...) __attribute__((format(printf, 1, 2)));

MUST_USE enum status host_run(struct fault *fault, const struct passphrase *secret,
                              const char *program, ...);
int host_show(const char *input, const char *program, ...);
pid_t host_start(const char *log, const char *program, ...);

#define CURRENT_DIR (&(const struct dir){ "." })
#define host_explain(fault, log, name, from) program_explain(CURRENT_DIR, log, name, from, fault)
#define host_end_children_with_parent() program_end_with_parent(15)
#define host_status(key, out) nodes_status(CURRENT_DIR, key, out)
#define host_offer(fault, tx) nodes_offer(CURRENT_DIR, tx, fault)
#define host_submit(fault, tx) nodes_submit(CURRENT_DIR, tx, fault)
#define host_export(fault) nodes_export(CURRENT_DIR, fault)
#define host_fingerprint(out, fault) layout_fingerprint(out, CURRENT_DIR, fault)
#define host_fingerprint_text(out, fault) layout_fingerprint_hex(out, CURRENT_DIR, fault)

#endif
