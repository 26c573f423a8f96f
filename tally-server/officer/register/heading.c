/*
 * heading.c: classifies a register's column headings and status values by multilingual word lists.
 * Those that the scrutineer's page needs too are in common/table/headings.h.
 *
 * The words are normalised as by fold_words (lower case, without accents or punctuation). In a list
 * that is a single string, they are separated by '|'.
 */
#include "tally-server/officer/register/heading.h"

#include "common/table/headings.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

static bool is_in(const char *list, const char *folded)
{
	char wanted[FOLD_BYTES + 2];

	(void)snprintf(wanted, sizeof(wanted), "|%s|", folded);
	return folded[0] != '\0' && strstr(list, wanted) != NULL;
}

/* True if the text contains any of the stems. */
static bool has_stem(const char *stems, const char *folded)
{
	return heading_find(folded, stems, NULL) > 0;
}

/* Folds the text with the words in its brackets. */
static void fold_all(char out[static FOLD_BYTES], const char *text)
{
	char plain[FOLD_BYTES];

	fold(plain, text);
	for (char *at = plain; (at = strpbrk(at, "([")) != NULL;)
		*at = ' ';
	fold_words(out, plain);
}

/* Brackets hold a remark, unless they hold the whole heading, as in "[Id]", or make it that of a
 * number, as in "Member (no.)". Returns false if there is a remark. */
static bool fold_heading(char out[static FOLD_BYTES], const char *text)
{
	char all[FOLD_BYTES];
	size_t len;

	fold_words(out, text);
	fold_all(all, text);
	len = strlen(out);
	if (len == 0 ||
	    (strncmp(all, out, len) == 0 && all[len] == ' ' && is_in(HEADINGS[HEADINGS_NAME], out) &&
	     is_in(HEADINGS[HEADINGS_NUMBER_WORD], all + len + 1)))
		memcpy(out, all, strlen(all) + 1);
	return strcmp(out, all) == 0;
}

bool heading_is_in(const char *list, const char *folded)
{
	return is_in(list, folded);
}

void heading_words(char out[static HEADING_WORDS_BYTES], const char *text)
{
	char spaced[FOLD_BYTES], folded[FOLD_BYTES];
	size_t len = 0;

	for (const unsigned char *at = (const unsigned char *)text;
	     *at != '\0' && len + 2 < sizeof(spaced); at++) {
		spaced[len++] = (char)(*at == '(' || *at == '[' ? ' ' : *at);
		if ((islower(*at) && isupper(at[1])) || (isalpha(*at) && isdigit(at[1])))
			spaced[len++] = ' ';
	}
	spaced[len] = '\0';
	fold_words(folded, spaced);
	(void)snprintf(out, HEADING_WORDS_BYTES, " %s%s", folded, folded[0] == '\0' ? "" : " ");
}

size_t heading_find(const char *words, const char *phrases, size_t *at)
{
	size_t longest = 0;

	for (size_t len; *phrases != '\0'; phrases += len + (phrases[len] == '|')) {
		const char *found = memmem(words, strlen(words), phrases, len = strcspn(phrases, "|"));

		if (found == NULL || len <= longest)
			continue;
		longest = len;
		if (at != NULL)
			*at = (size_t)(found - words);
	}
	return longest;
}

/* Normalises text, and drops the listed and linking words. Returns true if it had a listed word. */
static bool drop_words(char out[static FOLD_BYTES], const char *text, const char *list)
{
	char folded[FOLD_BYTES], *rest = folded;
	bool has_listed = false;

	fold_all(folded, text);
	out[0] = '\0';
	for (const char *word; (word = strsep(&rest, " ")) != NULL;)
		if (is_in(list, word))
			has_listed = true;
		else if (!is_in(HEADINGS[HEADINGS_LINK], word))
			bounded_append(out, FOLD_BYTES, " ", "%s", word);
	return has_listed;
}

/* --- names ----------------------------------------------------------------------------------- */

