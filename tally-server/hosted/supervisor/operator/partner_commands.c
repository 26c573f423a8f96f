/*
 * partner_commands.c: lists, adds, tests and removes partner servers, and withdraws from their
 * elections.
 */
#include "tally-server/hosted/supervisor/operator/partner_commands.h"

#include "common/desk/talk.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/partners/offer.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/partners/pairing.h"
#include "tally-server/hosted/supervisor/partners/partners.h"

#include <stdlib.h>
#include <string.h>

/* Half of what the nodes tolerate (docs/spec/consensus.md R3). */
enum { CLOCKS_APART_S = 30 };

struct task {
	const struct settings *s;
	struct partner_list list;
	struct dir folder;
	json_t *elections;   /* the rows of those that are running */
	enum cli_exit verdict;
};

/* --- testing ---------------------------------------------------------------------------------- */

/* Explains the test of one direction. `ports` is the range of the server `to`. */
static void explain(enum pairing_problem problem, const char *from, const char *to,
                    unsigned int first, unsigned int last)
{
	switch (problem) {
	case PAIRING_NONE:
		talk_say(TALK_OK, "%s reaches %s by HTTPS and at its nodes' ports.", from, to);
		break;
	case PAIRING_DNS:
		talk_say(TALK_STOP, "%s cannot find console.%s in the DNS. Check the spelling and the "
		         "wildcard record.", from, to);
		break;
	case PAIRING_PRIVATE:
		talk_say(TALK_STOP, "%s refuses to connect to %s, because its address is not on the public "
		         "internet. If that is intended, add the address to \"exceptions\" in the first "
		         "server's server.ini.", from, to);
		break;
	case PAIRING_TLS:
		talk_say(TALK_STOP, "%s does not accept the certificate of console.%s. Check both clocks, "
		         "and read the web server's log there.", from, to);
		break;
	case PAIRING_UNREACHABLE:
		talk_say(TALK_STOP, "%s gets no answer from console.%s. Check that port 443 is open there, "
		         "and run the status command there.", from, to);
		break;
	case PAIRING_NOT_KALPIS:
	case PAIRING_PROBLEMS:
		talk_say(TALK_STOP, "%s finds no server for partners at console.%s. Check the name, and "
		         "upgrade Kalpis there.", from, to);
		break;
	case PAIRING_UNLISTED:
		talk_say(TALK_WAIT, "HTTPS works, but %s has not listed this server yet. This command, run "
		         "there, completes the tests:", to);
		printf("sudo kalpis server partner add %s\n", from);
		talk_say(TALK_PLAIN, "Or, if that server runs in a container:");
		printf(CONTAINER_COMMAND " partner add %s\n", from);
		break;
	case PAIRING_BUSY:
		talk_say(TALK_WAIT, "%s cannot test its ports at the moment. Try again in 15 minutes.", to);
		break;
	case PAIRING_PORTS:
		talk_say(TALK_STOP, "%s cannot reach the nodes' ports of %s. Allow TCP ports %u to %u in "
		         "the firewalls between them.", from, to, first, last);
		break;
	}
}

static void judge(struct task *t, enum pairing_problem problem)
{
	if (problem != PAIRING_NONE && t->verdict != CLI_NO)
		t->verdict = problem == PAIRING_UNLISTED || problem == PAIRING_BUSY ? CLI_UNSURE : CLI_NO;
}

/* Returns true if the host has answered as a Kalpis server. */
static bool test(struct task *t, struct pairing *p, const char *host)
{
	talk_say(TALK_PLAIN, "Testing %s", host);
	pairing_test(p, t->s, host);
	explain(p->outward, t->s->host, host, p->first_port, p->last_port);
	judge(t, p->outward);
	if (p->fault.st != ST_OK)
		talk_say(TALK_LIST, "%s", p->fault.what);
	if (p->outward != PAIRING_NONE && p->outward <= PAIRING_NOT_KALPIS)
		return false;
	if (p->outward == PAIRING_NONE || p->outward == PAIRING_PORTS) {
		explain(p->inward, host, t->s->host, t->s->first_port, t->s->last_port);
		judge(t, p->inward);
	}
	if (llabs(p->ahead_s) <= CLOCKS_APART_S) {
		talk_say(TALK_OK, "The clocks agree.");
	} else {
		talk_say(TALK_STOP, "The clocks differ by %lld seconds. Run on both servers: sudo "
		         "timedatectl set-ntp true", llabs(p->ahead_s));
		t->verdict = CLI_NO;
	}
	return true;
}

