/*
 * cmd_joined.c: `tally-trustee joined`, a trustee's guided workflow under `kalpis join`
 * (common/member/role_program.h).
 *
 * Steps follow each other within seconds, so the program stays, with its key unlocked, while one
 * consent covers the next steps.  Signing the ballot covers the key ceremony, and for a further
 * vote its approval too.  For opening and counting, see step_consent.h.
 *
 * Invariant: the key is wiped when the consent ends, or the trustee declines a step.
 */
#include "tally-server/trustee/guided.h"

#include "common/base/clock.h"
#include "common/desk/checks.h"
#include "common/desk/motion.h"
#include "common/desk/statement/register_count.h"
#include "common/member/next_draft.h"
#include "common/member/role_program.h"
#include "common/transport/network/comparison.h"
#include "common/transport/network/replacement.h"
#include "common/transport/network/votes.h"
#include "tally-server/trustee/guided_next.h"

#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

enum { CEREMONY_MS = 4 * 60 * 60 * 1000, OPENING_MS = 30 * 60 * 1000 };

struct consents {
	uint64_t ceremony_until_ms; /* 0: none */
	bool has_signed_draft;      /* that consent then begins with approving the next vote */
	uint64_t opens_until_ms;    /* of the vote that the draft becomes */
	struct standing_consent standing;
};

/* --- signing --------------------------------------------------------------------------------- */

bool guided_compares_code(const struct workspace *d)
{
	return checks_trustee(&d->transport, TRUSTEE_COMPARES_CODE) &&
	       (d->manifest->trustees_len > 1 || !people_has_one_official(&d->people));
}

enum status guided_compare_code(const struct workspace *d, bool signs)
{
	const struct member_files *files = role_program_files();
	const struct manifest *m = d->manifest;
	const bool has_registrar = !people_has_one_official(&d->people);
	enum status st;

	talk_gap();
	if (!has_registrar)
		talk_say(TALK_WAIT,
		         "The organiser also makes the voting cards, and could vote with cards "
		         "that nobody uses. Only a separate keeper of the list would prevent that.");
	if (!guided_compares_code(d))
		return ST_OK;
	talk_say(TALK_PLAIN,
	         "The organiser could have shown each trustee a different ballot. So talk "
	         "to each of these people yourself, in person or on a number that you already know:");
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (i != d->me.number)
			talk_say(TALK_LIST, "    %s", m->trustees[i - 1].name);
	if (has_registrar)
		talk_say(TALK_LIST, "    %s, who keeps the list of voters",
		         people_find(&d->people, PERSON_REGISTRAR, 1)->name);
	talk_say(TALK_PLAIN, "Each of them must see this code on their own screen. Compare all 24 "
	                     "words:");
	st = (signs ? comparison_ask_to_sign : comparison_ask)(m->election_id, &files->roster);
	if (st == ST_CONFLICT)
		talk_say(TALK_STOP, "Nothing was signed, and the election cannot start without you. Tell "
		                    "all the other trustees not to sign.");
	if (st != ST_OK)
		return st == ST_CONFLICT ? ST_AGAIN : st;
	return file_write(comparison_record(files->member, m->election_id).text, &files->roster.slot[1],
	                  ROSTER_TRUSTEE_BYTES, FILE_REPLACE, FILE_PRIVATE);
}

/* --- requests -------------------------------------------------------------------------------- */

static bool is_ceremony_over(const struct workspace *d)
{
	return d->has_chain && d->due.act > DUE_CONFIRM && !turn_awaits_list(d, &d->me);
}

/* Returns when the consent that covers the next step lapses, or 0 if there is none. */
static uint64_t covered_until_ms(struct consents *c, const struct workspace *d)
{
	if (d->manifest != NULL && (!is_ceremony_over(d) || c->has_signed_draft))
		return c->ceremony_until_ms;
	if (step_consent_awaits_opening(&c->standing, d, clock_mono_ms()))
		return c->standing.opens_until_ms;
	return step_consent_holds(&c->standing, d, clock_mono_ms()) ? c->standing.until_ms : 0;
}

