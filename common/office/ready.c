/*
 * ready.c: builds the checklist that officials read before they open the polls, close them, or end
 * voting.  Each say_* function checks one topic and adds its lines to the checklist.
 */
#include "common/office/ready.h"

#include "common/audit/ballot_audit/odds.h"
#include "common/base/clock.h"
#include "common/define/paper_record.h"
#include "common/office/decrypt_policy.h"
#include "common/office/due.h"
#include "common/office/expected_tally.h"
#include "common/office/rare_weights.h"
#include "common/office/ready_lines.h"
#include "common/office/trustee_list.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

static void mark_for_drive(struct ready *r)
{
	if (r->st == ST_OK)
		r->lines[r->count - 1].is_for_drive = true;
}

/* --- the roll -------------------------------------------------------------------------------- */

/* The number of ballots of each style: those cast, or before voting those possible. */
struct expected {
	const struct manifest *m;
	const struct roll *roll;
	uint32_t by_style[LIMIT_STYLES];
	const struct election *cast;     /* the election whose cast ballots count; NULL: whole roll */
};

static void say_styles(struct ready *r, const struct expected *x)
{
	for (uint16_t s = 0; s < x->m->styles_len; s++) {
		const struct manifest_unit *unit = &x->m->units[x->m->styles[s].unit];

		say(r, x->by_style[s] == 0 ? READY_NOTE : READY_GOOD,
		    "unit \"%s\", ballot style \"%s\": %u voters", unit->id, x->m->styles[s].id,
		    x->by_style[s]);
		if (x->m->styles_len == x->m->units_len)
			in_words(r, words_count(words_locale(),
			                     "%s: %u voter is on the list.", "%s: %u voters are on the list.",
			                     x->by_style[s]),
			         unit->name.in[0], x->by_style[s]);
		else
			in_words(r,
			         words_count(words_locale(),
			                     "%s, ballot \"%s\": %u voter is on the list.",
			                     "%s, ballot \"%s\": %u voters are on the list.",
			                     x->by_style[s]),
			         unit->name.in[0],
			         x->m->styles[s].id, x->by_style[s]);
		if (!paper_record_is_traceable(x->m, x->by_style[s]))
			continue;
		say(r, READY_RED, "that is too few for a paper record");
		in_words(r, "%s has too few voters for a paper record. Tellers could tell how they voted.",
		         unit->name.in[0]);
	}
}

void ready_weight_range(uint32_t *least, uint32_t *most, const struct roll *roll)
{
	struct roll_entry entry;

	*least = UINT32_MAX;
	*most = 0;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		*least = entry.weight < *least ? entry.weight : *least;
		*most = entry.weight > *most ? entry.weight : *most;
	}
}

static void say_weights(struct ready *r, const struct roll *roll)
{
	uint32_t least, most;

	ready_weight_range(&least, &most, roll);
	if (most == 1) {
		say(r, READY_GOOD, "every vote has the weight 1");
		in_words(r, "Each vote counts once.");
		mark_for_drive(r);
		return;
	}
	say(r, READY_NOTE, "weights range from %u to %u; the total weight is %llu", least, most,
	    (unsigned long long)roll_voters_weight(roll));
	in_words(r, "Votes have weights from %u to %u. The total weight of all voters is %llu.", least,
	         most, (unsigned long long)roll_voters_weight(roll));
}

/* --- what can be published ------------------------------------------------------------------- */

