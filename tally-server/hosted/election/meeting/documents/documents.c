/*
 * documents.c: writes the sign-in sheet, the minutes, and the take-home folder with each counted
 * round's archive, result page and result sheet. At a terminal they go into a folder named after
 * the meeting, normally in the directory where the command was typed. On a server they stay in the
 * meeting's own folder.
 */
#include "tally-server/hosted/election/meeting/documents/documents.h"

#include "common/audit/stated.h"
#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/minutes.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/officer/papers/papers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TEXT_MINUTES "txt"   /* the extension of the minutes as plain text */
#define FINGERPRINTS "fingerprints.txt"
enum { TRIES = 60, COPY_BYTES = 1 << 30, DATE_CHARS = 10 };

/* Creates a folder such as "Spring meeting 2026-03-14", with a number appended if the name is
 * taken. */
static enum status make_folder(char out[static LIMIT_PATH_BYTES], const char *in, const char *title)
{
	char name[MEETING_NAME + 32];
	enum status st = ST_EXISTS;

	for (unsigned int i = 1; i <= TRIES && st == ST_EXISTS; i++) {
		(void)snprintf(name, sizeof(name), i == 1 ? "%s" : "%s (%u)", title, i);
		for (char *at = name; (at = strpbrk(at, "/\\:*?\"<>|")) != NULL;)
			*at = '-';
		if ((st = file_join(out, LIMIT_PATH_BYTES, in, name)) == ST_OK)
			st = file_make_folder(out, FILE_PUBLIC);
	}
	return st;
}

static const char *today(char out[static FORMAT_BYTES])
{
	char now[CLOCK_TEXT_BYTES];

	clock_format_here(now, clock_unix_min());
	return format_into(out, "%.*s", DATE_CHARS, now);
}

/* Creates h->documents, unless it still exists. */
static enum status find_folder(struct meeting *h, struct fault *fault)
{
	char title[MEETING_NAME + 16];
	enum status st;

	if (h->documents.path[0] != '\0' && file_is_folder(h->documents.path))
		return ST_OK;
	(void)snprintf(title, sizeof(title), "%s %s", h->title, today(FORMAT_BUFFER));
	/* The start folder may be read-only. */
	if (make_folder(h->documents.path, h->start_folder.path, title) != ST_OK &&
	    (st = make_folder(h->documents.path, h->folder.path, title)) != ST_OK)
		return fault_set(fault, st, "the folder %s cannot be made", h->documents.path);
	return meeting_save(h, fault);
}

enum status meeting_subfolder(struct meeting *h, char out[static LIMIT_PATH_BYTES],
                              const char *name, struct fault *fault)
{
	enum status st = find_folder(h, fault);

	if (st != ST_OK)
		return st;
	st = make_folder(out, h->documents.path, name);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the folder %s cannot be made", out);
}

enum status meeting_write_document(struct meeting *h, char out[static LIMIT_PATH_BYTES],
                                   const char *name, const uint8_t *bytes, size_t len,
                                   struct fault *fault)
{
	enum status st = find_folder(h, fault);

	if (st != ST_OK)
		return st;
	if ((st = file_join(out, LIMIT_PATH_BYTES, h->documents.path, name)) == ST_OK)
		st = file_write(out, bytes, len, FILE_REPLACE, FILE_PRIVATE);
	return st == ST_OK ? ST_OK :
	                     fault_set(fault, st, "the folder %s cannot be written", h->documents.path);
}

static const char *printable(char *out, size_t size, const char *text)
{
	(void)snprintf(out, size, "%s", text);
	meeting_make_printable(out);
	return out;
}

enum status meeting_print_sign_in(struct meeting *h, struct fault *fault)
{
	struct print_person *people = alloc_zero(h->members, sizeof(*people));
	char (*names)[MEETING_LABEL] = alloc_zero((size_t)2 * h->members, sizeof(*names));
	char title[MEETING_NAME];
	struct print_meeting e = { .title = printable(title, sizeof(title), h->title), .people = people,
	                           .tag = words_user_language(), .people_len = h->members };
	char path[LIMIT_PATH_BYTES];
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	if (people == NULL || names == NULL) {
		free(people);
		free(names);
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	}
	for (size_t i = 0; i < h->members; i++) {
		people[i].name = printable(names[2 * i], MEETING_LABEL, h->member[i].label);
		people[i].also = printable(names[2 * i + 1], MEETING_LABEL, h->member[i].holder);
	}
	if ((st = print_sign_in(&bytes, &len, &e, PDF_A4, fault)) == ST_OK)
		st = meeting_write_document(h, path, MEETING_SIGN_IN, bytes, len, fault);
	free(bytes);
	free(names);
	free(people);
	return st;
}

