/*
 * phones.c: members vote on their own phones, through one gateway on this computer.
 *
 * The gateway is restarted on the same port for each round; on a server it reloads instead.  Before
 * the first round it serves a placeholder election that never opens, so that the address can be
 * tested and cards scanned.
 */
#include "tally-server/hosted/election/meeting/round/phones.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/text/bounded.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/layout.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/round.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { DEFAULT_PORT = 8440, START_POLLS = 300, POLL_MS = 50, FETCHES = 3, FETCH_PAUSE_MS = 500 };

static unsigned int port_of(const struct meeting *h)
{
	return h->listen_port != 0 ? h->listen_port :
	       h->gateway_port != 0 ? h->gateway_port : DEFAULT_PORT;
}

/* --- the gateway ----------------------------------------------------------------------------- */

void meeting_alert_gateway(const struct meeting *h)
{
	const struct dir *folder = h->is_hosted ? &h->dir.gateway : &h->dir.work;

	(void)utimensat(AT_FDCWD, dir_path(folder, LAYOUT_GATEWAY_SETTINGS).text, NULL,
	                0); /* a failure only delays the gateway */
}

void meeting_stop_gateway(struct meeting *h)
{
	nodes_stop(&h->gateway, 1);
	if (h->gateway > 0 && kill(h->gateway, SIGKILL) == 0)
		(void)waitpid(h->gateway, NULL, 0);
	h->gateway = 0;
}

static bool is_listening(const struct dir *work)
{
	uint8_t *log = NULL;
	size_t len;
	const bool has_port = dir_read(work, LAYOUT_GATEWAY_LOG, &log, &len, 1 << 20) == ST_OK &&
	                      strstr((char *)log, "port=") != NULL;

	free(log);
	return has_port;
}

/* Writes the gateway's files on a server. gateway.ini comes last, because the gateway reloads when
 * it changes. */
static enum status configure_gateway(const struct meeting *h, const char *print,
                                     struct fault *fault)
{
	const struct dir *work = &h->dir.work, *to = &h->dir.gateway;
	struct draft d;
	enum status st;

	if ((st = dir_publish(to, fault, LAYOUT_GATEWAY_KEY, work, MEETING_GATEWAY_KEY)) != ST_OK ||
	    (st = dir_publish(to, fault, LAYOUT_GATEWAY_PASSPHRASE, work, LAYOUT_GATEWAY_SECRET)) !=
	        ST_OK ||
	    (st = dir_publish(to, fault, LAYOUT_MANIFEST, work, LAYOUT_MANIFEST)) != ST_OK ||
	    (st = dir_publish(&h->dir.public, fault, LAYOUT_PUBLIC_MANIFEST, work, LAYOUT_MANIFEST)) !=
	        ST_OK ||
	    (st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)fprintf(d.f, "[gateway]\nnumber = %d\nmanifest = " LAYOUT_MANIFEST "\nfingerprint = %s\n"
	              "data = ../gateway-data\ndiscard_waiting = 1\n[http]\nsocket = %s\n"
	              "status = ../status\nresult = ../" MEETING_RESULTS "\n[trustees]\n"
	              "public = ../public\ninbox = ../inbox\n",
	              MEETING_GATEWAY, print, h->hosted->socket);
	return draft_save(&d, to, LAYOUT_GATEWAY_SETTINGS, FILE_PUBLIC, fault);
}

enum status meeting_update_socket(const struct meeting *h, struct fault *fault)
{
	static const char KEY[] = "\nsocket = ";
	char text[2 * DIR_TEXT], *line, *end;
	struct draft d;
	enum status st;

	if (!dir_get(&h->dir.gateway, text, sizeof(text), LAYOUT_GATEWAY_SETTINGS) ||
	    (line = strstr(text, KEY)) == NULL || (end = strchr(line + 1, '\n')) == NULL)
		return ST_OK;
	*line = *end = '\0';
	if (strcmp(line + strlen(KEY), h->hosted->socket) == 0)
		return ST_OK;
	if ((st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)fprintf(d.f, "%s%s%s\n%s\n", text, KEY, h->hosted->socket, end + 1);
	return draft_save(&d, &h->dir.gateway, LAYOUT_GATEWAY_SETTINGS, FILE_PUBLIC, fault);
}

static enum status start_gateway(struct meeting *h, struct fault *fault)
{
	char print[65], text[512];
	enum status st;

