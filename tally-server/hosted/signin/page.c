/*
 * page.c: writes the sign-in pages.
 */
#include "tally-server/hosted/signin/page.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/html.h"

#include <stdbool.h>
#include <string.h>

static bool is_in(const struct page *p, const char *phases)
{
	return identifier_is_among(phases, json_text(p->election, "phase"));
}

/* Translates a text, and writes it with `value` in place of its %s. */
static void say(FILE *f, const struct page *p, const char *text, const char *value)
{
	const char *translated = words_in(p->language, text), *gap = strstr(translated, "%s");

	(void)fprintf(f, "%.*s", (int)(gap == NULL ? strlen(translated) : (size_t)(gap - translated)),
	              translated);
	if (gap != NULL) {
		html_put_text(f, value);
		(void)fputs(gap + strlen("%s"), f);
	}
}

static void put_element(FILE *f, const struct page *p, const char *tag, const char *text,
                        const char *value)
{
	(void)fprintf(f, "<%s>", tag);
	say(f, p, text, value);
	(void)fprintf(f, "</%s>\n", tag);
}

static void put_if_known(FILE *f, const struct page *p, const char *text, const json_t *object,
                         const char *key)
{
	if (json_text(object, key)[0] != '\0')
		put_element(f, p, "p", text, json_text(object, key));
}

static void put_link(FILE *f, const struct page *p, bool is_button, const char *url,
                     const char *text, const char *value)
{
	(void)fprintf(f, "<p><a%s href=\"", is_button ? " class=\"go\"" : "");
	html_put_text(f, url);
	(void)fputs("\">", f);
	say(f, p, text, value);
	(void)fputs("</a></p>\n", f);
}

static void put_start(FILE *f, const struct page *p, bool is_button)
{
	put_link(f, p, is_button, FORMAT("/start/%s", p->name), WORDS("Sign in with %s"), p->provider);
}

static void put_head(FILE *f, const struct page *p)
{
	const char *title = json_text(p->election, "title");

	html_put_branded_head(f, p->language, title[0] != '\0' ? title : "Kalpis", "", NULL);
	(void)fputs("<main>", f);
	put_if_known(f, p, WORDS("Organised by: %s"), p->election, "organisation");
}

static void put_footer(FILE *f, const struct page *p)
{
	(void)fputs("</main><footer>", f);
	if (json_text(p->election, "contact")[0] == '\0')
		return;
	(void)fprintf(f, "<p>%s ", words_in(p->language, "If you need help, write to:"));
	html_put_text(f, json_text(p->election, "contact"));
	(void)fputs("</p>\n", f);
}

void page_put_welcome(FILE *f, const struct page *p)
{
	put_head(f, p);
	if (is_in(p, "open test")) {
		put_element(f, p, "h2", is_in(p, "test") ? WORDS("Sign in") : WORDS("Sign in to vote"), "");
		put_if_known(f, p, WORDS("Voting closes: %s"), p->election, "closes");
		put_start(f, p, true);
	} else if (is_in(p, "closed")) {
		put_element(f, p, "h2", WORDS("Voting has closed."), "");
		put_link(f, p, true, FORMAT("%s/status/", p->origin),
		         WORDS("See the election's status and result"), "");
		put_element(f, p, "p", WORDS("To check that your vote was recorded, sign in again."), "");
		put_start(f, p, false);
	} else if (is_in(p, "cancelled")) {
		put_element(f, p, "h2", WORDS("This election was cancelled. No votes will be counted."),
		            "");
	} else {
		put_element(f, p, "h2", outcome_heading(OUTCOME_NOT_OPEN), "");
		put_if_known(f, p, WORDS("Voting opens: %s"), p->election, "opens");
		put_element(f, p, "p", outcome_text(OUTCOME_NOT_OPEN), "");
	}
	if (is_in(p, "open"))
		put_element(f, p, "p", WORDS("If you got a personal voting link or a letter with a code, "
		            "use that instead."), "");
	put_footer(f, p);
	if (is_in(p, "open"))
		put_element(f, p, "p", WORDS("%s learns that you sign in, but cannot see how you vote."),
		            p->provider);
	(void)fputs("</footer></html>\n", f);
}

static void put_ballot_links(FILE *f, const struct page *p)
{
	const json_t *links = json_object_get(p->answer, "links");
	char host[128];

	for (size_t i = 0; i < json_array_size(links); i++) {
		const char *url = json_string_value(json_array_get(links, i)), *start;

		if (url == NULL || strncmp(url, "http", strlen("http")) != 0 ||
		    (start = strstr(url, "//")) == NULL)
			continue;
		(void)snprintf(host, sizeof(host), "%.*s", (int)strcspn(start + 2, "/"), start + 2);
		put_link(f, p, i == 0, url, i > 0 ? WORDS("If that does not work, continue at %s") :
		         is_in(p, "open") ? WORDS("Continue to your ballot") : WORDS("Check your vote"),
		         host);
	}
	if (is_in(p, "open"))
		put_element(f, p, "p", WORDS("If you have already voted, you will see your receipt."), "");
	put_element(f, p, "p", WORDS("On a shared computer, sign out of %s and close the browser when "
	            "you have finished."), p->provider);
}

void page_put_outcome(FILE *f, const struct page *p, enum outcome outcome)
{
	put_head(f, p);
	put_element(f, p, "h2", outcome_heading(outcome), "");
	put_if_known(f, p, WORDS("Your account: %s"), p->answer, "account");
	if (outcome == OUTCOME_OK)
		put_ballot_links(f, p);
	else
		put_element(f, p, "p", outcome_text(outcome), p->provider);
	if (outcome != OUTCOME_OK && outcome != OUTCOME_TESTED && is_in(p, "open closed test") &&
	    p->provider[0] != '\0')
		put_start(f, p, true);
	put_footer(f, p);
	put_if_known(f, p, WORDS("To confirm your code, the voting page will show this "
	                         "fingerprint: %s"), p->answer, "print");
	if (outcome != OUTCOME_OK && outcome != OUTCOME_TESTED) {
		(void)fprintf(f, "<p>%s <code>%s</code> ", words_in(p->language, "For technical support:"),
		              outcome_name(outcome));
		html_put_text(f, p->error);
	}
	(void)fputs("</footer></html>\n", f);
}
