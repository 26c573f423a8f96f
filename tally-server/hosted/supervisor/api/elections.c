/*
 * elections.c: handles API requests under /elections. It checks the caller's access and the
 * election's revision, passes most requests on to kalpis-host, and updates the database.
 *
 * The "facts" in a response of kalpis-host are the election's summary and whether it needs a
 * background service.
 */
#include "tally-server/hosted/supervisor/api/elections.h"

#include "common/base/clock.h"
#include "common/text/number.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/route_table.h"
#include "tally-server/hosted/supervisor/api/roles.h"
#include "tally-server/hosted/supervisor/api/run_offs.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/delegate.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/partners/offers.h"
#include "tally-server/hosted/supervisor/partners/partner_formats.h"
#include "tally-server/hosted/supervisor/signin/usernames.h"
#include "tally-server/hosted/supervisor/sites.h"
#include "tally-server/hosted/supervisor/takedown.h"

#include <string.h>
#include <unistd.h>

enum { LOCK_MS = 20000, LIST_MS = 3000, TESTS_MAX = 10 };
enum { REQUESTS_PER_CREATOR = 32, UPLOAD_COPIES = 4 };

static const uint64_t REVISION_MAX = 999999999999999;

static bool is_success(unsigned int status)
{
	return status >= HTTP_OK && status < HTTP_BAD_REQUEST;
}

static unsigned int ask_state(struct call *c, const struct record *r)
{
	return delegate_ask(c, r, (struct delegate_request){ .method = "GET", .path = "" });
}

/* Adds the database's fields and the revision to a response about c->election. The revision is the
 * one loaded with the request, so it is never newer than the response's contents. */
static unsigned int complete(struct call *c, unsigned int status)
{
	const json_int_t revision = (json_int_t)c->election.revision;
	json_t *body = is_success(status) &&
	               strcmp(envelope_text(&c->response, "type"), "application/json") == 0 ?
	               json_loadb((const char *)c->response.body, c->response.len, 0, NULL) : NULL;

	if (json_object_get(body, "phase") != NULL) {
		records_describe(&c->store, body, &c->settings, c->election.id);
		(void)json_object_set_new(body, "revision", json_integer(revision));
		if (c->is_teller)
			roles_reduce_for_teller(body);
		(void)envelope_reply(&c->response, status, json_incref(body));
	}
	json_decref(body);
	(void)json_object_set_new(c->response.head, "revision", json_integer(revision));
	return status;
}

/* An organiser can add any number of addresses, so concurrent requests are also limited by the
 * election's creator. Returns a lock, or -1. */
static int take_slot(const struct call *c, const struct record *r)
{
	char mailbox[MAIL_ADDRESS_BYTES];

	return records_lock_slot(&c->settings.home,
	                         FORMAT("elections of %s", tokens_mailbox(mailbox, r->creator)),
	                         REQUESTS_PER_CREATOR);
}

/* These return 0, or the HTTP status of an error response. */
static unsigned int check_disk_space(struct call *c)
{
	return settings_has_room(&c->settings, (uint64_t)UPLOAD_COPIES * c->request.len) ? 0 :
	       call_refuse(c, HTTP_FORBIDDEN, "server-full", WORDS("The server is short of disk space, "
	                   "and keeps the rest for elections that are running."),
	                   WORDS("Delete a draft that you no longer need, or ask the server's "
	                         "operator."), NULL);
}

static unsigned int check_not_stopped(struct call *c)
{
	const enum takedown state = takedown_state(&c->store, c->election.id);

	return state < TAKEDOWN_STOPPED ? 0 :
	       call_refuse(c, HTTP_CONFLICT, "stopped", takedown_sentence(state),
	                   WORDS("Ask the server's operator."), NULL);
}

/* --- changes --------------------------------------------------------------------------------- */

static void end_change(struct call *c, bool has_changed, bool is_stale)
{
	struct record *r = &c->election;

	store_run(&c->store, "UPDATE elections SET is_changing = 0, is_stale = is_stale OR ?, "
	          "revision = revision + ? WHERE id = ?", "nnn", (uint64_t)is_stale,
	          (uint64_t)has_changed, r->id);
	r->revision += has_changed;
}

/* Takes the election's lock until the process ends, and loads its record. Returns 0, or the HTTP
 * status of an error response. */