static void say_withheld(struct ready *r, const struct expected *x, const struct tally_group *g)
{
	const struct manifest *m = x->m;
	const char *title = m->contests[g->contest].title.in[0];

	if (g->called_off) {
		say(r, READY_NOTE, "contest \"%s\" was called off, and is never counted",
		    m->contests[g->contest].id);
		in_words(r, "\"%s\" was called off and will not be counted.", title);
		return;
	}
	if (x->cast != NULL)
		say(r, READY_RED, "contest \"%s\" in unit \"%s\" would NEVER be published: %u voted, and "
		    "%u ballots are needed", m->contests[g->contest].id, m->units[g->unit].id, g->ballots,
		    m->publish_min);
	else
		say(r, READY_RED, "contest \"%s\" in unit \"%s\" can NEVER be published: %u may vote, and "
		    "%u ballots are needed", m->contests[g->contest].id, m->units[g->unit].id, g->ballots,
		    m->publish_min);
	if (x->cast != NULL)
		in_words(r, "The result can NEVER be published unless more votes arrive. It needs at least "
		         "%u votes, and has %u. This concerns \"%s\" in %s.", m->publish_min, g->ballots,
		         title, m->units[g->unit].name.in[0]);
	else
		in_words(r, "The result can NEVER be published. It needs at least %u votes, but only %u "
		         "can be cast. This concerns \"%s\" in %s.", m->publish_min, g->ballots, title,
		         m->units[g->unit].name.in[0]);
}

/* Reports units that are too small to be counted alone, and are therefore merged with others. */
static void say_joined(struct ready *r, const struct expected *x, const struct tally *t,
                       uint16_t contest)
{
	const struct manifest *m = x->m;
	const struct tally_member *first = NULL;
	unsigned int count = 0;

	for (size_t i = 0; i < t->members_len; i++) {
		const struct tally_member *u = &t->members[i];

		if (u->contest != contest || t->groups[u->group].unit == u->unit ||
		    t->groups[u->group].withheld)
			continue;
		first = first == NULL ? u : first;
		count++;
	}
	if (count == 0)
		return;
	say(r, READY_NOTE, "contest \"%s\": %u unit%s too small to be counted alone; \"%s\" is "
	    "counted with \"%s\"", m->contests[contest].id, count, count == 1 ? " is" : "s are",
	    m->units[first->unit].id, m->units[t->groups[first->group].unit].id);
	in_words(r,
	         words_count(words_locale(),
	                     "\"%s\": %u district is too small to be counted on its own. %s will be "
	                     "counted together with %s.",
	                     "\"%s\": %u districts are too small to be counted on their own. For "
	                     "example, %s will be counted together with %s.", count),
	         m->contests[contest].title.in[0], count,
	         m->units[first->unit].name.in[0],
	         m->units[t->groups[first->group].unit].name.in[0]);
}

/* Warns about voting weights so rare that they could reveal votes.  Before voting, twice
 * publish_min voters must share a weight, since only about half may vote. */
static enum status say_rare_weight(struct ready *r, const struct expected *x, const struct tally *t)
{
	const uint32_t enough = x->m->publish_min * (x->cast == NULL ? 2 : 1);
	uint32_t few[LIMIT_CONTESTS];
	enum status st = rare_weights_count(few, t, x->roll, x->cast, enough);

	for (uint16_t c = 0; st == ST_OK && c < x->m->contests_len; c++) {
		if (few[c] == 0)
			continue;
		say(r, READY_NOTE, "contest \"%s\" adds up weights, and %u voters have one that fewer than "
		    "%u share: the totals may reveal how they voted", x->m->contests[c].id, few[c], enough);
		in_words(r, words_count(words_locale(),
		                     "\"%s\": the result may reveal how %u person voted, because few other "
		                     "voters have the same weight.",
		                     "\"%s\": the result may reveal how %u people voted, because few other "
		                     "voters have the same weight.", few[c]),
		         x->m->contests[c].title.in[0], few[c]);
		if (r->st == ST_OK)
			r->lines[r->count - 1].is_about_privacy = true;
	}
	return st;
}

/* Forms the groups that the tally would have with these ballots, and reports on them. */
static void say_contests(struct ready *r, const struct expected *x, uint64_t called_off)
{
	struct tally *t;
	enum status st = expected_tally_make(&t, x->m, x->by_style, called_off);

	for (size_t i = 0; st == ST_OK && i < t->groups_len; i++)
		if (t->groups[i].withheld)
			say_withheld(r, x, &t->groups[i]);
	for (uint16_t c = 0; st == ST_OK && c < x->m->contests_len; c++)
		say_joined(r, x, t, c);
	if (st == ST_OK)
		st = say_rare_weight(r, x, t);
	r->st = r->st != ST_OK ? r->st : st;
	tally_free(t);
}

