/*
 * form_remote.c: the rows of the sheet "Election" that turn on remote voting.
 */
#include "common/text/bounded.h"
#include "tally-server/officer/form/form_impl.h"

#include <ctype.h>
#include <string.h>

static const char HOST_AND_PORT[] = "abcdefghijklmnopqrstuvwxyz0123456789.-:";

/* Converts a typed address to a web origin: "Vote.Example.org/" becomes
 * "https://vote.example.org". Returns false if it is too long or is not an HTTP(S) origin, for
 * example because it has a path. */
static bool make_origin(char out[static MANIFEST_ORIGIN_BYTES + 1], const char *typed)
{
	const bool fits = bounded_printf(out, MANIFEST_ORIGIN_BYTES + 1, "%s%s",
	                                 strstr(typed, "://") == NULL ? "https://" : "", typed);
	const size_t len = strlen(out);
	const char *host;

	if (!fits)
		return false;
	for (size_t i = 0; i < len; i++)
		out[i] = (char)tolower((unsigned char)out[i]);
	if (out[len - 1] == '/')
		out[len - 1] = '\0';
	host = strncmp(out, "https://", 8) == 0 ? out + 8 :
	       strncmp(out, "http://", 7) == 0 ? out + 7 : "";
	return host[0] != '\0' && host[strspn(host, HOST_AND_PORT)] == '\0';
}

static void read_websites(struct form_reading *r, const char *text)
{
	struct manifest_remote *remote = &r->f->plan.remote;
	char typed[FOLD_BYTES], origin[MANIFEST_ORIGIN_BYTES + 1];

	while (form_next(typed, &text) != NULL) {
		if (!make_origin(origin, typed))
			form_mistake(r, "\"%s\" cannot be used: write only the website's name, like "
			             "vote.example.org", typed);
		else if (remote->gateways_len == MANIFEST_GATEWAYS_MAX)
			form_mistake(r, "an election can have at most four websites for voting");
		else
			remote->gateways[remote->gateways_len++] = form_keep(r, origin);
	}
}

bool form_read_remote(struct form_reading *r, const char *question)
{
	struct plan *p = &r->f->plan;
	uint16_t language = form_language_of(p, question);
	bool is_yes;

	if (form_asks(question, "help for voters") && language < LIMIT_LANGUAGES)
		p->remote.help.in[language] = form_keep(r, form_cell_text(r));
	else if (!form_asks(question, "website for voting"))
		return false;
	else if (form_yes(&is_yes, table_text(r->t, r->row, r->answer)) != ST_OK)
		read_websites(r, table_shown(r->t, r->row, r->answer));
	else if (is_yes)
		form_mistake(r, "write the website's name, like vote.example.org");
	return true;
}

void form_check_remote(const struct form_reading *r)
{
	const struct plan *p = &r->f->plan;
	bool has_help = false;

	if (p->remote.gateways_len == 0)
		return;
	for (uint16_t i = 0; i < LIMIT_LANGUAGES; i++)
		has_help = has_help || p->remote.help.in[i] != NULL;
	if (!has_help)
		form_mistake(r, "with a website for voting, also fill in \"Help for voters\"");
	if (p->may_change || r->f->for_belenios)
		form_mistake(r, "with a website for voting, voters cannot change their vote, and the "
		             "election cannot be checked with Belenios");
	for (uint16_t i = 0; i < p->remote.gateways_len && !p->rehearsal; i++)
		if (strncmp(p->remote.gateways[i], "http://", 7) == 0)
			form_mistake(r, "only a rehearsal may use \"http://\": use an address that begins with "
			             "\"https://\"");
}
