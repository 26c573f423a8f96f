/*
 * settings.h: the operator's settings, and the server's folders.
 *
 * The settings are the file `server.ini` in the home folder.  It has the mail password, so only the
 * supervisor's user can read it.  Nothing that an organiser sends can change it.
 */
#ifndef KALPIS_SUPERVISOR_SETTINGS_H
#define KALPIS_SUPERVISOR_SETTINGS_H

#include "common/base/conf.h"
#include "crypto/box.h"
#include "tally-server/hosted/election/base/dir.h"
#include "tally-server/hosted/election/mail/smtp.h"
#include "tally-server/hosted/election/mail/throttle.h"
#include "tally-server/hosted/supervisor/bounces/imap.h"

#define SETTINGS_OWN_RUN "run"   /* with --home: the subfolder that replaces SETTINGS_RUN */

#define SETTINGS_HOME "/var/lib/kalpis-server"
#define SETTINGS_RUN  "/run/kalpis-server"   /* RUN: the web processes' sockets */
#define SETTINGS_FILE "server.ini"

enum {
	SETTINGS_ORIGIN_BYTES = 64 + 1,   /* protocol.md 7.22 */
	SETTINGS_NAME_BYTES = 40 + 1,     /* RUN/NAME/http must fit a socket's address */
	SETTINGS_LEASE_PORTS = 7 * 32     /* a lease: the ports of one election's nodes */
};

extern const struct conf_key SETTINGS_KEYS[];

enum proxy_kind { PROXY_NONE, PROXY_NGINX, PROXY_APACHE, PROXY_TRAEFIK, PROXY_CADDY, PROXY_KINDS };

/* The section [proxy], for a server behind the operator's own reverse proxy. Valid values need no
 * quoting in any proxy's configuration. */
struct proxy_settings {
	enum proxy_kind kind;
	const char *upstream;          /* HOST:PORT, at which the proxy reaches this server */
	unsigned int port;             /* that PORT */
	const char *trusted;           /* the proxy's addresses and networks, separated by spaces */
	const char *certificate, *key; /* the proxy's files; they may be the same, or "" */
};

/* The strings point into conf or `console`. */
struct settings {
	struct conf conf;
	struct dir home;
	const char *domain;               /* "vote.example.org" or "localhost" */
	bool is_local;                    /* localhost: plain HTTP, and only rehearsals */
	unsigned int port;                /* in public addresses; 0: the scheme's own */
	size_t name_max;                  /* longest election name that fits an origin */
	const char *names;                /* the fixed list that replaces a wildcard; see names.h */
	bool has_names;
	struct proxy_settings proxy;
	const char *operator_name, *contact;   /* contact: the operator's email address */
	const char *organisers;                /* who may create elections; see settings_lists */
	const char *certificate;          /* the wildcard certificate's file; "": there is none */
	const char *from;                 /* the sender of all mail */
	struct smtp_account mail;
	struct throttle_limits mail_limits;
	struct dir mail_folder;           /* for mail.lock_folder */
	struct imap_account bounces;      /* server "": off; "local": they come on standard input */
	bool has_mailbox;                 /* it is neither of those */
	bool checks_address;              /* false: the server cannot reach its public addresses */
	const char *backup;               /* where backups go; "": there are none */
	bool waives_backup_host;          /* the operator wrote target = none or same_host = yes */
	bool has_backup_key;
	uint8_t backup_key[BOX_KEY_BYTES];   /* public; backups are encrypted to it */
	char console[SETTINGS_ORIGIN_BYTES];   /* the origin of the organisers' console */
	const char *host;                 /* the domain with any port, as partners list it */
	const char *exceptions;           /* for common/base/address_filter.h */
	uint64_t running_max, running_each_max, elections_each_max, members_max;   /* each: organiser */
	uint64_t running_partner_max;     /* running elections per partner server */
	unsigned int first_port, last_port;   /* the range from which leases are taken */
};

/* Reads server.ini in `home`. s must not move afterwards. Call settings_release, even after a
 * failure. */
MUST_USE enum status settings_read(struct settings *s, const char *home, struct fault *fault);
/* Like settings_read, but parses `text`. `name` is its file name in error messages. */
MUST_USE enum status settings_parse(struct settings *s, const struct dir *home, const char *name,
                                    const char *text, size_t len, struct fault *fault);
void settings_release(struct settings *s);

/* Writes an election's origin, such as "https://NAME.vote.example.org". `name` must have at most
 * name_max bytes. */
void settings_origin(char out[static SETTINGS_ORIGIN_BYTES], const struct settings *s,
                     const char *name);
/* PROXY_KINDS: there is no such kind. */
enum proxy_kind settings_proxy_kind(const char *name);
/* Would the disk still have its reserve after so many more bytes? */
bool settings_has_room(const struct settings *s, uint64_t bytes);
/* May this address create elections? True if the setting `organisers` covers it. */
bool settings_lists(const struct settings *s, const char *address);

#endif
