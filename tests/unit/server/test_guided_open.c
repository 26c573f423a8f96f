/*
 * test_guided_open.c: the USB drive brings an approved `open` to a server. The polls open
 * at once, at the planned time, or when the operator confirms. After voting has ended, the drive
 * receives the nodes' cosignatures.
 *
 * The node and the operator are faked with --wrap.
 */
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/wire/message.h"
#include "tally-server/node/command/guided.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TRUSTEES = 3, APPROVALS = 2, HOUR = 60 };

static const char *word[SUBMIT_FILES_MAX];
struct server_options opt = { .files = { .word = word, .max = SUBMIT_FILES_MAX } };

static bool refuses;                /* the node refuses a submitted proposal */
static bool says_open;              /* the operator's answer */
static unsigned int asked, submitted;  /* questions asked; transactions submitted */
static struct town *ending;         /* if set, the next export has `end` */
static trustee_set cosigning;       /* the nodes that cosign it, one more in each later export */
static uint64_t now_ms;

uint64_t __wrap_clock_mono_ms(void);
uint64_t __wrap_clock_mono_ms(void)
{
	return now_ms;
}

int __wrap_usleep(useconds_t us);
int __wrap_usleep(useconds_t us)
{
	now_ms += us / 1000;
	return 0;
}

enum status __wrap_status_ask(struct node_status *out, struct fault *fault);
enum status __wrap_status_ask(struct node_status *out, struct fault *fault)
{
	*out = (struct node_status){ .phase = PHASE_ENDED, .peers = TRUSTEES - 1 };
	return ST_OK;
}

enum status __wrap_answer_word(bool *is_typed, const char *question, ...);
enum status __wrap_answer_word(bool *is_typed, const char *question, ...)
{
	assert_non_null(strstr(question, "[open]"));
	asked++;
	*is_typed = says_open;
	return ST_OK;
}

/* No other node answers, so that nothing becomes final. */
enum status __wrap_submit_files(enum status *said, struct fault *fault);
enum status __wrap_submit_files(enum status *said, struct fault *fault)
{
	uint8_t *tx;
	size_t len;

	(void)fault;
	assert_int_equal(opt.files.count, 1);
	assert_int_equal(file_read(opt.files.word[0], &tx, &len, LIMIT_TX_BYTES), ST_OK);
	assert_int_equal(tx[0], refuses ? TX_CARD_CHANGE : TX_OPEN);
	free(tx);
	said[0] = refuses ? ST_DUPLICATE : ST_TIMEOUT;
	submitted++;
	return ST_OK;
}

enum status __wrap_export_file(const char *path, struct fault *fault);
enum status __wrap_export_file(const char *path, struct fault *fault)
{
	(void)path;
	(void)fault;
	return ST_OK;
}

enum status __wrap_workspace_take_chain(struct workspace *d, const char *path, struct fault *fault);
enum status __wrap_workspace_take_chain(struct workspace *d, const char *path, struct fault *fault)
{
	trustee_set *cosigned = &d->audit.cosigned[COSIGNED_END - 1];

	(void)path;
	(void)fault;
	if (ending != NULL) {
		acts_step(ending, TX_END);
		ending = NULL;
	} else {
		*cosigned = (trustee_set)((2u * *cosigned + 1u) & cosigning);
	}
	return ST_OK;
}

/* Runs the server's workflow. `opens` is in minutes from now, or 0 if no time is planned. */
static void visit(char format, int opens)
{
	static char definition[8192], hour[64];
	static uint8_t encoded[APPROVALS][4096], body[1024];
	struct held_file items[APPROVALS] = { 0 };
	struct workspace d = { .has_chain = true, .people = { .trustees = TRUSTEES } };
	const struct node_files h = { .workspace = &d };
	struct proposal p = { .tx = body };
	struct fault fault = { 0 };
	struct town *t;

	(void)snprintf(definition, sizeof(definition), "%s", ACTS_TOWN);
	*strchr(definition, '2') = format;
	(void)snprintf(hour, sizeof(hour), "\"opens\": %8d, ", (int)clock_unix_min() + opens);
	if (opens != 0)      /* replaces "closes": 29001000, */
		memcpy(strstr(definition, "\"closes\""), hour, strlen(hour));
	t = acts_town(definition, PHASE_ENROL, 4, 4);
	(void)snprintf(d.home, sizeof(d.home), "%s", scratch_folder());
	d.manifest = t->m;
	d.audit.election = t->e;
	d.params = election_params(t->e);
	due_of(&d.due, t->e);
	assert_int_equal(d.due.act, DUE_OPEN);
	memcpy(p.election_id, t->m->election_id, sizeof(p.election_id));
	assert_int_equal(act_propose(t->e, TX_OPEN, body, sizeof(body), &p.tx_len), ST_OK);
	for (unsigned int i = 0; i < APPROVALS; i++) {
		struct approval a = acts_approve(t, &p, i + 1);
		struct workflow_file *is = &items[i].is;

		*is = (struct workflow_file){ .kind = WORKFLOW_FILE_APPROVAL,
			                     .role = PERSON_TRUSTEE,
			                     .number = (uint8_t)(i + 1),
			                     .bytes = encoded[i] };
		assert_int_equal(approval_file_write(&p, &a, encoded[i], sizeof(encoded[i]), &is->len),
		                 ST_OK);
	}
	d.files.items = items;
	d.files.count = APPROVALS;
	asked = submitted = 0;
	assert_int_equal(server_submit(&h, &fault), ST_OK);
	params_unref(d.params);
	acts_town_free(t);
	scratch_remove();
}

