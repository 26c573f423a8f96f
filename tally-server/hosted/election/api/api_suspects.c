/*
 * api_suspects.c: finds suspicious rows in a member list: duplicates, unusual membership statuses,
 * addresses of somebody who only paid, and email domains that look mistyped.
 */
#include "tally-server/hosted/election/api/api_suspects.h"

#include "common/text/fold.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/name_columns.h"

#include <string.h>

/* A domain is common if at least COMMON_ROWS rows have it. A similar domain is reported as a typing
 * error if the common one is at least COMMON_ROWS times as frequent. */
enum { COMMON_ROWS = 3, COMMON_DOMAINS_MAX = 100 };

/* Gets the row's email address in lower case. Returns false if the row is not a person or has no
 * valid address. */
static bool get_address(char out[static FOLD_BYTES], const struct voters *v, size_t row)
{
	char address[MAIL_ADDRESS_BYTES];

	if (fates_is_skipped(v->fate[row]) || !emails_get(address, v, row))
		return false;
	fold(out, address);
	return strchr(out, '@') != NULL;
}

static bool is_questioned(const struct voters *v, size_t row)
{
	return v->question_of[row] != 0 && v->question[v->question_of[row] - 1].topic == VOTERS_ROWS;
}

static void find_repeats(const struct api_suspects *s)
{
	char address[FOLD_BYTES], name[VOTERS_NAME_BYTES], folded[FOLD_BYTES], key[4 * FOLD_BYTES];
	const struct voters *v = s->v;
	json_t *seen = json_object();

	for (size_t row = 0; row < v->rows; row++) {
		if (is_questioned(v, row))
			continue;   /* it may be the former entry of somebody who joined again */
		if (s->standing[row] == NAMESAKES_IGNORED || !get_address(address, v, row))
			continue;
		voters_name(name, v, &(struct voter){ .row = (uint32_t)row });
		fold(folded, name);
		(void)snprintf(key, sizeof(key), "%s\t%s\t%.200s", address, folded,
		               table_text(v->table, row, v->columns.at[COLUMN_NUMBER]));
		if (json_object_get(seen, key) != NULL)
			s->report(s->context, row, COLUMNS_NONE, "duplicate",
			          fault_word("listed twice: an earlier row has the same name and address. "
			                     "Leave this one out to count the person once"));
		(void)json_object_set_new_nocheck(seen, key, json_true());
	}
	json_decref(seen);
}

/* Reports each row in which this part of the payer's name is not in the member's name. */
static void find_payers(const struct api_suspects *s, uint32_t column)
{
	char address[FOLD_BYTES], name[VOTERS_NAME_BYTES];

	for (size_t row = 0; row < s->v->rows; row++) {
		const char *payer = table_text(s->v->table, row, column);

		voters_name(name, s->v, &(struct voter){ .row = (uint32_t)row });
		if (get_address(address, s->v, row) && payer[0] != '\0' &&
		    !name_columns_has_words(name, payer))
			s->report(s->context, row, column, "payer",
			          fault_word("the email address belongs to somebody else, who paid. "
			                     "That person could vote in the member's place"));
	}
}

/* Returns true if a and b differ by one typing error: a wrong, missing or added character, or two
 * swapped neighbours. */
static bool is_one_typo(const char *a, const char *b)
{
	while (*a != '\0' && *a == *b)
		a++, b++;
	if (*a == '\0' || *b == '\0')
		return strlen(a) + strlen(b) == 1;
	return strcmp(a + 1, b + 1) == 0 || strcmp(a + 1, b) == 0 || strcmp(a, b + 1) == 0 ||
	       (a[0] == b[1] && a[1] == b[0] && strcmp(a + 2, b + 2) == 0);
}

static void suggest_domain(const struct api_suspects *s, size_t row, const char *domain,
                           const char *other)
{
	char what[2 * FINDING_BYTES];

	(void)snprintf(what, sizeof(what), fault_word("the address ends in %s. Should that be %s?"),
	               domain, other);
	s->report(s->context, row, COLUMNS_NONE, "domain", what);
}

