/*
 * guided_next.c: checks, signs and approves the draft of the next vote (guided_next.h).
 */
#include "tally-server/trustee/guided_next.h"

#include "common/base/file.h"
#include "common/define/vote_number.h"
#include "common/desk/motion.h"
#include "common/desk/statement/register_count.h"
#include "common/desk/review/pages.h"
#include "common/rules/genesis.h"
#include "common/member/evening.h"
#include "common/member/next_ballot.h"
#include "common/member/next_draft.h"
#include "common/member/next_review.h"
#include "common/member/role_program.h"
#include "common/office/office.h"
#include "common/prompt/pager.h"
#include "common/transport/network/votes.h"
#include "tally-server/trustee/guided.h"

#include <string.h>

/* --- what this key has done ------------------------------------------------------------------ */

#define RECORD "next-vote" /* in the vote's home folder */

/* Stored as it is in memory, always before the signature that it records. */
struct record {
	uint8_t signed_id[ELECTION_ID_BYTES];
	uint32_t draft;       /* its number; 0: none was signed */
	uint32_t is_approved; /* as the successor */
	uint32_t has_run_off; /* this or an earlier draft was one */
	uint32_t decisions;   /* how many the chain has with the last one that this key approved */
};

static enum status read_record(struct record *out, const struct workspace *d, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];

	*out = (struct record){ .draft = 0 };
	if (file_join(path, sizeof(path), d->home, RECORD) == ST_OK &&
	    (!file_is_there(path) || member_read(out, sizeof(*out), path)))
		return ST_OK;
	return fault_set(fault, ST_IO, "%s cannot be read", path);
}

static enum status write_record(const struct record *r, const struct workspace *d,
                                struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), d->home, RECORD);

	if (st == ST_OK)
		st = file_write(path, r, sizeof(*r), FILE_REPLACE, FILE_PRIVATE);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written", path);
}

static bool has_signed(const struct record *r, const struct manifest *m)
{
	return r->draft != 0 && memcmp(r->signed_id, m->election_id, sizeof(r->signed_id)) == 0;
}

static uint32_t count_decisions(const struct workspace *d)
{
	struct election_day day;

	election_day(d->audit.election, &day);
	return day.decisions;
}

/* --- decisions ------------------------------------------------------------------------------- */

static bool may_cross_run_off(const struct workspace *d, const struct proposal *p)
{
	return p->tx[0] == TX_DECISION && d->manifest->hall.is_set;
}

/* A spare key has no record, but its owner's last bundle shows that she signed some draft. */
enum status guided_next_check_request(const struct keyring *s, const struct proposal *p,
                                      struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct record r;
	enum status st;

	if (!may_cross_run_off(d, p))
		return ST_OK;
	if ((st = read_record(&r, d, fault)) != ST_OK)
		return st;
	if (r.has_run_off == 0 &&
	    !(spare_is_used(s->path) &&
	      file_set_find(&d->files, WORKFLOW_FILE_DRAFT, PERSON_TRUSTEE, d->me.number) != NULL))
		return ST_OK;
	(void)fault_set(fault, ST_CONFLICT, "you can approve no more decisions about this vote");
	fault_why(fault, "You have signed the ballot of a further vote. With a run-off and a decision, "
	                 "one post could get two winners.");
	fault_next(fault, "Ask the organiser to put the decision into the minutes instead.");
	return ST_CONFLICT;
}

enum status guided_next_note_request(const struct keyring *s, const struct proposal *p,
                                     struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct record r;
	enum status st;

	if (!may_cross_run_off(d, p))
		return ST_OK;
	if ((st = guided_next_check_request(s, p, fault)) != ST_OK ||
	    (st = read_record(&r, d, fault)) != ST_OK)
		return st;
	if (r.decisions <= count_decisions(d))
		r.decisions = count_decisions(d) + 1;
	return write_record(&r, d, fault);
}

/* --- judging a draft ------------------------------------------------------------------------- */

static enum status refuse(const char *why, struct fault *fault)
{
	(void)fault_set(fault, ST_CONFLICT, "you cannot sign the ballot of the next vote");
	fault_why(fault, "%s", talk_word(why));
	fault_next(fault, "Tell the organiser and the other trustees. Nothing was signed.");
	return ST_CONFLICT;
}

/* After a cancelled run-off, only the same one can follow. */
static bool is_derived_run_off(const struct manifest *m, const struct workspace *d)
{
	struct refusal why = { "", "", 0 };
	struct manifest *own = NULL;
	struct evening e = { .count = 0 };
	struct next_changes changes;
	enum status st = ST_OK;
	bool is_same;

	if (d->due.act != DUE_NOTHING) {
		st = next_ballot_repeat(&own, &why, d->manifest, m->previous.draft);
	} else if ((st = evening_read(&e, role_program_files()->member, d->audit.election)) == ST_OK) {
		next_ballot_read_changes(&changes, evening_open_vote(&e), m);
		st = next_ballot_run_off(&own, &why, evening_open_vote(&e), d->manifest, &changes,
		                         m->previous.draft);
	}
	is_same = st == ST_OK && memcmp(own->election_id, m->election_id, ELECTION_ID_BYTES) == 0;
	manifest_free(own);
	evening_free(&e);
	return is_same;
}

