/*
 * series.c: publishes a meeting's earlier votes, and the list of all (series.h).
 */
#include "voter-client/observer/follow/series.h"

#include "common/audit/succession/succession.h"
#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/file.h"
#include "common/base/subprocess.h"
#include "common/define/jnode.h"
#include "common/explain/declaration.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "voter-client/observer/site/site.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define STATE "state.json"

enum { ARCHIVE_BYTES = 1 << 30 };

static enum status put(const char *folder, const char *name, const char *text, size_t len)
{
	char path[LIMIT_PATH_BYTES];
	const enum status st = file_join(path, sizeof(path), folder, name);

	return st == ST_OK ? derived_write(path, text, len, FILE_PUBLIC) : st;
}

enum status series_put_state(const char *folder, const struct manifest *m,
                             const struct site_live *live)
{
	char print[65], text[512];
	int len;

	hex_encode(print, m->election_id, 32);
	len = snprintf(text, sizeof(text),
	               "{\"fingerprint\":\"%s\",\"phase\":\"%s\",\"turnout\":%" PRIu64
	               ",\"voters\":%u,\"nodes\":%u,\"agreeing\":%u,\"time\":%" PRIu64 "}\n",
	               print, election_phase_name(live->phase), live->turnout, live->roll, live->nodes,
	               site_live_agreeing(live), live->now);
	return put(folder, STATE, text, (size_t)len);
}

/* voter-observer writes a page with each verdict: yes, no and cannot tell. */
enum status series_publish(const char *folder, const char *archive,
                           const uint8_t fingerprint[static ELECTION_ID_BYTES], const char *address)
{
	char print[65];
	int code;

	hex_encode(print, fingerprint, ELECTION_ID_BYTES);
	code = subprocess_run(&(struct subprocess){
		.argv = address == NULL ?
	                ARGV("voter-observer", "publish", "--replace", "--fingerprint", print, "--",
	                     archive, folder) :
	                ARGV("voter-observer", "publish", "--replace", "--fingerprint", print,
	                     "--no-documents", "--link", address, "--", archive, folder),
		.is_sibling = true,
		.output = SUBPROCESS_NULL });
	return code == CLI_YES || code == CLI_NO || code == CLI_UNSURE ? ST_OK :
	       code == SUBPROCESS_NOT_STARTED                          ? ST_NOT_FOUND :
	                                                                 ST_IO;
}

static enum status make_folder(char out[static LIMIT_PATH_BYTES], const char *top,
                               unsigned int number)
{
	if (!(number == 1 ? bounded_printf(out, LIMIT_PATH_BYTES, "%s", top) :
	                    bounded_printf(out, LIMIT_PATH_BYTES, "%s/vote-%u", top, number)))
		return ST_LIMIT;
	return file_is_folder(out) ? ST_OK : file_make_folder(out, FILE_PUBLIC);
}

static enum status load(struct audit *a, const char *archive)
{
	FILE *file = fopen(archive, "rbe");
	enum status st;

	if (file == NULL)
		return ST_IO;
	st = audit_run(a, file, &(struct audit_options){ .jobs = 1 });
	(void)fclose(file);
	if (st == ST_OK && (a->verdict == AUDIT_PROBLEM || a->election == NULL))
		st = ST_FORMAT;
	return st;
}

/* With the poster's fingerprint, `publish` also verifies the other votes, and applies run-offs. */
static const uint8_t *fingerprint_for(const struct series *s, unsigned int index)
{
	for (unsigned int i = index + 1; i < s->earlier.count; i++)
		if (s->audit[i].manifest->previous.run_off_vote == index + 1)
			return manifest_poster_id(s->audit[index].manifest);
	return s->audit[index].manifest->election_id;
}

/* An earlier vote's nodes have stopped, so none of them agrees. */
static enum status publish_earlier(const struct series *s, unsigned int index)
{
	const struct audit *a = &s->audit[index];
	char folder[LIMIT_PATH_BYTES], archive[LIMIT_PATH_BYTES];
	struct state_summary sum;
	enum status st;

	if (!succession_beside(archive, s->beside, index + 1))
		return ST_LIMIT;
	if ((st = make_folder(folder, s->folder, index + 1)) != ST_OK ||
	    (st = series_publish(folder, archive, fingerprint_for(s, index), s->address)) != ST_OK ||
	    (index == 0 && (st = put(folder, "manifest.json", (const char *)a->manifest->bytes,
	                             a->manifest->len)) != ST_OK))
		return st;
	election_summary(a->election, &sum);
	return series_put_state(folder, a->manifest,
	                        &(struct site_live){ .phase = election_phase(a->election),
	                                             .turnout = sum.live,
	                                             .roll = sum.voters,
	                                             .nodes = a->manifest->trustees_len,
	                                             .now = clock_unix_s() });
}

