/*
 * url.c: parses pasted links. It undoes the same rewritings as the voting page's unwrap.ts.
 */
#include "common/http/url.h"

#include "common/text/base32.h"
#include "crypto/mem.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LAYERS_MAX = 5 };   /* several services may have wrapped the same link */

static bool starts_with(const char *text, const char *start)
{
	return strncasecmp(text, start, strlen(start)) == 0;
}

bool url_has_scheme(const char *text)
{
	return starts_with(text, "https://") || starts_with(text, "http://");
}

const char *url_host(const char *origin)
{
	return strchr(origin, '/') + 2;
}

/* --- links that a mail service has rewritten -------------------------------------------------- */

/* Percent-decodes len bytes, and adds a NUL. `out` may be `in`, or lie before it. */
static void decode(char *out, const char *in, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		if (in[i] == '%' && i + 2 < len && isxdigit((uint8_t)in[i + 1]) &&
		    isxdigit((uint8_t)in[i + 2])) {
			*out++ = (char)strtol((char[]){ in[i + 1], in[i + 2], '\0' }, NULL, 16);
			i += 2;
		} else {
			*out++ = in[i];
		}
	}
	*out = '\0';
}

static void replace(char *text, char from, char to)
{
	while ((text = strchr(text, from)) != NULL)
		*text = to;
}

static void unwrap_once(char *link)
{
	const char *fragment = strchrnul(link, '#');
	char *inner = strstr(link, "/v3/__http"), *end = inner == NULL ? NULL : strstr(inner, "__;");

	if (end != NULL) {   /* Proofpoint v3 replaces "#" by "*" */
		inner += strlen("/v3/__");
		decode(link, inner, (size_t)(end - inner));
		replace(link, '*', '#');
	} else if ((inner = strstr(link, "=http")) != NULL && inner < fragment) {
		inner++;
		if (starts_with(inner, "https-3A")) {   /* Proofpoint v2 */
			replace(inner, '-', '%');
			replace(inner, '_', '/');
		}
		decode(link, inner, strcspn(inner, "&#"));
		if (strchr(link, '#') == NULL)
			memmove(link + strlen(link), fragment, strlen(fragment) + 1);
	} else if (*fragment == '\0' && strstr(link, "%23") != NULL) {
		decode(link, link, strlen(link));
	}
}

/* --- parsing ---------------------------------------------------------------------------------- */

static enum status refuse(struct fault *fault)
{
	(void)fault_set(fault, ST_FORMAT, "this link or address is incomplete");
	fault_why(fault, "Email programs sometimes cut off long links.");
	fault_next(fault, "Copy all of it from your invitation, and try again.");
	return ST_FORMAT;
}

/* Mail programs append tracking parameters, and a bracket may have been copied with the link. Only
 * a trustee's fragment has parameters of its own. */
static void trim_fragment(char *fragment)
{
	const size_t first_len = strcspn(fragment, "=&");

	if (fragment[first_len] == '&')
		fragment[first_len] = '\0';
	fragment[strcspn(fragment, "?#)]>,;!\"'")] = '\0';
}

static bool split(struct url *out, const char *link)
{
	const char *host = url_has_scheme(link) ? url_host(link) : link, *hash = strchr(link, '#');
	const size_t len = strcspn(host, "/?#");

	if (len + sizeof("https://") > sizeof(out->origin) || strcspn(host, ".:") >= len)
		return false;
	(void)snprintf(out->origin, sizeof(out->origin), "%s://%.*s",
	               starts_with(link, "http://") ? "http" : "https", (int)len, host);
	for (char *c = out->origin; *c != '\0'; c++)
		*c = (char)tolower((uint8_t)*c);
	(void)snprintf(out->path, sizeof(out->path), "%.*s", (int)strcspn(host + len, "?#"),
	               host + len);
	out->fragment[0] = '\0';
	if (hash != NULL)
		decode(out->fragment, hash + 1, strlen(hash + 1));
	trim_fragment(out->fragment);
	return strspn(url_host(out->origin), "abcdefghijklmnopqrstuvwxyz0123456789.-:") == len;
}

enum status url_parse(struct url *out, const char *pasted, struct fault *fault)
{
	char link[URL_BYTES] = "";
	size_t len;
	bool is_valid;

	pasted += strspn(pasted, " \t<");
	if ((len = strlen(pasted)) >= sizeof(link))
		return refuse(fault);
	while (len > 0 && strchr(" \t\r\n>.", pasted[len - 1]) != NULL)
		len--;
	memcpy(link, pasted, len);
	link[len] = '\0';
	for (unsigned int i = 0; i < LAYERS_MAX; i++)
		unwrap_once(link);
	is_valid = split(out, link);
	mem_wipe(link, sizeof(link));
	return is_valid ? ST_OK : refuse(fault);
}

enum status url_take_argument(struct url *out, const char *argument, struct fault *fault)
{
	const enum status st = url_parse(out, argument, fault);

	mem_wipe((void *)(uintptr_t)argument, strlen(argument));
	return st;
}

/* It avoids stdio, whose buffer would keep the link and swallow the lines that follow. */
enum status url_ask(struct url *out, const char *question, struct fault *fault)
{
	char line[URL_BYTES + 1];
	size_t len = 0;
	enum status st = ST_DENIED;

	printf("%s\n> ", question);
	(void)fflush(stdout);
	while (len < URL_BYTES && read(STDIN_FILENO, &line[len], 1) == 1 && line[len] != '\n')
		len++;
	line[len] = '\0';
	if (len > 0) {
		st = url_parse(out, line, fault);
	} else {
		(void)fault_set(fault, st, "no link was given");
		fault_why(fault, "The program needs it to find your election.");
		fault_next(fault, "Copy all of it from your invitation, and try again.");
	}
	mem_wipe(line, sizeof(line));
	return st;
}

enum status url_fingerprint(uint8_t out[static 32], const struct url *link, struct fault *fault)
{
	const char *dot = strchr(link->fragment, '.');

	if (dot == NULL)
		return ST_NOT_FOUND;
	return base32_decode(out, 32, dot + 1, strlen(dot + 1)) == ST_OK ? ST_OK : refuse(fault);
}