/* Warns about contests with many points per option: if bribed voters give 1, 2, 4, ... points to an
 * unpopular option, its total shows who obeyed. */
static void say_points(struct ready *r, const struct manifest *m)
{
	for (uint16_t i = 0; i < m->contests_len; i++) {
		const struct manifest_contest *c = &m->contests[i];
		unsigned int told_apart = 1;

		while (told_apart < 32 && c->each_max >> told_apart != 0)
			told_apart++;
		if (c->each_max <= 10)
			continue;
		say(r, READY_NOTE, "contest \"%s\" has up to %u points: %u voters who are told how "
		    "many to give can be told apart in the sum", c->id, c->each_max, told_apart);
		in_words(r, "\"%s\" allows up to %u points. Somebody who tells %u voters how many points "
		         "to give could see from the result whether they obeyed.",
		         c->title.in[0], c->each_max, told_apart);
	}
}

/* With this many voters, even a preference held by 1 % is shared by ten, which hides each of
 * them. */
enum { COMPARED_ENOUGH = 1000 };

static void say_compared(struct ready *r, const struct manifest_contest *c, uint32_t voters)
{
	if (voters >= COMPARED_ENOUGH)
		return;
	say(r, READY_NOTE, "contest \"%s\" compares names for only %u voters: a vote buyer may see "
	    "from the result whether an unusual ranking was chosen", c->id, voters);
	in_words(r, "\"%s\" compares candidates in pairs, and the number of voters is only %u. A vote "
	         "buyer could demand an unusual ranking and might see from the result whether it was "
	         "chosen.",
	         c->title.in[0], voters);
}

/* Warns that in format 3 the ballots are split into mixing lists in roll order, which the registrar
 * controls (protocol.md C3). */
static void say_lists(struct ready *r, const struct manifest *m, const struct manifest_contest *c,
                      uint32_t voters)
{
	if (manifest_sorts_lists(m) || !manifest_is_mixed(c) || voters <= LIMIT_MIX_LIST)
		return;
	say(r, READY_NOTE, "contest \"%s\" is mixed in lists of at most %u ballots, and in format 3 "
	    "the registrar can choose who shares a list; format 4 prevents this", c->id,
	    LIMIT_MIX_LIST);
	in_words(r, "\"%s\" has so many voters that their votes are mixed in separate groups. The "
	         "registrar could have arranged these groups to learn how someone voted. An election "
	         "set up with the current version prevents this.", c->title.in[0]);
}

static void say_long_rankings(struct ready *r, const struct manifest_contest *c)
{
	say(r, READY_NOTE, "contest \"%s\" has over a billion possible rankings: a vote buyer can "
	    "demand one and look for it in the result", c->id);
	in_words(r, "\"%s\" has over a billion possible rankings. A vote buyer can demand one and look "
	         "for it in the result.", c->title.in[0]);
}

/* Warns about ranked contests in which a vote buyer could demand a rare ranking, and then look for
 * it in the result. */
static void say_ranking_risks(struct ready *r, const struct expected *x)
{
	for (uint16_t i = 0; i < x->m->contests_len; i++) {
		const struct manifest_contest *c = &x->m->contests[i];
		const uint32_t orders = manifest_is_mixed(c) ? c->rankings : c->ciphertexts_len;
		uint32_t voters = 0;

		for (uint16_t s = 0; s < x->m->styles_len; s++)
			voters += manifest_style_contest(x->m, s, i) != NULL ? x->by_style[s] : 0;
		say_lists(r, x->m, c, voters);
		if (manifest_is_compared(c))   /* Schulze or Borda */
			say_compared(r, c, voters);
		if (c->width > 1)
			say_long_rankings(r, c);
		if (!manifest_is_ranked(c) || manifest_is_compared(c) || c->width > 1 || orders <= voters)
			continue;
		say(r, READY_NOTE, "contest \"%s\" has %u possible rankings for %u voters: a vote buyer "
		    "can see from the result whether a rare one was chosen", c->id, orders, voters);
		in_words(r, "\"%s\" has %u possible rankings, but the number of voters is only %u. A vote "
		         "buyer could demand an unusual ranking and see from the result whether it was "
		         "chosen.", c->title.in[0],
		         orders, voters);
	}
}

