/*
 * manifest.c: looking things up in a manifest, and what is weak about it.
 *
 * Invariant: no function here changes a manifest.
 */
#include "common/define/manifest.h"

#include "common/ledger/certificate.h"
#include "common/ledger/transaction.h"

#include <string.h>

uint16_t manifest_find_unit(const struct manifest *m, const char *id)
{
	for (uint16_t i = 0; i < m->units_len; i++)
		if (strcmp(m->units[i].id, id) == 0)
			return i;
	return MANIFEST_NONE;
}

uint16_t manifest_find_style(const struct manifest *m, const char *id)
{
	for (uint16_t i = 0; i < m->styles_len; i++)
		if (strcmp(m->styles[i].id, id) == 0)
			return i;
	return MANIFEST_NONE;
}

uint16_t manifest_find_post(const struct manifest *m, const char *id)
{
	for (uint16_t i = 0; i < m->contests_len || i < m->posts_len; i++)
		if (strcmp(m->contests[i].id, id) == 0)
			return i;
	return MANIFEST_NONE;
}

uint16_t manifest_find_contest(const struct manifest *m, const char *id)
{
	const uint16_t index = manifest_find_post(m, id);

	return index < m->contests_len ? index : MANIFEST_NONE;
}

uint16_t manifest_find_person(const struct manifest_contest *c, const char *person)
{
	for (uint16_t i = 0; person != NULL && i < c->options_len; i++)
		if (c->options[i].person != NULL && strcmp(c->options[i].person, person) == 0)
			return i;
	return MANIFEST_NONE;
}

uint16_t manifest_find_option(const struct manifest_contest *c, const char *id)
{
	for (uint16_t i = 0; i < c->options_len; i++)
		if (strcmp(c->options[i].id, id) == 0)
			return i;
	return MANIFEST_NONE;
}

uint16_t manifest_find_language(const struct manifest *m, const char *language)
{
	for (uint16_t i = 0; i < m->languages_len; i++)
		if (strcmp(m->languages[i], language) == 0)
			return i;
	return MANIFEST_NONE;
}

uint16_t manifest_find_trustee(const struct manifest *m, const uint8_t key[static CARD_KEY_BYTES])
{
	for (uint16_t i = 0; i < m->trustees_len; i++)
		if (memcmp(m->trustees[i].sign_key, key, CARD_KEY_BYTES) == 0)
			return i;
	return MANIFEST_NONE;
}

uint16_t manifest_find_node(const struct manifest *m, const uint8_t key[static CARD_KEY_BYTES])
{
	for (uint16_t i = 0; i < m->trustees_len; i++)
		if (memcmp(m->trustees[i].node_key, key, CARD_KEY_BYTES) == 0)
			return i;
	return MANIFEST_NONE;
}

bool manifest_is_district(const struct manifest *m, uint16_t unit)
{
	for (uint16_t i = 0; i < m->styles_len; i++)
		if (m->styles[i].unit == unit)
			return true;
	return false;
}

const struct manifest_style_contest *manifest_style_contest(const struct manifest *m,
                                                            uint16_t style, uint16_t contest)
{
	const struct manifest_style *s = &m->styles[style];

	for (uint16_t i = 0; i < s->contests_len; i++)
		if (s->contests[i].contest == contest)
			return &s->contests[i];
	return NULL;
}

const struct manifest_option *manifest_slot_option(const struct manifest_contest *c, uint16_t slot)
{
	if (!c->blank)
		return &c->choices[slot];
	return slot == 0 ? NULL : &c->choices[slot - 1];
}

/* --- types of contests ---------------------------------------------------------------------- */

const char *manifest_type_name(enum contest_type type)
{
	switch (type) {
	case CONTEST_CHOOSE:
		return "choose";
	case CONTEST_SCORE:
		return "score";
	case CONTEST_RANKED:
		return "ranked";
	}
	return NULL;
}

enum status manifest_type_by_name(enum contest_type *out, const char *name)
{
	for (*out = CONTEST_CHOOSE; manifest_type_name(*out) != NULL; ++*out)
		if (strcmp(manifest_type_name(*out), name) == 0)
			return ST_OK;
	return ST_NOT_FOUND;
}

uint16_t manifest_named(const struct manifest_contest *c)
{
	uint16_t named = c->options_len;

	while (named > 0 && c->options[named - 1].is_spare)
		named--;
	return named;
}

bool manifest_has_points(const struct manifest_contest *c)
{
	switch (c->type) {
	case CONTEST_CHOOSE:
	case CONTEST_RANKED:
		return false;
	case CONTEST_SCORE:
		return true;
	}
	return false;
}