/* Returns the large mail provider that this domain is a typing error for, or NULL. */
static const char *provider_meant(const char *domain)
{
	static const char *const KNOWN[] = {
		"gmail.com", "googlemail.com", "hotmail.com", "outlook.com", "yahoo.com", "icloud.com",
		"t-online.de", "orange.fr", "mail.com", "ymail.com", "email.com"
	};
	const char *meant = NULL;

	for (size_t i = sizeof(KNOWN) / sizeof(KNOWN[0]); i > 0; i--) {
		if (strcmp(domain, KNOWN[i - 1]) == 0)
			return NULL;
		if (is_one_typo(domain, KNOWN[i - 1]))
			meant = KNOWN[i - 1];
	}
	return meant;
}

static void find_domains(const struct api_suspects *s)
{
	json_t *rows = json_object(), *common = json_object(), *count;
	char address[FOLD_BYTES];
	const char *domain, *other;

	for (size_t row = 0; row < s->v->rows; row++) {
		if (!get_address(address, s->v, row))
			continue;
		domain = strchr(address, '@') + 1;
		json_put(rows, domain, api_integer(api_number(rows, domain) + 1));
		if (api_number(rows, domain) == COMMON_ROWS &&
		    json_object_size(common) < COMMON_DOMAINS_MAX)
			json_put(common, domain, json_true());
	}
	for (size_t row = 0; row < s->v->rows; row++) {
		if (!get_address(address, s->v, row))
			continue;
		domain = strchr(address, '@') + 1;
		json_object_foreach(common, other, count)
			if (is_one_typo(domain, other) &&
			    api_number(rows, other) >= COMMON_ROWS * api_number(rows, domain))
				suggest_domain(s, row, domain, other);
		if (api_number(rows, domain) < COMMON_ROWS && (other = provider_meant(domain)) != NULL)
			suggest_domain(s, row, domain, other);
	}
	json_decref(rows);
	json_decref(common);
}

static void find_non_voters(const struct api_suspects *s)
{
	const struct voters *v = s->v;
	const size_t heading = v->columns.heading;

	for (uint32_t i = 0; heading != SIZE_MAX && i < v->table->row[heading].count; i++)
		if (heading_is_payer_name(table_text(v->table, heading, i)) &&
		    heading_is_of_payer(table_text(v->table, heading, v->columns.at[COLUMN_EMAIL])))
			find_payers(s, i);
	screening_find(v, s->report, s->context);
}

void api_suspects_find(const struct api_suspects *s)
{
	find_repeats(s);
	find_non_voters(s);
	find_domains(s);
}

/* --- members who are listed twice ------------------------------------------------------------- */

struct matching {
	const struct api_suspects *s;
	enum namesakes_match match;
};

static void report_member(void *context, size_t row, size_t original)
{
	const struct matching *m = context;

	m->s->report(m->s->context, row, COLUMNS_NONE, "duplicate", namesakes_text(m->match));
	m->s->link(m->s->context, row, original);
}

static void mark_doubtful(void *context, size_t row, uint32_t column, const char *reason,
                          const char *what)
{
	uint8_t *standing = context;

	(void)column, (void)reason, (void)what;
	if (standing[row] == NAMESAKES_ORDINARY)
		standing[row] = NAMESAKES_DOUBTFUL;
}

/* Somebody who left and joined again keeps the row that raises no other doubt. */
enum status api_suspects_find_members(const struct api_suspects *s)
{
	enum status st = ST_OK;

	for (size_t row = 0; row < s->v->rows; row++)
		if (fates_is_skipped(s->v->fate[row]))
			s->standing[row] = NAMESAKES_IGNORED;
		else if (is_questioned(s->v, row))
			mark_doubtful(s->standing, row, COLUMNS_NONE, NULL, NULL);
	find_non_voters(&(struct api_suspects){ s->v, .report = mark_doubtful,
	                                        .context = s->standing });
	for (struct matching m = { s, NAMESAKES_BOTH }; st == ST_OK && m.match <= NAMESAKES_NUMBER;
	     m.match++)
		st = namesakes_find(s->v, s->standing, m.match, report_member, &m);
	return st;
}
