/*
 * test_carried.c: a restore must not undo what happened after its backup. Each case lets something
 * happen to a stored, open election, and restores the earlier folder. The service must then mail,
 * submit and report exactly what it would have without the restore, and not what the backup alone
 * leads to. `make carried-mutants` shows that every carried row of the table is needed for that.
 */
#include "common/text/hex.h"
#include "tally-server/hosted/election/accounts/code_store.h"
#include "tally-server/hosted/election/api/api_files.h"
#include "tally-server/hosted/election/backup/chains.h"
#include "tally-server/hosted/election/backup/draft_restore.h"
#include "tally-server/hosted/election/backup/election_files.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/backup/restore_log.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/election/online/joint/partners.h"
#include "tally-server/hosted/election/online/members/lost_links.h"
#include "tally-server/hosted/election/online/members/places.h"
#include "tally-server/hosted/election/online/nominations/nominations.h"
#include "tally-server/hosted/election/online/paper/pile.h"
#include "tally-server/hosted/election/online/service/notices.h"
#include "tally-server/hosted/election/online/service/propose.h"
#include "tally-server/hosted/election/online/service/service.h"
#include "tally-server/hosted/election/online/service/statements.h"
#include "tally-server/hosted/election/orders/order.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define STORED "a/home/elections/"
#define OK(call) assert_string_equal((call) == ST_OK ? "OK" : fault.what, "OK")
#define PUT(...) OK(dir_put(work, &fault, __VA_ARGS__))

enum { NOW = 29540900, CLOSES = 29541066 };   /* minutes */
enum { NON_VOTER = 6 };
static const char NON_VOTER_ADDRESS[] = "kjaer@example.net";

static struct dir top;
static struct audit open_chain, counted_chain;
static struct online o;
static const struct dir *const work = &o.dir.work;
static struct api console = { .o = &o };
static struct fault fault;
static FILE *seen;          /* the transcript; NULL while a case is prepared */
static char token[33];      /* from a mail about a lost link */

/* --- the clock, the nodes, other programs and the mail server --------------------------------- */

static enum status note(const char *what, const char *detail)
{
	if (seen != NULL)
		(void)fprintf(seen, "%s: %s\n", what, detail == NULL ? "none" : detail);
	return ST_OK;
}

#define WRAP(name) __typeof__(name) __wrap_##name
WRAP(clock_unix_min);
WRAP(nodes_offer);
WRAP(conductor_refresh);
WRAP(program_run);
WRAP(sender_give);
WRAP(act_check);

/* No trustee runs, so approvals are not signed. */
enum status __wrap_act_check(const struct election_params *params, const struct proposal *p,
                             const struct approval *a)
{
	(void)params, (void)p, (void)a;
	return ST_OK;
}

uint64_t __wrap_clock_unix_min(void)
{
	return NOW;
}

enum status __wrap_nodes_offer(const struct dir *d, const char *tx, struct fault *f)
{
	(void)d, (void)f;
	return note("submitted", tx);
}

enum status __wrap_conductor_refresh(struct conductor *c, struct fault *f)
{
	(void)c, (void)f;
	return ST_OK;
}

enum status __wrap_program_run(const struct dir *d, const char *const argv[], struct fault *f)
{
	(void)d, (void)f;
	return note("ran", argv[1]);
}

enum status __wrap_sender_give(struct sender *s, const struct sender_settings *settings,
                               const struct mail_envelope *e, struct fault *f)
{
	(void)s, (void)settings, (void)e;
	return fault_set(f, ST_IO, "there is no mail server");
}

/* --- what people see -------------------------------------------------------------------------- */

static void note_json(const char *what, json_t *value)
{
	char *text = json_dumps(value, 0);

	note(what, text);
	free(text);
	json_decref(value);
}

/* A link is cut off, because it is random. */
static void read_mail(void)
{
	static struct queue_message mail;
	struct queue q;

	OK(queue_list(&q, &o.dir, &fault));
	for (size_t i = 0; i < q.count && queue_read(&mail, &o.dir, &q.at[i]); i++) {
		const char *link = strstr(mail.text, "/lost/");

		if (link != NULL && seen == NULL)
			memcpy(token, link + strlen("/lost/"), sizeof(token) - 1);
		if (link != NULL)
			mail.bytes[link - mail.bytes] = '\0';
		note(mail.to, mail.text);
	}
	queue_free(&q);
}