bool manifest_is_ranked(const struct manifest_contest *c)
{
	switch (c->type) {
	case CONTEST_CHOOSE:
	case CONTEST_SCORE:
		return false;
	case CONTEST_RANKED:
		return true;
	}
	return false;
}

bool manifest_is_compared(const struct manifest_contest *c)
{
	return c->rule != NULL && c->rule->encoding == ENCODING_PAIRS;
}

bool manifest_is_stv(const struct manifest_contest *c)
{
	return c->rule != NULL && c->rule->encoding == ENCODING_RANKINGS;
}

bool manifest_has_mixed(const struct manifest *m)
{
	for (uint16_t i = 0; i < m->contests_len; i++)
		if (manifest_is_mixed(&m->contests[i]))
			return true;
	return false;
}

unsigned int manifest_tx_format(const struct manifest *m)
{
	return (manifest_has_mixed(m) ? TX_FORMAT_MIXED : (unsigned int)m->format) |
	       (m->hall.is_set ? TX_FORMAT_HALL : 0);
}

uint16_t manifest_pair(const struct manifest_contest *c, uint16_t i, uint16_t j)
{
	return (uint16_t)(i * (c->options_len - 1) + j - (j > i));
}

void manifest_pair_of(const struct manifest_contest *c, uint16_t choice, uint16_t *i, uint16_t *j)
{
	*i = (uint16_t)(choice / (c->options_len - 1));
	*j = (uint16_t)(choice % (c->options_len - 1));
	*j = (uint16_t)(*j + (*j >= *i));
}

/* --- warnings ------------------------------------------------------------------------------ */

static bool has_unused_unit(const struct manifest *m)
{
	for (uint16_t u = 0; u < m->units_len; u++) {
		bool used = false;

		for (uint16_t s = 0; s < m->styles_len; s++)
			used |= m->styles[s].unit == u;
		for (uint16_t v = 0; v < m->units_len; v++)
			used |= m->units[v].parent == u;
		if (!used)
			return true;
	}
	return false;
}

enum { FEW_RANKS = 3 };   /* of them hardly an order is rare where many vote */

/* How often each order was cast is published: of few names, or of more than are usual? */
static bool has_orders(const struct manifest *m, bool is_long)
{
	for (uint16_t i = 0; i < m->contests_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		if (manifest_is_stv(c) && (manifest_is_mixed(c) && c->max > FEW_RANKS) == is_long)
			return true;
	}
	return false;
}

bool manifest_publishes_small(const struct manifest *m)
{
	for (uint16_t i = 0; i < m->contests_len; i++)
		if (m->contests[i].publish_small)
			return true;
	return false;
}

static bool applies(const struct manifest *m, enum manifest_warning w)
{
	switch (w) {
	case WARNING_NODE_FAULTS:
		return m->faults == 0;
	case WARNING_THRESHOLD_LOW:
		return m->trustees_len - m->threshold + 1 > m->threshold;
	case WARNING_THRESHOLD_HIGH:
		return m->threshold > m->quorum;
	case WARNING_THRESHOLD_ALL:
		return m->threshold == m->trustees_len && m->threshold <= m->quorum;
	case WARNING_PUBLISH_MIN:
		return m->publish_min <= 1 && !manifest_is_belenios(m);
	case WARNING_TOO_SMALL:
		return m->publish_min > 1 && manifest_publishes_small(m);
	case WARNING_PUBLISH_ALL:
		return manifest_is_belenios(m);
	case WARNING_BATCH_MIN:
		return true;   /* whatever batch_min is, a block is made once batch_wait_ms has passed */
	case WARNING_REHEARSAL:
		return m->rehearsal;
	case WARNING_UNIT_UNUSED:
		return has_unused_unit(m);
	case WARNING_ARCHIVE:
		return m->day.archive_readers != READERS_ANYBODY || m->day.archive_days > 0;
	case WARNING_FINISH:
		return manifest_has_finish(m) && m->day.finish_minutes == 0 && !m->rehearsal;
	case WARNING_ORDERS:
		return has_orders(m, false);
	case WARNING_PATTERNS:
		return has_orders(m, true);
	case WARNING_STV_FORMAT:
		return m->format < MANIFEST_FORMAT_4 && (has_orders(m, false) || has_orders(m, true));
	case WARNING_REMOTE:
		return manifest_is_remote(m);
	case WARNING_LATE_VOTERS:
		return manifest_vacant_count(m) > 0;
	case WARNING_COUNT:
		break;
	}
	return false;
}