static unsigned int lock(struct call *c, uint64_t id)
{
	if (records_lock(&c->settings.home, id, LOCK_MS) < 0)
		return call_refuse_busy(c);
	if (!records_load(&c->store, &c->election, id))
		return call_refuse_missing(c);
	c->has_lock = true;
	if (c->election.is_changing)
		end_change(c, true, true);
	return 0;
}

/* The mail with a test ballot links to the draft's host name, so a new title must not change it. */
static bool is_being_tested(const struct record *r)
{
	return !r->is_started && r->service == RECORDS_ALWAYS;
}

/* Stores kalpis-host's facts after a change. The column `service` is never lowered here, as that
 * would stop the gateway; elections_settle lowers it after publishing the election's static
 * pages. */
static void keep_facts(struct call *c, const json_t *facts)
{
	struct record *r = &c->election;
	const enum records_service service = records_service(facts);

	records_keep_summary(&c->store, r, facts, c->language);
	r->is_started = r->is_started || !records_is_draft(facts);
	if (!r->is_started && !r->is_named && !is_being_tested(r) &&
	    !(c->settings.has_names && service == RECORDS_ALWAYS))
		names_derive(&c->store, r, json_text(json_object_get(facts, "summary"), "title"),
		             c->settings.name_max);
	store_run(&c->store, "UPDATE elections SET is_started = ?1, ran = 0, changed = ?2, "
	          "changed_by = ?3, is_stale = is_stale OR (?1 AND ?4 != ?5), "
	          "service = max(service, ?4) WHERE id = ?6", "nntnnn", (uint64_t)r->is_started,
	          clock_unix_s(), c->caller, (uint64_t)service, (uint64_t)RECORDS_ALWAYS, r->id);
	delegate_configure(c);
}

/* A request that only reads must also work on a full disk, so a failure to write is ignored. */
static void cache_summary(const struct call *c, const struct record *r)
{
	struct store store = c->store;

	records_keep_summary(&store, r, delegate_facts(c), c->language);
}

static unsigned int refuse_started(struct call *c)
{
	return call_refuse(c, HTTP_CONFLICT, "started",
	                   WORDS("This is no longer possible, because the election has started."), NULL,
	                   NULL);
}

/* Returns 0, or the HTTP status of an error response. */
static unsigned int use_name_for_test(struct call *c, const char *name)
{
	const enum status st = names_use_for_test(&c->settings, &c->election, name);

	if (st != ST_QUOTA)
		return st == ST_OK ? 0 : call_fail(c, "folder-failed", st);
	return call_refuse_limit(c, HTTP_FORBIDDEN, WORDS("The test ballots of a draft can use at most "
	                         "%u web addresses."), NAMES_TESTED_MAX,
	                         WORDS("Use one of the earlier addresses, or continue with a copy of "
	                               "this draft."), NULL);
}

static unsigned int set_name(struct call *c)
{
	struct record *r = &c->election;
	const char *name;
	unsigned int status = call_parse(c, "{ss!}", "name", &name);

	if (status != 0)
		return status;
	if (r->is_started)
		return refuse_started(c);
	if (c->settings.has_names)
		return call_refuse(c, HTTP_CONFLICT, "invalid", WORDS("This server gives each election its "
		                   "web address when it starts."), NULL, "/name");
	if (name[0] != '\0' && !names_is_valid(name, c->settings.name_max))
		return call_refuse_limit(c, HTTP_INVALID, WORDS("Use at most %u characters: lower-case "
		                         "letters from a to z, digits, and single hyphens between them."),
		                         c->settings.name_max, NULL, "/name");
	if (name[0] != '\0' && is_being_tested(r) && (status = use_name_for_test(c, name)) != 0)
		return status;
	if (name[0] != '\0' && !names_take(&c->store, r, name))
		return call_refuse(c, HTTP_CONFLICT, "taken", WORDS("This address is already taken."),
		                   WORDS("Add the year, or your organisation's name."), "/name");
	r->is_named = name[0] != '\0';
	store_run(&c->store, "UPDATE elections SET is_named = ? WHERE id = ?", "nn",
	          (uint64_t)r->is_named, r->id);
	return ask_state(c, r);
}

