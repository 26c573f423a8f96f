/*
 * screening.c: recognises expiry dates and statuses. No list of headings is complete, so the cells
 * are evidence too. The lists of phrases are those of heading_find.
 */
#include "tally-server/officer/screening/screening.h"

#include "common/base/clock.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/remarks.h"
#include "tally-server/officer/register/values.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SAMPLE_ROWS = 400, CATEGORIES_MAX = 12, VALUE_BYTES = 60, CODE_BYTES = 3 };

static const char ENDS[] =
	"expir| exp | until | till | thru | through | to | end | ends | ended |enddate| renewal "
	"| renews | renew | due | next | lapse| cancel| terminat| resign| leav| left | archived "
	"| deleted | deactivat| suspen|ablauf| bis |ende |austritt|kundig|fallig| fin |echeance| jusqu"
	"|validite|venc|caduc| hasta | baja |scadenza|verval| tot | eind|opzeg|validade| drop| remov"
	"| inactiv| withdr| exit | death | dues year | membership year | season | saison ";
static const char BEGINNINGS[] =
	" last | since | start| join| from | birth| dob | born |creat|updat|modif|letzte|dernier|ultim"
	"|anniversar|wedding|bapti|geburt|eintritt|naissance| renewed ";
/* Headings under which "no" may mean that somebody has no vote, and those that are about mail. */
static const char CONDITIONS[] =
	" paid | dues | current| financial | member | membership | approved | activ| enabled | valid "
	"| vot| eligib| standing | renewed |bezahlt|aktiv| mitglied | cotis| a jour | pagad|betaald";
static const char CONSENTS[] =
	"mail|news| sms | board | committee | life | new | directory | admin| auto| chair"
	"| officer| president | secretary | treasurer ";
static const char GONE[] =
	" archiv| delet| suspend| block| banned | disabled | deactiv| inactiv| lapsed | expired "
	"| cancel| deceased | overdue | arrears | delinquent |gesperrt| debar| resign| remov"
	"| terminat| former | dead | locked | pending ";
static const char CATEGORIES[] =
	" type | level | categor| class| tier | plan | stage | grade | state | tags | labels "
	"|kategorie|art |typ | tipo | etat ";
static const char NAME_PARTS[] = "name|nom |noms |nombre|nome |naam|namn|apellido";
static const char NON_VOTERS[] =
	" pending | unpaid | not paid | overdue | past due | arrears | delinquent | applica| prospect "
	"| prospective | waiting | waitlist| awaiting | guest | visitor | non member| nonmember"
	"| not a member | non voting | nonvoting | expired | lapsed | cancelled | canceled | inactive "
	"| suspended | archived | deleted | dropped | declined | rejected | refunded | paused "
	"| moved out | moved away |verzogen|ausgezogen|weggezogen|demenag"
	"| frozen | on hold | withdrawn | deactivated | disabled | unfinancial | emerit| donor "
	"|passiv| ruhend |anwarter|interessent|warteliste|unbezahlt| en attente |impaye| pendiente "
	"| impag| moros";
/* Kinds of member to whom many bylaws give no vote. */
static const char LESSER_MEMBERS[] = " associate | affiliate |fordermitglied| membre associe ";
static const char NEGATIONS[] =
	" non | not | no longer | ex | past | previous | nicht| kein| geen ";
/* If some values of a column say that a person is a member, the others may mean the opposite. */
static const char MEMBERS[] =
	" member | members | active | current | paid | voting |mitglied| aktiv | membre| adherent"
	"| actif | socio | activo | lid | leden |medlem";
static const char OFFICERS[] =
	" admin| owner | board | chair| president | secretary | treasurer | officer | leader "
	"| organi| moderator | editor |vorstand";
/* Headings under which an empty cell or a rare code may mean that somebody is no member. */
static const char MEMBERSHIPS[] =
	"member|mitglied|adhesion|subscription| plan | tier | level |categor|kategorie| class";

struct search {
	const struct voters *v;
	screening_report *report;
	void *context;
};

/* The ways to read a date such as 03/04/2027. */
enum dates_order { DATES_DAY_FIRST, DATES_MONTH_FIRST, DATES_ORDERS };

enum { DAY_S = 86400, SERIAL_OF_1970 = 25569, YEAR_MIN = 1900, YEAR_MAX = 9999 };

static uint32_t date_of(uint64_t year, uint64_t month, uint64_t day)
{
	year += year < 70 ? 2000 : year < 100 ? 1900 : 0;
	if (year < YEAR_MIN || year > YEAR_MAX || month < 1 || month > 12 || day < 1 || day > 31)
		return 0;
	return (uint32_t)(10000 * year + 100 * month + day);
}

