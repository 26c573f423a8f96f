/*
 * step_consent.c: shows a prepared step and asks for the secret words, or applies a standing
 * consent (step_consent.h).
 */
#include "tally-server/trustee/step_consent.h"

#include "common/base/clock.h"
#include "common/desk/motion.h"
#include "tally-server/trustee/guided.h"

enum { STANDING_MS = 10 * 60 * 1000, STANDING_LIMIT_MS = 2 * 60 * 60 * 1000 };

static void say_mixed(size_t i, size_t of)
{
	talk_say(TALK_OK, "Your laptop is shuffling the votes: %zu of %zu.", i, of);
}

static enum status take(struct keyring *s, const struct step *step, struct fault *fault)
{
	struct workspace *d = s->workspace;
	struct visit key;
	enum status st = guided_key(s, &key, fault);

	if (st == ST_OK)
		st = step_take(step, d, &key, say_mixed, fault);
	sign_secret_wipe(&key.secret);
	if (st != ST_OK)
		return st;
	talk_say(TALK_OK, step->type == TX_SHARE ? WORDS("You have done your part.") :
	                                           WORDS("You have agreed."));
	guided_say_missing(d, d->manifest->threshold, turn_trustees_needed(d));
	return ST_OK;
}

/* --- standing consent ------------------------------------------------------------------------ */

static uint64_t card_changes(const struct workspace *d)
{
	struct election_day day;
	uint64_t sum = 0;

	election_day(d->audit.election, &day);
	for (size_t i = 0; i < CARD_REASONS; i++)
		sum += day.card_changes[i];
	return sum + day.struck + day.added;
}

/* A number that changes with `end`, each mix step and each decryption share. */
static uint64_t count_progress(const struct workspace *d)
{
	struct state_summary now;

	election_summary(d->audit.election, &now);
	return now.phase < PHASE_ENDED ? 0 : 1U + trustee_count(now.shared) + d->params->mixing.layers;
}

bool step_consent_holds(struct standing_consent *standing, const struct workspace *d,
                        uint64_t now_ms)
{
	if (now_ms >= standing->until_ms || !d->has_chain || d->due.act < DUE_CLOSE ||
	    d->due.act >= DUE_RESULT || card_changes(d) != standing->card_changes)
		return false;
	if (count_progress(d) != standing->progress) {
		standing->progress = count_progress(d);
		standing->until_ms = now_ms + STANDING_MS < standing->limit_ms ? now_ms + STANDING_MS :
		                                                                 standing->limit_ms;
	}
	return true;
}

bool step_consent_awaits_opening(const struct standing_consent *standing, const struct workspace *d,
                                 uint64_t now_ms)
{
	return now_ms < standing->opens_until_ms && d->has_chain && d->due.act <= DUE_OPEN;
}

/* Ending the voting would make a request to cancel, or to accept late votes, impossible. */
static bool has_request_before_end(const struct workspace *d)
{
	struct proposal request;

	return d->due.act == DUE_END && (motion_for(&request, d, &d->me) || motion_waits(d, TX_CANCEL));
}

enum status step_consent_use(struct keyring *s, struct standing_consent *standing,
                             struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct step step;
	enum status st;

	if (!s->is_open || !step_consent_holds(standing, d, clock_mono_ms()) ||
	    d->due.act == DUE_CLOSE || turn_has_remix(d) || has_request_before_end(d) ||
	    !turn_awaits_step(d, &d->me))
		return ST_AGAIN;
	/* Why a step cannot be prepared is said when the trustee asks for it. */
	st = step_prepare(&step, d, guided_conditions(s), NULL) == ST_OK && step_warnings(&step) == 0 ?
	         take(s, &step, fault) :
	         ST_AGAIN;
	step_free(&step);
	return st;
}

/* --- asking ---------------------------------------------------------------------------------- */

static enum status show_approval(const struct keyring *s, const struct step *step,
                                 struct fault *fault)
{
	const enum status st = step->type == TX_RESULT ?
	                           pages_counts(s->workspace->audit.election, &step->proposal) :
	                           ST_OK;