static unsigned int set_organisers(struct call *c)
{
	const unsigned int status = roles_set(c, "organisers");

	return status != 0 ? status : ask_state(c, &c->election);
}

/* A meeting's orders have no roles, so it must never have tellers. */
static unsigned int set_tellers(struct call *c)
{
	const unsigned int status = c->election.kind == records_kind("election") ?
	                            roles_set(c, "tellers") : call_refuse_missing(c);

	return status != 0 ? status : ask_state(c, &c->election);
}

/* Deletes the election. Its folders go first, so that a crash cannot leave personal data that no
 * database row refers to. */
static void erase(struct call *c)
{
	folders_remove_election(&c->settings.home, c->election.id);
	store_run(&c->store, "DELETE FROM elections WHERE id = ?", "n", c->election.id);
}

static unsigned int discard(struct call *c)
{
	if (c->election.is_started)
		return refuse_started(c);
	erase(c);
	return envelope_reply(&c->response, HTTP_NO_CONTENT, NULL);
}

/* Exports the election `id` into *out, for copying. Returns 0, or the HTTP status of an error
 * response. */
static unsigned int export_from(struct call *c, struct envelope *out, json_int_t id,
                                const struct records_kind *kind, json_t *query)
{
	struct record source;
	unsigned int status;

	if (!records_is_organiser(&c->store, (uint64_t)id, c->caller) ||
	    takedown_state(&c->store, (uint64_t)id) >= TAKEDOWN_STOPPED ||
	    !records_load(&c->store, &source, (uint64_t)id) || (kind != NULL && source.kind != kind))
		return call_refuse_missing(c);
	status = delegate_ask(c, &source, (struct delegate_request){ "EXPORT", "", query, NULL });
	if (!is_success(status))
		return status;
	*out = c->response;
	c->response = (struct envelope){ 0 };
	return 0;
}

static unsigned int copy_members(struct call *c)
{
	struct envelope copy = { 0 };
	json_int_t id;
	unsigned int status;

	if ((status = call_parse(c, "{sI!}", "copy_of", &id)) == 0 &&
	    (status = export_from(c, &copy, id, NULL, NULL)) == 0)
		status = delegate_ask(c, &c->election,
		                      (struct delegate_request){ "IMPORT", "/members", NULL, &copy });
	envelope_free(&copy);
	return status;
}

static unsigned int pass_on(struct call *c)
{
	return delegate_ask(c, &c->election, (struct delegate_request){
		envelope_text(&c->request, "method"), c->path, json_object_get(c->request.head, "query"),
		&c->request });
}

/* The whole server decodes one organiser's picture at a time. */
static unsigned int decode(struct call *c)
{
	const int slot = call_queue(c, "organisers' pictures", 1);
	const unsigned int status = slot < 0 ? HTTP_UNAVAILABLE : pass_on(c);

	if (slot >= 0)
		(void)close(slot);
	return status;
}

/* For a request that can be repeated if its response asks for GitHub usernames. */
static unsigned int look_up(struct call *c)
{
	unsigned int status = pass_on(c);

	if ((c->lookup = usernames_look_up(c)) != NULL)
		status = pass_on(c);
	json_decref(c->lookup);
	c->lookup = NULL;
	return status;
}

static unsigned int save_draft(struct call *c)
{
	if (!c->election.is_started)
		partner_formats_follow_draft(c);
	return pass_on(c);
}

static bool is_listed(const struct call *c)
{
	return settings_lists(&c->settings, c->election.creator) ||
	       settings_lists(&c->settings, c->caller);
}

static unsigned int refuse_unlisted(struct call *c)
{
	return call_refuse(c, HTTP_FORBIDDEN, "not-listed",
	                   WORDS("Only people whom the server's operator has listed can hold "
	                         "elections."),
	                   WORDS("Ask the operator to list you."), NULL);
}

static unsigned int check_backup(struct call *c)
{
	if (!destination_is_missing(&c->settings))
		return 0;
	if (!c->settings.waives_backup_host)
		return call_refuse(c, HTTP_FORBIDDEN, "no-backup",
		                   WORDS("Nothing can start on this server, because it has no backup on "
		                         "another computer."),
		                   WORDS("Ask the server's operator to set one up. Your draft is saved."),
		                   NULL);
	if (json_is_true(json_object_get(c->json, "without_backup")))
		return 0;
	return call_refuse(c, HTTP_INVALID, "without-backup",
	                   WORDS("This server has no backup on another computer. If it fails, all "
	                         "votes are lost."),
	                   WORDS("To accept that, repeat the order with \"without_backup\": true."),
	                   "/without_backup");
}