/* Reports placeholder candidates without a name, who can be named only before the polls open. */
static void say_placeholders(struct ready *r, const struct election *e)
{
	const struct manifest *m = election_manifest(e);

	for (uint16_t i = 0; i < m->contests_len; i++) {
		unsigned int left = (unsigned int)m->contests[i].options_len - election_named(e, i);

		if (left == 0)
			continue;
		say(r, READY_NOTE, "contest \"%s\" has free places (%u), which can only be filled before "
		    "`open`", m->contests[i].id, left);
		in_words(r,
		         words_count(words_locale(),
		                     "\"%s\" has %u free place on the ballot. It can only be filled before "
		                     "the polls open.",
		                     "\"%s\" has %u free places on the ballot. They can only be filled "
		                     "before the polls open.", left), m->contests[i].title.in[0], left);
	}
}

/* Warns that in format 3 the tie-breaking order follows from the election key, so whoever names a
 * placeholder candidate already knows it (protocol.md C4). */
static void say_known_lot(struct ready *r, const struct manifest *m)
{
	for (uint16_t i = 0; i < m->contests_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		if (!manifest_is_stv(c) || manifest_decrypts_lot(m, c) || c->sure_len == c->options_len)
			continue;
		say(r, READY_NOTE, "contest \"%s\" has placeholder candidates, and in format 3 whoever "
		    "names them already knows which would win a tie", c->id);
		in_words(r, "\"%s\" has places for late candidates. Whoever fills them can already tell "
		         "which place would win a tie. Check that they were filled in a fair order.",
		         c->title.in[0]);
	}
}

/* --- late voters (protocol.md 7.21) ----------------------------------------------------------- */

static void say_vacant(struct ready *r, const struct election *e)
{
	const uint32_t places = manifest_vacant_count(election_manifest(e));
	const uint32_t missing = places - election_roll(e)->vacant;

	if (missing > 0) {
		say(r, READY_RED, "the polls cannot open: the roll lacks %u of the %u vacant places for "
		    "late voters", missing, places);
		in_words(r,
		         words_count(words_locale(),
		                     "The polls cannot open: the voter list is missing %u place for a late "
		                     "voter. The registrar must add it.",
		                     "The polls cannot open: the voter list is missing %u places for late "
		                     "voters. The registrar must add them.", missing), missing);
	} else if (places > 0) {
		say(r, READY_NOTE, "vacant places for late voters: %u; the officer and the registrar "
		    "together could vote with them", places);
		in_words(r,
		         words_count(words_locale(),
		                     "%u place is reserved for a late voter. Dishonest officials could "
		                     "cast that vote themselves.",
		                     "%u places are reserved for late voters. Dishonest officials could "
		                     "cast those votes themselves.",
		                     places),
		         places);
	}
}

static void say_late_voters(struct ready *r, const struct election *e)
{
	struct election_late_voters late;

	election_late_voters(e, &late);
	if (late.given == 0)
		return;
	say(r, READY_NOTE, "late voters: %u added, of whom %u voted; ask the registrar for their names",
	    late.given, late.voted);
	in_words(r,
	         words_count(words_locale(),
	                     "%u late voter was added (%u voted). The registrar must be able to "
	                     "say who.",
	                     "%u late voters were added, of whom %u voted. The registrar must be able "
	                     "to say who.",
	                     late.given),
	         late.given, late.voted);
}

/* --- trustees and kiosks --------------------------------------------------------------------- */

/* The trustees' names, separated by commas. */
static void list_names(char out[static TRUSTEE_LIST_TEXT], const struct manifest *m,
                       trustee_set set)
{
	out[0] = '\0';
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(set, i))
			bounded_append(out, TRUSTEE_LIST_TEXT, ", ", "%s", m->trustees[i - 1].name);
}