static uint32_t date_at(uint64_t unix_s)
{
	char text[CLOCK_TEXT_BYTES];

	clock_format(text, unix_s, 1);
	return date_of(strtoul(text, NULL, 10), strtoul(text + 5, NULL, 10),
	               strtoul(text + 8, NULL, 10));
}

static uint32_t dates_today(void)
{
	return date_at(clock_unix_s());
}

/* A year, a spreadsheet's day number, YYYYMMDD, or Unix time in seconds or milliseconds. */
static uint32_t read_number(uint64_t n)
{
	if (n < 2200)
		return n < YEAR_MIN ? 0 : date_of(n, 12, 31);
	if (n > SERIAL_OF_1970 && n < 80000)
		return date_at((n - SERIAL_OF_1970) * DAY_S);
	if (n > 100000000 && n < 10000000000000)
		return date_at(n < 10000000000 ? n : n / 1000);
	return n < 10000000 ? 0 : date_of(n / 10000, n / 100 % 100, n % 100);
}

static uint64_t named_month(const char *text)
{
	static const char *const MONTHS[] = { " jan| ene| gen",
		                                  " feb| fev",
		                                  " mar| mrz| maa| mrt",
		                                  " apr| avr| abr",
		                                  " may| mai| mei| mag| maj",
		                                  " jun| juin| giu",
		                                  " jul| juil| lug",
		                                  " aug| aou| ago",
		                                  " sep| set",
		                                  " oct| okt| ott| out",
		                                  " nov",
		                                  " dec| dez| dic" };
	char words[HEADING_WORDS_BYTES];
	uint64_t month = 12;

	if (text[strspn(text, "0123456789-./:+ TZ")] == '\0')
		return 0;
	heading_words(words, text);
	while (month > 0 && heading_find(words, MONTHS[month - 1], NULL) == 0)
		month--;
	return month;
}

/* Returns the date as a number such as 20270403, or 0 if the text is no date in this order. A year
 * or a month alone stands for its end. */
static uint32_t dates_read(const char *text, enum dates_order order)
{
	uint64_t n[3], month;
	size_t count = 0;
	char *end;

	for (const char *at = text; count < 3 && (at = strpbrk(at, "0123456789")) != NULL; at = end) {
		n[count] = strtoull(at, &end, 10);
		count += *end != ':' && (at == text || at[-1] != ':'); /* not a time of day */
	}
	if (count == 0)
		return 0;
	if ((month = named_month(text)) != 0)
		return count == 1 ? date_of(n[0], month, 31) :
		       n[0] > 31  ? date_of(n[0], month, n[1]) :
		                    date_of(n[1], month, n[0]);
	if (count == 1 || n[0] > YEAR_MAX)
		return read_number(n[0]);
	if (count == 2 && n[0] >= YEAR_MIN) /* a month, or a season such as 2026/27 */
		return n[1] > 12 ? date_of(n[1], 12, 31) : date_of(n[0], n[1], 31);
	if (count == 2)
		return date_of(n[1], n[0], 31);
	if (n[0] > 31)
		return date_of(n[0], n[1], n[2]);
	return order == DATES_DAY_FIRST ? date_of(n[2], n[1], n[0]) : date_of(n[2], n[0], n[1]);
}

static bool has_phrase(const char *text, const char *phrases)
{
	char words[HEADING_WORDS_BYTES];

	heading_words(words, text);
	return heading_find(words, phrases, NULL) > 0;
}

static const char *heading_of(const struct voters *v, uint32_t column)
{
	return v->columns.heading == SIZE_MAX ? "" : table_text(v->table, v->columns.heading, column);
}

/* Returns "" for a row that is no person. */
static const char *cell_of(const struct voters *v, size_t row, uint32_t column)
{
	return fates_is_skipped(v->fate[row]) ? "" : table_text(v->table, row, column);
}

/* --- columns --------------------------------------------------------------------------------- */

struct sample {
	unsigned int dates[DATES_ORDERS];   /* cells that are dates in each order */
	unsigned int whole, future;         /* whole dates, and those that have not come yet */
	unsigned int empty;
	unsigned int members;               /* cells with a word of MEMBERS */
	unsigned int shares, yes, other;    /* `other` is neither yes nor no */
};

/* Excludes numbers, postcodes and the like, which dates_read may accept. */
static bool is_whole_date(const char *text)
{
	return strstr(text, "20") != NULL && strlen(text) >= 8 && strspn(text, "0123456789") <= 4;
}

