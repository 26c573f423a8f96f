/*
 * delegate.c: writes the server settings that one election needs, and starts kalpis-host for it,
 * either to answer an API request or as the election's background service.
 */
#include "tally-server/hosted/supervisor/delegate.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/api_request.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/supervisor/bounces/reports.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/partners/partners.h"
#include "tally-server/hosted/supervisor/signin/providers.h"

#include <unistd.h>

#define AUDIT_CACHE ".local/state/kalpis"   /* verifiers record here what they have checked */

enum { PAGE_BYTES = SETTINGS_ORIGIN_BYTES + 48 };
enum { DRAFTS_AT_ONCE = 2 };

struct place {
	struct dir home, work, hosted, throttle;
	char origin[SETTINGS_ORIGIN_BYTES], page[PAGE_BYTES];
};

/* Fills in the election's paths, and writes its settings file. is_current is false if r was loaded
 * without the election's lock; r may then be outdated, so an existing file is kept. */
static enum status prepare(struct place *p, const struct settings *s, const struct dir *run,
                           const struct record *r, bool is_current)
{
	const struct path socket = folders_socket(run, r->name);
	struct fault fault;
	enum status st;

	p->home = folders_of(&s->home, FOLDERS_ELECTIONS, r->id);
	p->work = dir_child(&p->home, LAYOUT_WORK);
	p->hosted = folders_of(&s->home, FOLDERS_HOSTED, r->id);
	p->throttle = dir_child(&s->home, FOLDERS_MAIL);
	settings_origin(p->origin, s, r->name);
	(void)snprintf(p->page, sizeof(p->page), "%s/#/elections/%llu", s->console,
	               (unsigned long long)r->id);
	if (!file_is_folder(p->home.path))
		return ST_NOT_FOUND;
	if ((!file_is_folder(p->hosted.path) || !file_is_folder(p->work.path)) &&
	    (st = folders_make_election(&s->home, r->id, &fault)) != ST_OK)
		return st;
	if ((st = partners_copy(s, &p->hosted, &fault)) != ST_OK)
		return st;
	if (!is_current && dir_has(&p->hosted, HOSTED_SETTINGS))
		return ST_OK;
	return hosted_write(&(struct hosted){
		.origin = p->origin, .console = p->page, .operator_address = s->contact,
		.socket = socket.text, .first_port = r->port, .from = s->from, .mail = s->mail,
		.limits = s->mail_limits, .throttle_folder = p->throttle.path,
		.has_backup = s->backup[0] != '\0',
	}, &p->hosted, &fault);
}

static enum status exchange(struct envelope *response, const struct envelope *request,
                            const struct place *p)
{
	return child_ask(response, request, (struct child){
		.argv = ARGV("kalpis-host", "api", "--home", p->home.path, "--hosted", p->hosted.path),
		.write = ARGV(NULL), .brokered = p->home.path, .work = &p->work,
		.read = ARGV(p->hosted.path, p->throttle.path,
		             dir_path(&p->work, AUDIT_CACHE).text),   /* audit/cache.h */
	}, clock_mono_ms() + UINT64_C(1000) * REQUEST_SECONDS);
}