	if (h->origin[0] == '\0')
		return ST_OK;
	meeting_stop_gateway(h);
	if ((st = layout_fingerprint_hex(print, &h->dir.work, fault)) != ST_OK ||
	    (st = meeting_publish_for_phones(h, fault)) != ST_OK ||
	    (st = meeting_tell_members(h, fault)) != ST_OK)
		return st;
	if (h->hosted != NULL)
		return configure_gateway(h, print, fault);
	(void)snprintf(text, sizeof(text), "[gateway]\nnumber = %d\nmanifest = manifest.json\n"
	               "fingerprint = %s\nkey = gateway/gateway.key\npassphrase_file = pass\n"
	               "data = gateway/data\n[http]\nport = %u\nstatus = ../" PHONES_FOLDER "\n%s",
	               MEETING_GATEWAY, print, port_of(h),
	               h->has_phone_trustees ? "[trustees]\npublic = ../public\ninbox = ../inbox\n" :
	                                       "");
	if ((st = dir_put(&h->dir.work, fault, LAYOUT_GATEWAY_SETTINGS, "%s", text)) != ST_OK)
		return st;
	(void)dir_remove(&h->dir.work, LAYOUT_GATEWAY_LOG);
	h->gateway = program_start(&h->dir.work, LAYOUT_GATEWAY_LOG,
	                           ARGV("voter-gateway", "--config", LAYOUT_GATEWAY_SETTINGS));
	for (unsigned int i = 0; i < START_POLLS && h->gateway > 0; i++) {
		if (is_listening(&h->dir.work))
			return ST_OK;
		if (waitpid(h->gateway, NULL, WNOHANG) != 0)
			h->gateway = 0;
		(void)usleep(POLL_MS * 1000);
	}
	(void)fault_set(fault, ST_IO, "the server for phones does not start");
	return program_explain(&h->dir.work, LAYOUT_GATEWAY_LOG, "voter-gateway", 0, fault);
}

enum status meeting_restart_gateway(struct meeting *h, struct fault *fault)
{
	if (h->gateway > 0 && waitpid(h->gateway, NULL, WNOHANG) == 0)
		return ST_OK;
	h->gateway = 0;
	return start_gateway(h, fault);
}

static enum status make_key(const struct meeting *h, struct fault *fault)
{
	/* On a server the gateway runs as another user, so its key has a passphrase of its own. */
	const char *passphrase = h->is_hosted ? LAYOUT_GATEWAY_SECRET : LAYOUT_PASSPHRASE;

	if (program_run(&h->dir.work,
	                ARGV("voter-gateway", "keygen", "--out", "gateway", "--passphrase-file",
	                     passphrase),
	                fault) == ST_OK)
		return ST_OK;
	fault_why(fault, "Voting on phones needs the package kalpis-gateway.");
	return fault->st;
}

enum status meeting_admit_gateway(struct meeting *h, struct fault *fault)
{
	enum status st;

	if (h->origin[0] == '\0')
		return ST_OK;
	if ((st = make_key(h, fault)) != ST_OK ||
	    (st = officials_admit(h->conductor, MEETING_GATEWAY, ONLINE_GATEWAY_KEYS, h->origin,
	                          STATE_GATEWAY_TX, fault)) != ST_OK)
		return st;
	return start_gateway(h, fault);
}

/* --- before the first round ------------------------------------------------------------------ */

static enum status make_folder(struct meeting *h, struct fault *fault)
{
	enum status st = ST_EXISTS;

	meeting_locate(&h->dir, h, 0);
	for (unsigned int i = 1; i <= MEETING_ROUNDS && st == ST_EXISTS; i++) {
		layout_meeting(&h->dir, &h->dir.home, FORMAT(MEETING_PLACEHOLDER, i));
		st = file_make_folder(h->dir.work.path, FILE_PRIVATE);
	}
	return st == ST_OK ? ST_OK : dir_refuse(&h->dir.work, fault, st, ".");
}

enum status meeting_define_placeholder(struct meeting *h, enum meeting_placeholder kind,
                                       struct fault *fault)
{
	struct meeting *empty;
	enum status st = make_folder(h, fault);

	if (st != ST_OK)
		return st;
	empty = alloc_zero(1, sizeof(*empty));
	if (empty == NULL ||
	    (empty->key = mem_secret_alloc(MEETING_TRUSTEES * sizeof(*empty->key))) == NULL) {
		free(empty);
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	}
	empty->dir = h->dir;
	empty->conductor = h->conductor;
	empty->hosted = h->hosted;
	memcpy(empty->title, h->title, sizeof(h->title));
	memcpy(empty->origin, h->origin, sizeof(h->origin));
	empty->folder = h->folder;
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++) {
		passphrase_make_key(&empty->key[i]);
		(void)snprintf(empty->trustee[i], MEETING_NAME, "Trustee %u", i + 1);
	}
	if (kind == PLACEHOLDER_SERVER) {
		empty->is_hosted = true;
		empty->members = h->members;
		memcpy(empty->member, h->member, sizeof(h->member));
		memcpy(empty->key, h->key, MEETING_TRUSTEES * sizeof(*h->key));
	} else if (kind == PLACEHOLDER_PHONES) {
		empty->has_phone_trustees = true;
		memcpy(empty->trustee, h->trustee, sizeof(h->trustee));
		memcpy(empty->trustee_page, h->trustee_page, sizeof(h->trustee_page));
	}
	empty->question[empty->questions++] = (struct meeting_question){
		.text = "No question yet", .name = { "Yes", "No" }, .names = 2, .seats = 1,
		.state = MEETING_OPEN };
	st = meeting_define_round(empty, fault);
	meeting_attach_conductor(h);   /* the conductor must not keep pointers into `empty` */
	mem_secret_free(empty->key);
	free(empty);
	return st;
}

enum status meeting_serve_placeholder(struct meeting *h, struct fault *fault)
{
	enum status st;