static struct sample sample_of(const struct voters *v, uint32_t column)
{
	const uint32_t today = dates_today();
	struct sample s = { .future = 0 };

	for (size_t row = 0, seen = 0; row < v->rows && seen < SAMPLE_ROWS; row++) {
		const char *text = cell_of(v, row, column), *rest = text + strspn(text, "0123456789., ");
		const uint32_t one = dates_read(text, DATES_DAY_FIRST);
		const uint32_t other = dates_read(text, DATES_MONTH_FIRST);
		const enum heading_answer answer = heading_answer(text);

		seen += text[0] != '\0';
		s.empty += text[0] == '\0' && !fates_is_skipped(v->fate[row]);
		s.dates[DATES_DAY_FIRST] += one != 0;
		s.dates[DATES_MONTH_FIRST] += other != 0;
		s.whole += one + other != 0 && is_whole_date(text);
		s.future += one + other != 0 && (one == 0 || one > today) &&
		            (other == 0 || other > today) && is_whole_date(text);
		s.shares += strchr(table_shown(v->table, row, column), '%') != NULL ||
		            (rest > text && strncmp(rest, "/100", 4) == 0);
		s.members += has_phrase(text, MEMBERS);
		s.yes += answer == HEADING_ANSWER_YES;
		s.other += answer == HEADING_ANSWER_OTHER;
	}
	return s;
}

static bool is_non_voter(const char *value)
{
	return heading_is_ended(value) || has_phrase(value, NON_VOTERS);
}

static bool is_about_members(const struct sample *s)
{
	return 4 * s->members > s->other + s->empty;
}

/* No heading is needed if most dates lie ahead, or if only a few people have one. */
static bool holds_end_dates(const char *heading, const struct sample *s)
{
	if (s->dates[DATES_DAY_FIRST] + s->dates[DATES_MONTH_FIRST] == 0 ||
	    has_phrase(heading, BEGINNINGS))
		return false;
	return has_phrase(heading, ENDS) ||
	       (2 * s->whole > s->other && (4 * s->future > s->whole || 2 * s->whole < s->empty));
}

static bool holds_statuses(const struct voters *v, uint32_t column, const struct sample *s)
{
	const char *heading = heading_of(v, column);
	bool is_status = has_phrase(heading, CATEGORIES) || has_phrase(heading, GONE) ||
	                 (is_about_members(s) && !has_phrase(heading, CONSENTS));
	struct values all;

	if (has_phrase(heading, GONE) && has_phrase(heading, " count | total | number of "))
		return false;
	if (s->other == 0)
		return s->yes > 0 && !has_phrase(heading, CONSENTS) &&
		       (has_phrase(heading, CONDITIONS) || has_phrase(heading, GONE));
	values_count(&all, v, column);
	for (unsigned int i = 0; all.count > 1 && i < all.count; i++)
		is_status = is_status || is_non_voter(all.of[i].text) ||
		            (fold_is_same(all.of[i].text, "no") && has_phrase(heading, CONDITIONS) &&
		             !has_phrase(heading, CONSENTS));
	return is_status;
}

enum screening_kind screening_kind(const struct voters *v, uint32_t column)
{
	const char *heading = heading_of(v, column);
	struct columns_values values;
	struct sample s;

	if (columns_is_used(&v->columns, column))
		return SCREENING_NOTHING;
	columns_sample(&values, v->table, v->columns.first, column);
	s = sample_of(v, column);
	if (holds_end_dates(heading, &s))
		return SCREENING_EXPIRY;
	if (2 * s.shares > values.rows && values.distinct > 1)
		return SCREENING_SHARES;
	if (values.distinct > CATEGORIES_MAX && 2 * values.distinct > values.filled)
		return SCREENING_NOTHING;
	return (values.filled > 0 && heading_is_status(heading)) || holds_statuses(v, column, &s) ?
	       SCREENING_STATUS : SCREENING_NOTHING;
}

uint32_t screening_find_shares(const struct voters *v)
{
	uint32_t number = v->columns.at[COLUMN_WEIGHT] == COLUMNS_NONE ? columns_width(v->table) : 0;

	while (number > 0 && screening_kind(v, number - 1) != SCREENING_SHARES)
		number--;
	return number;
}

/* A single name column with mostly single words lacks a part that another column may hold. */
static bool misses_part_of_names(const struct voters *v)
{
	size_t filled = 0, single = 0;

	for (size_t row = 0; v->columns.names == 1 && row < v->rows; row++) {
		const char *name = cell_of(v, row, v->columns.name[0]);

		filled += name[0] != '\0';
		single += name[0] != '\0' && strchr(name, ' ') == NULL;
	}
	for (uint32_t column = 2 * single > filled ? columns_width(v->table) : 0; column-- > 0;)
		if (!columns_is_used(&v->columns, column) && has_phrase(heading_of(v, column), NAME_PARTS))
			return true;
	return false;
}