/* Warns that only t trustees (the decryption threshold) are left, so one of them can block the
 * tally without being identified. */
static void say_no_spare_trustee(struct ready *r, const struct manifest *m, trustee_set usable)
{
	char names[TRUSTEE_LIST_TEXT];

	list_names(names, m, usable);
	say(r, READY_RED, "there may be NO result: only the minimum of %u trustees is left; if one "
	    "refuses or loses a key, nothing can be counted; consider cancelling. Remaining: %s",
	    m->threshold, names);
	in_words(r, "There may be NO result: only the minimum number of trustees (%u) is left. If one "
	         "of them refuses or loses their key, the votes cannot be counted. It is safer to "
	         "start again. The remaining trustees are: %s.", m->threshold, names);
}

static void say_threshold(struct ready *r, const struct manifest *m, trustee_set usable)
{
	char names[TRUSTEE_LIST_TEXT];

	list_names(names, m, usable);
	say(r, READY_GOOD, "any %u of these %u trustees can decrypt the totals: %s", m->threshold,
	    trustee_count(usable), names);
	in_words(r, "Any %u of these %u trustees can count the votes: %s.",
	         m->threshold, trustee_count(usable),
	         names);
}

/* Reports the trustees in `silent`, who have not confirmed that their secret share is valid. */
static void say_unconfirmed(struct ready *r, const struct election *e, trustee_set silent)
{
	char names[TRUSTEE_LIST_TEXT];

	list_names(names, election_manifest(e), silent);
	if (election_awaits_lists(e)) {   /* they can still confirm or complain */
		say(r, READY_RED, "an invalid key share can only be replaced before `open`, and some "
		    "trustees have not checked theirs with tally-trustee ceremony: %s", names);
		in_words(r, "A faulty share of the key can only be replaced before the polls open. These "
		         "trustees have not checked their share yet: %s. Give them the USB drive first.",
		         names);
		without_drive(r,
		              WORDS("A faulty share of the key can only be replaced before the polls "
		                    "open. These trustees have not checked their share yet: %s. Wait for "
		                    "them."),
		              names);
	} else {
		say(r, READY_NOTE, "do not rely on these trustees, who did not confirm their key share in "
		    "time: %s", names);
		in_words(r, "Do not rely on these trustees for the count, because they did not confirm "
		         "their share of the key in time: %s.", names);
	}
}

/* Reports whether a trustee's spare (backup) key could decrypt.  Such a key has no record of what
 * the lost key decrypted, so it needs enough cosigning nodes (protocol.md 9.4). */
static void say_spare_keys(struct ready *r, const struct election *e)
{
	const unsigned int needed = decrypt_policy_cosigners(e);
	const unsigned int nodes = election_manifest(e)->trustees_len;

	if (needed > nodes) {
		say(r, READY_NOTE, "a spare key cannot decrypt: too many trustees were excluded");
		in_words(r, "Spare keys cannot be used for the count, because too many trustees were "
		         "excluded. Take good care of the laptops.");
	} else if (nodes > 1) {
		say(r, READY_NOTE, "a spare key can decrypt only if %u of the %u nodes cosign the end",
		    needed, nodes);
		in_words(r, "A spare key can be used for the count only if %u of the %u servers confirm "
		         "how voting ended.", needed, nodes);
	}
	if (needed > nodes || nodes > 1)
		mark_for_drive(r); /* `kalpis join` has a declaration instead */
}

static void say_trustees(struct ready *r, const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	const trustee_set confirmed = election_confirmed(e), left = election_left(e);
	const trustee_set usable = election_awaits_lists(e) ? left : confirmed;

	if (left != confirmed)
		say_unconfirmed(r, e, left & (trustee_set)~confirmed);
	if (m->threshold == m->trustees_len) {
		say(r, READY_NOTE, "decryption needs the keys of ALL %u trustees: if one key is lost, "
		    "there is no result", m->trustees_len);
		in_words(r, "ALL %u trustees are needed to count the votes. If one key is lost, there will "
		         "be no result.",
		         m->trustees_len);
	} else if (trustee_count(usable) <= m->threshold) {
		say_no_spare_trustee(r, m, usable);
	} else if (trustee_count(confirmed) < m->trustees_len) {
		say_threshold(r, m, confirmed);
	} else {
		say(r, READY_GOOD, "any %u of %u trustees can decrypt the totals",
		    m->threshold, m->trustees_len);
		in_words(r, "Any %u of the %u trustees can count the votes.",
		         m->threshold, m->trustees_len);
		mark_for_drive(r);
	}
	say(r, READY_NOTE, "ask each trustee to test their key and its backup: tally-trustee "
	    "check-key");
}

