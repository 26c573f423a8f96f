/*
 * html.c: escapes text for HTML, and begins the server's plain pages.
 */
#include "tally-server/hosted/election/base/html.h"

#include "common/design/design.h"
#include "common/office/brand.h"

#include <string.h>

void html_put_text(FILE *f, const char *text)
{
	for (const unsigned char *p = (const unsigned char *)text; *p != '\0'; p++)
		(void)fprintf(f, strchr("<>&\"'", *p) != NULL ? "&#%d;" : "%c", *p);
}

void html_put_branded_head(FILE *f, const char *language, const char *title,
                           const char *organisation, const struct brand *brand)
{
	(void)fprintf(f, "<!DOCTYPE html>\n<html lang=\"%s\"><meta charset=\"utf-8\">\n"
	              "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	              "<style>%s%s</style>\n<title>", language, design_tokens, design_page);
	html_put_text(f, title);
	(void)fputs("</title>\n", f);
	brand_put_style(f, brand);
	(void)fputs("<header><p class=\"masthead\">", f);
	brand_put_logo(f, brand);
	(void)fputs("<span>", f);
	html_put_text(f, organisation);
	(void)fputs("</span></p><h1>", f);
	html_put_text(f, title);
	(void)fputs("</h1></header>\n", f);
}