/* --- the list --------------------------------------------------------------------------------- */

static bool lies_under(const char *host, const char *parent)
{
	const size_t len = strlen(host), tail = strlen(parent);

	return len > tail && host[len - tail - 1] == '.' && strcmp(host + len - tail, parent) == 0;
}

/* A host under another could be taken over by an election's name there. Servers on localhost use
 * plain HTTP, and cannot be mixed with others. */
static enum status check_host(const struct task *t, const char *host, struct fault *fault)
{
	if (!partner_list_is_host(host) || strncmp(host, "console.", strlen("console.")) == 0 ||
	    strncmp(partner_list_origin(host, "console").text, t->s->console, strlen("https")) != 0) {
		(void)fault_set(fault, ST_FORMAT, "\"%s\" is not a valid server address", host);
		fault_next(fault, "Give the other server's domain in lower case. This server's is %s.",
		           t->s->host);
		return ST_FORMAT;
	}
	if (t->s->has_names)
		return fault_set(fault, ST_CONFIG, "a server with partners needs a wildcard, and cannot "
		                 "use a list of names");
	if (strcmp(host, t->s->host) == 0)
		return fault_set(fault, ST_FORMAT, "%s is this server itself", host);
	for (size_t i = 0; i <= t->list.count; i++) {
		const char *other = i < t->list.count ? t->list.host[i] : t->s->host;

		if (lies_under(host, other) || lies_under(other, host))
			return fault_set(fault, ST_FORMAT, "%s and %s cannot be partners, because one domain "
			                 "lies under the other", host, other);
	}
	return t->list.count < PARTNER_LIST_MAX || partner_list_has(&t->list, host) ? ST_OK :
	       fault_set(fault, ST_LIMIT, "a server can have at most %u partners", PARTNER_LIST_MAX);
}

/* The host is listed first, because only listed hosts are contacted. */
static enum status add(struct task *t, const char *host, struct fault *fault)
{
	const bool is_new = !partner_list_has(&t->list, host);
	struct pairing p;
	enum status st;