static enum status copy_archive(const struct dir *folder, const char *name, const struct dir *work)
{
	uint8_t *bytes;
	size_t len;
	enum status st = dir_read(work, LAYOUT_ARCHIVE, &bytes, &len, COPY_BYTES);

	if (st == ST_OK)
		st = file_write(dir_path(folder, name).text, bytes, len, FILE_SAME, FILE_PUBLIC);
	free(bytes);
	return st;
}

/* Returns the folder of a round's result page, relative to the take-home folder. The server does
 * not serve nested folders, so on a server it is a sibling of the take-home folder. */
static const char *page_folder(char out[static FORMAT_BYTES], const struct meeting *h,
                               unsigned int round)
{
	return format_into(out, h->is_hosted ? "../result-%u" : "vote-%u", round);
}

/* Writes the value of --stated for a round: its losses, and the contests that choose things. */
static void list_stated(char out[static STATED_TEXT], const struct meeting *h, unsigned int round)
{
	struct stated s = { .count[STATED_RESTORES] = meeting_may_lack_ballots(h, round) };
	unsigned int contest = 0;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->round == round && q->state == MEETING_DONE && contest < LIMIT_CONTESTS)
			s.things |= (uint64_t)q->has_things << contest++;
	(void)stated_format(out, &s);
}

/* Copies one round's archive, makes its page and result sheet, and sets `print` to its fingerprint.
 * The archive has everything, so a missing page or sheet is not an error. */
static enum status publish(const struct meeting *h, const struct dir *folder, unsigned int round,
                           uint8_t print[static 32], struct fault *fault)
{
	const struct path page = dir_path(folder, page_folder(FORMAT_BUFFER, h, round));
	const struct path sheet = dir_path(folder, FORMAT(MEETING_VOTE_SHEET, round));
	char text[65], stated[STATED_TEXT];
	struct election_dir dir;
	enum status st;

	meeting_locate(&dir, h, round);
	if ((st = layout_fingerprint(print, &dir.work, fault)) != ST_OK)
		return st;
	hex_encode(text, print, 32);
	list_stated(stated, h, round);
	(void)program_show(&dir.work, "/dev/null",
	                   ARGV("voter-observer", "publish", "--meeting", "--fingerprint", text,
	                        "--stated", stated, LAYOUT_ARCHIVE, page.text));
	if (program_show(&dir.work, "/dev/null",
	                 ARGV("voter-observer", "sheet", "--meeting", "--fingerprint", text, "--out",
	                      sheet.text, "--stated", stated, LAYOUT_ARCHIVE)) != 0)
		chair_say(TALK_WAIT, "The result sheet of secret ballot %u could not be made.", round);
	st = copy_archive(folder, FORMAT(MEETING_VOTE_ARCHIVE, round), &dir.work);
	return st == ST_OK ? ST_OK : dir_refuse(&dir.home, fault, st, folder->path);
}

static const char *minutes_name(char out[static FORMAT_BYTES], unsigned int number,
                                const char *extension)
{
	return number == 1 ? format_into(out, "minutes.%s", extension) :
	       format_into(out, "minutes-%u.%s", number, extension);
}

/* The minutes name members, so they stay outside the take-home folder.  Earlier minutes may have
 * been edited, and are kept.  The text file is enough, so a failure of the PDF is only reported. */
static enum status write_minutes(struct meeting *h, struct fault *fault)
{
	const uint64_t now_min = clock_unix_min();
	char path[LIMIT_PATH_BYTES], *text = NULL;
	unsigned int number = 0;
	uint8_t *pdf = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&text, &len);
	enum status st = ST_NO_MEMORY;

	if (f != NULL) {
		const bool is_whole = meeting_minutes_text(f, h, now_min);

		st = fclose(f) == 0 && is_whole ? ST_EXISTS : ST_NO_MEMORY;
	}
	while (st == ST_EXISTS && number < MEETING_ROUNDS)
		if ((st = file_join(path, sizeof(path), h->documents.path,
		                    minutes_name(FORMAT_BUFFER, ++number, TEXT_MINUTES))) == ST_OK)
			st = file_write(path, text, len, FILE_NEW, FILE_PRIVATE);
	free(text);
	if (st != ST_OK)
		return fault_set(fault, st, "the folder %s cannot be written", h->documents.path);
	if (meeting_minutes_pdf(&pdf, &len, h, now_min, fault) != ST_OK ||
	    meeting_write_document(h, path, minutes_name(FORMAT_BUFFER, number, "pdf"), pdf, len,
	                           fault) != ST_OK)
		chair_report(fault);
	free(pdf);
	return ST_OK;
}

