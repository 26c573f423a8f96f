/*
 * print_checklist.c: the checklist for an evening in a hall, with the election's names and numbers.
 *
 * Invariant: it has one page.  The type shrinks until everything fits, and a long list of names is
 * cut short.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/define/vote_number.h"
#include "common/desk/people.h"
#include "common/print/piece.h"
#include "common/text/bounded.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"
#include "tally-server/officer/cards/bag.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { NAMES_BYTES = 400, LINE_BYTES = 4096, EDGE = 13, INDENT = 6 };
enum { LARGEST = 46, SMALLEST = 16 }; /* quarters of a point */

enum line { LINE_TITLE, LINE_FACT, LINE_HEADING, LINE_STEP, LINE_CASE };

struct page {
	struct pdf *p;
	const struct print_evening *e;
	const char *tag;
	double points, y;
	bool draws; /* or only measures */
};

struct names {
	char text[NAMES_BYTES + sizeof(", …")];
	bool is_full;
};

static void draw_box(struct pdf *p, double x, double y, double side)
{
	pdf_line(p, x, y, x + side, y, 0.25);
	pdf_line(p, x, y + side, x + side, y + side, 0.25);
	pdf_line(p, x, y, x, y + side, 0.25);
	pdf_line(p, x + side, y, x + side, y + side, 0.25);
}

/* Translates the format. */
__attribute__((format(printf, 3, 4))) static void line(struct page *g, enum line kind,
                                                       const char *format, ...)
{
	const bool is_item = kind == LINE_STEP || kind == LINE_CASE;
	const struct pdf_type type = {
		.points = g->points * (kind == LINE_TITLE   ? 1.6 :
		                       kind == LINE_HEADING ? 1.2 :
		                                              1),
		.is_bold = kind == LINE_TITLE || kind == LINE_HEADING,
	};
	const double x = EDGE + (is_item ? INDENT : 0), wide = pdf_page_width(g->p) - EDGE - x;
	char text[LINE_BYTES];
	va_list args;

	va_start(args, format);
	(void)bounded_vprintf(text, sizeof(text), words_in(g->tag, format), args);
	va_end(args);
	g->y += g->points * (kind == LINE_HEADING ? 0.25 : is_item ? 0.08 : 0);
	if (g->draws && kind == LINE_STEP)
		draw_box(g->p, EDGE, g->y + g->points * 0.08, g->points * 0.33);
	if (g->draws && kind == LINE_CASE)
		(void)pdf_write(g->p, EDGE + 1, g->y, INDENT, &type, "•");
	g->y += g->draws ? pdf_write(g->p, x, g->y, wide, &type, text) :
	                   pdf_measure(g->p, wide, &type, text);
}

static void add_name(struct names *n, const char *name)
{
	const size_t used = strlen(n->text);

	if (n->is_full)
		return;
	n->is_full = used + 2 + strlen(name) > NAMES_BYTES;
	(void)snprintf(n->text + used, sizeof(n->text) - used, "%s%s", used > 0 ? "; " : "",
	               n->is_full ? "…" : name);
}

static struct names names_of(const struct people *people, enum person_role role)
{
	struct names n = { .is_full = false };

	for (size_t i = 0; i < people->count; i++)
		if (people->list[i].role == role)
			add_name(&n, people->list[i].name);
	return n;
}

/* The trustees who can confirm the register's count. */
static struct names witnesses_of(const struct manifest *m)
{
	struct names n = { .is_full = false };

	for (unsigned int i = 1; m->hall.is_set && i <= m->trustees_len; i++)
		if (manifest_is_witness(m, i))
			add_name(&n, m->trustees[i - 1].name);
	return n;
}

static struct names members_of(const struct print_evening *e)
{
	char text[sizeof(struct bag_label) + 16];
	struct names n = { .is_full = false };

	for (uint16_t s = 0; s < e->m->styles_len; s++) {
		(void)snprintf(text, sizeof(text), "%s%s%u",
		               e->m->styles_len > 1 ? bag_label(e->m, s).text : "",
		               e->m->styles_len > 1 ? " " : "", e->members[s]);
		add_name(&n, text);
	}
	return n;
}

