/*
 * desk_view.c: says what to print next, and which card changes are on record (desk_view.h).
 */
#include "tally-server/join/screen/desk_view.h"

#include "common/desk/motion.h"
#include "common/desk/print_folder.h"
#include "common/desk/workflow.h"
#include "common/prompt/platform.h"
#include "common/words/words.h"
#include "tally-server/join/next.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CLOSING_LIST_BYTES = 1 << 26 };

/* A reserve card works only once its change is on record. */
static void add_card_changes(struct notices *to, const struct workspace *d)
{
	struct election_day day;

	election_day(d->audit.election, &day);
	if (motion_waits(d, TX_CARD_CHANGE)) {
		notices_add(to, TALK_WAIT, "The last change is not on record yet. Keep its reserve card.");
		return;
	}
	if (day.card_changes[CARD_LOST - 1] > 0)
		notices_add(to, TALK_OK,
		            "Replacements on record: %u. You can hand out their reserve cards.",
		            day.card_changes[CARD_LOST - 1]);
	if (day.card_changes[CARD_ADDED - 1] > 0)
		notices_add(to, TALK_OK,
		            "Late members on record: %u (the limit is %u). You can hand out their reserve "
		            "cards.",
		            day.card_changes[CARD_ADDED - 1], manifest_vacant_count(d->manifest));
}

static void add_for_registrar(struct notices *to, struct notices *advice, const struct role *r)
{
	const struct workspace *d = &r->now->workspace;

	if (turn_lacks_roll(d)) /* the dialogue that is due prints the cards */
		return;
	if (file_is_there(member_home_file(&r->member, PROGRAM_PERSON, "cards.pdf").text))
		notices_add(to, TALK_NEXT,
		            "The voting cards are still on this computer. To print and "
		            "delete them, type: more");
	if (d->params->phase == PHASE_OPEN)
		add_card_changes(to, d);
	else if (d->params->phase == PHASE_ENROL)
		notices_add(advice, TALK_PLAIN,
		            "Once the polls are open, the list of voters can no longer be corrected. To "
		            "correct it now, type: more");
}

static bool find_document(char folder[static LIMIT_PATH_BYTES], const struct workspace *d,
                          const char *name)
{
	char path[LIMIT_PATH_BYTES];

	return print_folder_find(folder, d->files.workflow_id) &&
	       file_join(path, sizeof(path), folder, name) == ST_OK && file_is_there(path);
}

/* An election that began with an earlier release has its documents only at the hidden path. */
static void add_document(struct notices *to, const struct role *r, const char *name,
                         const char *sentence)
{
	char folder[LIMIT_PATH_BYTES];

	platform_add_path(to, TALK_PLAIN, sentence,
	                  find_document(folder, &r->now->workspace, name) ?
	                      folder :
	                      member_path(&r->member, MEMBER_DOCUMENTS "/" PRINT_FOLDER).text);
}

static unsigned int count_cast(const uint8_t *list, size_t len)
{
	static const char ENDING[] = " CAST\n";
	unsigned int count = 0;

	for (size_t at = 0; at + strlen(ENDING) <= len; at++)
		count += memcmp(list + at, ENDING, strlen(ENDING)) == 0;
	return count;
}

/* Only the copy to post has a heading, because programs read the machine's own file. */
static bool put_closing_list(char path[static LIMIT_PATH_BYTES], const struct workspace *d,
                             const char *name, const uint8_t *list, size_t list_len)
{
	const unsigned int cast = count_cast(list, list_len);
	char *text = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&text, &len);
	bool is_written;

	if (f == NULL)
		return false;
	/* fclose reports errors */
	(void)fprintf(f, "%s\n", d->manifest->title.in[0]);
	(void)fprintf(f, talk_word("Closing list of the voting machine \"%s\""), d->me.name);
	(void)fputc('\n', f);
	(void)fprintf(f,
	              words_count(words_user_language(), "%u ballot was cast.", "%u ballots were cast.",
	                          cast),
	              cast);
	(void)fputs("\n\n", f);
	(void)fwrite(list, 1, list_len, f);
	is_written = fclose(f) == 0 && print_folder_put(path, d, name, text, len) == ST_OK;
	free(text);
	return is_written;
}

