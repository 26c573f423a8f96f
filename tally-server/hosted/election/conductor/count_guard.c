/*
 * count_guard.c: records which ballots are to be counted, and holds back a count that may be the
 * second.
 */
#include "tally-server/hosted/election/conductor/count_guard.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "common/office/office.h"
#include "common/text/hex.h"

#include <string.h>

#define ANSWER_LINE     "kalpis-restore %s %s"

enum { DIGEST_TEXT = 2 * 32 + 1 };

bool count_guard_has_other(const struct dir *record, const struct dir *work,
                           const uint8_t end_block[static 32])
{
	char fingerprint[DIGEST_TEXT], end[DIGEST_TEXT], recorded[DIGEST_TEXT];

	hex_encode(end, end_block, 32);
	return layout_fingerprint_hex(fingerprint, work, NULL) == ST_OK &&
	       dir_has(record, fingerprint) &&
	       (!dir_get(record, recorded, sizeof(recorded), fingerprint) ||
	        strcmp(recorded, end) != 0);
}

/* The chain is saved first, so that the recorded ballots can be counted even if the election's
 * folder is lost before the next backup. */
static enum status save(const struct dir *record, const struct dir *work,
                        const uint8_t end_block[static 32], struct fault *fault)
{
	char fingerprint[DIGEST_TEXT], end[DIGEST_TEXT];
	enum status st = layout_fingerprint_hex(fingerprint, work, fault);

	if (st != ST_OK || dir_has(record, fingerprint) ||
	    (st = dir_publish(record, fault, COUNT_GUARD_CHAIN, work, LAYOUT_ARCHIVE)) != ST_OK)
		return st;
	hex_encode(end, end_block, 32);
	return dir_put(record, fault, fingerprint, "%s", end);
}

enum status count_guard_record(bool *is_other, const struct dir *settings, const struct dir *work,
                               const struct election *e, struct fault *fault)
{
	const struct election_params *params;
	struct dir record;
	enum status st;

	*is_other = false;
	if (settings == NULL || election_end_height(e) == 0 || !dir_has(settings, COUNT_GUARD_LINK))
		return ST_OK;
	if ((st = dir_open(&record, dir_path(settings, COUNT_GUARD_LINK).text, fault)) != ST_OK)
		return st;
	params = election_params(e);
	*is_other = count_guard_has_other(&record, work, params->end_block);
	st = save(&record, work, params->end_block, fault);
	params_unref(params);
	return st;
}

enum status count_guard_refuse(struct fault *fault)
{
	(void)fault_set(fault, ST_PHASE, "the count of a different set of ballots has already begun");
	fault_why(fault, "The difference between two counts could reveal votes.");
	return ST_PHASE;
}

/* With partners, the other servers' nodes rule out a second count. */
bool count_guard_is_held(const struct dir *settings, const struct dir *work)
{
	return settings != NULL && dir_has(settings, COUNT_GUARD_HELD) &&
	       !dir_has(work, OFFER_FILE);
}

/* --- without a record ------------------------------------------------------------------------- */

static bool may_have_counted(const struct dir *work, bool has_end, uint64_t since_min)
{
	struct fault ignored;
	struct audit chain;
	const struct election *e =
		office_archive(&chain, dir_path(work, LAYOUT_ARCHIVE).text, NULL, &ignored) == ST_OK ?
		chain.election : NULL;
	const bool may = e != NULL && (election_end_height(e) != 0) == has_end &&
	                 election_finish_time(e) != 0 && election_finish_time(e) >= since_min &&
	                 election_finish_time(e) <= clock_unix_min();

	audit_free(&chain);
	return may;
}

/* Automatic trustees ask by themselves if their clock record is missing, or has a gap before its
 * `end`. */
static enum status ask(const struct dir *work, bool has_end, uint64_t since_min,
                       struct fault *fault)
{
	char id[AUTO_ID_TEXT];
	struct auto_clock last;
	enum status st = ST_OK;

