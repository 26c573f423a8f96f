/*
 * form_persons.c: compares the names of candidates, and links those of one person.
 */
#include "tally-server/officer/form/form_persons.h"

#include "common/define/names.h"
#include "common/text/answer_names.h"
#include "common/text/search.h"
#include "common/text/unicode.h"

#include <stdio.h>
#include <string.h>

enum { ALL_OPTIONS = LIMIT_CONTESTS * LIMIT_OPTIONS, WORDS_MAX = 12, TYPO_BYTES_MIN = 3 };

/* --- comparing names -------------------------------------------------------------------------- */

struct words {
	char text[FOLD_BYTES]; /* the words, each ended by a NUL */
	uint8_t start[WORDS_MAX];
	unsigned int count;
};

/* A name, prepared for many comparisons. */
struct name {
	const char *text;
	char folded[FOLD_BYTES];
	struct words words[SEARCH_FORMS];
};

static void prepare(struct name *n, const char *text)
{
	n->text = text;
	fold(n->folded, text);
	for (enum search_form form = 0; form < SEARCH_FORMS; form++) {
		struct words *w = &n->words[form];
		char *rest = w->text;

		search_words(w->text, text, form);
		w->count = 0;
		for (const char *at; w->count < WORDS_MAX && (at = strsep(&rest, " ")) != NULL && *at;)
			w->start[w->count++] = (uint8_t)(at - w->text);
	}
}

/* Is one word an initial or a short form of the other, or do they differ in one letter? */
static bool are_near(const char *a, const char *b)
{
	const bool are_long = strlen(a) >= TYPO_BYTES_MIN && strlen(b) >= TYPO_BYTES_MIN;

	while (*a != '\0' && *a == *b) {
		a++;
		b++;
	}
	return *a == '\0' || *b == '\0' ||
	       (are_long &&
	        (strcmp(a + 1, b + 1) == 0 || strcmp(a + 1, b) == 0 || strcmp(a, b + 1) == 0));
}

/* The forms of a given name that do not begin alike, folded. */
static const char *const NICKNAMES[] = {
	" robert bob bobby robbie bert ",
	" william bill billy liam willy ",
	" richard dick rick ricky ",
	" james jim jimmy jamie ",
	" john jack johnny ",
	" joseph joe joey ",
	" thomas tom tommy ",
	" michael mike mick ",
	" charles chuck charlie ",
	" edward ted ned eddie ",
	" henry hank harry ",
	" anthony tony ",
	" andrew andy drew ",
	" david dave ",
	" stephen steven steve ",
	" nicholas nick ",
	" lawrence laurence larry ",
	" theodore ted teddy ",
	" jacob jake ",
	" alexander alexandra sandy sasha sascha ",
	" margaret peggy maggie meg ",
	" elizabeth elisabeth liz beth betty betsy libby lisa ",
	" rebecca becky ",
	" susan sue susie ",
	" katherine catherine kathryn katharina kate katie kathy cathy ",
	" patricia trish patty ",
	" victoria vicky ",
	" jennifer jenny ",
	" deborah debbie ",
	" sarah sally ",
	" mary molly ",
	" johannes johann hans hannes ",
	" josef sepp jupp ",
	" friedrich fritz ",
	" heinrich heinz ",
	" nikolaus klaus ",
	" joachim achim jochen ",
	" ursula uschi ",
	" margarete grete ",
	" jose pepe ",
	" francisco paco pancho curro ",
	" ignacio nacho ",
	" enrique quique kike ",
	" manuel manolo ",
	" jesus chucho chus ",
	" guillermo memo ",
	" eduardo lalo ",
	" antonio toni tono ",
	" dolores lola ",
	" concepcion concha ",
	" guadalupe lupe ",
	" rosario charo ",
	" marguerite margot ",
	" jacques jacky ",
	" madeleine mado ",
};

