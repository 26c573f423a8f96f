/*
 * public_page.c: starts and stops the programs behind a hall's public page (public_page.h).
 */
#include "common/view/public_page.h"

#include "common/base/derived.h"
#include "common/base/file.h"
#include "common/base/scratch.h"
#include "common/base/subprocess.h"
#include "common/define/vote_number.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#define COPY "copy"
#define SITE "site"
#define RECORD "record"

enum { NODE_BYTES = ADDRESS_TEXT_MAX + 5, NAME_BYTES = 24 };

void public_page_url(char out[static PUBLIC_PAGE_URL_BYTES], const struct address *address)
{
	char text[ADDRESS_TEXT_MAX + 1];

	address_format(text, address);
	(void)snprintf(out, PUBLIC_PAGE_URL_BYTES, "http://%s", text);
}

/* --- the record ------------------------------------------------------------------------------ */

enum status public_page_path(char out[static LIMIT_PATH_BYTES], const char *folder,
                             const char *name)
{
	return bounded_printf(out, LIMIT_PATH_BYTES, "%s/" RECORD "/%s", folder, name) ? ST_OK :
	                                                                                 ST_LIMIT;
}

static enum status make_folders(const char *folder)
{
	static const char *const NAMES[] = { "", COPY, SITE, RECORD };
	char path[LIMIT_PATH_BYTES];
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
		if (!bounded_printf(path, sizeof(path), "%s/%s", folder, NAMES[i]))
			st = ST_LIMIT;
		else if (!file_is_folder(path))
			st = file_make_folder(path, FILE_PRIVATE);
	return st;
}

static enum status update(const char *folder, const char *name, const void *bytes, size_t len)
{
	char path[LIMIT_PATH_BYTES];
	const enum status st = public_page_path(path, folder, name);

	return st == ST_OK ? derived_write(path, bytes, len, FILE_PUBLIC) : st;
}

/* As the option --node takes it. A node keeps its ports wherever it moves. */
static void format_node(char out[static NODE_BYTES], const struct manifest *m, unsigned int trustee,
                        const char *host)
{
	const struct address *then = &m->trustees[trustee - 1].address;

	(void)bounded_printf(out, NODE_BYTES, "%u=%s:%u", trustee, host != NULL ? host : then->host,
	                     then->base);
}

/* The routes without a number are the first vote's. */
static const char *manifest_name(char out[static NAME_BYTES], const struct manifest *m)
{
	(void)snprintf(out, NAME_BYTES, "vote-%u.json", manifest_vote_number(m));
	return manifest_vote_number(m) == 1 ? PUBLIC_PAGE_MANIFEST : out;
}

enum status public_page_record(const char *folder, const struct manifest *m,
                               const char *const hosts[static LIMIT_TRUSTEES])
{
	char nodes[LIMIT_TRUSTEES * NODE_BYTES + 1] = "", node[NODE_BYTES], name[NAME_BYTES];
	enum status st = make_folders(folder);

	for (unsigned int i = 0; i < m->trustees_len; i++) {
		format_node(node, m, i + 1, hosts[i]);
		bounded_append(nodes, sizeof(nodes), "", "%s\n", node);
	}
	if (st == ST_OK)
		st = update(folder, manifest_name(name, m), m->bytes, m->len);
	return st == ST_OK ? update(folder, PUBLIC_PAGE_NODES, nodes, strlen(nodes)) : st;
}

void public_page_remove_site(const char *folder)
{
	char site[LIMIT_PATH_BYTES];

	if (file_join(site, sizeof(site), folder, SITE) == ST_OK)
		scratch_remove(site);
}

/* --- the programs ---------------------------------------------------------------------------- */

static enum status start(pid_t *pid, const struct public_page_settings *s, const char *const *argv)
{
	return subprocess_start(pid, &(struct subprocess){ .argv = argv,
	                                                   .is_sibling = true,
	                                                   .folder = s->folder,
	                                                   .input = SUBPROCESS_NULL,
	                                                   .output = SUBPROCESS_NULL,
	                                                   .error.file = s->log,
	                                                   .group = SUBPROCESS_OWN_GROUP,
	                                                   .orphan_signal = SIGKILL });
}

enum status public_page_start(struct public_page *p, const struct manifest *m,
                              const struct public_page_settings *s)
{
	char name[NAME_BYTES], manifest[2 * NAME_BYTES];
	char fingerprint[2 * ELECTION_ID_BYTES + 1], url[PUBLIC_PAGE_URL_BYTES];
	char node[NODE_BYTES] = "", port[8];
	const char *argv[17] = { "voter-follow",
		                     "watch",
		                     "--dir",
		                     COPY,
		                     "--publish",
		                     SITE,
		                     "--manifest",
		                     manifest,
		                     "--fingerprint",
		                     fingerprint,
		                     "--hall",
		                     url,
		                     s->is_trial ? "--trial" : "--interval=5" };
	const char **more = argv + 13;
	enum status st;

	hex_encode(fingerprint, m->election_id, ELECTION_ID_BYTES);
	(void)snprintf(manifest, sizeof(manifest), RECORD "/%s", manifest_name(name, m));
	public_page_url(url, &s->address);
	(void)snprintf(port, sizeof(port), "%u", s->address.base);
	if (s->own_node != 0)
		format_node(node, m, s->own_node, s->address.host);
	if (s->omits_result)
		*more++ = "--no-result";
	more[0] = s->own_node != 0 ? "--node" : NULL;
	more[1] = node;
	st = start(&p->monitor, s, argv);
	if (st == ST_OK)
		st = start(&p->server, s,
		           ARGV("voter-page", "public", "--address", s->address.host, "--port", port,
		                RECORD, SITE, s->may_be_forwarded ? "--forwarded" : NULL));
	if (st != ST_OK)
		public_page_stop(p);
	return st;
}

static bool is_alive(pid_t *pid)
{
	if (*pid != 0 && waitpid(*pid, NULL, WNOHANG) != 0)
		*pid = 0;
	return *pid != 0;
}

bool public_page_is_running(struct public_page *p)
{
	return is_alive(&p->monitor) && is_alive(&p->server);
}

/* Neither program has anything to save: the copy of the chain survives a crash. */
static void stop(pid_t *pid)
{
	if (is_alive(pid) && kill(-*pid, SIGKILL) == 0)
		(void)subprocess_wait(*pid);
	*pid = 0;
}

void public_page_stop(struct public_page *p)
{
	stop(&p->server);
	stop(&p->monitor);
}