/* Whether any admitted device is not a gateway. */
static bool has_kiosk(const struct election *e)
{
	struct params_device device;

	for (unsigned int i = 0; i < LIMIT_KIOSKS; i++)
		if (election_device(e, i, &device) == ST_OK && !device.is_gateway)
			return true;
	return false;
}

static void say_admitted(struct ready *r, const struct election *e)
{
	struct params_device device;
	unsigned int count = 0, first = 0, last = 0;

	for (unsigned int i = 0; i < LIMIT_KIOSKS; i++) {
		if (election_device(e, i, &device) != ST_OK)
			continue;
		first = count == 0 ? i : first;
		last = i;
		count++;
	}
	if (count == 0) {
		say(r, READY_RED, "no kiosk is admitted: nobody can vote");
		in_words(r, "No voting machine has been set up, so nobody could vote.");
		return;
	}
	if (!has_kiosk(e)) {
		say(r, READY_GOOD, "%u gateway%s admitted", count, count == 1 ? " is" : "s are");
		in_words(r, "The voting website is registered.");
		return;
	}
	if (count == last - first + 1)
		say(r, READY_GOOD, "%u kiosk%s admitted, %u to %u", count,
		    count == 1 ? " is" : "s are", first, last);
	else
		say(r, READY_NOTE, "%u kiosks are admitted, between %u and %u, and some numbers are "
		    "missing", count, first, last);
	in_words(r,
	         words_count(words_locale(), "%u voting machine is approved.",
	                     "%u voting machines are approved.", count),
	         count);
}

/* Reports the ballots that `end` would lose (protocol.md 7.13). */
static void say_unsent(struct ready *r, const struct election *e)
{
	struct params_device device;
	unsigned int closed = 0;

	for (unsigned int i = 0; i < LIMIT_KIOSKS; i++) {
		uint32_t waiting = election_kiosk_waiting(e, i);

		if (election_device(e, i, &device) != ST_OK || device.is_late)
			continue;
		if (!election_has_closed(e, i)) {
			say(r, READY_RED, "kiosk %u has not closed: ballots that wait there will be LOST", i);
			in_words(r, device.is_gateway ?
			         WORDS("The voting website has not closed. Any votes that it has not sent yet "
			               "would be LOST.") :
			         WORDS("This voting machine has not closed. Any votes that it has not sent yet "
			               "would be LOST."));
			if (r->st == ST_OK)
				r->lines[r->count - 1].not_closed = r->lines[r->count - 1].kiosk = i;
		} else if (waiting > 0) {
			say(r, READY_RED, "kiosk %u has closed, but ballots that it lists are not on the "
			    "chain, and will be LOST: %u", i, waiting);
			in_words(r,
			         words_count(words_locale(),
			                     "This voting machine has closed, but %u of its votes has not "
			                     "arrived and would be LOST.",
			                     "This voting machine has closed, but %u of its votes have not "
			                     "arrived and would be LOST.", waiting), waiting);
			if (r->st == ST_OK)
				r->lines[r->count - 1].kiosk = i;
		} else {
			closed++;
		}
	}
	if (closed == 0)
		return;
	say(r, READY_GOOD, "%u kiosk%s closed, and owe%s nothing", closed,
	    closed == 1 ? " has" : "s have", closed == 1 ? "s" : "");
	in_words(r,
	         words_count(words_locale(),
	                     "%u voting machine has closed, and all its votes have arrived.",
	                     "%u voting machines have closed, and all their votes have arrived.",
	                     closed), closed);
}