static void without_an_opening_time_the_operator_is_asked(void **state)
{
	opt.flow.stay = true;
	says_open = false;
	visit('2', 0);
	assert_int_equal(asked, 1);
	assert_int_equal(submitted, 0);
	says_open = true;
	visit('2', 0);
	assert_int_equal(asked, 1);
	assert_int_equal(submitted, 1);
	opt.flow.stay = false;               /* running the command counts as consent */
	visit('2', 0);
	assert_int_equal(asked, 0);
	assert_int_equal(submitted, 1);
}

/* Format 3 nodes hold the `open` until its time, so no second visit is needed. */
static void an_early_open_is_submitted_if_nodes_can_hold_it(void **state)
{
	visit('2', HOUR);
	assert_int_equal(submitted, 0);
	visit('3', HOUR);
	assert_int_equal(submitted, 1);
	assert_int_equal(opt.wait_s, 0);
	assert_int_equal(asked, 0);
}

static void at_the_opening_time_nobody_is_asked(void **state)
{
	visit('3', -1);
	assert_int_equal(submitted, 1);
	assert_true(opt.wait_s > 0);
	assert_int_equal(asked, 0);
}

/* Two voters were assigned the same reserve card. The absent registrar must be told. */
static void the_author_of_a_refused_proposal_is_named(void **state)
{
	static const char PEOPLE[] =
		"title\tTown council\nofficer\tAnna Lind\t\nserver\tBen\t\ntrustee\tRuth\t\n"
		"registrar\tPiet\t\n\n{}";
	static const uint8_t PAPER[] = { TX_CARD_CHANGE, 0 };
	struct town *t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	struct held_file item = { .is = { .kind = WORKFLOW_FILE_TX,
		                              .role = PERSON_OFFICER,
		                              .number = 1,
		                              .bytes = PAPER,
		                              .len = sizeof(PAPER) } };
	struct workspace d = { .has_chain = true,
		                   .manifest = t->m,
		                   .audit.election = t->e,
		                   .params = election_params(t->e),
		                   .files = { .items = &item, .count = 1 } };
	const struct node_files h = { .workspace = &d };
	struct fault fault = { 0 };
	int terminal = dup(STDOUT_FILENO);
	uint8_t *said;
	size_t len;

	due_of(&d.due, t->e);
	assert_int_equal(people_read(&d.people, PEOPLE, sizeof(PEOPLE) - 1), ST_OK);
	(void)snprintf(d.home, sizeof(d.home), "%s", scratch_folder());
	refuses = true;
	(void)fflush(stdout);
	assert_non_null(freopen(scratch_path("said"), "we", stdout));
	assert_int_equal(server_submit(&h, &fault), ST_OK);
	(void)fflush(stdout);
	assert_true(dup2(terminal, STDOUT_FILENO) == STDOUT_FILENO);
	assert_int_equal(close(terminal), 0);
	refuses = false;
	assert_int_equal(file_read(scratch_path("said"), &said, &len, 1 << 16), ST_OK);
	assert_non_null(strstr((const char *)said, "A file from Anna Lind was rejected"));
	free(said);
	people_free(&d.people);
	params_unref(d.params);
	acts_town_free(t);
	scratch_remove();
}

/* Returns how many cosignatures of the end of voting are on the drive after the visit. */
static unsigned int visit_at_the_end(trustee_set nodes)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_CLOSED, 4, 4);
	struct workspace d = {
		.has_chain = true, .manifest = t->m, .audit.election = t->e, .due.act = DUE_SHARE
	};
	const struct node_files h = { .workspace = &d };
	struct fault fault = { 0 };

	t->minutes += HOUR;
	ending = t;
	cosigning = nodes;
	assert_int_equal(server_submit(&h, &fault), ST_OK);
	acts_town_free(t);
	return audit_cosigners(&d.audit, COSIGNED_END);
}

static void cosignatures_are_awaited_but_not_for_ever(void **state)
{
	assert_int_equal(visit_at_the_end(0x7), TRUSTEES);
	assert_int_equal(visit_at_the_end(0x3), TRUSTEES - 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_an_opening_time_the_operator_is_asked),
		cmocka_unit_test(an_early_open_is_submitted_if_nodes_can_hold_it),
		cmocka_unit_test(at_the_opening_time_nobody_is_asked),
		cmocka_unit_test(the_author_of_a_refused_proposal_is_named),
		cmocka_unit_test(cosignatures_are_awaited_but_not_for_ever),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
