/*
 * reissue.c: adds and removes members of an online election, and sends voting codes again. A code
 * that reached nobody is redirected; otherwise the voting card is replaced, unless the member has
 * voted.
 */
#include "tally-server/hosted/election/online/members/reissue.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/election/online/members/codes.h"
#include "tally-server/hosted/election/online/members/interventions.h"
#include "tally-server/hosted/election/online/members/places.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/state/envelopes.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/register/voters.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* --- who has voted ---------------------------------------------------------------------------- */

/* The sorted fingerprints of the cards that have a ballot.  The caller frees them. */
static uint64_t *list_used_cards(size_t *count, const struct election *e)
{
	const struct roll *roll = election_roll(e);
	uint64_t *prints = alloc_zero((size_t)roll->count + 1, sizeof(*prints));
	struct ballot_record ballot;

	*count = 0;
	if (prints == NULL)
		return NULL;
	for (uint32_t place = 0; place < roll->count; place++)
		if (election_find_voter(e, place, &ballot) == ST_OK)
			prints[(*count)++] = codes_print_at(roll, place);
	qsort(prints, *count, sizeof(*prints), numbers_compare);
	return prints;
}

static void mark_voters(struct reissue *r, const struct voters *issued, const uint64_t *used,
                        size_t used_count)
{
	const size_t count = r->delivery.members.count;
	char text[64];
	uint64_t print;

	for (size_t i = 0; i < issued->count; i++) {
		const size_t member = strtoul(issued->list[i].note, NULL, 10);

		if (member >= 1 && member <= count)
			r->has_voted[member - 1] = bsearch(&issued->list[i].print, used, used_count,
			                                   sizeof(*used), numbers_compare) != NULL;
	}
	for (size_t i = 0; i < count; i++)
		if (dir_get(&r->o->dir.work, text, sizeof(text), FORMAT(STATE_MEMBER_CARD, i + 1)) &&
		    credential_fingerprint_parse(&print, text) == ST_OK)
			r->has_voted[i] = bsearch(&print, used, used_count, sizeof(*used), numbers_compare) !=
			                  NULL;
}

static enum status find_voters(struct reissue *r, struct fault *fault)
{
	struct voters issued = { 0 };
	size_t used_count;
	uint64_t *used = list_used_cards(&used_count, r->chain.election);
	enum status st;

	if (used == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	st = voters_read_issued(&issued, r->chain.manifest,
	                        dir_path(&r->o->dir.work, LAYOUT_ISSUED).text, fault);
	if (st == ST_OK)
		mark_voters(r, &issued, used, used_count);
	voters_free(&issued);
	free(used);
	return st != ST_OK ? st :
	       envelopes_mark(&r->o->dir, r->has_voted, r->delivery.members.count, fault);
}

enum status reissue_begin(struct reissue *r, const struct online *o, struct fault *fault)
{
	struct election_day day;
	enum status st = ST_OK;

	*r = (struct reissue){ .o = o, .closes = answer_time(o, ANSWER_CLOSES) };
	if (facts_is(&o->dir.work, FACT_OPENED) &&
	    (st = online_verify(&r->chain, o, fault)) == ST_OK) {
		election_day(r->chain.election, &day);
		r->closes = election_members_close(&day);
	}
	return st == ST_OK ? reissue_refresh(r, fault) : st;
}

enum status reissue_borrow(struct reissue *r, const struct online *o, struct fault *fault)
{
	*r = (struct reissue){ .o = o, .chain = o->conductor.chain, .closes = online_closes(o),
	                       .is_borrowed = true };
	return reissue_refresh(r, fault);
}

enum status reissue_refresh(struct reissue *r, struct fault *fault)
{
	enum status st;

