/*
 * kept_codes.c: stores a file for each member, with the lines: address, code, fingerprint, name.
 */
#include "tally-server/hosted/election/online/mail/kept_codes.h"

#include "common/define/credential.h"
#include "crypto/mem.h"

#include <string.h>

enum { RECORD_BYTES = MAIL_ADDRESS_BYTES + sizeof(struct queue_code) };

void kept_codes_add(const struct online *o, const struct queue_entry *e)
{
	char record[RECORD_BYTES];
	struct queue_message m;
	struct fault fault;

	if (e->kind != QUEUE_CODE || dir_number(&o->dir.work, STATE_REMIND_DIRECT) == 0)
		return;
	if (queue_read(&m, &o->dir, e) &&
	    dir_make(&o->dir.work, &fault, STATE_REMINDER_CODES, FILE_PRIVATE) == ST_OK) {
		const char *name = FORMAT(STATE_REMINDER_CODES "/%zu", e->member);

		(void)snprintf(record, sizeof(record), "%s\n%s\n%s\n%s", m.to, m.code.card.code,
		               m.code.card.print, m.code.holder);
		if (dir_write(&o->dir.work, &fault, name, record, strlen(record), FILE_PRIVATE) != ST_OK)
			(void)dir_remove(&o->dir.work, name);
	}
	mem_wipe(record, sizeof(record));
	mem_wipe(&m, sizeof(m));
}

static bool is_on_roll(const struct roll *roll, const char *text)
{
	const struct manifest *m = roll->manifest;
	struct credential_code code;
	struct credential credential;
	size_t wrong_at;
	const bool is_valid = credential_code_parse(&code, &wrong_at, text, strlen(text)) == ST_OK &&
		credential_derive(&credential, m->suite, m->election_id, &code) == ST_OK &&
		roll_find(roll, credential.key_bytes) != ROLL_NONE;

	mem_wipe(&code, sizeof(code));
	credential_wipe(&credential);
	return is_valid;
}

static void take_line(char *out, size_t size, char **rest)
{
	const char *line = strsep(rest, "\n");

	(void)snprintf(out, size, "%s", line != NULL ? line : "");
}

bool kept_codes_find(struct queue_code *out, const struct online *o, size_t member, const char *to)
{
	char record[RECORD_BYTES], address[MAIL_ADDRESS_BYTES], *rest = record;

	if (!dir_get(&o->dir.work, record, sizeof(record), FORMAT(STATE_REMINDER_CODES "/%zu", member)))
		return false;
	take_line(address, sizeof(address), &rest);
	take_line(out->card.code, sizeof(out->card.code), &rest);
	take_line(out->card.print, sizeof(out->card.print), &rest);
	take_line(out->holder, sizeof(out->holder), &rest);
	mem_wipe(record, sizeof(record));
	return strcmp(address, to) == 0 &&
	       is_on_roll(election_roll(o->conductor.chain.election), out->card.code);
}
