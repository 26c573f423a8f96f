/*
 * resend_by_letter.c: replaces the code of a member whose invitation came back, and keeps the new
 * one for a letter. The member's address stays on the list, and is told of both steps.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "tally-server/officer/register/postal.h"

enum status order_resend_by_letter(struct order_call *c, struct fault *fault)
{
	struct reissue *r = &c->members;
	const size_t member = c->member + 1;
	const struct change *saved;
	struct change change;
	char postal[POSTAL_BYTES];
	enum status st;

	if (!dir_has(&c->o->dir.work, FORMAT(DELIVERY_BOUNCED, member)) ||
	    members_signs_in(&r->delivery.members.at[c->member]))
		return fault_set(fault, ST_PHASE, "no voting link sent to this member has bounced");
	if (!postal_from_text(postal, json_text(c->keys, "postal")))
		return api_blame(c->api, "/postal", fault_set(fault, ST_FORMAT, "the answer is too long"));
	if ((st = reissue_change(r, &c->outcome, c->member, "", NULL, order_flag(c, "now"), fault)) !=
	    ST_OK)
		return st == ST_NOT_FOUND ? api_blame(c->api, "/member", st) : st;
	if (reissue_refresh(r, fault) != ST_OK ||
	    (postal[0] != '\0' && order_readdress(c, fault) != ST_OK) ||
	    (saved = changes_find(&r->delivery.changes, member)) == NULL)
		return ST_INTERNAL;   /* not a refusal, because the new code has been requested */
	change = *saved;
	change.is_letter = true;
	json_put(c->receipt, "due", api_time(60 * c->outcome.due));
	return order_confirm(c, changes_save(&r->delivery.changes, &c->o->dir, &change, fault),
	                     WORDS("A new code is being made. This page will ask you to print its "
	                           "letter."));
}
