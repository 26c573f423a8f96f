/*
 * script.c: embeds the in-browser verifier (page/built/verify.js) and its translations, and writes
 * the Content-Security-Policy that allows only this script.
 */
#include "voter-client/observer/site/site.h"

#include "common/words/words.h"
#include "crypto/base64.h"
#include "crypto/hash.h"

#include <string.h>

/* The text of verify.js, NUL-terminated. */
extern const char site_verify[];

__asm__(".pushsection .rodata\n"
        ".global site_verify\n"
        "site_verify:\n"
        ".incbin \"voter-client/observer/page/built/verify.js\"\n"
        ".byte 0\n"
        ".popsection\n");

void site_policy(const struct site *s)
{
	uint8_t digest[HASH256_BYTES];
	char print[BASE64_CHARS(HASH256_BYTES)];

	hash256(digest, site_verify, strlen(site_verify));
	base64_encode(print, digest, sizeof(digest));
	html_format(s, "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
	            "script-src 'sha256-%s' 'wasm-unsafe-eval'; worker-src blob:; connect-src 'self'; "
	            "style-src 'unsafe-inline'; img-src data:; base-uri 'none'; "
	            "form-action 'none'\">\n", print);
}

/* Emit the special translation for the count n (0 or 1), if the language has one: some languages
 * use the singular for 0, or have a singular where English has a single form. The entry's key is n
 * followed by the English plural text, which `counted` in page/src/say.ts looks up. */
static void other_form(const struct site *s, const char *one, const char *many, unsigned int n)
{
	const char *own = words_count(s->tag, one, many, n);

	if ((n == 1 && strcmp(one, many) != 0) ||
	    strcmp(own, words_count(s->tag, one, many, 2)) == 0)
		return;
	html_fill(s, "%u %s\n%s\n", n, many, own);
}

/* Emit the script's messages as pairs of lines: the English key, then its translation. */
static void translations(const struct site *s)
{
	html(s, "<template id=\"words\">\n");
	for (size_t i = 0; site_said[i] != NULL; i++)
		html_fill(s, "%s\n%s\n", site_said[i], words_in(s->tag, site_said[i]));
	for (size_t i = 0; site_counted[i][0] != NULL; i++)
		for (unsigned int n = 1; n <= 2; n++)
			html_fill(s, "%s\n%s\n", site_counted[i][n - 1],
			          words_count(s->tag, site_counted[i][0], site_counted[i][1], n));
	for (size_t i = 0; site_counted[i][0] != NULL; i++)
		for (unsigned int n = 0; n <= 1; n++)
			other_form(s, site_counted[i][0], site_counted[i][1], n);
	html(s, "</template>\n");
}

void site_script(const struct site *s)
{
	if (words_has(s->tag) && strcmp(s->tag, "en") != 0)
		translations(s);
	if (s->copy != NULL && s->copy->base64 != NULL)
		html_format(s, "<template id=\"embedded\">%s</template>\n", s->copy->base64);
	if (s->copy != NULL && s->copy->earlier_base64 != NULL)
		html_format(s, "<template id=\"earlier\">%s</template>\n", s->copy->earlier_base64);
	html(s, "<script>");
	html(s, site_verify);
	html(s, "</script>\n");
}

/* The placeholder into which the script inserts its form. */
void site_checker(const struct site *s)
{
	html_fill(s, "<div class=\"block no-print\" id=\"archive\"><h3>%s</h3>\n",
	          words_in(s->tag, "In your browser"));
	site_archive(s);
	html_fill(s, "<div id=\"verify\"><noscript><p>%s</p></noscript></div></div>\n",
	          words_in(s->tag, "Checking in the browser needs JavaScript. Without it, use the "
	                           "program described below."));
}