static void put_links(FILE *f, const struct meeting *h, const struct dir *folder,
                      unsigned int round)
{
	static const struct { const char *ending, *text; } LINKS[] = {
		{ "/index.html", WORDS("See the figures and check this vote") },
		{ ".pdf", WORDS("Result sheet") }, { ".kalpis", WORDS("Election file") },
	};

	(void)fputs("<ul>", f);
	for (size_t i = 0; i < sizeof(LINKS) / sizeof(LINKS[0]); i++) {
		const char *name = i == 0 ? FORMAT("%s%s", page_folder(FORMAT_BUFFER, h, round),
		                                   LINKS[i].ending) :
		                            FORMAT("vote-%u%s", round, LINKS[i].ending);

		if (!dir_has(folder, name))
			continue;
		(void)fprintf(f, "<li><a href=\"%s\">", name);
		meeting_put_html(f, "span", talk_word(LINKS[i].text));
		(void)fputs("</a>", f);
	}
	(void)fputs("</ul>\n", f);
}

/* Members who do not get the minutes must also learn that a vote was given up. */
static void put_uncounted(FILE *f, const struct meeting *h)
{
	bool is_first = true;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		if (e->kind != EVENT_UNCOUNTED || e->question == 0)
			continue;
		if (is_first)
			meeting_put_html(f, "h2", talk_word("Votes that were not counted"));
		is_first = false;
		meeting_put_html(f, "h3", meeting_title(&h->question[e->question - 1]).text);
		meeting_put_html(f, "p", FORMAT(talk_word("Secret ballot %u has no result. %s"),
		                                (unsigned int)e->n[0],
		                                meeting_uncounted_text((enum meeting_uncounted)e->n[2])));
	}
}

static enum status write_front_page(const struct meeting *h, const struct dir *folder)
{
	const struct meeting_question *q[MEETING_QUESTIONS];
	const unsigned int count = meeting_list_decided(q, h);
	struct draft d;
	bool is_whole;
	enum status st = ST_NO_MEMORY;

	if (draft_open(&d, NULL) != ST_OK)
		return ST_NO_MEMORY;
	(void)fprintf(d.f, "<!doctype html>\n<html lang=%s><meta charset=utf-8><meta name=viewport "
	              "content=\"width=device-width\"><style>body{font:18px/1.5 sans-serif;"
	              "max-width:42em;margin:2em auto;padding:0 1em}"
	              "h2{font-size:1.15em;margin:1.4em 0 0}h3{font-size:1em}"
	              "h3,p,ul{margin:.4em 0}blockquote{white-space:pre-wrap}</style>\n",
	              words_user_language());
	meeting_put_html(d.f, "title", h->title);
	meeting_put_html(d.f, "h1", h->title);
	meeting_put_html(d.f, "p", today(FORMAT_BUFFER));
	meeting_put_html(
		d.f, "p",
		talk_word("These are the results of the meeting. You can check each "
	              "secret ballot yourself: open it, and compare its fingerprint with the one "
	              "that was shown in the room. A show of hands cannot be checked this way."));
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (meeting_is_restore(e))
			meeting_put_html(d.f, "p", e->text);
	is_whole = meeting_offices_html(d.f, h);
	for (unsigned int i = 0; i < count; i++) {
		(void)fputs(i == 0 ? "<hr>\n" : "", d.f);
		meeting_put_html(d.f, "h2", meeting_title(q[i]).text);
		meeting_put_html(d.f, "p", meeting_outcome(h, q[i]));
		if (q[i]->rules.body[0] != '\0')
			meeting_put_html(d.f, "blockquote", q[i]->rules.body);
		if (q[i]->round > 0 && meeting_successors(h, q[i]) != 0)
			meeting_put_html(d.f, "p", meeting_successor_remark());
		if (q[i]->round > 0)
			put_links(d.f, h, folder, q[i]->round);
	}
	put_uncounted(d.f, h);
	if (fclose(d.f) == 0 && is_whole)
		st = file_write(dir_path(folder, LAYOUT_INDEX).text, d.text, d.len, FILE_NEW, FILE_PUBLIC);
	free(d.text);
	return st;
}