static void see_service(void)
{
	static online_step *const STEPS[] = {
		step_send, step_propose, step_restored, step_lost_links, step_removals, step_remind,
		order_note_step, step_result, step_status
	};
	const struct stated stated = statements_collect(&o);
	char text[STATED_TEXT];

	note("beside the result", stated_format(text, &stated));
	note("waiting orders", FORMAT("%x", pending_read(&o.dir, NON_VOTER)));
	note("for trustees", dir_has(&o.dir.public, LAYOUT_PROPOSAL) ? "a proposal" : NULL);
	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++)
		if (STEPS[i](&o, &fault) != ST_OK)
			note("failed", fault.what);
	note("published", restores_attach(&o));
	note_json("status", facts_load_status(&o.dir));
	read_mail();
}

/* --- what happens after the backup ------------------------------------------------------------ */

static void change_members(void)
{
	struct change done = { .member = 1, .asked = NOW };
	struct delivery d;

	OK(delivery_read(&d, &o.dir, &fault));
	d.members.at[0].address = "new@example.org";
	OK(members_write(&d.members, &o.dir, &fault));
	OK(changes_save(&d.changes, &o.dir, &done, &fault));
	OK(changes_finish(&o.dir, done.number, &fault));
	OK(delivery_mark(&o.dir, 11, DELIVERY_REMOVED, &fault));
	OK(places_note_removal(&o.dir, &fault));
	PUT(STATE_REMIND, "%d", NOW);
	delivery_free(&d);
}

static void add_member_early(void)
{
	PUT(STATE_LISTED, "13");
}

static void see_members_without_chain(void)
{
	o.conductor.chain.election = NULL;
	note("members", FORMAT("%d", (int)online_facts(&o).members));
}

static void extend(void)
{
	char until[CLOCK_TEXT_BYTES];

	clock_format(until, 60ULL * (CLOSES + DAY_MIN), 1);
	PUT(STATE_EXTEND_UNTIL, "%d", CLOSES + DAY_MIN);
	PUT(STATE_REQUEST, "extend\n%s", until);
}

static void age_last_proposal(void)
{
	PUT(LAYOUT_PROPOSED, "%d", NOW - 7 * DAY_MIN);
}

static void approve_extension(void)
{
	extend();
	OK(step_propose(&o, &fault));
	PUT(layout_name(TRUSTEE_APPROVAL, 0).text, "approved");
}

static void withdraw_and_note(void)
{
	static const struct amendments LIST = { { { .type = TX_NOTICE, .asked = NOW } }, 1 };

	OK(amendments_write(&LIST, &o.dir, &fault));
	PUT(FORMAT(NOTE_FILE, 1), "Kim: It rained.");
	PUT(STATE_NOTES_DUE, "%d", NOW);
}

static void cancel_and_delete(void)
{
	PUT(STATE_CANCEL_REASON, "The notice was late.");
	PUT(STATE_ABANDONED, "%d", NOW);
	PUT(STATE_DELETE_NOW, "%d", NOW);
}

static void store_order(void)
{
	OK(dir_make(work, &fault, STATE_ORDERS, FILE_PRIVATE));
	PUT(FORMAT(STATE_ORDER, "example"), "[1]");
}

static void see_stored_order(void)
{
	note_json("order", json_read(work, FORMAT(STATE_ORDER, "example")));
}

static void remind(void)
{
	PUT(STATE_REMIND, "%d", NOW);
}

static void send_reminder(void)
{
	OK(step_remind(&o, &fault));
	dir_empty(work, STATE_OUTBOX);
}

static void refuse_mail(void)
{
	struct queue_entry e = { .name = "a-test" };

	OK(queue_notice(&o.dir, "test", "gone@example.org", "Hello", &fault));
	OK(queue_failure_put(&o.dir, &e, QUEUE_REFUSED, &(struct queue_failure){ .tries = 1 }, &fault));
	PUT(STATE_REFUSALS, "earlier@example.org\n");
}

static enum status note_bounce(void *context, const struct bounce *b, const struct bounce_id *id,
                               struct fault *f)
{
	(void)context, (void)b, (void)f;
	return note("bounced", FORMAT("%u", id->member));
}

static const struct bounce_key BOUNCE_KEY = { .election = 3 };
static const struct bounce_inbox BOUNCES = { &o.dir.work, &BOUNCE_KEY, .take = note_bounce };
static struct bounce bounces[2];