/* A draft's open gaps need the organiser's answer, and a no clears them. Sets *is_open if one stays
 * open. */
static unsigned int check_gaps(struct call *c, bool *is_open)
{
	const struct dir work = folders_work(&c->settings.home, c->election.id);
	const json_t *answer = json_object_get(c->json, "started_before");
	enum status st = presence_keeper_update(&c->settings.home, c->election.id);
	struct gaps g;

	gaps_read(&g, &work);
	for (const struct gap *gap = g.at; st == ST_OK && gap < g.at + g.count; gap++)
		if (json_is_false(answer) && gap->is_open && gap->absence.stage == PRESENCE_DRAFT)
			st = gaps_clear(&work, gap, NULL);
	if (st != ST_OK)
		return st == ST_AGAIN ? call_refuse_busy(c) : call_fail(c, "folder-failed", st);
	gaps_read(&g, &work);
	*is_open = gaps_extent(&g, PRESENCE_DRAFT).is_open;
	if (!*is_open || json_is_boolean(answer))
		return 0;
	return call_refuse(c, HTTP_INVALID, "started-before",
	                   WORDS("The server was interrupted, so it cannot tell whether this election "
	                         "was started before."),
	                   WORDS("Repeat the order with \"started_before\": false if it was not, and "
	                         "otherwise with true."),
	                   "/started_before");
}

/* Passes on "start" or "test" under a name that the server's certificate has, and with needs_fresh
 * one that no lost start is likely to have had. A draft that has not started gives that name back,
 * and any test ballot stays at its address. */
static unsigned int pass_on_under_other_name(struct call *c, bool is_test, bool needs_fresh)
{
	struct record *r = &c->election;
	const struct record before = *r;
	unsigned int status;

	if (is_test && !names_take_shared(&c->store, r))
		return call_refuse(c, HTTP_FORBIDDEN, "server-full", WORDS("This server can show only one "
		                   "test ballot at a time, and another election is being tested."),
		                   WORDS("Try again later. A test ends after two hours."), NULL);
	if (!is_test && !(needs_fresh ? names_take_fresh : names_list_take)(&c->store, r, &c->settings))
		return call_refuse(c, HTTP_FORBIDDEN, "server-full", WORDS("The election cannot start, "
		                   "because this server has no free web address left."),
		                   WORDS("Ask the server's operator to add names, and then start it again. "
		                         "Your draft is saved."), NULL);
	status = pass_on(c);
	if (!is_test && status < HTTP_FAILED &&
	    (delegate_facts(c) == NULL ? !is_success(status) : records_is_draft(delegate_facts(c)))) {
		if (!names_take(&c->store, r, before.name))
			names_derive(&c->store, r, "draft", c->settings.name_max);
		delegate_configure(c);
	}
	return status;
}

/* Sets c->lookup to the election's run-offs. Returns 0, or the HTTP status of an error response. */
static unsigned int find_run_offs(struct call *c)
{
	json_t *election, *all = NULL;
	unsigned int status = ask_state(c, &c->election);

	if (!is_success(status))
		return status;
	election = json_loadb((const char *)c->response.body, c->response.len, 0, NULL);
	status = run_offs_gather(&all, c, json_text(json_object_get(election, "state"), "fingerprint"));
	c->lookup = json_pack("{so*}", "run_offs", all);
	json_decref(election);
	return status;
}

/* The run-offs have copies of the member list. A failure leaves them to their own deadline. */
static void delete_run_offs(struct call *c, const json_t *all)
{
	const struct envelope response = c->response;
	const struct record first = c->election;

	c->response = (struct envelope){ 0 };
	for (size_t i = 0; i < json_array_size(all); i++)
		if (!json_is_true(json_object_get(json_array_get(all, i), "is_deleted")) &&
		    lock(c, json_uint(json_array_get(all, i), "id")) == 0 && is_success(pass_on(c)) &&
		    delegate_facts(c) != NULL) {
			keep_facts(c, delegate_facts(c));
			end_change(c, true, false);
		}
	envelope_free(&c->response);
	c->response = response;
	c->election = first;
}