	delivery_free(&r->delivery);
	free(r->has_voted);
	r->has_voted = NULL;
	if ((st = delivery_read(&r->delivery, &r->o->dir, fault)) != ST_OK)
		return st;
	if ((r->has_voted = alloc_zero(r->delivery.members.count + 1, sizeof(bool))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (r->chain.election == NULL)
		return facts_is(&r->o->dir.work, FACT_OPENED) ?
		       fault_set(fault, ST_AGAIN, "the service is busy; try again in a minute") : ST_OK;
	r->left = changes_left(&r->delivery.changes, &r->o->dir, r->chain.election);
	return find_voters(r, fault);
}

void reissue_close(struct reissue *r)
{
	if (!r->is_borrowed)
		audit_free(&r->chain);
	delivery_free(&r->delivery);
	free(r->has_voted);
	r->has_voted = NULL;
}

/* --- checks and requests ---------------------------------------------------------------------- */

static enum status check_address(char out[static MAIL_ADDRESS_BYTES], const struct reissue *r,
                                 const char *typed, size_t own, struct fault *fault)
{
	const struct members *m = &r->delivery.members;

	if (!mail_address(out, typed))
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address", typed);
	if (r->may_share_address || (own < m->count && strcasecmp(m->at[own].address, out) == 0))
		return ST_OK;
	for (size_t i = 0; i < m->count; i++)
		if (strcasecmp(m->at[i].address, out) == 0 && r->delivery.state[i] != DELIVERY_REMOVED)
			return fault_set(fault, ST_DUPLICATE, "another member has the address %s", out);
	return ST_OK;
}

enum status reissue_check_identifier(char *out, const struct reissue *r, const char *typed,
                                     size_t own, struct fault *fault)
{
	const struct members *m = &r->delivery.members;
	struct identifier_rule rule;
	enum status st = sign_in_load_rule(&rule, &r->o->dir, fault);

	if (st == ST_OK && rule.provider == NULL && typed[0] != '\0')
		st = fault_set(fault, ST_FORMAT, "members do not sign in to this election");
	if (st == ST_OK && (st = sign_in_read_identifier(out, &rule, typed, fault)) == ST_NOT_FOUND)
		st = ST_FORMAT;
	for (size_t i = 0; st == ST_OK && out[0] != '\0' && i < m->count; i++)
		if (i != own &&
		    strcmp(identifier_key(&rule, m->at[i].identifier), identifier_key(&rule, out)) == 0 &&
		    r->delivery.state[i] != DELIVERY_REMOVED)
			st = fault_set(fault, ST_DUPLICATE, "another member has the identifier %s", out);
	identifier_rule_free(&rule);
	return st;
}

static enum reissue_way way_of(const struct reissue *r, size_t index)
{
	const struct election_dir *dir = &r->o->dir;

	if (facts_is(&dir->work, FACT_ENROLLED) && !changes_has_card(dir, index + 1))
		return REISSUE_FIRST_CARD;
	if (!facts_is(&dir->work, FACT_OPENED))
		return delivery_is_printed(dir, index + 1) ? REISSUE_NEW_CARD : REISSUE_AT_OPENING;
	return queue_code_is_unseen(dir, index + 1) ? REISSUE_UNSEEN : REISSUE_NEW_CARD;
}

bool reissue_is_removed(const struct reissue *r, size_t index)
{
	return delivery_ends(&r->delivery, index);
}

/* Checks that the member can be removed or get a new code. A removal that is still pending may be
 * requested again, to make it urgent. */
static enum status check_member(const struct reissue *r, size_t index, enum reissue_way way,
                                bool is_removal, struct fault *fault)
{
	char who[MEMBERS_DESCRIPTION_BYTES];

	(void)members_describe(who, &r->delivery.members.at[index]);
	if (is_removal ? r->delivery.state[index] == DELIVERY_REMOVED : reissue_is_removed(r, index))
		return fault_set(fault, ST_NOT_FOUND, "%s was removed from the list of voters", who);
	if (r->has_voted[index]) {
		(void)fault_set(fault, ST_VOTED, "the code of %s has already been used to vote", who);
		fault_why(fault, "A vote cannot be taken back, and a new code would allow a second one.");
		return ST_VOTED;
	}
	if (envelopes_check_change(&r->o->dir, index + 1, fault) != ST_OK)
		return fault->st;
	if (r->left > 0 || r->chain.election == NULL || way != REISSUE_NEW_CARD ||
	    changes_find(&r->delivery.changes, index + 1) != NULL)
		return ST_OK;
	return fault_set(fault, ST_QUOTA, "no more than %d codes can be replaced",
	                 (int)r->chain.manifest->day.card_changes[CARD_LOST - 1]);
}

/* A member has at most one open request, so a second command amends the first. */
static enum status request(struct reissue *r, struct reissue_outcome *out, struct change change,
                           struct fault *fault)
{
	const struct change *earlier = changes_find(&r->delivery.changes, change.member);

	change.asked = earlier != NULL ? earlier->asked : clock_unix_min();
	change.number = earlier != NULL ? earlier->number : 0;
	change.is_urgent = change.is_urgent || (earlier != NULL && earlier->is_urgent);
	change.is_hosted = r->o->hosted != NULL;
	r->left -= earlier == NULL && out->way == REISSUE_NEW_CARD;
	out->due = changes_due(&change, r->closes);
	return changes_save(&r->delivery.changes, &r->o->dir, &change, fault);
}

static enum status count_listed(const struct reissue *r, size_t removed, struct fault *fault)
{
	if (facts_is(&r->o->dir.work, FACT_ENROLLED))
		return ST_OK;
	return dir_put(&r->o->dir.work, fault, STATE_LISTED, "%zu",
	               r->delivery.members.count - removed);
}

/* --- changes ---------------------------------------------------------------------------------- */

/* Finds the member whose style and weight a new member gets (see reissue_add_member). */
static enum status find_model(size_t *model, const struct members *m, const char *like,
                              struct fault *fault)
{
	enum status st;

	*model = 0;
	if (like[0] != '\0' && (st = members_identify(model, m, like, fault)) != ST_OK)
		return st;
	for (size_t i = 0; i < m->count; i++) {
		const bool is_alike = strcmp(m->at[i].style, m->at[*model].style) == 0;

		if (!is_alike && like[0] == '\0')
			return fault_set(fault, ST_USAGE, "also name a member who has the same ballot");
		if (is_alike &&
		    strtoul(m->at[i].weight, NULL, 10) < strtoul(m->at[*model].weight, NULL, 10))
			*model = i;
	}
	return ST_OK;
}

static enum status check_name(const char *name, struct fault *fault)
{
	const enum status st = text_check(name, strlen(name), QUEUE_HOLDER_BYTES - 1);

	return st == ST_OK ? st : st == ST_LIMIT ? fault_set(fault, st, "the answer is too long") :
	       fault_set(fault, st, "the answer contains a control character");
}

static enum status check_label(const struct reissue *r, const char *label, struct fault *fault)
{
	const struct members *m = &r->delivery.members;

	for (size_t i = 0; label[0] != '\0' && i < m->count; i++)
		if (strcasecmp(m->at[i].label, label) == 0 && r->delivery.state[i] != DELIVERY_REMOVED)
			return fault_set(fault, ST_FORMAT, "another member has the number %s", label);
	return check_name(label, fault);
}

/* The request is saved before the member, so an interruption leaves nobody without a code. */
enum status reissue_add_member(struct reissue *r, struct reissue_outcome *out,
                               const struct member *who, const char *like, struct fault *fault)
{
	const char *address = who->address, *name = who->name;
	const char *label = who->label != NULL ? who->label : "";
	const struct dir *work = &r->o->dir.work;
	const uint64_t enrolled = dir_number(work, STATE_ENROLLED);
	struct members *m = &r->delivery.members;
	char clean[MAIL_ADDRESS_BYTES] = "";
	size_t model;
	enum status st;

	*out = (struct reissue_outcome){ .way = enrolled == 0 ? REISSUE_AT_OPENING :
	                                                        REISSUE_FIRST_CARD };
	if ((st = check_name(name, fault)) != ST_OK || (st = check_label(r, label, fault)) != ST_OK ||
	    (st = find_model(&model, m, like, fault)) != ST_OK ||
	    ((address[0] != '\0' || (name[0] == '\0' && !members_signs_in(who))) &&
	     (st = check_address(clean, r, address, SIZE_MAX, fault)) != ST_OK))
		return st;
	if (enrolled != 0 && m->count - enrolled >= dir_number(work, STATE_VACANT))
		return fault_set(fault, ST_QUOTA, "all places for late voters have been given out");
	m->at[m->count++] = (struct member){ .address = clean, .style = m->at[model].style,
	                                     .weight = m->at[model].weight, .label = label,
	                                     .name = name, .identifier = who->identifier,
	                                     .postal = who->postal };
	if (enrolled != 0)
		st = request(r, out, (struct change){ .member = m->count }, fault);
	if (st == ST_OK && (st = members_write(m, &r->o->dir, fault)) == ST_OK)
		st = count_listed(r, r->delivery.total[DELIVERY_REMOVED], fault);
	m->count--;   /* the address is local to this function */
	return st;
}

/* address is "" and identifier is NULL if they stay as they are. */
static enum status change_details(struct reissue *r, size_t index, const char *address,
                                  const char *identifier, struct fault *fault)
{
	struct member *who = &r->delivery.members.at[index];
	const struct member old = *who;
	const bool has_address = address[0] != '\0';
	enum status st = !has_address || strcasecmp(old.address, address) == 0 ? ST_OK :
	                 interventions_redirect(r->o, index + 1, &old, fault);

	who->address = has_address ? address : old.address;
	who->identifier = identifier != NULL ? identifier : old.identifier;
	if (st == ST_OK && (st = members_write(&r->delivery.members, &r->o->dir, fault)) == ST_OK &&
	    has_address)
		st = queue_readdress(&r->o->dir, index + 1, address, fault);
	*who = old;
	return st;
}

static enum status redirect(const struct reissue *r, size_t index, const char *to,
                            struct fault *fault)
{
	struct queue_code code;
	const enum status st = queue_code_get(&code, &r->o->dir, index + 1) ?
	                       queue_code_put(&r->o->dir, index + 1, to, &code, fault) : ST_OK;

	mem_wipe(&code, sizeof(code));
	return st;
}

enum status reissue_change(struct reissue *r, struct reissue_outcome *out, size_t index,
                           const char *address, const char *identifier, bool is_urgent,
                           struct fault *fault)
{
	const bool has_address = address[0] != '\0';
	char clean[MAIL_ADDRESS_BYTES] = "";
	enum status st;

	*out = (struct reissue_outcome){ .way = way_of(r, index) };
	if (out->way == REISSUE_UNSEEN && identifier != NULL && identifier[0] != '\0')
		out->way = REISSUE_NEW_CARD;
	if ((st = check_member(r, index, out->way, false, fault)) != ST_OK ||
	    (has_address && (st = check_address(clean, r, address, index, fault)) != ST_OK))
		return st;
	if (out->way == REISSUE_NEW_CARD && !r->is_borrowed &&   /* the service acts for the member */
	    (st = interventions_order_block(r->o, index + 1, fault)) != ST_OK)
		return st;
	if (out->way == REISSUE_NEW_CARD || out->way == REISSUE_FIRST_CARD) {
		if ((st = request(r, out, (struct change){ .member = index + 1, .is_urgent = is_urgent },
		                  fault)) != ST_OK)
			return st;
		queue_code_drop(&r->o->dir, index + 1);
	}
	if (out->way == REISSUE_NEW_CARD && identifier != NULL &&
	    strcmp(identifier, r->delivery.members.at[index].identifier) != 0 &&
	    (st = sign_in_withhold(&r->o->dir, index + 1, true, fault)) != ST_OK)
		return st;
	if ((has_address || identifier != NULL) &&
	    (st = change_details(r, index, clean, identifier, fault)) != ST_OK)
		return st;
	return out->way != REISSUE_UNSEEN ? ST_OK :
	       redirect(r, index, has_address ? clean : r->delivery.members.at[index].address, fault);
}

enum status reissue_remove(struct reissue *r, struct reissue_outcome *out, size_t index,
                           bool is_urgent, struct fault *fault)
{
	const struct election_dir *dir = &r->o->dir;
	enum status st = check_member(r, index, way_of(r, index), true, fault);

	*out = (struct reissue_outcome){ .way = way_of(r, index) };
	if (st == ST_OK && out->way == REISSUE_UNSEEN)
		st = interventions_remove(r->o, index + 1, &r->delivery.members.at[index], fault);
	if (st != ST_OK)
		return st;
	if (out->way == REISSUE_NEW_CARD)
		st = request(r, out, (struct change){ .member = index + 1, .is_urgent = is_urgent,
		                                      .is_removal = true }, fault);
	else if ((st = places_note_removal(dir, fault)) == ST_OK &&
	         (st = delivery_mark(dir, index + 1, DELIVERY_REMOVED, fault)) == ST_OK)
		st = count_listed(r, r->delivery.total[DELIVERY_REMOVED] + 1, fault);
	if (st != ST_OK || (st = sign_in_withhold(dir, index + 1, true, fault)) != ST_OK)
		return st;
	queue_code_drop(dir, index + 1);
	return queue_readdress(dir, index + 1, "", fault);
}

enum status reissue_rename(struct reissue *r, size_t index, const char *name, struct fault *fault)
{
	const struct election_dir *dir = &r->o->dir;
	struct member *who = &r->delivery.members.at[index];
	struct queue_code code;
	enum status st = name[0] == '\0' ? fault_set(fault, ST_FORMAT, "type the member's name") :
	                                   check_name(name, fault);

	if (st != ST_OK)
		return st;
	who->name = name;
	if ((st = members_write(&r->delivery.members, dir, fault)) == ST_OK &&
	    queue_code_is_unseen(dir, index + 1) && queue_code_get(&code, dir, index + 1)) {
		(void)snprintf(code.holder, sizeof(code.holder), "%s", name);
		st = queue_code_put(dir, index + 1, who->address, &code, fault);
	}
	mem_wipe(&code, sizeof(code));
	return st;
}