/* The service reads the first report, but not yet the second. */
static void receive_bounces(void)
{
	for (uint32_t i = 0; i < 2; i++) {
		bounces[i].verdict = BOUNCE_ADDRESS;
		bounce_id_make(bounces[i].id, &BOUNCE_KEY, &(struct bounce_id){ .member = i + 1 });
		OK(bounce_inbox_read(&BOUNCES, &fault));
		OK(bounce_inbox_put(work, &bounces[i], &fault));
	}
}

static void see_bounce_repeated(void)
{
	OK(bounce_inbox_put(work, &bounces[0], &fault));
	OK(bounce_inbox_read(&BOUNCES, &fault));
}

static void ask_for_link(void)
{
	uint8_t hash[HASH256_BYTES];
	char digest[2 * HASH256_BYTES + 1];
	struct members m;

	OK(members_read(&m, &o.dir, &fault));
	hash256(hash, m.at[NON_VOTER - 1].address, strlen(m.at[NON_VOTER - 1].address));
	members_free(&m);
	hex_encode(digest, hash, sizeof(hash));
	OK(dir_mark(&o.dir.inbox, &fault, FORMAT("lost-%s", digest)));
	OK(step_lost_links(&o, &fault));
	read_mail();
}

/* The gateway passes on only the tokens whose digests are published. */
static void see_link_followed(void)
{
	uint8_t hash[HASH256_BYTES];
	char digest[2 * HASH256_BYTES + 1];

	hash256(hash, token, strlen(token));
	hex_encode(digest, hash, sizeof(hash));
	if (dir_has(&o.dir.public, FORMAT("renew-%s", digest)))
		OK(dir_mark(&o.dir.inbox, &fault, FORMAT("renew-%s", token)));
	see_service();
}

static void store_code(void)
{
	const struct dir store = dir_child(work, CODE_STORE_FOLDER);
	struct stored_code code;

	code_store_fill(&code, NON_VOTER, NON_VOTER_ADDRESS, "CODE", "PRINT");
	OK(dir_make(&store, &fault, ".", FILE_PRIVATE));
	OK(dir_make(&store, &fault, CODE_STORE_WORKER, FILE_PRIVATE));
	OK(code_store_write(&store, &code, 1, &fault));
}

static void see_sign_in(void)
{
	const struct dir store = dir_child(work, CODE_STORE_FOLDER);
	const struct code_store_login login = { NON_VOTER_ADDRESS, "subject", "nonce", 1 };
	struct stored_code code;

	note("code", code_store_release(&code, &store, &login) == ST_OK ? code.code : NULL);
}

static void download_letters(void)
{
	PUT(API_LETTERS_FETCHED, "%d", NOW - DAY_MIN);
	api_files_expire_letters(&console);
}

static void print_letters(void)
{
	OK(api_files_keep_letters(&console, (const uint8_t *)"%PDF", 4, &fault));
}

static void see_downloads(void)
{
	api_files_expire_letters(&console);
	note_json("downloads", api_files_list(&console));
}

static void have_no_papers(void)
{
	assert_true(dir_remove(work, PILE_FILE));
	assert_true(dir_remove(work, PILE_SECRET));
}

static void handle_papers(void)
{
	struct envelopes list;
	json_t *pile;

	OK(envelopes_read(&list, &o.dir, 1, &fault));
	list.at[list.count++] = (struct paper_envelope){ .member = 1, .state = ENVELOPE_VOTED };
	OK(envelopes_save(&list, &o.dir, &fault));
	envelopes_free(&list);
	OK(pile_follow(&o, &fault));
	pile = pile_read(&o.dir);
	OK(pile_confirm(&o.dir, pile_count(pile), 2, "kim@example.org", &fault));
	json_decref(pile);
}

static void see_tellers_link(void)
{
	char secret[PILE_SECRET_TEXT];

	note("tellers", pile_secret(secret, &o.dir, &fault) == ST_OK ? secret : NULL);
	see_service();
}

static void lose_time_and_ballots(void)
{
	struct restore_log_entry entry = { .unix_s = 1, .dropped = 3, .loss = RESTORE_LOG_COUNTED };

	OK(lost_time_save(&(struct lost_time){ .total = 90, .until = NOW }, work));
	OK(restore_log_add(work, &entry, &fault));
	PUT(STATE_RESTORES, "%d 1\n", NOW - 1);
	PUT(STATE_WAS_STOPPED, "%d", NOW);
	OK(statements_doubt_run_off(&o, 0, &fault));
}