static enum heading_name find_name(const char *folded)
{
	for (enum heading_name is = HEADING_NAME_GIVEN; is <= HEADING_NAME_ANY; is++)
		if (is_in(HEADINGS[HEADINGS_GIVEN_NAME + (is - HEADING_NAME_GIVEN)], folded))
			return is;
	return HEADING_NAME_NONE;
}

enum heading_name heading_name(const char *text)
{
	char folded[FOLD_BYTES];

	if (heading_is_of_payer(text) || strchr(text, '#') != NULL)   /* "Voter #" is a number */
		return HEADING_NAME_NONE;
	(void)fold_heading(folded, text);
	return find_name(folded) != HEADING_NAME_NONE ||
	               drop_words(folded, text, HEADINGS[HEADINGS_MEMBER]) ?
	           find_name(folded) :
	           HEADING_NAME_NONE;
}

bool heading_is_short_name(const char *text)
{
	char folded[FOLD_BYTES];

	(void)fold_heading(folded, text);
	return is_in(HEADINGS[HEADINGS_SHORT_NAME], folded) ||
	       (drop_words(folded, text, HEADINGS[HEADINGS_MEMBER]) &&
	        is_in(HEADINGS[HEADINGS_SHORT_NAME], folded));
}

bool heading_is_bracketed(const char *text)
{
	char outside[FOLD_BYTES];

	fold_words(outside, text);
	return outside[0] == '\0' && strpbrk(text, "([") != NULL;
}

bool heading_is_of_payer(const char *text)
{
	char rest[FOLD_BYTES];

	return drop_words(rest, text, HEADINGS[HEADINGS_PAYER]);
}

bool heading_is_payer_name(const char *text)
{
	char rest[FOLD_BYTES];

	return drop_words(rest, text, HEADINGS[HEADINGS_PAYER]) &&
	       (rest[0] == '\0' || find_name(rest) != HEADING_NAME_NONE);
}

/* --- numbers --------------------------------------------------------------------------------- */

/* True if this word of a heading means "number", as in "Elector Number", "Student ID" or
 * "Mitgl.-Nr.". */
static bool is_number_word(const char *word, size_t len)
{
	static const char *const ENDS[] = { "nummer", "nr" };   /* endings of German compounds */
	char wanted[FOLD_BYTES + 2];

	(void)snprintf(wanted, sizeof(wanted), "|%.*s|", (int)len, word);
	if (strstr(HEADINGS[HEADINGS_NUMBER_WORD], wanted) != NULL)
		return true;
	for (size_t i = 0; i < sizeof(ENDS) / sizeof(ENDS[0]); i++)
		if (len > strlen(ENDS[i]) && strncmp(word + len - strlen(ENDS[i]), ENDS[i],
		                                     strlen(ENDS[i])) == 0)
			return true;
	return false;
}

static unsigned int rank_of_number(const char *folded)
{
	size_t len;

	if (is_in(HEADINGS[HEADINGS_NUMBER_HINT], folded))
		return RANK_HINT;
	if (has_stem(HEADINGS[HEADINGS_STEM_OTHER_NUMBER], folded))
		return 0;
	for (const char *at = folded; *at != '\0'; at += len + (at[len] == ' '))
		if (is_number_word(at, len = strcspn(at, " ")))
			return has_stem(HEADINGS[HEADINGS_STEM_OWN_NUMBER], folded) ? RANK_OWN : RANK_WORD;
	if (strstr(folded, "cod") != NULL &&
	    has_stem(HEADINGS[HEADINGS_STEM_OWN_NUMBER], folded)) /* "Code adhérent" */
		return RANK_OWN;
	return is_in(HEADINGS[HEADINGS_NUMBER], folded) ? RANK_WORD : 0;
}

/* --- classifying a heading ------------------------------------------------------------------- */

/* Normalises a heading with fold_words. In addition, a trailing '#' and the abbreviations "N.º" and
 * "N." become "no", so "Voter #" becomes "voter no". */