static json_t *describe(const struct manifest *m)
{
	json_t *title = json_object();

	for (uint16_t i = 0; i < m->languages_len; i++)
		(void)json_object_set_new(title, m->languages[i], json_string(m->title.in[i]));
	return json_pack("{s:i, s:o, s:o}", "number", (int)manifest_vote_number(m), "fingerprint",
	                 jnode_make_hex(m->election_id, 32), "title", title);
}

static enum status put_list(const struct series *s, const struct manifest *m)
{
	json_t *list = json_array();
	char *text;
	enum status st;

	for (unsigned int i = 0; i < s->earlier.count; i++)
		(void)json_array_append_new(list, describe(s->audit[i].manifest));
	(void)json_array_append_new(list, describe(m));
	text = json_array_size(list) > s->earlier.count ? json_dumps(list, JSON_COMPACT) : NULL;
	st = text == NULL ? ST_NO_MEMORY : put(s->folder, "votes.json", text, strlen(text));
	free(text);
	json_decref(list);
	return st;
}

enum status series_begin(struct series *s, const struct manifest *m, const char *beside)
{
	char archive[LIMIT_PATH_BYTES];
	enum status st = make_folder(s->own_folder, s->folder, manifest_vote_number(m));

	s->earlier.result = (const struct result *const *)s->result;
	(void)snprintf(s->beside, sizeof(s->beside), "%s", beside);
	for (unsigned int i = 0; st == ST_OK && i + 1 < manifest_vote_number(m); i++) {
		st = succession_beside(archive, beside, i + 1) ? load(&s->audit[i], archive) : ST_LIMIT;
		s->election[i] = s->audit[i].election;
		s->earlier.count += st == ST_OK;
	}
	if (st == ST_OK)
		st = declare_evening(s->result, s->election, s->earlier.count);
	for (unsigned int i = 0; st == ST_OK && i < s->earlier.count; i++)
		st = publish_earlier(s, i);
	return st == ST_OK ? put_list(s, m) : st;
}

/* Copies all archives beside this vote's own, because the host's copy of that one may be older. */
static enum status gather(const struct series *s, const char *own)
{
	char from[LIMIT_PATH_BYTES], to[LIMIT_PATH_BYTES];
	enum status st = ST_OK;

	for (unsigned int n = 1; st == ST_OK && n <= s->earlier.count + 1; n++) {
		uint8_t *bytes = NULL;
		size_t len;

		if (!succession_beside(from, s->beside, n) || !succession_beside(to, own, n))
			return ST_LIMIT;
		st = file_read(n > s->earlier.count ? own : from, &bytes, &len, ARCHIVE_BYTES);
		if (st == ST_OK)
			st = derived_write(to, bytes, len, FILE_PUBLIC);
		free(bytes);
	}
	return st;
}

static enum status renew_repeated(const struct series *s, const struct manifest *m, const char *own)
{
	char folder[LIMIT_PATH_BYTES], archive[LIMIT_PATH_BYTES];
	unsigned int n = m->format >= MANIFEST_FORMAT_10 ? m->previous.run_off_vote : 0;
	enum status st = n == 0 ? ST_OK : gather(s, own);

	for (; st == ST_OK && n != 0; n = s->audit[n - 1].manifest->previous.run_off_vote)
		if ((st = succession_beside(archive, own, n) ? make_folder(folder, s->folder, n) :
		                                               ST_LIMIT) == ST_OK)
			st = series_publish(folder, archive, manifest_poster_id(m), s->address);
	return st;
}

/* This vote may yet be annulled, so the earlier results are made anew each time. */
enum status series_end(const struct series *s, const char *archive)
{
	struct result *votes[MANIFEST_VOTES_MAX] = { NULL }, **r = &votes[s->earlier.count];
	const struct site_publisher publisher = {
		.link = s->address, .earlier = { (const struct result *const *)votes, s->earlier.count }
	};
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	enum status st = load(&a, archive);

	if (st == ST_OK && (st = result_new(r, a.election, false)) == ST_OK &&
	    (st = declare_evening(votes, s->election, s->earlier.count + 1)) == ST_OK)
		st = renew_repeated(s, a.manifest, archive);
	for (uint16_t i = 0; st == ST_OK && i < a.manifest->languages_len; i++) {
		char name[SITE_NAME], *page = NULL;
		size_t len;

		if ((st = site_wall_result(&page, &len, *r, &publisher, i)) == ST_OK)
			st = put(s->folder, site_name(name, a.manifest, i, "wall", "html"), page, len);
		free(page);
	}
	for (unsigned int i = 0; i <= s->earlier.count; i++)
		result_free(votes[i]);
	audit_free(&a);
	return st;
}

void series_free(struct series *s)
{
	for (size_t i = 0; i < MANIFEST_VOTES_MAX; i++) {
		result_free(s->result[i]);
		audit_free(&s->audit[i]);
	}
}