static void write_facts(struct page *g)
{
	const struct print_evening *e = g->e;
	const struct names witnesses = witnesses_of(e->m);

	line(g, LINE_TITLE, WORDS("Checklist: %s"), e->m->title.in[0]);
	if (e->m->rehearsal)
		line(g, LINE_FACT, WORDS("REHEARSAL: this is not an election."));
	line(g, LINE_FACT, WORDS("Organiser: %s. Keeper of the list and the cards: %s."),
	     e->m->officer->name, e->m->registrar->name);
	line(g, LINE_FACT, WORDS("Trustees (%u needed): %s."), e->m->threshold,
	     names_of(e->people, PERSON_TRUSTEE).text);
	if (witnesses.text[0] != '\0')
		line(g, LINE_FACT, WORDS("Trustees who are not officials: %s."), witnesses.text);
	line(g, LINE_FACT, WORDS("Voting machines: %s."), names_of(e->people, PERSON_MACHINE).text);
	line(g, LINE_FACT, WORDS("Members: %s. Reserve cards: %u. Places for late members: %u."),
	     members_of(e).text, e->reserves, manifest_vacant_count(e->m));
}

static void write_before(struct page *g)
{
	const struct print_evening *e = g->e;
	char words[WORDLIST_TEXT];

	wordlist_text(words, manifest_poster_id(e->m));
	line(g, LINE_HEADING, WORDS("Before the polls open"));
	line(g, LINE_STEP, WORDS("Hang up the sample ballots and the poster, whose words are: %s."),
	     words);
	if (e->has_bag && e->m->styles_len == 1)
		line(g, LINE_STEP,
		     WORDS("In front of a trustee, cut and fold the cards, and count them into an opaque "
		           "bag. There must be one for each member. Keep the reserve cards apart."));
	else if (e->has_bag)
		line(g, LINE_STEP,
		     WORDS("In front of a trustee, cut and fold the cards, and count them into an opaque "
		           "bag for each district. There must be one for each member. Keep the reserve "
		           "cards apart."));
	else
		line(g, LINE_STEP,
		     WORDS("Seal each card in an envelope, and write its voter's number on it. Keep the "
		           "reserve cards apart."));
	line(g, LINE_STEP,
	     WORDS("Put the register on the desk. If you have several desks, divide it among them. Do "
	           "not copy it."));
	line(g, LINE_STEP,
	     WORDS("Check the list, because it cannot be corrected once the polls are open. To correct "
	           "it, %s types \"more\", and then \"correct\"."),
	     e->m->registrar->name);
	line(g, LINE_STEP,
	     WORDS("Poll workers set up the voting machines, and the organiser approves them."));
	if (e->m->hall.has_paper_record)
		line(g, LINE_STEP,
		     WORDS("Give each machine a receipt printer with a full roll. Show everybody that the "
		           "ballot box is empty, and seal it. One poll worker stays at the box with the "
		           "stamp."));
	line(g, LINE_STEP, WORDS("Enough trustees type \"open\". Leave every computer running."));
}

static void write_box(struct page *g)
{
	if (!g->e->m->hall.has_paper_record)
		return;
	line(g, LINE_STEP,
	     WORDS("At the ballot box, ask \"Did you read your paper?\" Check that the voter's slip "
	           "says that the ballot is cast or recorded. Stamp the slip and one folded ballot "
	           "paper, which the voter puts in."));
	line(g, LINE_CASE,
	     WORDS("A ballot paper from before a change or a test is torn up. One that was left "
	           "behind is destroyed unread. If two voters say that their paper is wrong, test "
	           "that machine."));
}

static void write_during(struct page *g)
{
	const struct print_evening *e = g->e;
	const char *keeper = e->m->registrar->name;

	line(g, LINE_HEADING, WORDS("While members vote"));
	if (e->has_bag) {
		line(g, LINE_STEP,
		     WORDS("Each member signs the register first, and then draws one card. Never leave "
		           "the bag alone."));
		line(g, LINE_CASE,
		     WORDS("A damaged card: take it back, and read its serial number inside the fold. %s "
		           "types \"more\", and then \"damaged\". The member does not sign again."),
		     keeper);
		line(g, LINE_CASE,
		     WORDS("A lost card cannot be replaced, because nobody knows which one to cancel. Help "
		           "to look for it. If it stays lost, note that in the register, and tell the "
		           "trustees."));
	} else {
		line(g, LINE_STEP,
		     WORDS("Each member signs the register first, and then gets their own envelope."));
		line(g, LINE_CASE,
		     WORDS("A lost or damaged card: %s types \"more\", and then \"lost\". The member "
		           "does not sign again."),
		     keeper);
	}
	if (manifest_counts_present(e->m))
		line(g, LINE_STEP,
		     WORDS("Count the members who are present but take no card. A majority of those "
		           "present includes them."));
	if (manifest_vacant_count(e->m) > 0)
		line(g, LINE_CASE,
		     WORDS("A member who is not on the list: %s types \"more\", and then \"late\". "
		           "The member signs a new line of the register."),
		     keeper);
	line(g, LINE_CASE,
	     WORDS("A card that the machine says was already used: keep it, and give out no other. "
	           "Note it in the register, and call the trustees, because somebody may have copied "
	           "the codes."));
	line(g, LINE_CASE,
	     WORDS("A voter says that a machine showed or printed the wrong choices: let them vote "
	           "again. Keep a count for each machine, without names or times."));
	line(g, LINE_CASE,
	     WORDS("Invite some voters to test a machine with their own card. They make up choices "
	           "that a real voter might make, lock the ballot, and choose \"Test this machine\". A "
	           "test is published, so it must not show their real vote. Afterwards they vote as "
	           "usual."));
}