static void read_words(char out[static FOLD_BYTES], const char *text)
{
	char words[FOLD_BYTES];
	size_t len = strlen(text);

	if (len > 0 && text[len - 1] == '#' && len + 2 < sizeof(words)) {
		(void)snprintf(words, sizeof(words), "%.*sno", (int)(len - 1), text);
		text = words;
	}
	(void)fold_heading(out, strcasecmp(text, "n.") == 0 ? "no" : text);
	if (strncmp(out, "n o", 3) == 0 && (out[3] == ' ' || out[3] == '\0'))
		memmove(out + 1, out + 2, strlen(out + 2) + 1);
}

enum heading heading_read(unsigned int *rank, const char *text)
{
	static const struct {
		enum headings words;
		enum heading is;
	} LISTS[] = {
		{ HEADINGS_DISTRICT, HEADING_DISTRICT }, { HEADINGS_STYLE, HEADING_STYLE },
		{ HEADINGS_WEIGHT, HEADING_WEIGHT },     { HEADINGS_LEFT, HEADING_LEFT },
		{ HEADINGS_ENTITLED, HEADING_ENTITLED }, { HEADINGS_STREET, HEADING_STREET },
		{ HEADINGS_OTHER, HEADING_OTHER },
	};
	char folded[FOLD_BYTES];

	read_words(folded, text);
	*rank = RANK_WORD;
	for (size_t i = 0; i < sizeof(LISTS) / sizeof(LISTS[0]); i++)
		if (is_in(HEADINGS[LISTS[i].words], folded))
			return LISTS[i].is;
	if (heading_name(text) != HEADING_NAME_NONE)
		return HEADING_NAME;
	if (strstr(folded, "prefix") != NULL || strstr(folded, "suffix") != NULL)
		return HEADING_PART;
	if ((*rank = rank_of_number(folded)) > 0)
		return HEADING_NUMBER;
	*rank = RANK_HINT;
	return has_stem(HEADINGS[HEADINGS_STEM_WEIGHT], folded) ? HEADING_WEIGHT : HEADING_UNKNOWN;
}

bool heading_is_of_group(const char *text)
{
	char folded[FOLD_BYTES];

	read_words(folded, text);
	return has_stem(HEADINGS[HEADINGS_STEM_GROUP], folded);
}

bool heading_is_of_login(const char *text)
{
	char folded[FOLD_BYTES];

	read_words(folded, text);
	return has_stem(HEADINGS[HEADINGS_STEM_LOGIN], folded);
}

uint32_t heading_birth_date(const struct table *t, size_t row)
{
	static const char DATES[] =
		"|date of birth|birth date|birthdate|birthday|born|born on|dob|d o b|year of birth"
		"|geburtsdatum|geburtstag|geburtsjahr|geboren|geboren am|geb|geb am|geb datum"
		"|date de naissance|naissance|ne le|nee le|fecha de nacimiento|nacimiento|geboortedatum"
		"|data di nascita|data urodzenia|data de nascimento|fodelsedatum|";
	char folded[FOLD_BYTES];

	for (uint32_t i = 0; row != SIZE_MAX && i < t->row[row].count; i++) {
		fold_words(folded, table_text(t, row, i));
		if (is_in(DATES, folded))
			return i;
	}
	return UINT32_MAX;
}

bool heading_is_bare(const char *text)
{
	char folded[FOLD_BYTES];

	read_words(folded, text);
	return is_in(HEADINGS[HEADINGS_BARE_NUMBER], folded);
}

/* --- email addresses and status --------------------------------------------------------------- */

/* Counts the words of a normalised text that are in the list, or all words if list is NULL. */
static unsigned int count_words(const char *list, const char *folded)
{
	char word[FOLD_BYTES];
	unsigned int count = 0;
	size_t len;

	for (; *folded != '\0'; folded += len + (folded[len] == ' ')) {
		(void)snprintf(word, sizeof(word), "%.*s", (int)(len = strcspn(folded, " ")), folded);
		count += list == NULL || is_in(list, word);
	}
	return count;
}