bool screening_misses_names(const struct voters *v)
{
	struct columns_values s;

	for (uint32_t column = v->columns.names == 0 ? columns_width(v->table) : 0; column-- > 0;) {
		columns_sample(&s, v->table, v->columns.first, column);
		if (!columns_is_used(&v->columns, column) && 2 * s.distinct > s.rows && s.digits > 0 &&
		    2 * s.digits < s.filled)
			return true;
	}
	return misses_part_of_names(v);
}

/* --- rows ------------------------------------------------------------------------------------ */

/* If the column does not show whether the day comes first, either reading raises the doubt. */
static bool may_have_passed(const char *text, const struct sample *s, uint32_t today)
{
	for (enum dates_order order = 0; order < DATES_ORDERS; order++) {
		const uint32_t date = dates_read(text, order);

		if (date != 0 && date < today &&
		    (s->dates[order] >= s->dates[1 - order] || dates_read(text, 1 - order) == 0))
			return true;
	}
	return false;
}

/* A "renewal date" that has passed for everybody is the last one, if other dates lie ahead. */
static bool is_last_renewal(const struct voters *v, uint32_t column)
{
	if (!has_phrase(heading_of(v, column), " renew") || sample_of(v, column).future > 0)
		return false;
	for (uint32_t other = columns_width(v->table); other-- > 0;)
		if (has_phrase(heading_of(v, other), "expir") && sample_of(v, other).future > 0)
			return true;
	return false;
}

static void find_expired(const struct search *s, uint32_t column, const char *title)
{
	const struct sample sample = sample_of(s->v, column);
	const uint32_t today = dates_today();
	char what[FINDING_BYTES];

	(void)snprintf(what, sizeof(what), fault_word("the date in the column \"%s\" seems to have "
	               "passed. May they vote?"), title);
	for (size_t row = 0; row < s->v->rows; row++) {
		const char *text = cell_of(s->v, row, column);

		if (may_have_passed(text, &sample, today) || (text[0] > '9' && is_non_voter(text)))
			s->report(s->context, row, column, "expired", what);
	}
}

/* Some tools clear the date when a membership ends. */
static void find_undated(const struct search *s, uint32_t column, const char *title)
{
	const struct sample sample = sample_of(s->v, column);
	char what[FINDING_BYTES];

	if (2 * sample.future <= sample.other || 2 * sample.future < sample.empty)
		return;
	(void)snprintf(what, sizeof(what), fault_word("the column \"%s\" has no date. May they vote?"),
	               title);
	for (size_t row = 0; row < s->v->rows; row++)
		if (!fates_is_skipped(s->v->fate[row]) && cell_of(s->v, row, column)[0] == '\0')
			s->report(s->context, row, column, "status", what);
}

/* True for an empty cell or a code such as "X", unless that is the column's most common value. */
static bool is_rare_code(const char *text, const struct values *all)
{
	size_t own = 0, most = 0;

	for (unsigned int i = 0; i < all->count; i++) {
		const size_t rows = all->of[i].voters + all->of[i].others;

		own = fold_is_same(all->of[i].text, text) ? rows : own;
		most = rows > most ? rows : most;
	}
	return strlen(text) <= CODE_BYTES && own < most;
}

/* True for "Current member", but not for "Former member" or "Member moved away". */
static bool says_only_member(const char *text)
{
	char words[HEADING_WORDS_BYTES], *rest = words;

	heading_words(words, text);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;)
		if (word[0] != '\0' && !has_phrase(word, MEMBERS))
			return false;
	return has_phrase(text, MEMBERS) && !has_phrase(text, NEGATIONS) && !is_non_voter(text);
}

/* heading_is_ended looks only at the beginning, and so misses "Member (resigned)". */
static bool mentions_end(const char *text)
{
	char words[HEADING_WORDS_BYTES];

	heading_words(words, text);
	for (const char *at = words; (at = strchr(at, ' ')) != NULL; at++)
		if (heading_is_ended(at))
			return true;
	return false;
}

struct status_column {
	bool is_about_leaving, is_membership;   /* by its heading */
	struct sample sample;
	struct values all;
};

