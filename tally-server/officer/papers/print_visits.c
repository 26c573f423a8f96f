/*
 * print_visits.c: prints the order in which people get the election's USB drive, from signing the
 * ballot to the result, with their telephone numbers.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/clock.h"
#include "common/desk/people.h"
#include "common/office/office.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/words/words.h"

static const char TITLE[] = WORDS("Who gets the white USB drive, in order");

/* Who takes part in a step: everybody in the role, a threshold of trustees, or only the first. */
enum who { ALL, ENOUGH, FIRST };

struct visit {
	const char *heading;         /* NULL continues the previous section */
	enum person_role role;
	enum who who;
	const char *what;
};

static const struct visit VISITS[] = {
	{ WORDS("Key ceremony"), PERSON_TRUSTEE, ALL, WORDS("signs the ballot") },
	{ NULL, PERSON_SERVER, ALL, WORDS("starts the server") },
	{ NULL, PERSON_TRUSTEE, ALL, WORDS("makes a share of the election key") },
	{ NULL, PERSON_SERVER, FIRST, WORDS("uploads the files to the servers") },
	{ NULL, PERSON_TRUSTEE, ALL, WORDS("checks the key and tests the spare key") },
	{ NULL, PERSON_SERVER, FIRST, WORDS("uploads the files to the servers") },
	{ WORDS("Before the polls open"), PERSON_MACHINE, ALL, WORDS("the voting machine is set up") },
	{ NULL, PERSON_REGISTRAR, ALL, WORDS("makes the voting cards") },
	{ NULL, PERSON_OFFICER, ALL, WORDS("approves the voting machines") },
	{ NULL, PERSON_SERVER, FIRST, WORDS("uploads the files to the servers") },
	{ NULL, PERSON_TRUSTEE, ENOUGH, WORDS("agrees to open the polls") },
	{ NULL, PERSON_SERVER, FIRST, WORDS("opens the polls") },
	{ WORDS("When the polls close"), PERSON_TRUSTEE, ENOUGH, WORDS("agrees to close the polls") },
	{ NULL, PERSON_SERVER, FIRST, WORDS("waits until all voting machines have closed") },
	{ NULL, PERSON_TRUSTEE, ENOUGH, WORDS("agrees to end the voting") },
	{ NULL, PERSON_SERVER, FIRST, WORDS("uploads the files to the servers") },
	{ NULL, PERSON_TRUSTEE, ENOUGH, WORDS("helps to decrypt the totals") },
	{ NULL, PERSON_SERVER, FIRST, WORDS("publishes the result") },
	{ NULL, PERSON_OFFICER, ALL, WORDS("prints the result") },
};

struct sheet {
	const struct manifest *m;
	const struct people *people;
	const char *language;
	struct pdf_column columns[3];
};

static void say_visit(struct pdf *p, const struct sheet *s, const struct visit *v)
{
	for (size_t i = 0; i < s->people->count; i++) {
		const struct person *who = &s->people->list[i];

		if (who->role != v->role || (v->who == FIRST && who->number > 1))
			continue;
		pdf_row(p, &PDF_TEXT,
		        (const char *[]){ who->name, words_in(s->language, v->what), who->phone });
	}
	if (v->who == ENOUGH)
		pdf_format(p, &PDF_SOFT, words_in(s->language, "Any %u of these trustees are enough."),
		           s->m->threshold);
}

static void say_hours(struct pdf *p, const struct sheet *s)
{
	char opens[CLOCK_TEXT_BYTES], closes[CLOCK_TEXT_BYTES];

	clock_format_here(opens, s->m->day.opens);
	clock_format_here(closes, s->m->day.closes);
	if (s->m->day.opens != 0 && s->m->day.closes != 0)
		pdf_format(p, &PDF_TEXT, words_in(s->language, "The polls are open from %s to %s."), opens,
		           closes);
}

static void draw(struct pdf *p, void *ctx)
{
	const struct sheet *s = ctx;

	pdf_paragraph(p, &PDF_SOFT, words_in(s->language, TITLE));
	pdf_paragraph(p, &PDF_TITLE, s->m->title.in[0]);
	piece_rehearsal(p, s->m, s->language);
	say_hours(p, s);
	pdf_paragraph(p, &PDF_TEXT, words_in(s->language, "The order is flexible: the last line on "
	                                     "each screen says who is next. After the polls close, "
	                                     "meet in one room so that the USB drive can be passed on "
	                                     "quickly."));
	for (size_t i = 0; i < sizeof(VISITS) / sizeof(VISITS[0]); i++) {
		if (VISITS[i].heading != NULL)
			pdf_heading(p, words_in(s->language, VISITS[i].heading));
		pdf_table(p, s->columns, 3);
		say_visit(p, s, &VISITS[i]);
	}
}

enum status print_visits(uint8_t **out, size_t *len, const struct manifest *m,
                         const struct people *people, enum pdf_size size, struct fault *fault)
{
	const char *l = piece_language(m);
	struct sheet s = {
		.m = m, .people = people, .language = l,
		.columns = { { 60, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL }, { 36, PDF_BEGIN, NULL } },
	};
	char foot[OFFICE_FINGERPRINT_TEXT];

	office_fingerprint_format(foot, m->election_id);
	return pdf_make(out, len, &(struct pdf_about){
		.size = size, .title = words_in(l, TITLE), .language = l, .foot = foot,
		.minutes = m->day.opens }, draw, &s, fault);
}
