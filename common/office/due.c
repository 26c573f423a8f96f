/*
 * due.c: derives an election's next step, and who must take it, from the election's phase and from
 * which trustees have already acted.
 */
#include "common/office/due.h"

#include "common/rules/mixing.h"

unsigned int trustee_count(trustee_set set)
{
	return (unsigned int)__builtin_popcount(set);
}

enum tx_type due_step(enum due_act act)
{
	switch (act) {
	case DUE_OPEN:
		return TX_OPEN;
	case DUE_CLOSE:
		return TX_CLOSE;
	case DUE_END:
		return TX_END;
	case DUE_RESULT:
		return TX_RESULT;
	case DUE_COMMIT:
	case DUE_DEAL:
	case DUE_COMPLAIN:
	case DUE_CONFIRM:
	case DUE_ENROL:
	case DUE_MIX:
	case DUE_SHARE:
	case DUE_NOTHING:
	case DUE_FAILED:
		break;
	}
	return TX_GENESIS;
}

/* A step of the key ceremony needs every trustee who is not excluded. */
static void await_all(struct due *out, enum due_act act, const struct election *e,
                      const struct state_summary *now)
{
	out->not_before = election_step_time(e) + election_manifest(e)->dkg_min_minutes;
	out->act = act;
	out->by &= (trustee_set)~now->acted;
	out->need = trustee_count(out->by);
}

static void await_enrolment(struct due *out, const struct election *e,
                            const struct state_summary *now)
{
	out->lacks_roll = election_roll(e) == NULL;
	out->lacks_machine = now->kiosks == 0;
	out->act = out->lacks_roll || out->lacks_machine ? DUE_ENROL : DUE_OPEN;
	out->not_before = election_manifest(e)->day.opens;
	if (election_awaits_lists(e))   /* trustees may still confirm their shares, or complain */
		out->lists = election_left(e) & (trustee_set)~election_confirmed(e);
	if (out->act == DUE_ENROL)
		out->need = 0;
}

/* Returns the trustees who were chosen to mix and whose mix step is not on the chain yet. */
static trustee_set find_mixers(const struct election *e)
{
	const struct election_params *p = election_params(e);
	trustee_set left = 0;

	for (unsigned int i = mixing_next(p); i >= 1 && i <= LIMIT_TRUSTEES; i++)
		left |= (trustee_set)(trustee_in(p->mixing.members, i) ? 1u << (i - 1) : 0);
	params_unref(p);
	return left;
}

/* After `end`: mixing, then decryption shares if anything is to be decrypted, then the result. */
static void await_shares(struct due *out, const struct election *e, const struct manifest *m,
                         const struct state_summary *now)
{
	const struct tally *t = election_tally(e);
	unsigned int have = trustee_count(now->shared);

	if (!election_is_mixed(e)) {
		out->act = DUE_MIX;
		out->by = find_mixers(e);
		out->need = trustee_count(out->by);
		return;
	}
	out->act = t != NULL && t->opened_len > 0 && have < m->threshold ? DUE_SHARE : DUE_RESULT;
	if (out->act == DUE_SHARE) {
		out->by &= (trustee_set)~now->shared;
		out->need = m->threshold - have;
	} else if (!manifest_signs_result(m)) {
		out->need = 0;
	}
}

/* With automatic closing, trustees are needed only to end voting while a device still has ballots
 * to deliver (protocol.md 7.19). */
static void await_step(struct due *out, enum due_act act, uint64_t not_before,
                       const struct election *e)
{
	out->act = act;
	out->not_before = not_before;
	out->is_automatic = election_manifest(e)->day.closes_automatically;
	for (unsigned int k = 0; act == DUE_END && out->is_automatic && k < LIMIT_KIOSKS; k++)
		out->is_automatic = !election_is_owing(e, k);   /* owing: report or ballots missing */
	if (out->is_automatic)
		out->need = 0;
}

void due_of(struct due *out, const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	struct state_summary now;
	struct election_day day;

	election_summary(e, &now);
	election_day(e, &day);
	*out = (struct due){ .act = DUE_NOTHING, .need = m->threshold };
	out->by = (trustee_set)(((1u << m->trustees_len) - 1u) & ~(unsigned int)now.excluded);
	switch (now.phase) {
	case PHASE_COMMIT:
		await_all(out, DUE_COMMIT, e, &now);
		return;
	case PHASE_DEAL:
		await_all(out, DUE_DEAL, e, &now);
		return;
	case PHASE_COMPLAIN:
		await_all(out, DUE_COMPLAIN, e, &now);
		return;
	case PHASE_CONFIRM:
		await_all(out, DUE_CONFIRM, e, &now);
		return;
	case PHASE_ENROL:
		await_enrolment(out, e, &now);
		return;
	case PHASE_OPEN:
		await_step(out, DUE_CLOSE, day.closes, e);
		return;
	case PHASE_CLOSED:
		await_step(out, DUE_END, election_may_end(e), e);
		return;
	case PHASE_ENDED:
		await_shares(out, e, m, &now);
		return;
	case PHASE_FINAL:
		break;
	case PHASE_FAILED:
	case PHASE_CANCELLED:
		out->act = DUE_FAILED;
		break;
	}
	out->by = 0;
	out->need = 0;
}