static void leave_gap(void)
{
	static struct presence p;

	p.count = 0;
	(void)presence_append(&p, NOW - 20, (struct presence_absence){ .stage = PRESENCE_VOTING });
	(void)presence_append(&p, NOW, (struct presence_absence){ .stage = PRESENCE_VOTING });
	OK(presence_save(&p, work, &fault));
}

static void clear_gap(void)
{
	static struct gaps g;

	gaps_read(&g, work);
	OK(gaps_clear(work, &g.at[0], &fault));
}

static void leave_old_gap(void)
{
	PUT(DOUBTS_GAP, "%d %d", NOW - 20, NOW);
}

static void leave_unconfirmed(void)
{
	PUT(DOUBTS_UNCONFIRMED, "%d", NOW);
}

static void miss_ballot(void)
{
	PUT(DOUBTS_MISSING, "%d", NOW);
}

static void merge_copies(void)
{
	PUT(HISTORIES_ORDERS, "%d\tan extension of voting\t\n", NOW);
	PUT(HISTORIES_MERGED, "2 1");
	PUT(HISTORIES_OVERRULED, "%d", NOW);
	PUT(HISTORIES_UNCHECKED, "%d", NOW);
}

static void report_overruling(void)
{
	PUT(HISTORIES_OVERRULED, "%d", NOW);
	OK(step_restored(&o, &fault));
}

static void report_missing_check(void)
{
	PUT(HISTORIES_UNCHECKED, "%d", NOW);
	OK(step_restored(&o, &fault));
}

static void invite_trustee(void)
{
	PUT(layout_name(TRUSTEE_TOKEN, 0).text, "token");
}

static void end_voting(void)
{
	PUT(STATE_ENDED, "the chain up to its end");
	PUT(COUNT_GUARD_ASKED, "question");
}

static void see_held_count(void)
{
	char chain[FORMAT_BYTES];

	OK(embargo_set(&o.dir, CLOSES, &fault));
	OK(embargo_publish_chain(&o.dir, counted_chain.election, &fault));
	note("/chain", dir_get(&o.dir.public, chain, sizeof(chain), LAYOUT_PUBLIC_CHAIN) ? chain : "");
	note("the count waits for", count_guard_awaited(FORMAT_BUFFER, work));
}

static void omit_key(void)
{
	dir_empty(work, LAYOUT_AUTOMATIC);
}

static void publish_peer(void)
{
	json_t *peer = json_object();

	o.own = 1;
	o.offer.count = 3;
	OK(agreement_put(peer, &o, &fault));
	note_json("/peer", peer);
}

static void act_as_partner(void)
{
	uint8_t bytes[APPROVAL_BYTES];
	size_t len;

	OK(tool_run(&top, &fault, ARGV("cp", "-a", (STORED "6/private/server-0"),
	                               (STORED "6/private/trustee"), work->path)));
	approve_extension();
	OK(approval_encode(&(struct approval){ .signer = 2 }, bytes, sizeof(bytes), &len));
	OK(dir_write(work, &fault, layout_name(TRUSTEE_APPROVAL, 1).text, bytes, len, FILE_PRIVATE));
	publish_peer();
	proposal_drop(&o.conductor);
	PUT(PEER_REFUSED, "2");
}

static void see_partner(void)
{
	struct chains_copy chain = { .digests = NULL };

	publish_peer();
	note("key", partners_has_key(&o) ? "yes" : NULL);
	assert_true(dir_remove(work, LAYOUT_ARCHIVE));
	OK(chains_gather(&chain, work, &o.dir.inbox, &fault));
	note("the node's height", FORMAT("%d", (int)chain.height));
	chains_free(&chain);
}

static void nominate(void)
{
	struct nominations n;
	json_t *entry;

	(void)dir_remove(work, STATE_STARTED);
	OK(nominations_open(&n, &o.dir, &fault));
	OK(nominations_add(&n, &entry, &fault));
	OK(nominations_save(&n, &fault));
	OK(queue_notice(&o.dir, nominations_notice_key(FORMAT_BUFFER, entry, "decided"),
	                NON_VOTER_ADDRESS, "Accepted", &fault));
	nominations_close(&n);
}

static void see_nominations(void)
{
	note_json("nominations", json_read(work, STATE_NOMINATION_RECORD));
	note("announced", dir_has(work, STATE_NOMINATION_RESTORED) ? "a loss" : NULL);
	read_mail();
}

