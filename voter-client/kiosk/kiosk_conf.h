/*
 * kiosk_conf.h: the kiosk's configuration file, kiosk.ini(5), and what follows from it: manifest,
 * key, folders.
 *
 * Invariant: after kiosk_load the manifest is the one with that fingerprint.
 */
#ifndef KALPIS_KIOSK_KIOSK_CONF_H
#define KALPIS_KIOSK_KIOSK_CONF_H

#include "common/base/conf.h"
#include "common/define/manifest.h"
#include "common/desk/website.h"
#include "common/wire/keyfile.h"
#include "voter-client/kiosk/printer/printer.h"
#include "voter-client/kiosk/session/session.h"
#include "voter-client/kiosk/voice/voice.h"

/* Bytes of blocks that are worth remembering: a second of checking on a small machine; where a
 * kiosk starts for each voter, what some thirty have cast. */
enum { KIOSK_MEMORY_LEAST = 4 << 20, KIOSK_MEMORY_ONCE = 32 << 10 };

struct kiosk {
	struct conf conf;
	struct manifest *manifest;
	struct keyfile *key;             /* secret memory */
	struct session_config session;
	struct voice_config voice;       /* card is NULL: it does not speak */
	const char *spool;               /* borrowed from conf */
	const char *receipts;
	const char *slips;
	const char *page;                /* "": none */
	char website[WEBSITE_BYTES];     /* the manifest's, to which `page` may point */
	const char *events;              /* "": none */
	const char *staff_pin;           /* "": there is no staff screen */
	struct printer_config printer;   /* device "": none */
	char memory[LIMIT_PATH_BYTES];   /* of the chain (common/audit/cache.h); "": none */
};

extern const struct conf_key kiosk_keys[];

/* The printer that a loaded configuration names.  Its device is borrowed from conf. */
struct printer_config kiosk_printer(const struct conf *conf);

/* Everything that a kiosk needs to start.  Free with kiosk_unload, also after a failure. */
/* The same without the key, for what needs none. */
MUST_USE enum status kiosk_read(struct kiosk *k, const char *path, struct fault *fault);
MUST_USE enum status kiosk_load(struct kiosk *k, const char *path, struct fault *fault);
void kiosk_unload(struct kiosk *k);

/* What a kiosk does after the close (cmd_close.c).  The exit code. */
struct port;
int close_with(const struct kiosk *k, const struct port *port, struct fault *fault);

#endif