static void write_after(struct page *g)
{
	line(g, LINE_HEADING, WORDS("After the last voter"));
	if (g->e->m->hall.has_paper_record)
		line(g, LINE_STEP,
		     WORDS("Seal the ballot box's slot, lock the stamp away, and keep the box in sight."));
	line(g, LINE_STEP,
	     WORDS("Enough trustees type \"close\". Leave the voting machines running until they have "
	           "closed."));
	line(g, LINE_STEP,
	     WORDS("The trustees stay until their screens show the result. They type \"count\" if the "
	           "screen asks for it, as it does if a late member was added."));
	line(g, LINE_STEP,
	     g->e->m->styles_len == 1 ?
	         WORDS("Two poll workers count the signatures in the register, and sign that number. "
	               "They include late members, and count nobody twice.") :
	         WORDS("Two poll workers count the signatures in the register, for each district, and "
	               "sign that number. They include late members, and count nobody twice."));
	line(g, LINE_STEP,
	     WORDS("The organiser types \"register\", and enters that number. A trustee who is not an "
	           "official counts the register again, and does the same. Without this, votes with "
	           "the cards of absent members may go unnoticed."));
	if (g->e->m->hall.has_paper_record)
		line(g, LINE_STEP,
		     WORDS("The organiser types \"papers\", and tellers count the ballot papers in public. "
		           "Torn and unstamped papers do not count."));
	if (g->e->m->hall.is_set)
		line(g, LINE_STEP,
		     WORDS("If voters complained about a machine, the organiser types \"complaints\", and "
		           "enters the poll workers' count."));
	line(g, LINE_STEP, WORDS("Seal the register and all leftover cards in a box."));
	line(g, LINE_STEP,
	     WORDS("Only then print the result sheet, from the folder that the screen names. Read it, "
	           "and sign it."));
	line(g, LINE_STEP,
	     WORDS(
			 "To check the leftover cards, the organiser opens the box before a witness. In the "
			 "result's folder, they run \"voter-observer unused election.kalpis --fingerprint\" "
			 "with the poster's fingerprint in quotes, and scan or type each card. Both then fill "
			 "in and sign the end of the minutes."));
	if (manifest_vote_number(g->e->m) > 1)
		line(g, LINE_CASE,
		     WORDS(
				 "This is a later vote, so that command needs the fingerprint on its result sheet "
				 "instead of the poster's."));
	if (g->e->m->hall.is_set)
		line(g, LINE_CASE,
		     WORDS("For a run-off or another vote, the organiser types \"next\". All trustees must "
		           "stay, and the voting machines stay on."));
	line(g, LINE_STEP,
	     WORDS("Once the voters have checked their slips, and no further vote is needed, everybody "
	           "types \"stop\"."));
}

static void write_all(struct page *g)
{
	g->y = EDGE;
	write_facts(g);
	write_before(g);
	write_during(g);
	write_box(g);
	write_after(g);
}

static void draw(struct pdf *p, void *ctx)
{
	const struct print_evening *e = ctx;
	struct page g = { .p = p, .e = e, .tag = piece_language(e->m) };

	for (unsigned int quarters = LARGEST; quarters >= SMALLEST; quarters--) {
		g.points = quarters / 4.0;
		write_all(&g);
		if (g.y <= pdf_page_height(p) - EDGE)
			break;
	}
	g.draws = true;
	write_all(&g);
}

enum status print_checklist(uint8_t **out, size_t *len, struct print_evening *e, enum pdf_size size,
                            struct fault *fault)
{
	const struct pdf_about about = { .size = size,
		                             .title = e->m->title.in[0],
		                             .language = piece_language(e->m) };

	return pdf_make(out, len, &about, draw, e, fault);
}