/* Is one word a nickname for the other, or have two neighbouring letters changed places? */
static bool are_akin(const char *a, const char *b)
{
	char one[FOLD_BYTES + 2], other[FOLD_BYTES + 2];
	size_t at = 0;

	if (are_near(a, b))
		return true;
	while (a[at] == b[at])
		at++;
	if (a[at] == b[at + 1] && a[at + 1] == b[at] && strcmp(a + at + 2, b + at + 2) == 0)
		return true;
	(void)snprintf(one, sizeof(one), " %s ", a);
	(void)snprintf(other, sizeof(other), " %s ", b);
	for (size_t i = 0; i < sizeof(NICKNAMES) / sizeof(NICKNAMES[0]); i++)
		if (strstr(NICKNAMES[i], one) != NULL && strstr(NICKNAMES[i], other) != NULL)
			return true;
	return false;
}

static enum form_match match_words(const struct words *a, const struct words *b,
                                   bool (*are_close)(const char *one, const char *other))
{
	const unsigned int fewest = a->count < b->count ? a->count : b->count;
	unsigned int used_a = 0, used_b = 0, pairs[2] = { 0 }; /* of equal words, and of near ones */

	for (unsigned int pass = 0; pass < 2 && (pass == 0 || pairs[0] > 0); pass++)
		for (unsigned int i = 0; i < a->count; i++)
			for (unsigned int k = 0; k < b->count && (used_a >> i & 1) == 0; k++) {
				const char *one = a->text + a->start[i], *other = b->text + b->start[k];

				if ((used_b >> k & 1) != 0 ||
				    !(pass == 0 ? strcmp(one, other) == 0 : are_close(one, other)))
					continue;
				used_a |= 1U << i;
				used_b |= 1U << k;
				pairs[pass]++;
			}
	if (pairs[0] == 0)
		return FORM_NAMES_DIFFER;
	if (pairs[0] == a->count && pairs[0] == b->count)
		return FORM_NAMES_REORDERED;
	return pairs[0] + pairs[1] == fewest || pairs[0] >= 2 ? FORM_NAMES_SIMILAR : FORM_NAMES_DIFFER;
}

/* Some scripts need no space between the parts of a name. */
static bool differ_only_in_spaces(const char *a, const char *b)
{
	for (;; a++, b++) {
		a += strspn(a, " -");
		b += strspn(b, " -");
		if (*a != *b || *a == '\0')
			return *a == *b;
	}
}

/* Folding cuts a long name, which must therefore be equal as it is. */
static bool are_equal(const struct name *a, const struct name *b)
{
	return names_are_alike(a->text, b->text) ||
	       (names_are_alike(a->folded, b->folded) && strlen(a->text) < FOLD_BYTES / 2);
}

static enum form_match match(const struct name *a, const struct name *b)
{
	enum form_match found;

	if (are_equal(a, b))
		return FORM_NAMES_EQUAL;
	if ((found = match_words(&a->words[SEARCH_SHORT], &b->words[SEARCH_SHORT], are_near)) !=
	    FORM_NAMES_DIFFER)
		return found;
	if (match_words(&a->words[SEARCH_LONG], &b->words[SEARCH_LONG], are_near) !=
	        FORM_NAMES_DIFFER ||
	    differ_only_in_spaces(a->folded, b->folded))
		return FORM_NAMES_SIMILAR;
	return match_words(&a->words[SEARCH_SHORT], &b->words[SEARCH_SHORT], are_akin) !=
	               FORM_NAMES_DIFFER ?
	           FORM_NAMES_AKIN :
	           FORM_NAMES_DIFFER;
}

enum form_match form_match_names(const char *one, const char *other)
{
	struct name a, b;

	prepare(&a, one);
	prepare(&b, other);
	return match(&a, &b);
}

bool form_is_full_name(const char *name)
{
	static const char ANSWER_WORDS[] =
		" agree disagree accept reject approve oppose support favour favor against for yes no not "
		"do i option plan proposal motion ja nein nicht ich stimme dafur dagegen antrag oui non "
		"je pour contre accord si contra acuerdo desacuerdo opcion ";
	const char *last = strrchr(name, ' ');
	char words[FOLD_BYTES], word[FOLD_BYTES + 2], *rest = words;
	uint32_t first = 0, other = 0;

	if (last == NULL || unicode_next(&first, name, strlen(name)) == 0 ||
	    unicode_next(&other, last + 1, strlen(last + 1)) == 0 || fold_lower_case(first) == first ||
	    fold_lower_case(other) == other)
		return false;
	fold_words(words, name);
	for (const char *at; (at = strsep(&rest, " ")) != NULL;) {
		(void)snprintf(word, sizeof(word), " %s ", at);
		if (strstr(ANSWER_WORDS, word) != NULL)
			return false;
	}
	return true;
}