static enum status act_unattended(struct keyring *s, struct consents *c, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	enum status st;

	if (c->has_signed_draft)
		return guided_next_approve(s, fault);
	if (!d->has_chain || covered_until_ms(c, d) == 0 || !turn_awaits_step(d, &d->me))
		return ST_OK;
	if (!is_ceremony_over(d))
		return turn_awaits_list(d, &d->me) || trustee_in(d->due.by, d->me.number) ?
		           guided_ceremony(s, fault) :
		           ST_OK;
	st = step_consent_use(s, &c->standing, fault);
	return st == ST_AGAIN ? ST_OK : st;
}

/* Nobody may be at the keyboard during the ceremony, so the spare key is tested before `open`. */
static enum status act_on_step(struct keyring *s, struct consents *c, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	enum status st = ST_OK;

	if (!turn_awaits_step(d, &d->me))
		return ST_OK;
	if (due_step(d->due.act) == TX_GENESIS)
		return guided_serve(s, fault);
	if (d->due.act == DUE_OPEN && !spare_is_used(s->path) &&
	    checks_trustee(&d->transport, TRUSTEE_TESTS_SPARE_LATE))
		st = spare_test(s, fault);
	return st == ST_OK ? step_consent_ask(s, &c->standing, fault) : st;
}

static enum status act(struct keyring *s, struct consents *c, enum role_request request,
                       struct fault *fault)
{
	const struct workspace *d = s->workspace;
	bool was_due = false, is_done = false;
	struct proposal motion;
	enum status st;

	if (request == ROLE_REQUEST_UNATTENDED)
		return act_unattended(s, c, fault);
	if (is_ceremony_over(d) && !keyring_has_key(s) && (st = spare_take(s, fault)) != ST_OK)
		return st;
	if (request == ROLE_REQUEST_REGISTER)
		return register_count_state(s, fault);
	if (request == ROLE_REQUEST_STEP && next_draft_is_possible(d)) {
		st = guided_next_ask(s, fault);
		c->has_signed_draft |= st == ST_OK;
		if (st == ST_OK)
			c->opens_until_ms = s->opened_ms + OPENING_MS;
		c->ceremony_until_ms = s->opened_ms + CEREMONY_MS;
		return st == ST_NOT_FOUND && fault->st == ST_OK ? ST_OK : st;
	}
	/* A request comes before `end`, to which only a trustee who declines it goes on. */
	if ((request == ROLE_REQUEST_MORE || d->due.act == DUE_END) && motion_for(&motion, d, &d->me) &&
	    ((st = guided_motions(s, &was_due, &is_done, fault)) != ST_OK ||
	     request == ROLE_REQUEST_MORE || !motion_for(&motion, d, &d->me)))
		return st;
	if (is_ceremony_over(d))
		return request == ROLE_REQUEST_STEP ? act_on_step(s, c, fault) :
		       d->due.act == DUE_MIX        ? guided_serve(s, fault) :
		       replacement_has_old_spare(role_program_files()->member, d) ? spare_renew(s, fault) :
		                                                                    ST_OK;
	/* Once the share is confirmed, guided_serve would go on to opening the polls. */
	st = d->has_chain && keyring_has_key(s) && turn_awaits_list(d, &d->me) ?
	         guided_ceremony(s, fault) :
	         guided_serve(s, fault);
	c->ceremony_until_ms = s->opened_ms + CEREMONY_MS;
	return st;
}

/* --- the loop -------------------------------------------------------------------------------- */

/* Between dialogues, the terminal belongs to `kalpis join`, which shows what is said here. */
static void use_terminal(int terminal, bool uses)
{
	const int null = open("/dev/null", O_WRONLY | O_CLOEXEC);

	(void)fflush(stdout);
	(void)dup2(uses ? terminal : null, STDOUT_FILENO);
	(void)dup2(uses ? terminal : null, STDERR_FILENO);
	(void)close(null);
}