static const struct scenario {
	const char *name;
	void (*before_backup)(void), (*after_backup)(void), (*observe)(void);
} SCENARIOS[] = {
	{ "changes_to_members_apply", NULL, change_members, see_service },
	{ "an_early_addition_counts", NULL, add_member_early, see_members_without_chain },
	{ "an_extension_is_proposed", NULL, extend, see_service },
	{ "a_trustee_need_not_approve_again", age_last_proposal, approve_extension, see_service },
	{ "a_withdrawal_and_a_note_go_ahead", NULL, withdraw_and_note, see_service },
	{ "a_cancellation_is_announced", NULL, cancel_and_delete, see_service },
	{ "an_order_finds_what_it_stored", NULL, store_order, see_stored_order },
	{ "a_reminder_is_not_repeated", remind, send_reminder, see_service },
	{ "refused_mail_is_reported", NULL, refuse_mail, see_service },
	{ "each_bounce_counts_once", NULL, receive_bounces, see_bounce_repeated },
	{ "a_mailed_link_works", NULL, ask_for_link, see_link_followed },
	{ "a_member_can_sign_in", NULL, store_code, see_sign_in },
	{ "new_letters_can_be_downloaded", download_letters, print_letters, see_downloads },
	{ "the_tellers_work_is_kept", have_no_papers, handle_papers, see_tellers_link },
	{ "losses_are_stated", NULL, lose_time_and_ballots, see_service },
	{ "a_gap_is_stated", NULL, leave_gap, see_service },
	{ "a_gap_stays_cleared", leave_gap, clear_gap, see_service },
	{ "a_gap_of_an_earlier_release_is_stated", NULL, leave_old_gap, see_service },
	{ "a_lack_of_evidence_is_stated", NULL, leave_unconfirmed, see_service },
	{ "a_missing_ballot_is_stated", NULL, miss_ballot, see_service },
	{ "a_merge_is_announced", NULL, merge_copies, see_service },
	{ "an_overruling_keeps_its_text", NULL, report_overruling, see_service },
	{ "a_missing_check_keeps_its_text", NULL, report_missing_check, see_service },
	{ "a_count_stays_held", invite_trustee, end_voting, see_held_count },
	{ "a_partner_keeps_its_key_and_decisions", omit_key, act_as_partner, see_partner },
	{ "a_draft_keeps_its_nominations", nominate, nominate, see_nominations },
};

/* --- the restore ------------------------------------------------------------------------------ */

static void enter(const char *name)
{
	const struct dir home = dir_child(&top, name);

	outbox_stop(&o);
	o = (struct online){ .conductor = { .chain = open_chain, .trustees = 3, .threshold = 2,
	                                    .manifest_name = LAYOUT_PUBLIC_MANIFEST,
	                                    .minutes_reason = "a test" } };
	layout_online(&o.dir, &home);
	o.conductor.dir = o.dir;
	OK(layout_fingerprint_hex(o.conductor.fingerprint, work, &fault));
	answers_load(&o);
}

/* Hard links suffice, because state files are replaced and never changed. */
static struct dir copy(const char *from, const char *to)
{
	dir_empty(&top, to);
	OK(tool_run(&top, &fault, ARGV("cp", "-alT", from, to)));
	return dir_child(&top, to);
}

static char *transcript(const struct scenario *s, const char *name)
{
	struct draft d;

	enter(name);
	OK(draft_open(&d, &fault));
	seen = d.f;
	s->observe();
	seen = NULL;
	assert_int_equal(fclose(d.f), 0);
	return d.text;
}

static void run_scenario(void **state)
{
	const struct scenario *s = *state;
	const struct dir later = copy(STORED "3", "later");
	struct election_dir draft;
	struct dir restored;
	char *wanted, *got, *stale;

	enter("later");
	if (s->before_backup != NULL)
		s->before_backup();
	copy("later", "backup");
	restored = copy("later", "restored");
	s->after_backup();
	layout_online(&draft, &restored);
	if (facts_is(work, FACT_STARTED))
		OK(files_carry(&restored, &later,
		               CARRIED | CARRIED_ANSWER | CARRIED_VOTING | CARRIED_PAPERS | CARRIED_LOSSES |
		                   CARRIED_PARTNER | CARRIED_PRESENCE,
		               &fault));
	else
		OK(draft_restore_finish(&draft, &o.dir, NOW, &fault));
	wanted = transcript(s, "later");
	got = transcript(s, "restored");
	stale = transcript(s, "backup");
	assert_string_not_equal(stale, wanted);
	assert_string_equal(got, wanted);
	free(wanted);
	free(got);
	free(stale);
}