static enum status judge(const struct keyring *s, const struct manifest *m, const struct record *r,
                         struct fault *fault)
{
	const struct workspace *d = s->workspace;
	const char *obstacle = next_draft_obstacle(d, role_program_files());
	struct refusal why = { "", "", 0 };

	if (obstacle != NULL)
		return refuse(obstacle, fault);
	if (spare_is_used(s->path))
		return refuse(WORDS("An official's computer has been replaced, and a spare key signs no "
		                    "further vote."),
		              fault);
	if (has_signed(r, m))
		return ST_OK;
	if (register_count_is_awaited(d))
		return refuse(WORDS("An outcome of the last vote still depends on how many members were "
		                    "present."),
		              fault);
	if (r->is_approved != 0)
		return refuse(WORDS("You have already approved another ballot as the next vote."), fault);
	if (m->previous.draft <= r->draft)
		return refuse(WORDS("You have already signed another ballot for the next vote, and this "
		                    "one is not newer."),
		              fault);
	if (next_draft_check(m, &why, role_program_files()->member) != ST_OK) {
		(void)refuse("", fault);
		fault_why(fault, "It does not keep the people, keys and rules of the first vote: %s",
		          why.path);
		return ST_CONFLICT;
	}
	if (m->previous.run_off_vote == 0)
		return ST_OK;
	if (r->decisions > count_decisions(d))
		return refuse(WORDS("You have approved a decision that is not on record. With a run-off "
		                    "too, one post could get two winners."),
		              fault);
	return is_derived_run_off(m, d) ?
	           ST_OK :
	           refuse(WORDS("It is not the run-off that follows from the result on this computer."),
	                  fault);
}

/* --- signing and approving ------------------------------------------------------------------- */

static void show(const struct manifest *m, const struct workspace *d, const struct record *r)
{
	struct evening e = { .count = 0 };

	pager_begin_whole();
	talk_say(TALK_PLAIN, "The organiser asks you to sign the ballot of vote %u.",
	         m->previous.number);
	if (r->draft != 0 && !has_signed(r, m))
		talk_say(TALK_STOP, "This is not the ballot that you signed before. Ask the organiser what "
		                    "has changed before you sign again.");
	if (m->run_off.changes_len > 0)
		next_ballot_print_changes(m);
	else if (m->previous.run_off_vote != 0)
		talk_say(TALK_OK, "It is a run-off. This computer has worked out the same candidates from "
		                  "the result.");
	else
		talk_say(TALK_WAIT, "Check each question, with its majority and quorum. Make sure that no "
		                    "post is voted on twice.");
	if (m->previous.run_off_vote != 0 && d->due.act == DUE_NOTHING &&
	    evening_read(&e, role_program_files()->member, d->audit.election) == ST_OK)
		next_ballot_warn_of_posts(evening_open_vote(&e));
	evening_free(&e);
	next_review_print(m, d);
	pager_finish();
}

static enum status ask_for_words(struct keyring *s, const struct manifest *m, struct fault *fault)
{
	enum status st;

	talk_say(TALK_PLAIN, "You are about to sign this ballot. Once all trustees have, nothing more "
	                     "can be recorded about the last vote.");
	next_review_announce();
	st = keyring_offer(s,
	                   WORDS("To agree, type your five secret words. To read all the rules first, "
	                         "or to stop, just press Enter."),
	                   fault);
	if (st != ST_AGAIN)
		return st;
	pager_begin_whole();
	st = pages_ballot(m, NULL);
	pager_finish();
	talk_gap();
	return st == ST_OK ? keyring_open(s, KEYRING_AGREE, fault) :
	                     fault_set(fault, st, "nothing was signed");
}

/* The organiser has reviewed her own draft.  She is asked again about any doubt. */
static enum status take_consent(struct keyring *s, const struct manifest *m, const struct record *r,
                                struct fault *fault)
{
	const struct workspace *d = s->workspace;
	const struct proposal draft = kept_words_draft(m);
	const bool is_own = kept_words_are_for(KEPT_FOR_DRAFT, &draft);
	enum status st = ST_OK;

	if (!is_own)
		show(m, d, r);
	if (d->due.act == DUE_NOTHING)
		st = next_ballot_accept_doubts(d->audit.election, fault);
	if (st != ST_OK)
		kept_words_forget();
	/* Her ten minutes may have passed at that question. */
	return st != ST_OK || (is_own && keyring_open_for_draft(s, m)) ? st :
	                                                                 ask_for_words(s, m, fault);
}

static enum status sign(struct keyring *s, struct next_draft *draft, struct record *r,
                        struct fault *fault)
{
	struct workspace *d = s->workspace;
	const struct manifest *m = draft->manifest;
	const struct signable message = genesis_message(m);
	uint8_t *sig = draft->sigs[d->me.number - 1];
	struct visit key;
	enum status st = guided_key(s, &key, fault);

