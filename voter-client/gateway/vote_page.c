/*
 * vote_page.c: embeds the voting page in the program, and derives its Content-Security-Policy
 * header from the page's <meta> tag.
 */
#include "voter-client/gateway/vote_page.h"

#include "common/base/writer.h"

#include <string.h>

__asm__(".pushsection .rodata\n"
        ".global vote_page\n"
        "vote_page:\n"
        ".incbin \"voter-client/web/built/vote.html\"\n"
        ".byte 0\n"
        ".popsection\n");

size_t vote_page_len(void)
{
	return strlen(vote_page);
}

static void write_text(struct writer *w, const char *text)
{
	writer_bytes(w, text, strlen(text));
}

enum status vote_page_policy(char out[static VOTE_PAGE_POLICY_BYTES], const struct manifest *m)
{
	static const char META[] = "<meta http-equiv=\"Content-Security-Policy\" content=\"";
	static const char CONNECT[] = "connect-src ";
	const char *at = strstr(vote_page, META);
	struct writer w;
	size_t len;

	if (at == NULL)
		return ST_FORMAT;
	writer_init(&w, out, VOTE_PAGE_POLICY_BYTES);
	for (at += strlen(META); (len = strcspn(at, ";\"")) > 0; at += len + strspn(at + len, "; ")) {
		if (strncmp(at, CONNECT, strlen(CONNECT)) == 0)
			continue;
		writer_bytes(&w, at, len);
		write_text(&w, "; ");
	}
	write_text(&w, "connect-src 'self'");
	for (size_t i = 0; i < m->remote.gateways_len; i++) {
		write_text(&w, " ");
		write_text(&w, m->remote.gateways[i]);
	}
	write_text(&w, "; frame-ancestors 'none'");
	writer_u8(&w, 0);
	return writer_end(&w, &len);
}
