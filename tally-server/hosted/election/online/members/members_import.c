/*
 * members_import.c: reads the organiser's list with the settings of online.ini, and stores the
 * members.
 */
#include "tally-server/hosted/election/online/members/members_import.h"

#include "common/desk/talk.h"
#include "tally-server/hosted/election/state/members.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/screening/postal_doubts.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* --- settings -------------------------------------------------------------------------------- */

enum { SELECTORS_MAX = 256, SELECTORS_BYTES = 4096 };

#define KEY(name, help) { "members", name, CONF_EXACT_TEXT, "", 0, SELECTORS_BYTES - 1, help }

const struct conf_key MEMBERS_IMPORT_KEY[MEMBERS_IMPORT_KEYS] = {
	KEY("sheet", "the sheet to read"),
	KEY("encoding", "the encoding of a text file that is not UTF-8"),
	KEY("heading_row", "the number of the row with the headings, or none"),
	KEY("email_column", "the heading or letter of the column to which codes are sent"),
	KEY("name_column", "the same for the names, or none"),
	KEY("number_column", "the same for the member numbers, or none"),
	KEY("district_column", "the same for the districts"),
	KEY("style_column", "the same for the ballot styles"),
	KEY("weight_column", "the same for the weights, or none"),
	KEY("postal_columns", "the columns of the postal address, separated by |, or none"),
	KEY("keep", "rows that are voters, separated by |: 5, 5-9 or Status=Honorary"),
	KEY("leave_out", "rows that are not voters, given in the same way"),
	KEY("without_address", "letter or leave-out"),
	KEY("shared_address", "allow: members who share an address each get a code there"),
};

struct selectors {
	char text[SELECTORS_BYTES];
	const char *word[SELECTORS_MAX];
};

struct settings {
	struct voters_config config;   /* points into the conf and the selectors */
	struct selectors keep, leave_out;
};

/* NULL if the key is not set. */
static const char *setting(const struct conf *c, const char *key)
{
	const char *text = conf_text(c, "members", key);

	return text[0] == '\0' ? NULL : text;
}

static enum status read_selectors(struct cli_list *out, struct selectors *s, const struct conf *c,
                                  const char *key, struct fault *fault)
{
	*out = (struct cli_list){ .word = s->word, .max = SELECTORS_MAX };
	(void)snprintf(s->text, sizeof(s->text), "%s", conf_text(c, "members", key));
	for (char *rest = s->text, *word; (word = strsep(&rest, "|")) != NULL;) {
		size_t len = strlen(word += strspn(word, " "));

		while (len > 0 && word[len - 1] == ' ')
			word[--len] = '\0';
		if (len > 0 && out->count == out->max)
			return fault_set(fault, ST_CONFIG, "%s: %s has more than %d entries",
			                 conf_origin(c, "members", key), key, SELECTORS_MAX);
		if (len > 0)
			out->word[out->count++] = word;
	}
	return ST_OK;
}

/* Parses a setting that decides whether rows are kept or left out. keep and leave_out are the words
 * for the two choices; leave_out is NULL if the setting does not offer that choice. */
static enum status read_decision(enum row_decision *out, const struct conf *c, const char *key,
                                 const char *keep, const char *leave_out, struct fault *fault)
{
	const char *text = setting(c, key);

	if (text == NULL)
		return ST_OK;
	if (strcasecmp(text, keep) != 0 && (leave_out == NULL || strcasecmp(text, leave_out) != 0))
		return fault_set(fault, ST_CONFIG, "%s: the value of %s must be %s%s%s",
		                 conf_origin(c, "members", key), key, keep, leave_out == NULL ? "" : " | ",
		                 leave_out == NULL ? "" : leave_out);
	*out = strcasecmp(text, keep) == 0 ? ROW_KEEP : ROW_LEAVE_OUT;
	return ST_OK;
}

static enum status read_settings(struct settings *s, const struct conf *c, struct fault *fault)
{
	static const char *const COLUMN_KEYS[COLUMN_COUNT] = {
		[COLUMN_DISTRICT] = "district_column", [COLUMN_STYLE] = "style_column",
		[COLUMN_WEIGHT] = "weight_column", [COLUMN_NUMBER] = "number_column",
		[COLUMN_NAME] = "name_column", [COLUMN_EMAIL] = "email_column"
	};
	struct voters_config *w = &s->config;
	enum status st;

	w->source = FROM_INI_KEYS;
	w->sheet = setting(c, "sheet");
	w->encoding = setting(c, "encoding");
	w->columns.heading = setting(c, "heading_row");
	for (unsigned int i = 0; i < COLUMN_COUNT; i++)
		w->columns.named[i] = setting(c, COLUMN_KEYS[i]);
	if ((st = read_selectors(&w->keep, &s->keep, c, "keep", fault)) != ST_OK ||
	    (st = read_selectors(&w->leave_out, &s->leave_out, c, "leave_out", fault)) != ST_OK ||
	    (st = read_decision(&w->without_address, c, "without_address", "letter", "leave-out",
	                        fault)) != ST_OK)
		return st;
	return read_decision(&w->shared_address, c, "shared_address", "allow", NULL, fault);
}

