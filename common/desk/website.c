/*
 * website.c: reads the address of an election's result page (website.h).
 */
#include "common/desk/website.h"

#include "common/define/manifest.h"
#include "common/desk/private_address.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <string.h>
#include <strings.h>

static const char SCHEME[] = "https://";
enum { SCHEME_LEN = sizeof(SCHEME) - 1 };

static bool is_public_link(const char *link)
{
	const char *host = link + SCHEME_LEN;
	struct address a = { .base = 0 };

	return manifest_is_link(link) && strchr(link, '#') == NULL &&
	       bounded_printf(a.host, sizeof(a.host), "%.*s", (int)strcspn(host, "/"), host) &&
	       !private_address_is(&a);
}

bool website_parse(char out[static WEBSITE_BYTES], const char *typed)
{
	const bool fits = bounded_printf(out, WEBSITE_BYTES, "%s%s", SCHEME, website_shown(typed));

	for (char *c = out + SCHEME_LEN; *c != '\0' && *c != '/'; c++)
		if (*c >= 'A' && *c <= 'Z')
			*c += 'a' - 'A';
	if (!fits || !is_public_link(out))
		out[0] = '\0';
	return out[0] != '\0';
}

const char *website_find(char out[static WEBSITE_BYTES], const char *description)
{
	const char *word = description == NULL ? "" : description;
	int len;

	for (const char *c = word; *c != '\0'; c++)
		if (*c == ' ' || *c == '\n')
			word = c + 1;
	len = (int)strcspn(word, "#");
	if (strcmp(word + len, WEBSITE_FRAGMENT) != 0 ||
	    !bounded_printf(out, WEBSITE_BYTES, "%.*s", len, word) || !is_public_link(out))
		out[0] = '\0';
	return out;
}

const char *website_shown(const char *link)
{
	return strncasecmp(link, SCHEME, SCHEME_LEN) == 0 ? link + SCHEME_LEN : link;
}

const char *website_advice(char out[static WEBSITE_SENTENCE_BYTES], const char *language,
                           const char *link)
{
	if (link == NULL || link[0] == '\0')
		(void)bounded_printf(out, WEBSITE_SENTENCE_BYTES, "%s",
		                     words_in(language, "After the count, look up this number on the "
		                                        "election officer's result page."));
	else
		(void)bounded_printf(out, WEBSITE_SENTENCE_BYTES,
		                     words_in(language, "Look up this number at %s after the count."),
		                     website_shown(link));
	return out;
}