static void keys_that_are_still_to_be_made_are_not_damage(void **state)
{
	const struct dir home = copy(STORED "3", "offered");

	(void)state;
	assert_true(dir_remove(&home, IN_WORK(LAYOUT_OFFICER_KEY)));
	assert_string_equal(election_files_find_damage(FORMAT_BUFFER, &home),
	                    IN_WORK(LAYOUT_OFFICER_KEY));
	OK(files_remove(&home, LAYOUT_WORK, RESET_OFFER, true, &fault));
	OK(dir_put(&home, &fault, IN_WORK(STATE_ENROLLED), "1"));   /* as the next offer does */
	assert_null(election_files_find_damage(FORMAT_BUFFER, &home));
	assert_true(dir_remove(&home, IN_WORK(STATE_MEMBERS)));
	assert_string_equal(election_files_find_damage(FORMAT_BUFFER, &home), IN_WORK(STATE_MEMBERS));
}

/* A crash left half of member 1's code, and member 2's letter from before she had an address. */
static void a_repeated_opening_replaces_what_the_first_left(void **state)
{
	enum { MEMBERS = 100 };
	const struct queue_code code = { .card = { .code = "WHOLE" } };
	const struct election_dir dir = { .work = dir_child(&top, "opening") };
	static struct queue_message mail;
	struct queue q;

	for (const char *const *name = ARGV(".", STATE_OUTBOX, STATE_CHANGES); *name != NULL; name++)
		OK(dir_make(&dir.work, &fault, *name, FILE_PRIVATE));
	OK(dir_put(&dir.work, &fault, STATE_OUTBOX "/code-1", "a@example.org\nWH"));
	OK(queue_code_put(&dir, 2, "", &code, &fault));
	queue_begin_opening(MEMBERS);
	for (size_t member = 1; member <= MEMBERS; member++)
		OK(queue_code_put(&dir, member, "a@example.org", &code, &fault));
	OK(queue_end_mailing(&dir, ST_OK, &fault));
	OK(queue_list(&q, &dir, &fault));
	assert_int_equal(q.count, MEMBERS);
	for (size_t i = 0; i < q.count; i++) {
		assert_true(queue_read(&mail, &dir, &q.at[i]));
		assert_string_equal(mail.code.card.code, "WHOLE");
	}
	assert_false(dir_has(&dir.work, FORMAT(STATE_MEMBER_LETTER, (size_t)2)));
	queue_free(&q);
}

static int set_up(void **state)
{
	const char *tmp = getenv("TMPDIR");
	struct dir compat;

	(void)snprintf(top.path, sizeof(top.path), "%s/kalpis-XXXXXX", tmp != NULL ? tmp : "/tmp");
	if (test_start(state) != 0 || mkdtemp(top.path) == NULL)
		return -1;
	(void)setenv("XDG_STATE_HOME", top.path, 1);
	OK(dir_open(&compat, "tests/compat/0.6.0", &fault));
	OK(tool_run(&compat, &fault, ARGV("tar", "-xf", "servers.tar.xz", "-C", top.path,
	                                  "--exclude=[1-5]/private/server-*", STORED)));
	enter(STORED "2");
	OK(online_verify(&counted_chain, &o, &fault));
	enter(STORED "3");
	OK(online_verify(&open_chain, &o, &fault));
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	audit_free(&open_chain);
	audit_free(&counted_chain);
	dir_empty(&top, ".");
	return rmdir(top.path);
}

int main(void)
{
	enum { COUNT = sizeof(SCENARIOS) / sizeof(SCENARIOS[0]) };
	struct CMUnitTest tests[COUNT + 2] = {
		[COUNT] = cmocka_unit_test(keys_that_are_still_to_be_made_are_not_damage),
		cmocka_unit_test(a_repeated_opening_replaces_what_the_first_left),
	};

	for (size_t i = 0; i < COUNT; i++)
		tests[i] = (struct CMUnitTest){ .name = SCENARIOS[i].name, .test_func = run_scenario,
		                                .initial_state = (void *)&SCENARIOS[i] };
	return cmocka_run_group_tests(tests, set_up, tear_down);
}
