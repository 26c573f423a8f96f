/*
 * manifest_claims.c: loads what voters are told, and no verifier can check: who holds the election,
 * who learns who voted, and when the result is due (formats-files.md 2.16).
 */
#include "common/define/manifest_load.h"

enum status load_claims(struct manifest_box *box, const struct jnode *root)
{
	static const char *const readers[] = { "organisers", NULL };
	struct jnode announce = jnode_child(root, "announce_by");
	struct manifest_claims *c = &box->m.claims;
	const uint32_t closes = box->m.day.closes;
	unsigned int who;
	enum status st;

	c->has_voted_list = json_object_get(root->json, "voted_list") != NULL;
	if ((st = load_name(box, &c->organisation, root, "organisation")) != ST_OK ||
	    (st = load_name(box, &c->operator, root, "operator")) != ST_OK ||
	    (c->has_voted_list && (st = load_choice(&who, root, "voted_list", readers)) != ST_OK) ||
	    announce.json == NULL ||
	    (st = jnode_uint(&announce, &c->announce_by, 1, UINT32_MAX)) != ST_OK)
		return st;
	if (closes == 0 || c->announce_by <= closes ||
	    c->announce_by - closes > MANIFEST_ANNOUNCE_MINUTES)
		return jnode_refuse(&announce, ST_DEFINITION, "the result must be announced after the "
		                    "closing time, and within 30 days of it");
	return ST_OK;
}