/* --- ballot audits ---------------------------------------------------------------------------- */

/* The audits needed to confirm a lead of `points` percentage points.  Reversing such a lead takes
 * changes to points / 2 percent of the ballots. */
static unsigned long long tests_for(uint32_t ballots, unsigned int points)
{
	return odds_audits_needed(ballots, ((uint64_t)ballots * points + 199) / 200);
}

static void say_audits_wanted(struct ready *r, uint32_t voters)
{
	unsigned long long wide = tests_for(voters, 20), middle = tests_for(voters, 10);
	unsigned long long narrow = tests_for(voters, 5);

	if (narrow == 0) {
		say(r, READY_NOTE, "with so few voters, kiosk tests cannot rule out fraud in a close "
		    "result");
		in_words(r, "With so few voters, testing the voting machines cannot rule out fraud in a "
		         "close result.");
		return;
	}
	say(r, READY_NOTE, "kiosk tests needed, spread evenly: %llu for a lead of 20 points, %llu for "
	    "10, %llu for 5", wide, middle, narrow);
	in_words(r, "Test all voting machines equally often while the polls are open. To confirm a "
	         "lead of 20 percentage points you need %llu tests, for 10 points %llu, and for 5 "
	         "points %llu.", wide, middle, narrow);
}

/* Ballot audits reach the chain only after the close, so the checklist cannot count them. Gateways
 * cannot be audited. */
static void say_audit_reminder(struct ready *r, const struct election *e)
{
	if (!has_kiosk(e))
		return;
	say(r, READY_NOTE, "ask whether every kiosk was tested; a single one could hide fraud");
	in_words(r, "Before the polls close, ask the poll workers whether they have tested every "
	         "voting machine. A single untested machine could hide fraud.");
}

/* --- the checklist ---------------------------------------------------------------------------- */

/* Notes the time before which the step cannot take effect, if that is still to come. */
static void say_early(struct ready *r, const struct election *e, enum tx_type step)
{
	const struct manifest_day *d = &election_manifest(e)->day;
	char text[CLOCK_TEXT_BYTES];
	struct election_day day;
	uint64_t from;

	election_day(e, &day);
	from = step == TX_OPEN ? d->opens : step == TX_CLOSE ? day.closes : election_may_end(e);
	if (from <= election_time(e))
		return;
	clock_format_here(text, from);
	say(r, READY_NOTE, step == TX_OPEN && manifest_keeps_hours(election_manifest(e)) ?
	    "it can be signed now; nodes keep it until %s" : "nodes refuse it before %s", text);
	if (step == TX_OPEN)
		in_words(r, "The polls cannot open before %s. If that time is wrong, call the election "
		         "officer: the election must then be cancelled and started again.", text);
	else
		in_words(r, "It is too early: this step cannot take effect before %s.", text);
}

/* Reports the closing time, after which kiosks let no voter start. */
static void say_hours(struct ready *r, const struct election *e, uint64_t closes)
{
	char text[CLOCK_TEXT_BYTES];

	if (closes == 0)
		return;
	clock_format_here(text, closes);
	if (closes > election_time(e)) {
		say(r, READY_GOOD, "people can begin to vote until %s", text);
		in_words(r, "Voters can start voting until %s.", text);
	} else {
		say(r, READY_RED, "closing time was %s: NOBODY can vote until trustees set a later one",
		    text);
		in_words(r, "The closing time, %s, has passed. NOBODY can vote until the trustees set a "
		         "later time.", text);
	}
}

static void count_styles(struct expected *x, const struct roll *roll, const struct election *e)
{
	struct ballot_record found;
	struct roll_entry entry;

	x->m = roll->manifest;
	x->roll = roll;
	x->cast = e;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		if (x->cast == NULL ? !roll_is_vacant(roll, i) : election_find_voter(e, i, &found) == ST_OK)
			x->by_style[entry.style]++;
	}
}

