/*
 * members.c: the orders that concern single members and their codes.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/election/api/api_files.h"
#include "tally-server/hosted/election/api/api_github.h"
#include "tally-server/hosted/election/online/members/letters.h"
#include "tally-server/officer/register/postal.h"

static enum status check_identifier(struct order_call *c, char out[static IDENTIFIER_BYTES],
                                    size_t own, struct fault *fault)
{
	const char *current = own == SIZE_MAX ? "" : c->members.delivery.members.at[own].identifier;
	const enum status st = api_github_resolve(c->api, current, fault);

	out[0] = '\0';
	return api_blame(c->api, "/identifier", st != ST_OK ? st :
		reissue_check_identifier(out, &c->members, json_text(c->keys, "identifier"), own, fault));
}

static enum status read_postal(char out[static POSTAL_BYTES], struct api *a, struct fault *fault)
{
	return postal_from_text(out, json_text(a->body, "postal")) ? ST_OK :
	       api_blame(a, "/postal", fault_set(fault, ST_FORMAT, "the answer is too long"));
}

static const char *link_sentence(const struct reissue_outcome *outcome, bool signs_in)
{
	const bool is_due = outcome->due <= clock_unix_min();

	if (outcome->way == REISSUE_UNSEEN)
		return WORDS("The link had not reached anybody, and is being sent again.");
	if (outcome->way == REISSUE_AT_OPENING)
		return signs_in ? WORDS("The member can sign in when voting opens.") :
		                  WORDS("The link will be sent when voting opens.");
	if (signs_in)
		return WORDS("The member can sign in as soon as the change is made.");
	if (outcome->way == REISSUE_FIRST_CARD)
		return is_due ? WORDS("The link is being sent.") :
		                WORDS("The link goes out with the next batch.");
	return is_due ? WORDS("A new link is being sent, and the old one stops working.") :
	       WORDS("A new link goes out with the next batch. Until then the old one still works.");
}

static enum status confirm_change(struct order_call *c, enum status st, const char *what)
{
	json_put(c->receipt, "due", api_time(60 * c->outcome.due));
	return st == ST_FORMAT || st == ST_DUPLICATE ? api_blame(c->api, "/address", st) :
	       st == ST_NOT_FOUND ? api_blame(c->api, "/member", st) : order_confirm(c, st, what);
}

/* `like` is the member whose district and weight the new one gets. The terminal gives a text. */
enum status order_add(struct order_call *c, struct fault *fault)
{
	char identifier[IDENTIFIER_BYTES], postal[POSTAL_BYTES], number[FORMAT_BYTES];
	const struct member who = { .address = json_text(c->keys, "address"), .postal = postal,
	                            .name = json_text(c->keys, "name"), .identifier = identifier,
	                            .label = json_text(c->keys, "label") };
	const char *like = json_text(c->keys, "like");
	struct reissue *r = &c->members;
	struct api *a = c->api;
	size_t index;
	enum status st = read_postal(postal, a, fault);

	if (st == ST_OK && json_is_integer(json_object_get(c->keys, "like")) &&
	    (st = order_find_member(c, &index, "like", fault)) == ST_OK)
		like = format_into(number, "#%zu", index + 1);
	if (st == ST_OK && c->role != BY_TERMINAL &&
	    r->delivery.members.count >= envelope_number(&a->request, "members_max"))
		st = api_refuse_members(a, fault);
	if (st != ST_OK || (st = check_identifier(c, identifier, SIZE_MAX, fault)) != ST_OK)
		return st;
	r->may_share_address = who.name[0] != '\0' && order_flag(c, "shares_address");
	st = reissue_add_member(r, &c->outcome, &who, like, fault);
	if (st == ST_QUOTA && c->role != BY_TERMINAL)
		fault_next(fault, "Their number was fixed at the start. If more members must vote, cancel "
		           "this election, and start a copy that allows more to be added.");
	/* Asking again for a code that is waiting for its batch makes that request urgent. */
	if (st == ST_OK && c->outcome.way == REISSUE_FIRST_CARD && order_flag(c, "now") &&
	    (reissue_refresh(r, fault) != ST_OK ||
	     reissue_change(r, &c->outcome, r->delivery.members.count - 1, "", NULL, true, fault) !=
	         ST_OK))
		return ST_INTERNAL;   /* not a refusal, because the member has been added */
	return st == ST_USAGE ? api_blame(a, "/like", st) : st == ST_LIMIT ? api_blame(a, "/name", st) :
	       confirm_change(c, st, link_sentence(&c->outcome, members_signs_in(&who)));
}

enum status order_resend(struct order_call *c, struct fault *fault)
{
	const bool is_given = json_object_get(c->keys, "identifier") != NULL;
	char identifier[IDENTIFIER_BYTES];
	enum status st = check_identifier(c, identifier, c->member, fault);
	const bool signs_in = is_given ? identifier[0] != '\0' :
	                                 members_signs_in(&c->members.delivery.members.at[c->member]);

	if (st != ST_OK)
		return st;
	st = reissue_change(&c->members, &c->outcome, c->member, json_text(c->keys, "address"),
	                    is_given ? identifier : NULL, order_flag(c, "now"), fault);
	return confirm_change(c, st, link_sentence(&c->outcome, signs_in));
}

enum status order_remove(struct order_call *c, struct fault *fault)
{
	const enum status st = reissue_remove(&c->members, &c->outcome, c->member, order_flag(c, "now"),
	                                      fault);

	return confirm_change(c, st,
		c->outcome.way != REISSUE_NEW_CARD ?
		WORDS("The member was removed before getting a code.") :
		c->outcome.due <= clock_unix_min() ? WORDS("The member's link stops working in a moment.") :
		WORDS("The link stops working with the next batch. A vote cast before then counts."));
}

enum status order_rename(struct order_call *c, struct fault *fault)
{
	const char *name = json_text(c->keys, "name");
	const enum status st = reissue_rename(&c->members, c->member, name, fault);

	return order_confirm(c, api_blame(c->api, "/name", st), WORDS("The name was corrected."));
}

enum status order_readdress(struct order_call *c, struct fault *fault)
{
	struct members *m = &c->members.delivery.members;
	char postal[POSTAL_BYTES];
	enum status st = read_postal(postal, c->api, fault);

	if (st != ST_OK)
		return st;
	m->at[c->member].postal = postal;
	st = members_write(m, &c->o->dir, fault);
	m->at[c->member].postal = "";
	return order_confirm(c, st, WORDS("The postal address was corrected."));
}

enum status order_letters(struct order_call *c, struct fault *fault)
{
	const bool wants_packs = order_flag(c, "packs");
	struct reissue *r = &c->members;
	struct letters l = { .pdf = NULL };
	size_t only = SIZE_MAX;
	enum status st = wants_packs && letters_count_early(c->o) > 0 ?
		online_verify(&r->chain, c->o, fault) : order_check_stage(c, IN(VOTING), fault);

	if (st == ST_OK && json_object_get(c->keys, "member") != NULL)
		st = order_find_member(c, &only, "member", fault);
	if (st == ST_OK && (st = letters_make(&l, r, only, wants_packs, fault)) == ST_NOT_FOUND)
		st = ST_PHASE;
	if (st == ST_OK && (st = api_files_keep_letters(c->api, l.pdf, l.len, fault)) == ST_OK)
		st = letters_confirm(&l, r, fault);
	letters_free(&l);
	return order_confirm(c, st, WORDS("Print the file, post the letters in sealed envelopes, and "
		"then delete the file. Whoever reads it can vote in these members' place."));
}