	memcpy(r->signed_id, m->election_id, sizeof(r->signed_id));
	r->draft = m->previous.draft;
	r->has_run_off |= m->previous.run_off_vote != 0;
	if (st == ST_OK && (st = write_record(r, d, fault)) == ST_OK) {
		sign_message(&key.secret, sig, &message);
		st = workspace_add(d, WORKFLOW_FILE_DRAFT, sig, TX_SIG_BYTES, fault);
	}
	sign_secret_wipe(&key.secret);
	if (st == ST_OK)
		talk_say(TALK_OK, "You have signed.");
	return st;
}

enum status guided_next_approve(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	struct next_draft draft;
	struct proposal p;
	struct record r;
	enum status st = read_record(&r, d, fault);

	if (st != ST_OK || !next_draft_read(&draft, d))
		return st;
	if (has_signed(&r, draft.manifest) && next_draft_is_signed(&draft) &&
	    next_draft_find_request(&p, &draft, d) && motion_awaits_trustee(d, &p, d->me.number)) {
		r.is_approved = 1;
		if ((st = write_record(&r, d, fault)) == ST_OK &&
		    (st = next_draft_add_successor(d, &draft, fault)) == ST_OK)
			st = guided_approve(s, &p, fault);
	}
	next_draft_free(&draft);
	return st;
}

enum status guided_next_ask(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct next_draft draft;
	struct record r;
	enum status st = ST_NOT_FOUND;

	if (next_draft_read(&draft, d) && next_draft_awaits(&draft, d, d->me.number) &&
	    (st = read_record(&r, d, fault)) == ST_OK &&
	    (st = judge(s, draft.manifest, &r, fault)) == ST_OK &&
	    (st = take_consent(s, draft.manifest, &r, fault)) == ST_OK &&
	    (st = sign(s, &draft, &r, fault)) == ST_OK)
		st = guided_next_approve(s, fault);
	next_draft_free(&draft);
	return st;
}

/* --- the roll -------------------------------------------------------------------------------- */

struct headcount {
	uint32_t members;
	uint64_t weight;
	unsigned int vote; /* 0: unknown */
};

static struct headcount count_style(const struct election *e, const char *style)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	const uint16_t index = manifest_find_style(m, style);
	struct headcount sum = { .vote = 0 };
	struct roll_entry entry;

	if (roll == NULL || index == MANIFEST_NONE)
		return sum;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		if (entry.style == index && !roll_is_vacant(roll, i)) {
			sum.members++;
			sum.weight += entry.weight;
		}
	}
	sum.vote = manifest_vote_number(m);
	return sum;
}

/* A run-off may have left a district out, and a cancelled vote may have no roll. */
static void count_earlier(struct headcount last[static LIMIT_STYLES], const struct manifest *m)
{
	const struct member *me = role_program_files()->member;
	bool lacks_some = true;

	for (unsigned int vote = manifest_vote_number(m) - 1; vote > 0 && lacks_some; vote--) {
		struct audit a;
		const bool is_read = office_archive(&a, member_path(me, VOTES_EARLIER_ARCHIVE, vote).text,
		                                    NULL, &(struct fault){ .st = ST_OK }) == ST_OK;

		lacks_some = false;
		for (uint16_t i = 0; i < m->styles_len && is_read; i++) {
			if (last[i].vote == 0)
				last[i] = count_style(a.election, m->styles[i].id);
			lacks_some |= last[i].vote == 0;
		}
		audit_free(&a);
	}
}

void guided_next_add_rolls(struct notices *to, const struct workspace *d)
{
	const struct manifest *m = d->manifest;
	struct headcount last[LIMIT_STYLES] = { { .vote = 0 } };

	count_earlier(last, m);
	for (uint16_t i = 0; i < m->styles_len && m->previous.number != 0; i++) {
		const struct headcount now = count_style(d->audit.election, m->styles[i].id);
		const char *name = m->units[m->styles[i].unit].name.in[0];

		if (last[i].vote == 0)
			notices_warn(to, TALK_WAIT, "%s: %u on the list. No earlier list could be compared.",
			             name, now.members);
		else if (now.members != last[i].members)
			notices_warn(to, TALK_STOP, "%s: %u on the list, but %u in vote %u. Ask why.", name,
			             now.members, last[i].members, last[i].vote);
		else
			notices_add(to, TALK_OK, "%s: %u on the list, as in vote %u.", name, now.members,
			            last[i].vote);
		if (!m->weights_reveal || last[i].vote == 0)
			continue;
		if (now.weight != last[i].weight)
			notices_warn(to, TALK_STOP, "Their total weight is %llu, but it was %llu. Ask why.",
			             (unsigned long long)now.weight, (unsigned long long)last[i].weight);
		else
			notices_add(to, TALK_OK, "Their total weight is %llu, as before.",
			            (unsigned long long)now.weight);
	}
}