/* Passes on a request whose answer depends on the election's run-offs. */
static unsigned int pass_on_with_run_offs(struct call *c, bool is_deletion)
{
	unsigned int status = c->is_teller || !run_offs_exist(c) ? 0 : find_run_offs(c);
	json_t *lookup = c->lookup;

	if (status == 0)
		status = pass_on(c);
	c->lookup = NULL;
	if (is_deletion && is_success(status))
		delete_run_offs(c, json_object_get(lookup, "run_offs"));
	json_decref(lookup);
	return status;
}

static unsigned int describe(struct call *c)
{
	return pass_on_with_run_offs(c, false);
}

/* Handles POST /orders, an organiser's command to the election. In a draft, "start" and "test" both
 * run nodes, so ports are reserved for those nodes first. */
static unsigned int give_order(struct call *c)
{
	const char *order;
	unsigned int status = call_parse(c, "{ss}", "order", &order);
	bool needs_fresh = false;
	enum status st;

	if (status != 0)
		return status;
	if (c->is_teller)   /* nothing below may happen for an order that will be refused */
		return pass_on(c);
	if (strcmp(order, "run-off") == 0 || strcmp(order, "lot") == 0 || strcmp(order, "delete") == 0)
		return pass_on_with_run_offs(c, strcmp(order, "delete") == 0);
	if (strcmp(order, "replace-partner") == 0)
		partner_formats_ask(c, json_text(c->json, "with"));
	if (strcmp(order, "start") == 0)
		partner_formats_refresh(c);
	if (!c->election.is_started && !is_listed(c) && (strcmp(order, "call-nominations") == 0 ||
	    strcmp(order, "resend-call") == 0 || strcmp(order, "request-statement") == 0))
		return refuse_unlisted(c);
	if (c->election.is_started || (strcmp(order, "start") != 0 && strcmp(order, "test") != 0))
		return look_up(c);
	if (!is_listed(c))
		return refuse_unlisted(c);
	if (strcmp(order, "start") == 0 &&
	    ((status = check_backup(c)) != 0 || (status = check_gaps(c, &needs_fresh)) != 0))
		return status;
	if (strcmp(order, "test") == 0 && !tokens_allow(&c->store, "test", c->caller, TESTS_MAX))
		return call_refuse_limit(c, HTTP_TOO_MANY, WORDS("You can ask for at most %u test ballots "
		                         "in 15 minutes."), TESTS_MAX, NULL, NULL);
	if (strcmp(order, "test") == 0 && (status = use_name_for_test(c, c->election.name)) != 0)
		return status;
	if ((st = records_lease(&c->store, &c->election, &c->settings)) == ST_QUOTA)
		return call_refuse_limit(c, HTTP_FORBIDDEN, WORDS("You have reached your limit of running "
		                         "elections and tests, which is %u."), c->settings.running_each_max,
		                         WORDS("Wait until one has ended, or ask the server's operator. An "
		                               "election with a tie counts until you record a lot or "
		                               "delete its member list."), NULL);
	if (st != ST_OK)
		return call_refuse(c, HTTP_FORBIDDEN, "server-full",
		                   WORDS("The server is running as many elections as it can."),
		                   WORDS("Wait until one has ended, or ask the server's operator."), NULL);
	return !c->settings.has_names && !needs_fresh ?
	           pass_on(c) :
	           pass_on_under_other_name(c, strcmp(order, "test") == 0, needs_fresh);
}

#define HANDLER(method, path, supervisor, ...) supervisor,
static call_handler *const HANDLERS[] = { ELECTION_ROUTES(HANDLER) };

static unsigned int handle(struct call *c, const char *method)
{
	const int index = route_table_find(method, c->path);

	return index >= 0 && HANDLERS[index] != NULL ? HANDLERS[index](c) : pass_on(c);
}

/* Compares If-Match with the election's revision. Proxies that compress a response change its ETag:
 * nginx puts "W/" before it, and Caddy and Apache append "-gzip". */
