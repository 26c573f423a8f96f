/*
 * pending.c: reads the waiting orders, and states the outcome of each pair.
 */
#include "tally-server/hosted/election/state/pending.h"

#include "common/base/clock.h"
#include "common/office/draft.h"

#include <stdlib.h>
#include <string.h>

/* A line of the amendments begins with the transaction type, or with STORED_KIND plus its kind. */
enum { STORED_KIND = 255, LINE_BYTES = LIMIT_REPORT_TEXT + 128 };
enum { NOTE_WAIT_MIN = 60 };   /* a note that the nodes do not take must not prevent the deletion */
enum { REQUEST = PENDING_EXTENSION | PENDING_CANCELLATION, CARD = PENDING_CODE | PENDING_REMOVAL };

/* A request never waits behind another, because voting might close first. */
static const struct pending_rule RULES[] = {
	{ PENDING_DELETION, PENDING_LOT | PENDING_NOTE, PENDING_REFUSED, ST_PHASE,
	  FAULT_TEXT("the election's data is already being deleted") },
	{ PENDING_LOT, PENDING_DELETION, PENDING_REFUSED, ST_AGAIN,
	  FAULT_TEXT("the settlement of a tie is still being recorded") },
	{ PENDING_NOTICE | PENDING_NOTE, PENDING_DELETION, PENDING_REFUSED, ST_AGAIN,
	  FAULT_TEXT("an earlier change is still being recorded; try again in a minute") },
	{ PENDING_REMOVAL, PENDING_CODE, PENDING_REFUSED, ST_NOT_FOUND,
	  FAULT_TEXT("this member was removed from the list of voters") },
	{ CARD, CARD, PENDING_REPLACES, ST_OK,
	  WORDS("This replaces the earlier request for this member.") },
	{ PENDING_CANCELLATION, REQUEST, PENDING_REPLACES, ST_OK,
	  WORDS("This replaces the earlier request to cancel the election, unless that already has "
	        "enough approvals.") },
	{ PENDING_EXTENSION, REQUEST, PENDING_REPLACES, ST_OK,
	  WORDS("This replaces the earlier request for more time, unless that already has enough "
	        "approvals.") },
	{ PENDING_REMINDER, PENDING_REMINDER, PENDING_REPLACES, ST_OK,
	  WORDS("This replaces the reminder that has not been sent yet.") },
	{ PENDING_NOTICE, REQUEST, PENDING_BOTH, ST_OK,
	  WORDS("This request goes first. Any withdrawal or correction that is still waiting must then "
	        "be approved again.") },
	{ REQUEST | PENDING_NOTICE, PENDING_NOTICE, PENDING_BOTH, ST_OK,
	  WORDS("An earlier request will be decided first.") },
};

const struct pending_rule *pending_conflict(unsigned int waiting, enum pending_kind second)
{
	for (size_t i = 0; i < sizeof(RULES) / sizeof(RULES[0]); i++)
		if ((RULES[i].first & waiting) != 0 && (RULES[i].second & second) != 0)
			return &RULES[i];
	return NULL;
}

/* A request is in STATE_REQUEST until the service makes it the proposal. */
static unsigned int read_request(const struct dir *work)
{
	char text[DIR_TEXT];
	enum tx_type type = TX_GENESIS;
	struct proposal p;
	uint8_t *bytes = NULL;
	size_t len;

	if (dir_get(work, text, sizeof(text), STATE_REQUEST))
		type = strncmp(text, "cancel", strlen("cancel")) == 0 ? TX_CANCEL : TX_EXTEND;
	else if (dir_read(work, LAYOUT_PROPOSAL, &bytes, &len, PROPOSAL_BYTES_MAX) == ST_OK &&
	         proposal_decode(&p, bytes, len) == ST_OK)
		type = (enum tx_type)p.tx[0];
	free(bytes);
	return type == TX_CANCEL ? PENDING_CANCELLATION : type == TX_EXTEND ? PENDING_EXTENSION : 0;
}

unsigned int pending_read(const struct election_dir *dir, size_t member)
{
	const struct dir *work = &dir->work;
	unsigned int kinds = read_request(work);
	const struct change *change;
	struct amendments list;
	struct changes changes;

	amendments_read(&list, dir);
	for (size_t i = 0; i < list.count; i++)
		kinds |= amendment_names_winner(&list.at[i]) ? PENDING_LOT : PENDING_NOTICE;
	if (changes_read(&changes, dir, NULL) == ST_OK &&
	    (change = changes_find(&changes, member)) != NULL)
		kinds |= change->is_removal ? PENDING_REMOVAL : PENDING_CODE;
	changes_free(&changes);
	if (dir_number(work, STATE_REMIND) > dir_number(work, STATE_REMINDED))
		kinds |= PENDING_REMINDER;
	if (dir_number(work, STATE_NOTES_DUE) + NOTE_WAIT_MIN > clock_unix_min())
		kinds |= PENDING_NOTE;
	return dir_has(work, STATE_DELETE_NOW) ? kinds | PENDING_DELETION : kinds;
}

void amendments_read(struct amendments *out, const struct election_dir *dir)
{
	char text[AMENDMENTS_MAX * LINE_BYTES], *rest = text, *line;

	(void)dir_get(&dir->work, text, sizeof(text), STATE_AMENDMENTS);
	for (out->count = 0; out->count < AMENDMENTS_MAX && (line = strsep(&rest, "\n")) != NULL &&
	                     rest != NULL; out->count++) {
		struct amendment *a = &out->at[out->count];
		const unsigned long type = strtoul(line, &line, 10);
		size_t len;

		a->kind = type > STORED_KIND && type <= STORED_KIND + AMENDMENT_RUN_OFF ?
		              (enum amendment_kind)(type - STORED_KIND) :
		              AMENDMENT_PLAIN;
		a->type = type == TX_DECISION || a->kind >= AMENDMENT_DECLINE ? TX_DECISION : TX_NOTICE;
		a->contest = (uint16_t)strtoul(line, &line, 10);
		a->option = (uint16_t)strtoul(line, &line, 10);
		a->asked = strtoull(line, &line, 10);
		len = line[0] == ':' ? strcspn(++line, " ") : 0;   /* a run-off's fingerprint */
		(void)snprintf(a->run_off, sizeof(a->run_off), "%.*s", (int)len, line);
		(void)snprintf(a->text, sizeof(a->text), "%s", line + len + (line[len] == ' '));
	}
}

enum status amendments_write(const struct amendments *list, const struct election_dir *dir,
                             struct fault *fault)
{
	struct draft d;
	enum status st;

	if (list->count == 0) {
		(void)dir_remove(&dir->work, STATE_AMENDMENTS);
		return ST_OK;
	}
	if ((st = draft_open(&d, fault)) != ST_OK)
		return st;
	for (const struct amendment *a = list->at; a < list->at + list->count; a++)
		(void)fprintf(d.f, "%d %u %u %llu%s%s %s\n",
		              a->kind != AMENDMENT_PLAIN ? STORED_KIND + (int)a->kind : (int)a->type,
		              a->contest, a->option, (unsigned long long)a->asked,
		              a->run_off[0] != '\0' ? ":" : "", a->run_off, a->text);
	return draft_save(&d, &dir->work, STATE_AMENDMENTS, FILE_PRIVATE, fault);
}

bool amendments_are_pending(const struct election_dir *dir)
{
	return dir_has(&dir->work, STATE_AMENDMENTS);
}