	if (st != ST_OK)
		return fault_set(fault, st, "this step cannot be prepared: %s", fault_reason(st));
	if (step->type == TX_OPEN)
		guided_say_spare_limit(s);
	pages_step(step->type, notices_have_stop(&step->facts));
	return ST_OK;
}

static enum status show_count(const struct workspace *d, const struct step *step,
                              struct fault *fault)
{
	enum status st;

	talk_gap();
	if (d->due.act == DUE_MIX)
		talk_say(TALK_PLAIN,
		         "You are about to help count these votes. For ranked questions, your "
		         "laptop first shuffles the encrypted votes, so that no vote can be traced to a "
		         "voter.");
	else
		talk_say(TALK_PLAIN, "You are about to help decrypt these totals.");
	if ((st = pages_accept_groups(&step->groups)) != ST_OK)
		return st == ST_AGAIN ? st : fault_set(fault, st, "nothing was signed");
	talk_say(TALK_PLAIN, "This cannot be undone.");
	return ST_OK;
}

/* A change of the roll is a warning at the count too, so no standing consent will cover that. */
static void announce_standing(const struct workspace *d)
{
	struct notices changes = { .count = 0 };

	step_add_roll_changes(&changes, d->audit.election);
	if (changes.count > 0)
		talk_say(TALK_PLAIN,
		         "You also agree to end the voting when the voting machines have closed. The count "
		         "will not start by itself, because the list of voters was changed during the "
		         "vote. Keep this window open. It will ask you to type: count");
	else
		talk_say(TALK_PLAIN,
		         "You also agree to count the votes, which cannot be undone. If all is "
		         "in order, this computer does so by itself. It asks again if something is "
		         "unusual, such as an absent trustee or a replaced computer, or after ten minutes "
		         "without progress. Keep this window open.");
	notices_free(&changes);
}

/* The half hour may end while the question waits. */
static enum status take_consent(struct keyring *s, const struct step *step,
                                const struct standing_consent *standing, struct fault *fault)
{
	const struct workspace *d = s->workspace;

	if (standing != NULL && s->is_open && step->type == TX_OPEN && step_warnings(step) == 0 &&
	    step_consent_awaits_opening(standing, d, clock_mono_ms())) {
		const enum status st = keyring_ask_word(fault);

		if (st != ST_OK || step_consent_awaits_opening(standing, d, clock_mono_ms()))
			return st;
	}
	return keyring_open(s, KEYRING_AGREE, fault);
}

static enum status ask(struct keyring *s, const struct step *step,
                       struct standing_consent *standing, struct fault *fault)
{
	const bool covers_count = standing != NULL && (step->type == TX_CLOSE || step->type == TX_END);
	enum status st;

	notices_print(&step->facts);
	if (step->type == TX_SHARE && ((st = guided_offer_round(s)) != ST_OK || s->flow.next != NULL))
		return st;
	st = step->type == TX_SHARE ? show_count(s->workspace, step, fault) :
	                              show_approval(s, step, fault);
	if (st != ST_OK)
		return st;
	if (covers_count)
		announce_standing(s->workspace);
	if ((st = take_consent(s, step, standing, fault)) != ST_OK)
		return st;
	if (standing != NULL)
		standing->opens_until_ms = 0;
	if ((st = take(s, step, fault)) == ST_OK && covers_count)
		*standing = (struct standing_consent){
			.until_ms = clock_mono_ms() + STANDING_MS,
			.limit_ms = clock_mono_ms() + STANDING_LIMIT_MS,
			.card_changes = card_changes(s->workspace),
		};
	return st;
}

enum status step_consent_ask(struct keyring *s, struct standing_consent *standing,
                             struct fault *fault)
{
	struct step step;
	enum status st = guided_declare(s, fault);

	if (st != ST_OK)
		return st;
	if ((st = step_prepare(&step, s->workspace, guided_conditions(s), fault)) == ST_OK)
		st = ask(s, &step, standing, fault);
	step_free(&step);
	return st;
}