static void add_closing_list(struct notices *to, const struct role *r)
{
	const struct workspace *d = &r->now->workspace;
	const unsigned int vote = d->manifest->previous.number;
	char own[32], name[48], hidden[LIMIT_PATH_BYTES], folder[LIMIT_PATH_BYTES],
		copy[LIMIT_PATH_BYTES];
	uint8_t *bytes = NULL;
	size_t len;
	bool has_copy;

	(void)snprintf(own, sizeof(own), "closing-%u.txt", next_machine_number(r->now) - 1);
	/* An evening's votes share the visible folder. */
	if (vote == 0)
		(void)snprintf(name, sizeof(name), "%s", own);
	else
		(void)snprintf(name, sizeof(name), "vote-%u-%s", vote, own);
	if (!platform()->has_shell ||
	    file_join(hidden, sizeof(hidden), next_machine_receipts(r->now).text, own) != ST_OK ||
	    !file_is_there(hidden))
		return;
	has_copy = find_document(folder, d, name) ?
	               file_join(copy, sizeof(copy), folder, name) == ST_OK :
	               file_read(hidden, &bytes, &len, CLOSING_LIST_BYTES) == ST_OK &&
	                   put_closing_list(copy, d, name, bytes, len);
	free(bytes);
	platform_add_path(to, TALK_PLAIN,
	                  WORDS("Print this machine's closing list, and post it beside the poster:"),
	                  has_copy ? copy : hidden);
}

/* A further vote reuses the first vote's register, if Kalpis made one. */
static void add_register(struct notices *to, const struct workspace *d)
{
	char folder[LIMIT_PATH_BYTES];

	if (find_document(folder, d, "register.pdf"))
		platform_add_path(to, TALK_PLAIN,
		                  WORDS("The members sign again. Print register.pdf from this folder, and "
		                        "write in any late members of earlier votes:"),
		                  folder);
}

static void add_samples(struct notices *to, const struct role *r)
{
	const struct manifest *m = r->now->workspace.manifest;
	char name[LIMIT_ID_BYTES + 32];

	(void)snprintf(name, sizeof(name), "vote-%u-ballot-%s.pdf", m->previous.number,
	               m->styles[0].id);
	add_document(to, r, name, WORDS("Print this vote's own sample ballots from this folder:"));
}

static void add_minutes(struct notices *to, const struct role *r)
{
	const unsigned int vote = r->now->workspace.manifest->previous.number;
	char name[32] = "minutes.pdf", folder[LIMIT_PATH_BYTES], sentence[TALK_LINE];

	if (vote != 0)
		(void)snprintf(name, sizeof(name), "vote-%u-minutes.pdf", vote);
	/* At the hidden path, the file has no number. */
	(void)snprintf(sentence, sizeof(sentence), talk_word("Print %s from this folder:"),
	               find_document(folder, &r->now->workspace, name) ? name : "minutes.pdf");
	add_document(to, r, name, sentence);
}

void desk_view_add(struct notices *to, struct notices *advice, const struct role *r)
{
	const struct workspace *d = &r->now->workspace;

	if (!d->has_chain || workflow_is_abandoned(d))
		return;
	if (r->member.slot == SLOT_ORGANISER && d->params->phase == PHASE_ENROL &&
	    d->manifest->previous.number == 0)
		add_document(to, r, "poster.pdf",
		             WORDS("Print the poster and the sample ballots from this folder:"));
	else if (r->member.slot == SLOT_ORGANISER && d->params->phase == PHASE_ENROL)
		add_samples(to, r);
	if (r->member.slot == SLOT_ORGANISER && d->due.act == DUE_NOTHING)
		add_minutes(to, r);
	if (next_is_registrar(r->now) && d->params->phase == PHASE_ENROL &&
	    d->manifest->previous.number != 0)
		add_register(to, d);
	if (next_is_registrar(r->now))
		add_for_registrar(to, advice, r);
	if (next_is_admitted(r->now) && d->params->phase >= PHASE_ENDED)
		add_closing_list(to, r);
}