	if ((st = meeting_define_placeholder(h, PLACEHOLDER_MADE_UP, fault)) != ST_OK ||
	    (st = make_key(h, fault)) != ST_OK)
		return st;
	return start_gateway(h, fault);
}

/* Is the fetched manifest the one that this gateway serves? */
static bool is_own_manifest(const struct dir *work)
{
	uint8_t own[HASH256_BYTES], fetched[HASH256_BYTES], *bytes;
	size_t len;

	if (dir_read(work, MEETING_FETCHED, &bytes, &len, LIMIT_MANIFEST_BYTES) != ST_OK)
		return false;
	hash256(fetched, bytes, len);
	free(bytes);
	return layout_fingerprint(own, work, NULL) == ST_OK && memcmp(own, fetched, sizeof(own)) == 0;
}

/* Does the address, with a valid certificate, lead to this very gateway? */
static enum status test_address(const struct meeting *h, struct fault *fault)
{
	char url[sizeof(h->origin) + 16];
	enum status st = ST_IO;

	(void)snprintf(url, sizeof(url), "%s/manifest", h->origin);
	for (unsigned int i = 0; i < FETCHES && st != ST_OK; i++) {
		(void)usleep(i * FETCH_PAUSE_MS * 1000);
		fault->why[0] = '\0';
		st = program_run(&h->dir.work,
		                 ARGV("/usr/bin/curl", "--disable", "--silent", "--show-error", "--fail",
		                      "--max-time", "8", "--max-filesize", "1000000", "--output",
		                      MEETING_FETCHED, url),
		                 fault);
	}
	if (st == ST_OK && is_own_manifest(&h->dir.work))
		return ST_OK;
	(void)fault_set(fault, ST_CONFIG, "%s does not lead to this computer", h->origin);
	if (st == ST_OK)
		fault_why(fault, "Another website answers at this address.");
	else
		fault_why(fault, "There is no answer, the certificate is not valid, or curl is not "
		          "installed.");
	fault_next(fault, "Set up the tunnel or HTTPS proxy so that it forwards to 127.0.0.1:%u, then "
	           "try again.", port_of(h));
	return ST_CONFIG;
}

/* Accepts "Vote.Example.org/" for "https://vote.example.org". */
static bool read_origin(char out[static MANIFEST_ORIGIN_BYTES + 1], const char *typed)
{
	const size_t scheme = strlen("https://");
	size_t len;

	typed += strncasecmp(typed, "https://", scheme) == 0 ? scheme : 0;
	if (!bounded_printf(out, MANIFEST_ORIGIN_BYTES + 1, "https://%s", typed))
		return false;
	len = strlen(out);
	if (len > scheme && out[len - 1] == '/')
		out[--len] = '\0';
	for (char *c = out; *c != '\0'; c++)
		*c = *c >= 'A' && *c <= 'Z' ? (char)(*c - 'A' + 'a') : *c;
	return len > scheme &&
	       strspn(out + scheme, "abcdefghijklmnopqrstuvwxyz0123456789.-:") == len - scheme;
}

enum status meeting_use_phones(struct meeting *h, const char *address, struct fault *fault)
{
	enum status st;

	if (!read_origin(h->origin, address)) {
		st = fault_set(fault, ST_USAGE, "phones need an address like https://vote.example.org");
		fault_why(fault, "Without HTTPS, anybody on the same network could read and change votes.");
	} else {
		chair_say(TALK_PLAIN, "Testing %s ...", h->origin);
		if ((st = meeting_serve_placeholder(h, fault)) == ST_OK)
			st = test_address(h, fault);
	}
	if (st != ST_OK) {
		h->origin[0] = '\0';
		h->has_phone_trustees = false;
		meeting_stop_gateway(h);
		return st;
	}
	h->gateway_port = port_of(h);
	chair_say(TALK_OK, "The address works. Members can vote on their own phones.");
	return meeting_save(h, fault);
}
