/*
 * officials.c: calls the officer's operations with the keys and files of an election's folder.
 */
#include "tally-server/hosted/election/conductor/officials.h"

#include "common/base/crash.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/officer/official.h"
#include "tally-server/officer/operations/define.h"
#include "tally-server/officer/operations/device.h"
#include "tally-server/officer/operations/enrol.h"
#include "tally-server/officer/operations/proposal.h"

#include <stdio.h>
#include <string.h>

enum { CARD_CHANGE_BYTES = 1024 };

/* The absolute path of a file in the working folder, until the end of the full expression. */
#define PATH_OF(c, name) (dir_path(&(c)->dir.work, (name)).text)
#define KEY_OF(c, name) \
	(&(const struct key_source){ PATH_OF(c, name), PATH_OF(c, LAYOUT_PASSPHRASE) })

/* Returns st. Tests can inject a crash here, just after a file was written. */
static enum status written(enum status st)
{
	crash_point("host-signed");
	return st;
}

/* --- before the chain ------------------------------------------------------------------------- */

const char *officials_officer_name(const char *name, const char *role)
{
	static char text[LIMIT_TEXT_BYTES + 2];

	(void)snprintf(text, sizeof(text), "%s (%s)", name, role);
	return name[0] != '\0' && text_check(text, strlen(text), LIMIT_TEXT_BYTES) == ST_OK ? text :
	                                                                                      role;
}

enum status officials_make_keys(const struct conductor *c, struct fault *fault)
{
	enum status st = ST_OK;

	if (!dir_has(&c->dir.work, LAYOUT_OFFICER_CARD))
		st = official_keygen(CARD_OFFICER, c->officer, KEY_OF(c, LAYOUT_OFFICER_KEY),
		                     PATH_OF(c, LAYOUT_OFFICER_CARD), fault);
	if (st == ST_OK && !dir_has(&c->dir.work, LAYOUT_REGISTRAR_CARD))
		st = official_keygen(CARD_REGISTRAR, c->registrar, KEY_OF(c, LAYOUT_REGISTRAR_KEY),
		                     PATH_OF(c, LAYOUT_REGISTRAR_CARD), fault);
	return written(st);
}

enum status officials_define(const struct conductor *c, struct fault *fault)
{
	struct manifest *m;
	enum status st = define_read(&m, PATH_OF(c, LAYOUT_DEFINITION), defaults_for_started, fault);

	if (st != ST_OK)
		return st;
	st = office_write(PATH_OF(c, LAYOUT_MANIFEST), m->bytes, m->len, fault);
	manifest_free(m);
	return written(st);
}

enum status officials_genesis(const struct conductor *c, struct fault *fault)
{
	struct path file[LIMIT_TRUSTEES];
	const char *signatures[LIMIT_TRUSTEES];
	struct manifest *m;
	enum status st = define_read_manifest(&m, PATH_OF(c, LAYOUT_MANIFEST), fault);

	for (unsigned int i = 0; i < c->trustees; i++) {
		file[i] = dir_path(&c->dir.work, layout_name(TRUSTEE_SIGNATURE, i).text);
		signatures[i] = file[i].text;
	}
	if (st == ST_OK)
		st = define_genesis(m, signatures, c->trustees, PATH_OF(c, LAYOUT_GENESIS), fault);
	manifest_free(m);
	return written(st);
}

/* --- cards and devices ------------------------------------------------------------------------ */

static enum status make_cards(const struct conductor *c, const struct enrol_request *r,
                              const struct voters *voters, struct fault *fault)
{
	struct keyfile *k;
	enum status st = office_key(&k, PATH_OF(c, LAYOUT_REGISTRAR_KEY), KEYFILE_REGISTRAR,
	                            PATH_OF(c, LAYOUT_PASSPHRASE), fault);

	if (st != ST_OK)
		return st;
	st = enrol_make(NULL, c->chain.election, r, voters, k, fault);
	office_forget(k);
	return written(st);
}

static enum status make_roll(const struct conductor *c, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	const struct path list = dir_path(work, LAYOUT_VOTERS), codes = dir_path(work, LAYOUT_CODES);
	const struct path out = dir_path(work, LAYOUT_ROLL);
	const struct enrol_request r = {
		.out = out.text, .list_name = list.text,
		.codes = file_is_there(codes.text) ? codes.text : NULL, .is_one_file = !c->is_meeting,
	};
	const struct voters_config request = { .sheet = NULL };
	struct voters voters = { 0 };
	enum status st = voters_read(&voters, c->chain.manifest, list.text, &request, fault);

	if (st == ST_OK && (st = voters_check_notes(&voters, list.text, &request, fault)) == ST_OK)
		st = make_cards(c, &r, &voters, fault);
	voters_free(&voters);
	return st;
}

enum status officials_enrol(const struct conductor *c, struct fault *fault)
{
	enum status st = dir_has(&c->dir.work, LAYOUT_ROLL) ? ST_OK : make_roll(c, fault);