static unsigned int check_revision(struct call *c)
{
	const char *tag = envelope_text(&c->request, "if_match");
	const char *given = strncmp(tag, "W/", 2) == 0 ? tag + 2 : tag;
	const size_t len = strlen(given);
	uint64_t revision;

	if (len < 2 || given[0] != '"' || given[len - 1] != '"' ||
	    number_decode(&revision, given + 1, strcspn(given + 1, "-\""), REVISION_MAX) != ST_OK)
		return call_refuse(c, HTTP_NO_REVISION, "no-revision", WORDS("The request is malformed."),
		                   WORDS("Send the election's ETag in If-Match."), NULL);
	return revision == c->election.revision ? 0 :
	       call_refuse(c, HTTP_STALE, "stale", WORDS("This election was changed in the meantime."),
	                   WORDS("Check what has changed, and then try again."), NULL);
}

/* Asks kalpis-host for the election's state. After an interrupted change the record may be
 * outdated, even about whether the election has started. */
static unsigned int refresh(struct call *c)
{
	const unsigned int status = ask_state(c, &c->election);

	if (delegate_facts(c) == NULL)
		return is_success(status) ? call_fail(c, "api-failed", ST_FORMAT) : status;
	c->election.is_started = c->election.is_started || !records_is_draft(delegate_facts(c));
	return 0;
}

static unsigned int change(struct call *c, const char *method)
{
	struct record *r = &c->election;
	unsigned int status = lock(c, r->id);

	if (status != 0 || (status = roles_check(c)) != 0)
		return status;
	if ((status = check_not_stopped(c)) != 0 || (status = check_revision(c)) != 0 ||
	    (!r->is_started && (r->is_stale || r->is_changing) && (status = refresh(c)) != 0))
		return status;
	envelope_free(&c->response);
	if (!r->is_started && strcmp(method, "DELETE") != 0 && (status = check_disk_space(c)) != 0)
		return status;
	if (!r->is_started && strcmp(method, "DELETE") == 0 && c->path[0] == '\0')
		return complete(c, discard(c));   /* on a full disk, this must precede any write */
	store_run(&c->store, "UPDATE elections SET is_changing = 1 WHERE id = ?", "n", r->id);
	if (c->store.st != ST_OK)
		return HTTP_FAILED;
	status = handle(c, method);
	store_run(&c->store, "BEGIN IMMEDIATE", "");
	if (is_success(status) && delegate_facts(c) != NULL)
		keep_facts(c, delegate_facts(c));
	if (status < HTTP_FAILED)   /* a start that was refused needs no ports */
		store_run(&c->store, "UPDATE elections SET has_lease = 0 WHERE id = ? AND NOT is_started "
		          "AND NOT is_stale AND service = ?", "nn", r->id, (uint64_t)RECORDS_NEVER);
	end_change(c, is_success(status) || status >= HTTP_FAILED, status >= HTTP_FAILED);
	store_run(&c->store, "COMMIT", "");
	return complete(c, status);
}

unsigned int elections_route(struct call *c)
{
	const char *method = envelope_text(&c->request, "method");
	const size_t len = strcspn(c->path, "/");
	unsigned int status;
	uint64_t id;

	if (number_decode(&id, c->path, len, INT64_MAX) != ST_OK ||
	    !records_load(&c->store, &c->election, id))
		return call_refuse_missing(c);
	c->path += len;
	if ((status = roles_check(c)) != 0) {
		c->election.id = 0;   /* the request does not count as a change */
		return status;
	}
	if (take_slot(c, &c->election) < 0)   /* held until this process ends */
		return call_refuse_busy(c);
	if ((status = check_not_stopped(c)) != 0)
		return status;
	if (strcmp(method, "GET") != 0)
		return change(c, method);
	status = handle(c, method);
	if (delegate_facts(c) != NULL)
		cache_summary(c, &c->election);
	return complete(c, status);
}

/* --- the list -------------------------------------------------------------------------------- */

static void refresh_summary(struct call *c, const struct record *r)
{
	const int slot = takedown_state(&c->store, r->id) < TAKEDOWN_STOPPED ? take_slot(c, r) : -1;

	if (slot < 0)
		return;
	if (is_success(ask_state(c, r)))
		cache_summary(c, r);
	(void)close(slot);
}