	if ((st = check_host(t, host, fault)) != ST_OK ||
	    (st = dir_make(&t->folder, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (is_new && (st = dir_put(&t->folder, fault, host, "%s", "")) != ST_OK))
		return st;
	if (test(t, &p, host)) {
		if ((st = dir_put(&t->folder, fault, host, "%s", p.operator_name)) == ST_OK && is_new)
			talk_say(TALK_OK, "%s is listed. It says that \"%s\" runs it.", host, p.operator_name);
	} else if (is_new && dir_remove(&t->folder, host)) {
		talk_say(TALK_STOP, "%s was not added.", host);
	}
	talk_gap();
	return st;
}

/* Returns the name of the index-th running election if `host` takes part in it, and else NULL. */
static const char *shared_with(const struct task *t, size_t index, const char *host)
{
	const json_t *row = json_array_get(t->elections, index);
	const struct dir folder = folders_of(&t->s->home, FOLDERS_ELECTIONS,
	                                     json_uint(row, "id"));
	const struct dir public = dir_child(&folder, LAYOUT_PUBLIC);
	struct offer offer;

	return offer_read(&offer, &public) && offer_find(&offer, host) < offer.count ?
	       json_text(row, "name") : NULL;
}

static enum status show(struct task *t, const char *host, struct fault *fault)
{
	char operator_name[LIMIT_TEXT_BYTES + 1];

	(void)fault;
	(void)dir_get(&t->folder, operator_name, sizeof(operator_name), host);
	printf("%s  %s\n", host, operator_name);
	for (size_t i = 0; i < json_array_size(t->elections); i++)
		if (shared_with(t, i, host) != NULL)
			talk_say(TALK_LIST, "running together: %s", shared_with(t, i, host));
	return ST_OK;
}

static enum status remove_host(struct task *t, const char *host, struct fault *fault)
{
	if (!partner_list_has(&t->list, host))
		return fault_set(fault, ST_NOT_FOUND, "%s is not a listed partner", host);
	for (size_t i = 0; i < json_array_size(t->elections); i++)
		if (shared_with(t, i, host) != NULL) {
			(void)fault_set(fault, ST_PHASE, "the election %s still needs %s",
			                shared_with(t, i, host), host);
			fault_next(fault, "Wait until it has ended. Before voting opens, a partner can also "
			           "withdraw.");
			return ST_PHASE;
		}
	if (!dir_remove(&t->folder, host))
		return dir_refuse(&t->folder, fault, ST_IO, host);
	talk_say(TALK_OK, "%s is no longer listed.", host);
	return ST_OK;
}

static enum status withdraw(struct task *t, const char *name, struct fault *fault)
{
	for (size_t i = 0; i < json_array_size(t->elections); i++) {
		struct record r;
		struct dir folder;
		enum status st;

		if (!records_parse(&r, json_array_get(t->elections, i)) || r.kind != &RECORDS_PARTNER ||
		    strcmp(r.name, name) != 0)
			continue;
		folder = folders_of(&t->s->home, FOLDERS_ELECTIONS, r.id);
		if ((st = offer_withdraw(&folder, fault)) == ST_OK)
			talk_say(TALK_OK, "This server withdraws from %s, and erases its key.", name);
		return st;
	}
	return fault_set(fault, ST_NOT_FOUND, "this server is not a partner in a running election "
	                 "named %s", name);
}

/* --- the command ------------------------------------------------------------------------------ */

static const struct action {
	const char *name;
	enum status (*run)(struct task *t, const char *word, struct fault *fault);
	bool is_for_all;   /* it takes no words, and runs for each listed host */
} ACTIONS[] = {
	{ "add", add, false }, { "check", add, true }, { "list", show, true },
	{ "remove", remove_host, false }, { "withdraw", withdraw, false },
};

static const struct action *find_action(const char *name)
{
	for (size_t i = 0; i < sizeof(ACTIONS) / sizeof(ACTIONS[0]); i++)
		if (strcmp(ACTIONS[i].name, name) == 0)
			return &ACTIONS[i];
	return NULL;
}

bool partner_commands_is_valid(const char *action, size_t count)
{
	return find_action(action) != NULL && find_action(action)->is_for_all == (count == 0);
}

enum status partner_commands_run(const struct settings *s, enum cli_exit *verdict,
                                 const char *action, const struct cli_list *words,
                                 struct fault *fault)
{
	struct task t = { .s = s, .folder = dir_child(&s->home, FOLDERS_PARTNERS), .verdict = CLI_YES };
	const struct action *a = find_action(action);
	struct store store;
	enum status st = store_connect(&store, &s->home, fault);

	t.elections = store_rows(&store, "SELECT * FROM elections WHERE service = ?", "n",
	                         (uint64_t)RECORDS_ALWAYS);
	if (st == ST_OK && store.st != ST_OK)
		st = dir_refuse(&s->home, fault, store.st, STORE_FILE);
	store_disconnect(&store);
	partners_load(&t.list, s);
	if (st == ST_OK && a->is_for_all && t.list.count == 0)
		talk_say(TALK_PLAIN, "This server has no partners.");
	for (size_t i = 0; st == ST_OK && a->is_for_all && i < t.list.count; i++)
		st = a->run(&t, t.list.host[i], fault);
	for (size_t i = 0; st == ST_OK && i < words->count; i++) {
		st = a->run(&t, words->word[i], fault);
		partners_load(&t.list, s);
	}
	json_decref(t.elections);
	*verdict = t.verdict;
	return st;
}
