/*
 * rehearsal.c: invents the members and questions of a rehearsal, and casts their ballots at the
 * kiosk.
 */
#include "tally-server/hosted/election/meeting/actions/rehearsal.h"

#include "common/base/file.h"
#include "common/define/credential.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"

#include <stdio.h>

enum { MADE_UP = 12, CODES_MAX = MEETING_MEMBERS * CREDENTIAL_CODE_TEXT, INPUT_MAX = 4096 };

void meeting_fill_rehearsal(struct meeting *h)
{
	static const char *const names[] = { "Lea Winter", "Paul Novak", "Amy Stone" };
	struct meeting_question *who = &h->question[0], *fee = &h->question[1];

	meeting_number_members(h, MADE_UP);
	(void)snprintf(h->title, MEETING_NAME, "%s", talk_word("Rehearsal"));
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		(void)snprintf(h->trustee[i], MEETING_NAME, "%s", names[i]);
	*who = (struct meeting_question){ .name = { "Nora Bell", "Ivan Costa" }, .names = 2, .seats = 1,
	                                  .needed = NEEDED_HALF };
	(void)snprintf(who->text, MEETING_TEXT, "%s", talk_word("Who shall chair the club?"));
	*fee = (struct meeting_question){ .seats = 1, .needed = NEEDED_TWO_THIRDS };
	(void)snprintf(fee->text, MEETING_TEXT, "%s", talk_word("Shall the fee stay as it is?"));
	meeting_make_motion(fee);
	h->questions = 2;
}

/* Writes the kiosk input of a made-up member: the voting code, then a choice for each question. */
static enum status write_input(const struct meeting *h, const char *code, unsigned int member)
{
	char lines[INPUT_MAX];
	size_t len = (size_t)snprintf(lines, sizeof(lines), "%.*s\n", CREDENTIAL_CODE_TEXT - 1, code);
	enum status st;

	for (unsigned int i = 0; i < h->questions && len < sizeof(lines) - 64; i++)
		if (h->question[i].state == MEETING_OPEN)
			len += (size_t)snprintf(lines + len, sizeof(lines) - len, "%u\nnext\n",
			                        member % 3 == 2 ? 2u : 1u);
	len += (size_t)snprintf(lines + len, sizeof(lines) - len, "lock\ncast\n");
	st = file_write(dir_path(&h->dir.work, MEETING_KIOSK_INPUT).text, lines, len, FILE_REPLACE,
	                FILE_PRIVATE);
	mem_wipe(lines, sizeof(lines));
	return st;
}

enum status meeting_cast_rehearsal_ballots(struct meeting *h, struct fault *fault)
{
	uint8_t *codes;
	size_t len;
	enum status st = dir_read(&h->dir.home, MEETING_CODES, &codes, &len, CODES_MAX);

	if (st != ST_OK)
		return fault_set(fault, st, "a made-up member could not vote");
	for (unsigned int i = 0; i < h->members && st == ST_OK; i++) {
		const char *code = (const char *)codes + (size_t)i * CREDENTIAL_CODE_TEXT;

		if ((st = write_input(h, code, i)) == ST_OK &&
		    program_show(&h->dir.work, MEETING_KIOSK_INPUT,
		                 ARGV("voter-client", "serve", "--config", MEETING_KIOSK_SETTINGS, "--once",
		                      "--plain")) != 0)
			st = ST_IO;
		chair_say(TALK_OK, "Member %u has voted.", i + 1);
	}
	(void)dir_remove(&h->dir.work, MEETING_KIOSK_INPUT);
	wipe_and_free(codes, len);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "a made-up member could not vote");
}