static json_t *summary_of(struct call *c, const struct record *r)
{
	const enum takedown state = takedown_state(&c->store, r->id);
	json_t *summary = records_summary(&c->store, &c->settings, r->id);

	if (!records_is_organiser(&c->store, r->id, c->caller))
		roles_reduce_for_teller(summary);
	if (state != TAKEDOWN_NONE)
		(void)json_object_set_new(summary, "problem", json_pack("{ss ss}", "code", "stopped",
		                          "what", words_in(c->language, takedown_sentence(state))));
	return summary;
}

/* Running elections change without requests, so their summaries are fetched again, as are summaries
 * stored in another language. After LIST_MS, the stored summaries are used for the rest. */
unsigned int elections_list(struct call *c)
{
	const uint64_t deadline = clock_mono_ms() + LIST_MS;
	json_t *list = json_array(), *rows = store_rows(&c->store, "SELECT elections.* FROM elections, "
		STORE_STAFF " WHERE election = id AND address = ? ORDER BY id DESC", "t", c->caller);
	struct record r;

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const char *language = json_text(json_array_get(rows, i), "language");

		if (!records_parse(&r, json_array_get(rows, i)))
			continue;
		if ((r.service == RECORDS_ALWAYS || strcmp(language, c->language) != 0) &&
		    clock_mono_ms() < deadline)
			refresh_summary(c, &r);
		(void)json_array_append_new(list, summary_of(c, &r));
	}
	json_decref(rows);
	return envelope_reply(&c->response, HTTP_OK, json_pack("{so}", "elections", list));
}

/* Creates a new election's row and folders; the caller adds the organiser once it is complete.
 * Returns 0, or the HTTP status of an error response. */
static unsigned int insert(struct call *c, const struct records_kind *kind)
{
	const uint64_t id = store_number(&c->store, "INSERT INTO elections (kind, creator, changed, "
		"changed_by) SELECT ?1, ?2, ?3, ?2 WHERE (SELECT count(*) FROM elections WHERE "
		"creator = ?2 AND (NOT is_started OR service = ?4)) < ?5 RETURNING id", "ttnnn", kind->name,
		c->caller, clock_unix_s(), (uint64_t)RECORDS_ALWAYS, c->settings.elections_each_max);
	const struct dir folder = folders_of(&c->settings.home, FOLDERS_ELECTIONS, id);
	enum status st;

	if (!records_load(&c->store, &c->election, id))
		return call_refuse_limit(c, HTTP_FORBIDDEN, WORDS("You have reached your limit of "
		                         "unfinished elections, which is %u."),
		                         c->settings.elections_each_max,
		                         WORDS("Delete a draft that you no longer need."), NULL);
	names_derive(&c->store, &c->election, "", c->settings.name_max);
	/* An existing folder that the database does not list must not be taken over. */
	st = file_is_there(folder.path) ? ST_EXISTS :
	                                  folders_make_election(&c->settings.home, id, NULL);
	if (st == ST_OK) {
		(void)!presence_keeper_update(&c->settings.home, 0);
		(void)!presence_keeper_update(&c->settings.home, id); /* or the monitor does */
		return 0;
	}
	store_run(&c->store, "DELETE FROM elections WHERE id = ?", "n", id);
	return call_fail(c, "folder-failed", st);
}

static unsigned int create(struct call *c, const struct records_kind *kind,
                           const struct envelope *copy)
{
	unsigned int status = check_disk_space(c);

	if (status != 0 || (status = insert(c, kind)) != 0)
		return status;
	status = delegate_ask(c, &c->election, (struct delegate_request){ "CREATE", "", NULL, copy });
	if (!is_success(status) || delegate_facts(c) == NULL) {
		erase(c);
		return is_success(status) ? call_fail(c, "api-failed", ST_FORMAT) : status;
	}
	store_run(&c->store, "BEGIN IMMEDIATE", "");
	keep_facts(c, delegate_facts(c));
	store_run(&c->store, "INSERT INTO organisers VALUES (?, ?)", "tn", c->caller, c->election.id);
	store_run(&c->store, "COMMIT", "");
	return complete(c, HTTP_CREATED);
}