/* Finds the columns of the postal address, and names them if anybody gets a letter. */
static enum status find_postal(struct postal *p, struct voters *v, const struct conf *c,
                               struct fault *fault)
{
	char title[TABLE_PLACE_BYTES], titles[POSTAL_COLUMNS_MAX * (TABLE_PLACE_BYTES + 2)];
	struct cli_list named = { .count = 0 };
	struct selectors s;
	size_t len = 0;

	if (c != NULL && read_selectors(&named, &s, c, "postal_columns", fault) != ST_OK)
		return ST_CONFIG;
	if (named.count == 0)
		postal_detect(p, v->table, &v->columns);
	for (size_t i = 0; i < named.count && strcasecmp(named.word[0], "none") != 0; i++) {
		const uint32_t column = columns_named(v->table, v->columns.heading, named.word[i]);

		if (column == COLUMNS_NONE)
			return fault_set(fault, ST_USAGE, "there is no column \"%s\"", named.word[i]);
		if (!postal_add(p, v->table, &v->columns, column))
			return fault_set(fault, ST_LIMIT, "an address can have at most %d columns",
			                 POSTAL_COLUMNS_MAX);
	}
	for (unsigned int i = 0; i < p->first.count; i++) {
		columns_title(title, v->table, &v->columns, p->first.column[i]);
		len += (size_t)snprintf(titles + len, sizeof(titles) - len, "%s%s", i > 0 ? ", " : "",
		                        title);
	}
	if (p->first.count > 0 && v->letters > 0)
		findings_note(&v->found, "letters take the postal address from: %s", titles);
	postal_doubts_note(v, p);
	return ST_OK;
}

/* --- storing --------------------------------------------------------------------------------- */

void members_import_put(FILE *f, const struct voters *v, const struct manifest *m,
                        char *const *identifiers, const struct postal *postal)
{
	char address[MAIL_ADDRESS_BYTES], name[VOTERS_NAME_BYTES], weight[16];

	for (const struct voter *at = v->list; at < v->list + v->count; at++) {
		const char *identifier = identifiers == NULL ? NULL : identifiers[at->row];
		char lines[POSTAL_BYTES] = "";

		(void)emails_get(address, v, at->row);   /* "" for a member who gets a letter */
		(void)snprintf(weight, sizeof(weight), "%u", at->weight);
		voters_name(name, v, at);
		if (postal->is_for_all || (address[0] == '\0' && identifier == NULL))
			postal_get(lines, postal, v->table, at->row);
		members_put(f, &(struct member){ .address = address, .style = m->styles[at->style].id,
		                                 .weight = weight, .label = at->note, .name = name,
		                                 .identifier = identifier, .postal = lines });
	}
}

static enum status store_members(const struct dir *dir, const struct voters *v,
                                 const struct manifest *m, const struct postal *postal,
                                 struct fault *fault)
{
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	members_import_put(d.f, v, m, NULL, postal);
	return draft_save(&d, dir, STATE_MEMBERS, FILE_PRIVATE, fault);
}

/* Saves the importer's notes on the list. They name members, so the file is private. */
static enum status store_summary(const struct dir *dir, const struct voters *v,
                                 struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (size_t i = 0; i < v->found.notes; i++) {
		char note[FINDING_BYTES];

		voters_brief_note(note, v, i);
		(void)fprintf(d.f, "%s\n", note);
	}
	return draft_save(&d, dir, SETUP_SUMMARY, FILE_PRIVATE, fault);
}

enum status members_import_list(const struct election_dir *dir, const struct form *form,
                                const struct members_source *source, struct fault *fault)
{
	struct settings s = { .config = { .source = FROM_DIALOGUE, .may_ask = source->is_asking,
	                                  .has_names = true, .needs_emails = true } };
	struct manifest *m = NULL;
	struct voters v = { 0 };
	struct postal postal = { .corrected = NULL };
	enum status st = source->settings == NULL ? ST_OK : read_settings(&s, source->settings, fault);

	if (st == ST_OK && (st = form_compile(&m, form, fault)) == ST_OK)
		st = voters_ask(&v, m, source->name, source->bytes, source->len, &s.config,
		                source->is_review, fault);
	if (st == ST_OK)
		st = find_postal(&postal, &v, source->settings, fault);
	if (!source->is_review && (st == ST_OK || v.found.mistakes > 0))
		findings_print(&v.found, source->name);
	if (st == ST_OK && (st = store_members(&dir->work, &v, m, &postal, fault)) == ST_OK &&
	    (st = store_summary(&dir->work, &v, fault)) == ST_OK &&
	    (st = dir_put(&dir->work, fault, STATE_LISTED, "%zu", v.count)) == ST_OK)
		talk_say(TALK_OK, "Members: %zu. Places for late voters: %u.", v.count,
		         members_vacant(v.count));
	voters_free(&v);
	manifest_free(m);
	return st;
}

void members_import_show(const struct election_dir *dir)
{
	uint8_t *bytes;
	size_t len;

	if (dir_read(&dir->work, SETUP_SUMMARY, &bytes, &len,
	             (size_t)FINDINGS_NOTES * FINDING_BYTES) != ST_OK)
		return;
	for (char *rest = (char *)bytes, *line; (line = strsep(&rest, "\n")) != NULL;)
		if (line[0] != '\0')
			talk_say(TALK_LIST, "    %s", line);
	free(bytes);
}
