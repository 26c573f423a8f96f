/*
 * api_sign_in.c: keeps the stored provider equal to the draft's, and reads members' identifiers.
 */
#include "tally-server/hosted/election/api/api_sign_in.h"

#include "tally-server/hosted/election/accounts/github_account.h"
#include "tally-server/hosted/election/api/api_list.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/officer/register/register.h"

#include <string.h>

/* Returns the draft's provider as the operator offers it, or NULL. */
static const json_t *offered(const struct api *a)
{
	const json_t *provider;
	size_t i;

	json_array_foreach(json_object_get(a->request.head, "providers"), i, provider)
		if (api_is(provider, "name", json_text(a->draft, "provider")))
			return provider;
	return NULL;
}

static bool is_stored(const struct api *a, const json_t *provider)
{
	struct identifier_rule rule;
	const bool is_same = sign_in_load_rule(&rule, &a->o->dir, NULL) == ST_OK &&
	                     (rule.provider == provider || json_equal(rule.provider, provider));

	identifier_rule_free(&rule);
	return is_same;
}

enum status api_sign_in_follow(struct api *a, struct fault *fault)
{
	enum status st;

	if (is_stored(a, offered(a)))
		return ST_OK;
	(void)dir_remove(&a->o->dir.work, STATE_LISTED);
	st = sign_in_choose(&a->o->dir, offered(a), fault);
	return st == ST_OK ? api_list_refresh(a, fault) : st;
}

void api_sign_in_check(struct api *a)
{
	const bool is_wanted = !api_is(a->draft, "provider", "");
	json_t *findings;
	struct fault fault;

	if ((is_wanted && offered(a) == NULL) || !is_stored(a, offered(a))) {
		(void)fault_set(&fault, ST_FORMAT, "the operator has changed or removed this way to sign "
		                "in");
		fault_next(&fault, "Choose again how members get their ballot.");
		api_add_problem(a, "invalid", "/provider", true, &fault);
		return;
	}
	if (!is_wanted || !facts_is(&a->o->dir.work, FACT_LISTED))
		return;
	findings = json_read(&a->o->dir.work, API_FINDINGS);
	(void)fault_set(&fault, ST_FORMAT, "nobody on the list can sign in");
	fault_next(&fault, "Choose another column for signing in, or send links by email.");
	if (api_number(findings, "sign_in") == 0)
		api_add_problem(a, "invalid", "/provider", true, &fault);
	json_decref(findings);
}

json_t *api_sign_in_describe(const struct api *a)
{
	char label[TALK_LINE];

	if (!sign_in_label(label, &a->o->dir))
		return NULL;
	return json_pack("{so ss so}", "label", api_string(label), "url", sign_in_url(a->o).text,
	                 "signed_in", api_integer(sign_in_count(&a->o->dir)));
}

enum status api_sign_in_read_cell(char out[static IDENTIFIER_BYTES],
                                  const struct identifier_rule *rule, const struct table *t,
                                  size_t row, uint32_t column, struct fault *fault)
{
	const char *text = table_text(t, row, column);
	enum status st;

	out[0] = '\0';
	if (register_is_mangled(t, row, column))
		return fault_set(fault, ST_FORMAT, "the spreadsheet has shortened this identifier, or "
		                 "turned it into a date: %s. Format the column as text", text);
	if (text[0] != '\0' && (table_is_struck(t, row, column) ||
	                        table_is_partly_struck(t, row, column)))
		return fault_set(fault, ST_FORMAT, "\"%s\" is crossed out.  Delete it, or remove the line "
		                 "through it", text);
	st = sign_in_read_identifier(out, rule, text, fault);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

bool api_sign_in_has_ids(const struct voters *v, uint32_t column)
{
	for (size_t row = 0; row < v->rows; row++) {
		const char *text = table_text(v->table, row, column);

		if (!fates_is_skipped(v->fate[row]) && text[0] != '\0' && !github_account_is_number(text) &&
		    strcasestr(text, GITHUB_ACCOUNT_ID) == NULL)
			return false;
	}
	return true;
}

static bool is_github_heading(const char *cell)
{
	char text[IDENTIFIER_BYTES], *rest = text;

	(void)snprintf(text, sizeof(text), "%s", cell);
	identifier_fold(text);
	for (const char *word; (word = strsep(&rest, " _-")) != NULL;)
		if (!identifier_is_among("github gh handle handles username usernames user users name "
		                         "names login logins id ids account accounts voter voters member "
		                         "members benutzername usuario identifiant", word))
			return false;
	return true;
}

bool api_sign_in_find_heading(char out[static 16], const struct voters *v, uint32_t column)
{
	const struct columns *c = &v->columns;
	const struct table *t = v->table;

	if (t == NULL || c->first >= t->rows)
		return false;
	if (c->heading == SIZE_MAX) {
		(void)snprintf(out, 16, "%u", t->row[c->first].number);
		return is_github_heading(table_text(t, c->first, column));
	}
	(void)snprintf(out, 16, "none");
	return columns_width(t) == 1 && !is_github_heading(table_text(t, c->heading, 0)) &&
	       github_account_is_username(table_text(t, c->heading, 0));
}