/* Writes a printable one-page summary of the results and the election fingerprints. */
static enum status write_take_home(const struct meeting *h, const struct dir *folder,
                                   uint8_t print[static MEETING_QUESTIONS][32],
                                   const unsigned int *round, unsigned int count,
                                   struct fault *fault)
{
	const struct meeting_question *q[MEETING_QUESTIONS];
	const unsigned int decided = meeting_list_decided(q, h);
	struct print_answer said[MEETING_QUESTIONS];
	static char text[MEETING_QUESTIONS][MEETING_TEXT],
		answer[MEETING_QUESTIONS][MEETING_OUTCOME_BYTES];
	char title[MEETING_NAME];
	struct print_meeting e = { .title = printable(title, sizeof(title), h->title),
		                       .day = today(FORMAT_BUFFER),
		                       .tag = words_user_language(),
		                       .said = said,
		                       .print = print,
		                       .round = round,
		                       .prints_len = count };
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	for (unsigned int i = 0; i < decided; i++)
		said[e.said_len++] = (struct print_answer){
			printable(text[i], MEETING_TEXT, meeting_title(q[i]).text),
			printable(answer[i], MEETING_OUTCOME_BYTES, meeting_outcome(h, q[i]))
		};
	if ((st = print_take_home(&bytes, &len, &e, PDF_A4, fault)) != ST_OK)
		return st;
	st = file_write(dir_path(folder, MEETING_TAKE_HOME).text, bytes, len, FILE_NEW, FILE_PUBLIC);
	free(bytes);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "the folder %s cannot be written", folder->path);
}

static bool was_counted(const struct meeting *h, unsigned int round)
{
	for (unsigned int i = 0; i < h->questions; i++)
		if (h->question[i].state == MEETING_DONE && h->question[i].round == round)
			return true;
	return false;
}

static enum status write_fingerprints(const struct dir *folder, uint8_t (*print)[32],
                                      unsigned int count)
{
	const struct path path = dir_path(folder, FINGERPRINTS);
	char text[MEETING_QUESTIONS * 65 + 1] = "";

	for (unsigned int i = 0; i < count; i++) {
		hex_encode(text + (size_t)i * 65, print[i], 32);
		memcpy(text + (size_t)i * 65 + 64, "\n", 2);
	}
	return file_write(path.text, text, strlen(text), FILE_NEW, FILE_PUBLIC);
}

static void say_folder(const char *folder)
{
	char typed[CLI_TYPED_BYTES], command[2 * CLI_TYPED_BYTES + 80];

	chair_say(TALK_OK, "This folder is for all members. It has the results and every secret "
	                   "ballot, without the names of voters. The minutes to sign are next to it.");
	chair_view()->show_verbatim(folder);
	chair_say(TALK_PLAIN, "Anybody can open index.html there and check the votes in the browser. "
	                      "With Kalpis, one command checks them all:");
	(void)cli_typed(typed, folder);
	(void)snprintf(command, sizeof(command), "voter-observer verify %s/vote-*.kalpis "
	               "--fingerprints %s/" FINGERPRINTS, typed, typed);
	chair_view()->show_verbatim(command);
}

/* On a server, the take-home folder is the public results page. This returns its path in `folder`,
 * and empties it of anything that an interrupted attempt left. */
static enum status clear_results(struct dir *folder, const struct meeting *h, struct fault *fault)
{
	*folder = dir_child(&h->dir.home, MEETING_RESULTS);
	(void)dir_remove(&h->documents, minutes_name(FORMAT_BUFFER, 1, TEXT_MINUTES));
	dir_empty(&h->dir.home, LAYOUT_RESULTS);
	return dir_make(&h->dir.home, fault, MEETING_RESULTS, FILE_PUBLIC);
}

/* Writes the minutes, and the folder that members take home. */
enum status meeting_publish_all(struct meeting *h, struct fault *fault)
{
	uint8_t print[MEETING_QUESTIONS][32];
	unsigned int round[MEETING_QUESTIONS], count = 0;
	struct dir folder;
	enum status st = h->is_hosted ? clear_results(&folder, h, fault) :
	                 meeting_subfolder(h, folder.path, talk_word("To take home"), fault);

	if (st == ST_OK)
		st = write_minutes(h, fault);
	for (unsigned int i = 1; i <= h->round && count < MEETING_QUESTIONS && st == ST_OK; i++)
		if (was_counted(h, i)) {
			round[count] = i;
			st = publish(h, &folder, i, print[count++], fault);
		}
	if (st != ST_OK)
		return st;
	if (write_take_home(h, &folder, print, round, count, fault) != ST_OK)
		chair_report(fault);
	if ((st = write_fingerprints(&folder, print, count)) != ST_OK ||
	    (st = write_front_page(h, &folder)) != ST_OK)
		return dir_refuse(&h->dir.home, fault, st, folder.path);
	if (h->is_hosted)
		return ST_OK;
	if (count > 0) {
		say_folder(folder.path);
	} else {
		chair_say(TALK_OK, "The minutes to sign are in this folder:");
		chair_view()->show_verbatim(h->documents.path);
	}
	return ST_OK;
}