enum heading_email heading_email(const char *text)
{
	char folded[FOLD_BYTES];
	unsigned int emails;
	bool is_whole;

	fold(folded, text);   /* unlike fold_words, it keeps "(emergency)" */
	if (has_stem(HEADINGS[HEADINGS_STEM_FOREIGN_EMAIL], folded) || heading_is_of_payer(text))
		return HEADING_EMAIL_FOREIGN;
	is_whole = fold_heading(folded, text);
	emails = strcmp(folded, "e post") == 0 ? 1 : count_words(HEADINGS[HEADINGS_EMAIL], folded);
	if (emails == 0 || strchr(text, '@') != NULL)
		return HEADING_EMAIL_NONE;
	return emails + count_words(HEADINGS[HEADINGS_EMAIL_FILLER], folded) ==
	                   count_words(NULL, folded) &&
	               is_whole ?
	           HEADING_EMAIL_PLAIN :
	           HEADING_EMAIL_SOME;
}

bool heading_is_own_email(const char *text)
{
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return heading_email(text) >= HEADING_EMAIL_SOME &&
	       count_words(HEADINGS[HEADINGS_EMAIL], folded) +
	               count_words(HEADINGS[HEADINGS_EMAIL_FILLER], folded) +
	               count_words(HEADINGS[HEADINGS_EMAIL_KIND], folded) ==
	           count_words(NULL, folded);
}

bool heading_is_status(const char *text)
{
	char folded[FOLD_BYTES];

	(void)fold_heading(folded, text);
	return has_stem(HEADINGS[HEADINGS_STEM_STATUS], folded) ||
	       is_in("|membership|membership state|mitgliedschaft|adhesion|situacion|stato|", folded);
}

/* --- headings that span several rows --------------------------------------------------------- */

static bool is_sure_heading(const char *text)
{
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return is_in(HEADINGS[HEADINGS_SURE], folded);
}

enum strength {
	NO_HEADING,
	PERHAPS_HEADING,        /* any text in brackets, or a heading that could be a name */
	SURELY_HEADING
};

/* Rates how surely the text is a heading. It may have several parts, as in "Surname, first name",
 * all of which must be known headings. */
static enum strength rate_words(const char *text)
{
	enum strength all = SURELY_HEADING;

	while (*text != '\0') {
		char part[FOLD_BYTES];
		size_t len = strcspn(text, ",;/");
		unsigned int rank;
		enum heading is;

		(void)snprintf(part, sizeof(part), "%.*s", (int)len, text);
		is = heading_read(&rank, part);
		if (is == HEADING_UNKNOWN || (is == HEADING_WEIGHT && rank == RANK_HINT))
			return NO_HEADING;
		if (!is_sure_heading(part))
			all = PERHAPS_HEADING;
		text += len + (text[len] != '\0');
	}
	return all;
}

static enum strength rate_cell(const char *text)
{
	size_t len = strlen(text);
	char inner[FOLD_BYTES];

	if (len < 3 || (text[0] != '(' && text[0] != '[') || strchr(")]", text[len - 1]) == NULL)
		return rate_words(text);
	(void)snprintf(inner, sizeof(inner), "%.*s", (int)len - 2, text + 1);
	return rate_words(inner) == NO_HEADING ? PERHAPS_HEADING : SURELY_HEADING;
}

bool heading_is_continuation(const struct table *t, size_t row)
{
	bool is_sure = false;

	for (unsigned int i = 0; i < t->row[row].count; i++) {
		const char *text = table_text(t, row, i);
		enum strength how = text[0] == '\0' ? PERHAPS_HEADING : rate_cell(text);

		if (how == NO_HEADING)
			return false;
		is_sure = is_sure || how == SURELY_HEADING;
	}
	return is_sure;
}

/* --- former members and guests --------------------------------------------------------------- */

