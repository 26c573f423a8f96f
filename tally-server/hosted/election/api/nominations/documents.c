/*
 * documents.c: the table of nominations, and the printed call.
 */
#include "tally-server/hosted/election/api/nominations/overview.h"

#include "common/print/piece.h"
#include "common/text/csv_cell.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/online/members/letters.h"

#include <stdlib.h>

static enum status read_all(struct nominations *n, const struct api *a, struct fault *fault)
{
	const enum status st = nominations_open(n, &a->o->dir, fault);

	return st == ST_OK ? nominations_read_members(n, fault) : st;
}

/* Each supporter gets a cell, so that no name needs a separator. */
static void put_row(FILE *f, const struct nominations *n, const json_t *entry)
{
	static const char *const KEYS[] = { "title", "name", "address", "state", "reason" };
	json_t *supporters = nominations_supporters(n, entry), *name;
	const char *person;

	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++)
		csv_cell_put(f, json_text(entry, KEYS[i]), ",");
	csv_cell_put(f, json_text(entry, "statement"), "");
	json_object_foreach(supporters, person, name) {
		(void)fputc(',', f);
		csv_cell_put(f, json_string_value(name), "");
	}
	(void)fputs("\r\n", f);
	json_decref(supporters);
}

enum status overview_list_nominations(struct api *a, struct fault *fault)
{
	struct nominations n;
	struct draft d;
	enum status st = read_all(&n, a, fault);

	if (st == ST_OK && (st = draft_open(&d, fault)) == ST_OK) {
		(void)fputs("\xef\xbb\xbf" "post,name,email,state,reason,statement,supporters\r\n", d.f);
		for (size_t i = 0; i < json_array_size(n.entries); i++)
			put_row(d.f, &n, json_array_get(n.entries, i));
		st = fclose(d.f) == 0 ? ST_OK : api_no_memory(fault);
		a->response.body = (uint8_t *)d.text;
		a->response.len = d.len;
	}
	nominations_close(&n);
	return st;
}

static const struct pdf_type BODY = { .points = 12 }, BOLD = { .points = 12, .is_bold = true };

struct printed_call {
	const struct online *o;
	struct nominations n;
	struct print_paper paper;
	const char *title;
	char deadline[WORDS_MOMENT];
};

static void draw_letter(struct pdf *p, const struct printed_call *c, const struct member *who)
{
	const char *tag = c->o->language, *message = json_text(c->n.call, "message");
	const char *const blanks[] = { words_in(tag, "Post"), words_in(tag, "Candidate's name"),
		                           words_in(tag, "Candidate's signature"), words_in(tag, "Date") };
	const json_t *call = c->n.call, *post;
	const uint32_t needed = api_number(call, "supporters"), words = api_number(call, "words");
	size_t i;

	letters_draw_head(p, &c->paper, who, tag);
	pdf_paragraph(p, &PDF_TITLE, c->title);
	pdf_paragraph(p, &PDF_HEADING, words_in(tag, "Call for nominations"));
	pdf_paragraph(p, &BODY,
	              words_in(tag, "You can stand for election, or propose another member, for:"));
	json_array_foreach(json_object_get(call, "posts"), i, post)
		pdf_format(p, &BOLD, "• %s", json_text(post, "title"));
	if (message[0] != '\0')
		pdf_paragraph(p, &BODY, message);
	pdf_format(p, &BOLD, words_in(tag, "The deadline is %s."), c->deadline);
	pdf_format(p, &BODY, words_count(tag, "Fill in the lines below, and return this letter to "
	           "the organiser. You can add a statement of up to %u word.", "Fill in the lines "
	           "below, and return this letter to the organiser. You can add a statement of up to "
	           "%u words.", words), words);
	if (needed > 0)
		pdf_format(p, &BODY, words_count(tag, "%u other member must support the candidate, by "
		           "signing on the back with their name.", "%u other members must support the "
		           "candidate, by signing on the back with their names.", needed), needed);
	pdf_format(p, &BODY, words_in(tag, "Help: %s"), c->o->answer[ANSWER_ORGANISER]);
	if (c->paper.help[0] != '\0')
		pdf_format(p, &BODY, words_in(tag, "Help without email: %s"), c->paper.help);
	pdf_signatures(p, blanks, sizeof(blanks) / sizeof(blanks[0]));
}

static void draw_letters(struct pdf *p, void *context)
{
	const struct printed_call *c = context;

	for (size_t i = 0, drawn = 0; i < c->n.members.count; i++)
		if (c->n.members.at[i].address[0] == '\0') {
			if (drawn++ > 0)
				pdf_new_page(p);
			draw_letter(p, c, &c->n.members.at[i]);
		}
}

enum status overview_print_call(struct api *a, struct fault *fault)
{
	char *help = api_text_plain(json_text(a->draft, "letter_help")), unused[ONLINE_TEXT];
	struct printed_call c = { .o = a->o };
	enum status st = read_all(&c.n, a, fault);

	if (st == ST_OK && (!nominations_are_open(&c.n) || nominations_without_address(&c.n) == 0))
		st = fault_set(fault, ST_NOT_FOUND, "this election has no such file");
	if (st == ST_OK) {
		api_draft_answer(a);
		c.paper = letters_paper(unused, a->o, a->draft, NULL, 0);
		c.paper.help = help;
		c.title = json_text(json_object_get(c.n.record, "sender"), "title");
		online_time_in_words(c.deadline, a->o, nominations_deadline(&c.n) / 60);
		st = pdf_make(&a->response.body, &a->response.len, piece_brand(&c.paper.brand,
		              &(struct pdf_about){ .size = c.paper.size, .title = c.title,
		                                   .language = a->o->language }), draw_letters, &c, fault);
	}
	nominations_close(&c.n);
	free(help);
	return st;
}