static unsigned int ask(struct call *c, const struct record *r, struct delegate_request request)
{
	struct envelope e = request.body == NULL ? (struct envelope){ 0 } : *request.body;
	struct place p;
	enum status st = prepare(&p, &c->settings, &c->run, r, c->has_lock && r == &c->election);
	uint64_t status;

	if (st != ST_OK)
		return call_fail(c, "folder-failed", st);
	e.head = json_pack("{ss ss so ss ss ss ss ss so sI}", "method", request.method,
	                   "path", request.path,
	                   "query", request.query == NULL ? json_object() : json_incref(request.query),
	                   "kind", r->kind->name, "organiser", c->caller, "language", c->language,
	                   "origin", p.origin, "console", p.page,
	                   "providers", providers_offered(&c->settings, r->creator),
	                   "members_max", (json_int_t)c->settings.members_max);
	(void)json_object_set_new(e.head, "operator", json_string(c->settings.operator_name));
	(void)json_object_set_new(e.head, "role", json_string(c->is_teller ? "teller" : "organiser"));
	(void)json_object_set_new(e.head, "sees_bounces",
	                          json_boolean(c->settings.bounces.server[0] != '\0'));
	(void)json_object_set(e.head, "lookup", c->lookup);   /* does nothing with NULL */
	st = exchange(&c->response, &e, &p);
	json_decref(e.head);
	status = envelope_number(&c->response, "status");
	if (st == ST_OK && status >= HTTP_OK && status <= HTTP_UNAVAILABLE)
		return (unsigned int)status;
	envelope_free(&c->response);
	return call_fail(c, "api-failed", st == ST_OK ? ST_FORMAT : st);
}

/* Any request about a draft may parse an upload, which can take 1 GiB (docs/spec/api.md 2.1). The
 * limit on concurrent requests is per creator, because an organiser can add any number of others.
 * Members' requests have queues of their own (api/nominating.c). */
unsigned int delegate_ask(struct call *c, const struct record *r, struct delegate_request request)
{
	char subject[sizeof("drafts of ") + sizeof(r->creator)];
	unsigned int status;
	int place;

	envelope_free(&c->response);
	if (r->is_started || c->caller[0] == '\0')
		return ask(c, r, request);
	(void)snprintf(subject, sizeof(subject), "drafts of %s", r->creator);
	if ((place = call_queue(c, subject, DRAFTS_AT_ONCE)) < 0)
		return HTTP_UNAVAILABLE;
	status = ask(c, r, request);
	(void)close(place);
	return status;
}

void delegate_configure(const struct call *c)
{
	struct place p;

	/* A failure is ignored: the next change writes the settings again, or is refused. */
	(void)prepare(&p, &c->settings, &c->run, &c->election, true);
}

const json_t *delegate_facts(const struct call *c)
{
	const json_t *facts = json_object_get(c->response.head, "facts");

	return json_is_object(json_object_get(facts, "summary")) ? facts : NULL;
}

pid_t delegate_start_service(const struct settings *s, const struct dir *run,
                             const struct record *r)
{
	struct place p;

	if (prepare(&p, s, run, r, true) != ST_OK ||
	    folders_make_election(&s->home, r->id, NULL) != ST_OK ||
	    counts_share(&s->home, r->id) != ST_OK || count_hold_set(&s->home, r) != ST_OK ||
	    (!s->is_local && s->checks_address &&
	     dir_put(&p.hosted, NULL, HOSTED_UNREACHED, "%s", "") != ST_OK))
		return 0;
	reports_share_key(&s->home, r->id);
	return child_start(&(struct child){
		.argv = ARGV("kalpis-host", r->kind->command, "--home", p.home.path, "--hosted",
		             p.hosted.path, r->kind->action),
		.write = ARGV(p.home.path, p.throttle.path, counts_tallies(&s->home, r->id).path),
		.has_tcp = true, .work = &p.work,
		.read = ARGV(p.hosted.path, dir_path(&p.hosted, HOSTED_ACCOUNT).text),
		.needs_right_time = true,
	});
}

pid_t delegate_start_mailer(const struct settings *s, const struct dir *run,
                            const struct record *r)
{
	struct place p;

	if (prepare(&p, s, run, r, false) != ST_OK)
		return 0;
	reports_share_key(&s->home, r->id);
	return child_start(&(struct child){
		.argv = ARGV("kalpis-host", "mailer", "--home", p.home.path, "--hosted", p.hosted.path),
		.write = ARGV(p.home.path, p.throttle.path), .has_tcp = true, .work = &p.work,
		.read = ARGV(p.hosted.path, dir_path(&p.hosted, HOSTED_ACCOUNT).text),
		.needs_right_time = true,
	});
}