/* --- the candidates of all posts -------------------------------------------------------------- */

static struct candidate {
	const struct plan_contest *post;
	struct plan_option *option;
	struct name name;
} all[ALL_OPTIONS];

static bool is_no_person(const char *name)
{
	const enum answer_meaning meaning = answer_name_meaning(name);

	return meaning == ANSWER_NAME_ABSTAINS || meaning == ANSWER_NAME_UNDECIDED ||
	       meaning == ANSWER_NAME_REJECTS_ALL;
}

/* Fills `all` in the ballot's order, and returns its end. */
static struct candidate *list_candidates(struct plan *p, uint64_t posts)
{
	struct candidate *end = all;

	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; (posts >> i & 1) != 0 && k < p->contest[i].options; k++) {
			struct plan_option *o = &p->contest[i].option[k];

			if (k + 1U == p->contest[i].rules.reopen || o->name.in[0] == NULL ||
			    names_is_blank(o->name.in[0]) || is_no_person(o->name.in[0]))
				continue;
			end->post = &p->contest[i];
			end->option = o;
			prepare(&(end++)->name, o->name.in[0]);
		}
	return end;
}

/* Would a question about this option repeat one about the same name in a still earlier post? */
static bool repeats_earlier(const struct plan_option *o)
{
	return o->same_as != NULL && strcmp(o->same_as, o->name.in[0]) == 0;
}

enum status form_visit_namesakes(struct plan *p, uint64_t posts,
                                 enum status (*visit)(void *context,
                                                      const struct form_namesakes *pair),
                                 void *context)
{
	const struct candidate *end = list_candidates(p, posts);
	enum status st = ST_OK;

	for (const struct candidate *c = all; c < end; c++)
		for (unsigned int pass = 0; pass < 2; pass++)
			for (const struct candidate *e = all;
			     st == ST_OK && e->post < c->post && c->option->same_as == NULL; e++) {
				const struct form_namesakes pair = { e->post, c->post, e->option, c->option,
					                                 match(&e->name, &c->name) };

				if (pair.match != FORM_NAMES_DIFFER && !repeats_earlier(e->option) &&
				    (pair.match == FORM_NAMES_EQUAL) == (pass == 0))
					st = visit(context, &pair);
			}
	return st;
}

bool form_stands_in(const struct plan_contest *c, uint32_t person)
{
	for (uint16_t i = 0; person != 0 && i < c->options; i++)
		if (c->option[i].person == person)
			return true;
	return false;
}

/* Returns the person whom the candidate joins, or 0.  `same_as` may be the very string of an
 * earlier option, which then tells two people of one name apart. */
static uint32_t find_person(const struct candidate *c, const struct candidate *end)
{
	const char *said = c->option->same_as;
	uint32_t person = 0;
	struct name wanted;

	prepare(&wanted, said != NULL ? said : c->name.text);
	for (const struct candidate *other = all; other < (said != NULL ? c : end); other++)
		if ((other->name.text == said || (person == 0 && are_equal(&other->name, &wanted))) &&
		    !form_stands_in(c->post, other->option->person))
			person = other->option->person;
	return person;
}

void form_find_persons(struct plan *p, uint64_t posts)
{
	const struct candidate *end = list_candidates(p, posts);
	uint8_t stands[FORM_KNOWN_PERSONS + ALL_OPTIONS] = { 0 };

	for (const struct candidate *c = all; c < end; c++) {
		if (c->option->person == 0)
			c->option->person = find_person(c, end);
		if (c->option->person == 0)
			c->option->person = (uint32_t)(FORM_KNOWN_PERSONS + (c - all));
		stands[c->option->person]++;
	}
	for (const struct candidate *c = all; c < end; c++)
		if (stands[c->option->person] == 1)
			c->option->person = 0;
}