static void say_roll(struct ready *r, const struct roll *roll, uint64_t called_off)
{
	struct expected x = { .by_style = { 0 } };

	count_styles(&x, roll, NULL);
	say_styles(r, &x);
	say_weights(r, roll);
	say_contests(r, &x, called_off);
	say_ranking_risks(r, &x);
}

/* Reports contests without ballots.  They have no tally group, so say_contests misses them. */
static void say_empty(struct ready *r, const struct expected *x, uint64_t called_off)
{
	const struct manifest *m = x->m;

	for (uint16_t c = 0; c < m->contests_len && m->publish_min > 1; c++) {
		uint32_t ballots = 0;

		for (uint16_t s = 0; s < m->styles_len; s++)
			ballots += manifest_style_contest(m, s, c) != NULL ? x->by_style[s] : 0;
		if (ballots > 0 || m->contests[c].publish_small || (called_off >> c & 1) != 0)
			continue;
		say(r, READY_NOTE, "contest \"%s\" has no ballots in this archive; with fewer than %u, no "
		    "result is published", m->contests[c].id, m->publish_min);
		in_words(r, "No votes for \"%s\" are known yet. With fewer than %u votes, its result can "
		         "NEVER be published.", m->contests[c].title.in[0], m->publish_min);
	}
}

/* Reports how many people have voted, and which results can be published. Before `close` it also
 * gives the time of the archive's last block, because more ballots may have arrived since then. */
static void say_cast(struct ready *r, const struct election *e, enum tx_type step,
                     uint64_t called_off)
{
	char then[CLOCK_TEXT_BYTES];
	const struct roll *roll = election_roll(e);
	struct expected x = { .by_style = { 0 } };
	uint32_t cast = 0;

	count_styles(&x, roll, e);
	for (uint16_t s = 0; s < x.m->styles_len; s++)
		cast += x.by_style[s];
	if (step == TX_CLOSE) {
		clock_format_here(then, election_time(e));
		say(r, READY_NOTE, "this list is as of %s, the last block of this archive; export a newer "
		    "one to see later ballots", then);
		in_words(r, "This list shows the election as of %s. If you use a USB drive, update it "
		         "at a server first to see later votes.", then);
		without_drive(r, WORDS("This list shows the election as of %s."), then);
	}
	say(r, READY_GOOD, "%u of %u voters have voted", cast, roll_voters(roll));
	if (step == TX_END)
		in_words(r, "In total, %u of %u voters have voted.", cast, roll_voters(roll));
	else
		in_words(r, "By then, %u of %u voters had voted.", cast, roll_voters(roll));
	say_empty(r, &x, called_off);
	say_contests(r, &x, called_off);
}

bool ready_has(enum tx_type step)
{
	return step == TX_OPEN || step == TX_CLOSE || step == TX_END;
}

enum status ready_make(struct ready *r, const struct election *e, enum tx_type step)
{
	const struct manifest *m = election_manifest(e);
	struct election_day day;

	*r = (struct ready){ .st = ST_OK };
	election_day(e, &day);
	/* A roll is not enough: the key ceremony may have restarted after it was submitted. */
	if (!ready_has(step) || election_roll(e) == NULL || election_phase(e) < PHASE_ENROL)
		return ST_PHASE;
	say_early(r, e, step);
	if (step == TX_OPEN) {
		say_hours(r, e, day.closes);
		say_roll(r, election_roll(e), day.called_off);
		say_points(r, m);
		say_placeholders(r, e);
		say_known_lot(r, m);
		say_vacant(r, e);
		if (has_kiosk(e) || !manifest_is_remote(m))
			say_audits_wanted(r, roll_voters(election_roll(e)));
		say_trustees(r, e);
		say_spare_keys(r, e);
	} else {
		say_cast(r, e, step, day.called_off);
		say_late_voters(r, e);
		if (step == TX_CLOSE)
			say_audit_reminder(r, e);
	}
	if (step == TX_END)
		say_unsent(r, e);
	else
		say_admitted(r, e);
	return r->st;
}

enum status ready_make_roll(struct ready *r, const struct roll *roll)
{
	*r = (struct ready){ .st = ST_OK };
	say_roll(r, roll, 0);
	return r->st;
}