unsigned int elections_create(struct call *c)
{
	struct envelope copy = { 0 };
	json_int_t source = 0, question = 0;
	int keeps_trustees = 0, keeps_candidates = 1, has_all_run_offs = 0;
	const char *kind;
	json_t *query;
	unsigned int status = call_parse(c, "{ss s?I s?I s?b s?b s?b!}", "kind", &kind, "copy_of",
	                                 &source, "run_off", &question, "keep_trustees",
	                                 &keeps_trustees, "keep_candidates", &keeps_candidates,
	                                 "all_run_offs", &has_all_run_offs);

	if (status != 0)
		return status;
	if (records_kind(kind) == NULL)
		return call_refuse(c, HTTP_INVALID, "invalid", WORDS("The request is malformed."), NULL,
		                   "/kind");
	if (!settings_lists(&c->settings, c->caller))
		return refuse_unlisted(c);
	query = json_pack("{ss* ss* ss* so*}", "all_run_offs", has_all_run_offs ? "1" : NULL,
	                  "with_trustees", keeps_trustees ? "1" : NULL, "without_candidates",
	                  keeps_candidates ? NULL : "1", "run_off",
	                  json_object_get(c->json, "run_off") == NULL ? NULL :
	                                                                json_sprintf("%lld", question));
	if (json_object_get(c->json, "copy_of") == NULL ||
	    (status = export_from(c, &copy, source, records_kind(kind), query)) == 0)
		status = create(c, records_kind(kind), &copy);
	if (status == HTTP_CREATED && source != 0 &&
	    (has_all_run_offs || json_object_get(c->json, "run_off") != NULL))
		run_offs_add(c, (uint64_t)source, c->election.id);
	json_decref(query);
	envelope_free(&copy);
	return status;
}

/* --- after an election's service has ended --------------------------------------------------- */

/* Like refresh, and tells the election how its run-offs stand. If one does not answer, the election
 * keeps what it last heard. */
static unsigned int refresh_with_run_offs(struct call *c)
{
	if (run_offs_exist(c) && find_run_offs(c) == 0)
		(void)delegate_ask(c, &c->election,
		                   (struct delegate_request){ "IMPORT", "/run-offs", NULL, NULL });
	json_decref(c->lookup);
	c->lookup = NULL;
	return refresh(c);
}

/* A partner's election has no API, so this sets the facts from the presence of its files. */
static unsigned int refresh_partner(struct call *c)
{
	const struct election_dir dir = folders_of_election(&c->settings.home, c->election.id);
	const enum status st = c->election.is_started ? offers_unpack(c, NULL) : ST_OK;
	const enum hosted_need need = hosted_need(&dir);

	if (st != ST_OK)
		return call_fail(c, "folder-failed", st);
	c->response.head = json_pack("{s{ss sb}}", "facts", "service", need == HOSTED_ALWAYS ?
	                             "always" : need == HOSTED_DAILY ? "daily" : "never",
	                             "keeps_ports", hosted_needs_ports(&dir));
	return 0;
}

enum status elections_settle(struct call *c, uint64_t id)
{
	struct record *r = &c->election;
	enum records_service service;
	const json_t *facts;
	struct fault fault;
	bool has_lease;

	if (lock(c, id) != 0 || check_not_stopped(c) != 0 ||
	    (r->kind == &RECORDS_PARTNER ? refresh_partner(c) : refresh_with_run_offs(c)) != 0)
		return ST_AGAIN;
	if (r->has_expired && !r->is_started) {
		erase(c);
		return c->store.st;
	}
	facts = json_object_get(c->response.head, "facts");
	service = records_service(facts);
	has_lease = r->has_lease && (service == RECORDS_ALWAYS ||
	                             json_is_true(json_object_get(facts, "keeps_ports")));
	if (r->is_started && service != RECORDS_ALWAYS &&
	    takedown_state(&c->store, id) == TAKEDOWN_NONE && c->store.st == ST_OK &&
	    sites_publish(&c->settings.home, r, &fault) != ST_OK) {
		(void)call_fail(c, "publishing-failed", fault.st);
		return fault.st;
	}
	records_keep_summary(&c->store, r, facts, c->language);
	store_run(&c->store, "UPDATE elections SET is_stale = 0, is_started = ?, service = ?, "
	          "has_lease = has_lease * ? WHERE id = ?", "nnnn", (uint64_t)r->is_started,
	          (uint64_t)service, (uint64_t)has_lease, id);
	return c->store.st;
}