size_t manifest_warnings(const struct manifest *m, enum manifest_warning out[static WARNING_COUNT])
{
	size_t len = 0;

	for (enum manifest_warning w = WARNING_NODE_FAULTS; w < WARNING_COUNT; w++)
		if (applies(m, w))
			out[len++] = w;
	return len;
}

const char *manifest_warning_text(enum manifest_warning w)
{
	switch (w) {
	case WARNING_NODE_FAULTS:
		return WORDS("With fewer than 4 trustees, the election stops if one node fails, and one "
		             "dishonest node can fork the record. Use 4 or more.");
	case WARNING_THRESHOLD_LOW:
		return WORDS("Fewer than half of the trustees are enough to decrypt. A higher threshold "
		             "keeps votes more secret.");
	case WARNING_THRESHOLD_HIGH:
		return WORDS("The threshold is so high that the result could be lost even while enough "
		             "nodes keep running. Lower it, or keep good backups of the keys.");
	case WARNING_THRESHOLD_ALL:
		return WORDS("All trustees are needed to decrypt, so if one key is lost there will be no "
		             "result. Lower the threshold, or keep good backups of the keys.");
	case WARNING_PUBLISH_MIN:
		return WORDS("publish_min is 1: the result of a unit with one ballot shows how that "
		             "person voted; 10 or more is better.");
	case WARNING_TOO_SMALL:
		return WORDS("too_small is \"publish\" in a contest, so publish_min does not protect it: "
		             "if only one person votes, the result reveals their vote.");
	case WARNING_PUBLISH_ALL:
		return WORDS("A Belenios election publishes every count: if only one person votes, the "
		             "result reveals their vote.");
	case WARNING_BATCH_MIN:
		return WORDS("Ballots are published as they arrive, so anybody watching a kiosk can "
		             "usually tell whose ballot is whose. The choices stay encrypted.");
	case WARNING_REHEARSAL:
		return WORDS("This is marked as a rehearsal and must not be used for a real election.");
	case WARNING_UNIT_UNUSED:
		return WORDS("A unit is not used by any ballot style or other unit. Remove it, or add the "
		             "missing style.");
	case WARNING_ARCHIVE:
		return WORDS("archive_readers and archive_days are promises to the voters that the "
		             "software does not enforce. Restrict access to the nodes' port for readers, "
		             "and delete the archives on time.");
	case WARNING_FINISH:
		return WORDS("finish_minutes is 0, so anybody still voting when the polls close cannot "
		             "finish. The usual value is 30.");
	case WARNING_ORDERS:
		return WORDS("The result shows how often each ranking was chosen, so a vote buyer can "
		             "demand an unusual one and look for it. The risk is lower with many voters "
		             "who each rank at most 3 names.");
	case WARNING_PATTERNS:
		return WORDS("Every ranking that is cast will be published, without the voter's name. Most "
		             "long rankings are unique, so a vote buyer can demand one and look for it. "
		             "The rule \"schulze\" publishes no rankings. A smaller \"ranks\" makes them "
		             "less distinctive, but can change who wins.");
	case WARNING_STV_FORMAT:
		return WORDS("This election uses STV in format 3, where a dishonest trustee can bias the "
		             "lot that breaks ties and, if votes are mixed, block the result. Set "
		             "\"format\" to 4 in the definition to prevent both.");
	case WARNING_REMOTE:
		return WORDS("Voters may vote from their own devices. Nothing stops somebody from watching "
		             "or pressuring them, and whoever runs a voting website could serve a page "
		             "that reads or changes votes.");
	case WARNING_LATE_VOTERS:
		return WORDS("Places are reserved for late voters. If the election officer and the "
		             "registrar cheated together, they could cast these votes unnoticed. Keep the "
		             "number small, and ask for the names of those who were added.");
	case WARNING_COUNT:
		break;
	}
	return WORDS("Unknown warning.");
}

enum status manifest_committee(struct committee *out, const struct manifest *m)
{
	uint8_t keys[LIMIT_TRUSTEES][32];
	enum status st;

	for (unsigned int i = 0; i < m->trustees_len; i++)
		memcpy(keys[i], m->trustees[i].node_key, sizeof(keys[i]));
	st = committee_init(out, m->trustees_len, m->election_id, m->suite,
	                    (const uint8_t (*)[32])keys);
	if (st == ST_OK)
		out->format = manifest_tx_format(m);
	return st;
}