/* The files are read anew for each request, so a standing consent sees a new replacement. */
static enum status follow_replacements(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct replacements known = { .trustees = 0 };

	if (d->has_chain && checks_trustee(&d->transport, TRUSTEE_READS_REPLACEMENTS))
		replacements_read(&known, role_program_files(), d->manifest);
	s->conditions = (struct decrypt_conditions){ .replaced = known.trustees,
		                                         .lost_logs = known.lost_logs };
	return known.is_retired ? replacement_refuse(fault) : ST_OK;
}

/* Lets the others' screens stop waiting for a trustee who has lost the secret words.  It only helps
 * the screens, so a failure is ignored. */
static void note_words(const struct keyring *s, enum status st)
{
	if (st == ST_SEAL || s->is_open)
		(void)!replacement_set_flag(role_program_files()->member, KEY_IS_LOCKED, !s->is_open);
}

/* Once the draft has become the next vote, the same key stays open in that vote's folder. */
static bool follow_draft(struct member *m, struct consents *c)
{
	if (!c->has_signed_draft)
		return false;
	*m = *role_program_files()->member;
	c->has_signed_draft = !votes_follow(m);
	/* The consent to count was for the last vote. */
	c->standing = (struct standing_consent){ .opens_until_ms = c->opens_until_ms };
	return !c->has_signed_draft;
}

static int serve(struct keyring *s, struct consents *c, enum role_request request,
                 uint64_t *until_ms)
{
	static const enum person_role ROLES[] = { PERSON_TRUSTEE, 0 };
	static struct member_path node;
	static struct member later;
	const bool stays_open = follow_draft(&later, c) && s->is_open;
	struct fault fault = { 0 };
	enum status st = role_program_load(&opt.flow, later.dir[0] != '\0' ? later.dir : opt.member,
	                                   PERSON_TRUSTEE, &fault);

	role_program_observe();
	if (st == ST_OK)
		st = s->key == NULL ? keyring_begin(s, &opt.flow, &fault) :
		                      workflow_begin(&s->flow, &opt.flow, &fault);
	if (st == ST_OK && (st = keyring_identify(s, ROLES, &fault)) == ST_OK &&
	    (st = follow_replacements(s, &fault)) == ST_OK) {
		node = replacement_node_files(role_program_files()->member);
		s->node = node.text;
		s->is_open |= stays_open;
		opt.key = s->path;
		if (s->workspace->has_chain)
			bind_phase(&s->workspace->audit);
		st = act(s, c, request, &fault);
		note_words(s, st);
	}
	*until_ms = st == ST_OK && s->is_open ? covered_until_ms(c, s->workspace) : 0;
	s->flow.stays = *until_ms != 0;
	return keyring_end(s, st, &fault);
}

int run_joined(void)
{
	const int terminal = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, ROLE_REQUEST_FD + 1);
	enum role_request request = opt.flow.states_register ? ROLE_REQUEST_REGISTER :
	                            opt.wants_more           ? ROLE_REQUEST_MORE :
	                                                       ROLE_REQUEST_STEP;
	struct consents consents = { .ceremony_until_ms = 0 };
	static struct keyring s; /* opt.key points into it */
	uint64_t until_ms;
	int code;

	talk_begin();
	(void)signal(SIGPIPE, SIG_IGN);
	while ((code = serve(&s, &consents, request, &until_ms)) == CLI_YES && s.flow.stays &&
	       (request = role_program_wait(until_ms)) != ROLE_REQUEST_NONE)
		use_terminal(terminal, request != ROLE_REQUEST_UNATTENDED);
	role_program_release();
	if (s.flow.stays)
		keyring_free(&s);
	return code;
}