	if (!may_have_counted(work, has_end, since_min))
		return ST_OK;
	if (!dir_has(work, layout_name(TRUSTEE_TOKEN, 0).text)) {
		if (auto_record_clock(&last, dir_path(work, LAYOUT_AUTOMATIC).text) &&
		    (has_end || clock_unix_min() <= last.now + AUTO_GAP_MINUTES))
			(void)dir_remove(work, LAYOUT_AUTOMATIC_CLOCK);
		return ST_OK;
	}
	format_random_hex(id, AUTO_ID_BYTES);
	/* "Not counted" may be out of date, but "counted" also answers the new question. */
	for (unsigned int i = 0; st == ST_OK && i < LIMIT_TRUSTEES; i++)
		if (count_guard_answer(work, i) == COUNT_GUARD_COUNTED)
			st = dir_put(work, fault, FORMAT(COUNT_GUARD_ANSWER, i), ANSWER_LINE, id, "counted");
	return st != ST_OK ? st : dir_put(work, fault, COUNT_GUARD_ASKED, "%s", id);
}

enum status count_guard_note_restore(const struct dir *work, struct fault *fault)
{
	return ask(work, false, 0, fault);
}

enum status count_guard_note_held_end(const struct dir *work, uint64_t since_min,
                                      struct fault *fault)
{
	return ask(work, true, since_min, fault);
}

static enum count_guard_answer parse_answer(const struct dir *work, const void *bytes, size_t len)
{
	char id[AUTO_ID_TEXT];

	if (!dir_get(work, id, sizeof(id), COUNT_GUARD_ASKED))
		return COUNT_GUARD_SILENT;
	for (enum count_guard_answer a = COUNT_GUARD_NOT_COUNTED; a <= COUNT_GUARD_COUNTED; a++) {
		const char *line = FORMAT(ANSWER_LINE, id,
		                          a == COUNT_GUARD_COUNTED ? "counted" : "not-counted");

		if (len == strlen(line) && memcmp(bytes, line, len) == 0)
			return a;
	}
	return COUNT_GUARD_SILENT;
}

enum count_guard_answer count_guard_answer(const struct dir *work, unsigned int trustee)
{
	char text[FORMAT_BYTES];

	(void)dir_get(work, text, sizeof(text), FORMAT(COUNT_GUARD_ANSWER, trustee));
	return parse_answer(work, text, strlen(text));
}

bool count_guard_is_answer(const struct dir *work, const uint8_t *bytes, size_t len)
{
	return parse_answer(work, bytes, len) != COUNT_GUARD_SILENT;
}

enum status count_guard_take_answer(const struct dir *work, unsigned int trustee,
                                    const uint8_t *bytes, size_t len, struct fault *fault)
{
	return dir_write(work, fault, FORMAT(COUNT_GUARD_ANSWER, trustee), bytes, len, FILE_PRIVATE);
}

const char *count_guard_awaited(char id[static FORMAT_BYTES], const struct dir *work)
{
	bool is_approved;

	if (!dir_get(work, id, AUTO_ID_TEXT, COUNT_GUARD_ASKED))
		return NULL;
	is_approved = auto_record_reply(dir_path(work, LAYOUT_AUTOMATIC).text, id) == AUTO_APPROVED;
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++) {
		const enum count_guard_answer answer = count_guard_answer(work, i);

		if (answer == COUNT_GUARD_COUNTED || (answer == COUNT_GUARD_SILENT && !is_approved &&
		                                      dir_has(work, layout_name(TRUSTEE_TOKEN, i).text)))
			return id;
	}
	return NULL;
}

void count_guard_put_json(json_t *to, const struct dir *work, unsigned int trustee)
{
	const char *id = count_guard_awaited(FORMAT_BUFFER, work);

	if (id != NULL && count_guard_answer(work, trustee) != COUNT_GUARD_NOT_COUNTED)
		json_put_text(to, "restore", id);
}
