/*
 * note.c: the order that adds a note to the report. Each note is stored as a file, and becomes a
 * `report` that the officer's key signs (protocol.md 7.15), so it cannot change the count.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/define/names.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/officials.h"

#include <stdlib.h>
#include <string.h>

/* The officer has 16 reports, and restores need some. The category takes part of the text. */
enum { NOTES_MAX = 8, NOTE_BYTES = LIMIT_REPORT_TEXT - 12 };

enum status order_note_check(struct order_call *c, struct fault *fault)
{
	const char *name = json_text(c->keys, "name"), *text = json_text(c->keys, "text");
	char note[NOTE_BYTES + 2];

	(void)snprintf(note, sizeof(note), "%s: %s", name, text);
	if (!names_is_blank(name) && !names_is_blank(text) &&
	    text_check(note, strlen(note), NOTE_BYTES) == ST_OK)
		return ST_OK;
	return api_blame(c->api, "/text", fault_set(fault, ST_FORMAT, "give your name, and write the "
	                                            "note as one paragraph of at most 60 words"));
}

enum status order_note(struct order_call *c, struct fault *fault)
{
	const struct dir *work = &c->o->dir.work;
	unsigned int number = 1;
	/* Partners stop their nodes after the count. */
	enum status st = online_has_partners(c->o) ? order_check_stage(c, IN(VOTING), fault) : ST_OK;

	if (!facts_is(work, FACT_OPENED) || facts_is(work, FACT_ABANDONED))
		return fault_set(fault, ST_PHASE, "the election is already over");
	while (dir_has(work, FORMAT(NOTE_FILE, number)))
		number++;
	if (st == ST_OK && number > NOTES_MAX)
		st = fault_set(fault, ST_QUOTA, "a report can have at most %d notes", NOTES_MAX);
	if (st == ST_OK && (st = dir_mark(work, fault, STATE_NOTES_DUE)) == ST_OK)
		st = dir_put(work, fault, FORMAT(NOTE_FILE, number), "%s: %s", json_text(c->keys, "name"),
		             json_text(c->keys, "text"));
	return order_confirm(c, api_blame(c->api, "/text", st),
	                     WORDS("The note is being added to the report."));
}

static bool is_on_chain(const struct online *o, unsigned int number)
{
	const struct audit *chain = &o->conductor.chain;
	struct report_words words;
	bool is_found = false;
	uint8_t *bytes = NULL;
	size_t len;

	if (dir_read(&o->dir.work, FORMAT(NOTE_WORDS, number), &bytes, &len, REPORT_WORDS_MAX) ==
	        ST_OK && report_words_decode(&words, bytes, len) == ST_OK)
		for (size_t i = 0; i < chain->reports_len; i++)
			is_found = is_found || memcmp(chain->reports[i].tx, words.report, TX_ID_BYTES) == 0;
	free(bytes);
	return is_found;
}

/* A transaction whose number another report has taken is signed again in the next round. */
static enum status submit(struct online *o, unsigned int number, const char *note,
                          struct fault *fault)
{
	const struct report_wish request = { .category = "other", .text = note };
	const char *tx = FORMAT(NOTE_TX, number);
	enum status st = officials_report(&o->conductor, &request, tx, fault);

	if (st != ST_OK || (st = nodes_offer(&o->dir.work, tx, fault)) == ST_AGAIN)
		return st;
	if (conductor_refresh(&o->conductor, fault) != ST_OK)
		return fault->st;
	if (is_on_chain(o, number))
		return ST_OK;
	if (st == ST_DENIED)
		(void)dir_remove(&o->dir.work, tx);
	return fault_set(fault, ST_AGAIN, "the nodes do not answer");
}

/* Puts the stored notes on the chain, and has the result published again. */
enum status order_note_step(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	char note[NOTE_BYTES + 2];
	enum status st;

	if (!facts_is(work, FACT_NOTES_DUE) || o->conductor.chain.election == NULL ||
	    facts_is(work, FACT_RESTORED) || dir_has(work, HISTORIES_ANSWERED))
		return ST_OK;
	for (unsigned int n = 1; dir_get(work, note, sizeof(note), FORMAT(NOTE_FILE, n)); n++)
		if (!is_on_chain(o, n) && (st = submit(o, n, note, fault)) != ST_OK)
			return st;
	(void)dir_remove(work, STATE_RESULT_CURRENT);
	(void)dir_remove(work, STATE_NOTES_DUE);
	o->needs_backup = true;
	return ST_OK;
}