static bool is_doubtful_status(const char *text, const struct status_column *c)
{
	if (c->is_about_leaving)
		return heading_answer(text) != HEADING_ANSWER_NO && !says_only_member(text);
	if (c->sample.other == 0 && c->sample.yes > 0)
		return heading_answer(text) != HEADING_ANSWER_YES;
	if (is_non_voter(text) ||
	    (c->all.count > 1 &&
	     (has_phrase(text, NEGATIONS) || has_phrase(text, LESSER_MEMBERS) || mentions_end(text))))
		return true;
	if (is_about_members(&c->sample))
		return !has_phrase(text, MEMBERS) && !has_phrase(text, OFFICERS);
	return c->is_membership && is_rare_code(text, &c->all);
}

static void find_statuses(const struct search *s, uint32_t column, const char *title)
{
	const char *heading = heading_of(s->v, column);
	struct status_column c = { .is_about_leaving = has_phrase(heading, GONE),
	                           .is_membership = has_phrase(heading, MEMBERSHIPS),
	                           .sample = sample_of(s->v, column) };
	const char *accepted = NULL;   /* the last value that raised no doubt */
	char what[FINDING_BYTES];

	values_count(&c.all, s->v, column);
	for (size_t row = 0; row < s->v->rows; row++) {
		const char *text = cell_of(s->v, row, column);

		if (fates_is_skipped(s->v->fate[row]) || (accepted != NULL && strcmp(text, accepted) == 0))
			continue;
		if (!is_doubtful_status(text, &c)) {
			accepted = text;
			continue;
		}
		(void)snprintf(what, sizeof(what), text[0] == '\0' ?
		               fault_word("the column \"%s\" is empty. May they vote?") :
		               fault_word("the column \"%s\" says \"%.*s\". May they vote?"), title,
		               (int)text_fit(text, strlen(text), VALUE_BYTES), text);
		s->report(s->context, row, column, "status", what);
	}
}

/* Reports each row whose value in this status column differs from the most common value, because no
 * list of words could recognise every kind of former member. */
static void find_unusual(const struct search *s, uint32_t column)
{
	char title[TABLE_PLACE_BYTES], what[2 * FINDING_BYTES];
	const struct voters *v = s->v;
	unsigned int usual = 0;
	struct values all;

	values_count(&all, v, column);
	for (unsigned int i = 1; i < all.count; i++)
		if (all.of[i].voters > all.of[usual].voters)
			usual = i;
	columns_title(title, v->table, &v->columns, column);
	for (size_t row = 0; row < v->rows; row++) {
		const char *text = table_text(v->table, row, column);

		if (fates_is_skipped(v->fate[row]) || strcmp(text, all.of[usual].text) == 0 ||
		    fold_is_same(text, all.of[usual].text))
			continue;
		(void)snprintf(what, sizeof(what), fault_word("the column \"%s\" says \"%.*s\", unlike in "
		               "most rows. May they vote?"), title,
		               (int)text_fit(text, strlen(text), VALUE_BYTES), text);
		s->report(s->context, row, column, "status", what);
	}
}

/* If every row begins like "#101", those are numbers. */
static void find_comments(const struct search *s)
{
	bool has_plain = false;

	for (size_t row = 0; row < s->v->rows; row++)
		has_plain = has_plain || strchr("#", cell_of(s->v, row, 0)[0]) == NULL;
	for (size_t row = 0; row < s->v->rows; row++) {
		const char *text = cell_of(s->v, row, 0);

		if ((text[0] == '#' && has_plain) || remarks_is_comment(text) ||
		    strncmp(text, "//", 2) == 0)
			s->report(s->context, row, COLUMNS_NONE, "comment",
			          fault_word("the row begins with # or //, like a comment. May they vote?"));
		if (s->v->table->row[row].is_hidden && !fates_is_skipped(s->v->fate[row]))
			s->report(s->context, row, COLUMNS_NONE, "hidden",
			          fault_word("the row is hidden in the spreadsheet. May they vote?"));
	}
}

void screening_find(const struct voters *v, screening_report *report, void *context)
{
	const struct search s = { v, report, context };
	const unsigned int width = columns_width(v->table);
	char title[TABLE_PLACE_BYTES];

	for (uint32_t column = 0; column < width; column++)
		if (heading_is_status(heading_of(v, column)))
			find_unusual(&s, column);
	find_comments(&s);
	for (uint32_t column = 0; column < width; column++) {
		const enum screening_kind kind = screening_kind(v, column);

		columns_title(title, v->table, &v->columns, column);
		if (kind == SCREENING_EXPIRY && !is_last_renewal(v, column)) {
			find_expired(&s, column, title);
			find_undated(&s, column, title);
		} else if (kind == SCREENING_STATUS) {
			find_statuses(&s, column, title);
		}
	}
}