	for (unsigned int i = 0; st == ST_OK; i++) {
		const char *chunk = FORMAT(LAYOUT_ROLL "/roll-%04u.tx", i);

		if (!dir_has(&c->dir.work, chunk))
			break;
		st = nodes_submit(&c->dir.work, chunk, fault);
	}
	return st;
}

enum status officials_reserve(const struct conductor *c, unsigned int count, const char *codes,
                              const char *out, struct fault *fault)
{
	const struct path folder = dir_path(&c->dir.work, out);
	const struct path given = dir_path(&c->dir.work, codes == NULL ? "." : codes);
	const struct enrol_request r = {
		.out = folder.text, .reserves = count, .codes = codes == NULL ? NULL : given.text,
	};

	return make_cards(c, &r, &(const struct voters){ .count = 0 }, fault);
}

enum status officials_draft_admission(const struct conductor *c, bool *is_needed, uint16_t number,
                                      const char *keys, const char *label, const char *tx,
                                      struct fault *fault)
{
	struct params_device known;

	*is_needed = election_device(c->chain.election, number, &known) != ST_OK;
	if (!*is_needed || dir_has(&c->dir.work, tx))
		return ST_OK;
	return written(device_admit(c->chain.election, number, PATH_OF(c, keys), label,
	                            KEY_OF(c, LAYOUT_OFFICER_KEY), PATH_OF(c, tx), fault));
}

enum status officials_admit(const struct conductor *c, uint16_t number, const char *keys,
                            const char *label, const char *tx, struct fault *fault)
{
	bool is_needed;
	const enum status st = officials_draft_admission(c, &is_needed, number, keys, label, tx, fault);

	return st == ST_OK && is_needed ? nodes_submit(&c->dir.work, tx, fault) : st;
}

/* --- signatures ------------------------------------------------------------------------------- */

static enum status open_official(struct official *o, const struct conductor *c, bool is_registrar,
                                 struct fault *fault)
{
	return official_open(o, c->chain.manifest,
	                     KEY_OF(c, is_registrar ? LAYOUT_REGISTRAR_KEY : LAYOUT_OFFICER_KEY),
	                     is_registrar, fault);
}

static enum status sign_as(const struct conductor *c, bool is_registrar, struct proposal *p,
                           struct fault *fault)
{
	const struct election_params *params = election_params(c->chain.election);
	struct official o;
	const enum status st = open_official(&o, c, is_registrar, fault);

	if (st == ST_OK)
		official_sign(&o, params, p);
	official_forget(&o);
	params_unref(params);
	return st;
}

enum status officials_sign(const struct conductor *c, struct proposal *p, struct fault *fault)
{
	const struct act_needs needs = act_needs(c->chain.manifest, (enum tx_type)p->tx[0]);
	const enum status st = needs.registrar ? sign_as(c, true, p, fault) : ST_OK;

	return st == ST_OK && needs.officer ? sign_as(c, false, p, fault) : st;
}

enum status officials_finish(const struct conductor *c, struct proposal *p, const char *tx,
                             struct fault *fault)
{
	const enum status st = officials_sign(c, p, fault);

	if (st != ST_OK)
		return st;
	return written(proposal_finish(c->chain.election, p, tx,
	                               &(const struct approvals){ .count = 0 }, PATH_OF(c, tx), fault));
}

enum status officials_change_card(const struct conductor *c, struct card_change change,
                                  const char *tx, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	const struct path archive = dir_path(work, LAYOUT_ARCHIVE);
	const struct path reserve = dir_path(work, change.reserve);
	const struct path issued = dir_path(work, change.issued == NULL ? "." : change.issued);
	uint8_t body[CARD_CHANGE_BYTES];
	struct proposal p = { .by_len = 0 };
	enum status st;

	change.archive = archive.text;
	change.reserve = reserve.text;
	change.issued = change.issued == NULL ? NULL : issued.text;
	st = card_change_draft(&p, body, sizeof(body), c->chain.election, &change, fault);
	return st == ST_OK ? officials_finish(c, &p, tx, fault) : st;
}

/* report_wish: a report's requested contents. */
enum status officials_report(struct conductor *c, const struct report_wish *request, const char *tx,
                             struct fault *fault)
{
	const struct report_party by = { .role = PARTY_OFFICER };
	struct report_made made = { .wire = NULL };
	struct official o;
	enum status st;

	if (dir_has(&c->dir.work, tx))
		return ST_OK;
	(void)dir_remove(&c->dir.work, FORMAT(STATE_REPORT, tx));   /* left by a crash or a refusal */
	st = open_official(&o, c, false, fault);
	if (st == ST_OK && (st = report_draft(&made, &by, request, &c->chain, fault)) == ST_OK)
		st = report_finish(&made, &o.secret, &c->chain, PATH_OF(c, tx), fault);
	official_forget(&o);
	report_free(&made);
	return written(st);
}