/* Stems that mark a former or non-voting member. */
static const char *const GONE[] = {
	"deceased", "died", "lapsed", "resigned", "expelled", "suspended", "terminated", "inactive",
	"former", "ex member", "no vote", "not entitled", "non voting", "left the ",
	"verstorben", "gestorben", "ausgetreten", "gekundigt", "ausgeschlossen", "ehemalig", "inaktiv",
	"kein stimmrecht", "ohne stimmrecht", "nicht stimmberechtigt", "nicht wahlberechtigt",
	"decede", "demissionnaire", "radie", "exclu", "ancien", "sans droit de vote", "inactif",
	"fallecid", "dado de baja", "dada de baja", "de baja", "expulsad", "inactiv", "sin voto",
	"sin derecho", "overleden", "uitgetreden", "opgezegd", "geroyeerd", "geschorst", "oud lid",
	"zonder stemrecht", "decedut", "dimess", "dimissionari", "espuls", "sospes", "ex soci",
	"senza diritto", "zmarł", "wystapił", "skreslon", "wykluczon", "byli członk", "były członek",
	"falecid", "demitid", "excluid", "sem direito", "antigos socios", "avliden", "uttradd",
	"utesluten", "tidigare", "fore detta", "utan rostratt", NULL
};

static bool begins_with_any(const char *folded, const char *const *stems)
{
	while (*stems != NULL && strncmp(folded, *stems, strlen(*stems)) != 0)
		stems++;
	return *stems != NULL;
}

/* True if the text starts with a stem from GONE, or is a short word such as "left". A stem in the
 * middle of a text is ignored, as it may mean something else. */
static bool begins_gone(const char *folded)
{
	return begins_with_any(folded, GONE) ||
	       is_in("|left|dead|tot|baja|lid af|cessato|dod|", folded);
}

bool heading_is_former_member(const char *text)
{
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return begins_gone(folded);
}

bool heading_is_ended(const char *text)
{
	static const char *const STEMS[] = {
		"expir", "cancel", "ended", "banned", "removed", "abgelaufen", "storniert", "beendet",
		"annule", "resilie", "caducad", "vencid", "verlopen", "scadut", "has left", "left in ",
		"leaver", NULL
	};
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	if (begins_with_any(folded, STEMS))
		return strncmp(folded, "expiring", 8) != 0 && strncmp(folded, "expires", 7) != 0;
	/* "left Nov 2026", but not "left a message" */
	return begins_gone(folded) ||
	       (strncmp(folded, "left ", 5) == 0 && strpbrk(folded, "0123456789") != NULL);
}

enum heading_answer heading_answer(const char *text)
{
	char folded[FOLD_BYTES];

	if (text[strspn(text, "0-./:, ")] == '\0')
		return HEADING_ANSWER_NO;
	fold_words(folded, text);
	return is_in(HEADINGS[HEADINGS_YES], folded) ? HEADING_ANSWER_YES :
	       is_in(HEADINGS[HEADINGS_NO], folded)  ? HEADING_ANSWER_NO :
	                                               HEADING_ANSWER_OTHER;
}

bool heading_asks_if_gone(const char *text)
{
	char rest[FOLD_BYTES];

	(void)drop_words(rest, text + (strncmp(text, "¿", strlen("¿")) == 0 ? strlen("¿") : 0),
	                 "|is|has|ist|est|a|member|membership|mitglied|membre|adherent|socio|");
	return is_in("|ex|no vote|non voting|not entitled|ineligible|deleted|archived|isdeceased"
	             "|kein stimmrecht|ohne stimmrecht|dado baja|oud lid|", rest) ||
	       (strchr(rest, ' ') == NULL && strcmp(rest, "anciennete") != 0 && heading_is_ended(rest));
}

bool heading_is_of_non_voters(const char *text)
{
	static const char *const GUESTS[] = {
		"guest", "visitor", "gaste", "invite", "invitad", "gasten", "ospiti", "goscie", "convidad",
		"gaster", "passive m", "members who left", "past members", "old members", NULL
	};
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return begins_with_any(folded, GUESTS) || begins_gone(folded);
}
