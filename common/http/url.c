/*
 * url.c: parses pasted links. It undoes the same rewritings as the voting page's unwrap.ts.
 */
#include "common/http/url.h"

#include "common/base/punycode.h"
#include "common/text/base32.h"
#include "common/text/bounded.h"
#include "crypto/mem.h"

#include <ctype.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

enum { LAYERS_MAX = 5 };   /* several services may have wrapped the same link */
enum {
	WRAP_COLUMNS_MIN = 68,   /* mail programs wrap at 72 columns or later, less any quote marks */
	PASTE_MS = 200           /* the lines of one paste arrive at most this far apart */
};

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

/* Finds the "=" before a URL in a parameter. A signed address may have a mere "spr=https". */
static char *find_inner_link(char *link)
{
	for (; (link = strstr(link, "=http")) != NULL; link++) {
		const char *colon = link + strlen(starts_with(link, "=https") ? "=https" : "=http");

		if (*colon == ':' || starts_with(colon, "%3A") || starts_with(colon, "%25") ||
		    starts_with(colon, "-3A"))
			break;
	}
	return link;
}

static void unwrap_once(char *link)
{
	const char *fragment = strchrnul(link, '#');
	char *inner = strstr(link, "/v3/__http"), *end = inner == NULL ? NULL : strstr(inner, "__;");

	if (end != NULL) {   /* Proofpoint v3 replaces "#" by "*" */
		inner += strlen("/v3/__");
		decode(link, inner, (size_t)(end - inner));
		replace(link, '*', '#');
	} else if ((inner = find_inner_link(link)) != NULL && inner < fragment) {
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

/* Is this an IPv6 address in brackets, perhaps with a port? */
static bool is_bracketed(const char *host, size_t len)
{
	const size_t end = host[0] == '[' ? 1 + strspn(host + 1, "0123456789abcdefABCDEF:.") : 0;

	return end > 2 && end < len && host[end] == ']' &&
	       (end + 1 == len ||
	        (host[end + 1] == ':' && end + 2 + strspn(host + end + 2, "0123456789") == len));
}

/* An international host name is converted like the domain of an email address. */
static bool set_origin(struct url *out, const char *scheme, const char *host, size_t len)
{
	const size_t name_len = strcspn(host, ":/?#");
	char name[URL_ORIGIN_BYTES], ascii[URL_ORIGIN_BYTES];

	if (is_bracketed(host, len))
		return bounded_printf(out->origin, sizeof(out->origin), "%s://%.*s", scheme, (int)len,
		                      host);
	if (strcspn(host, ".:") >= len || strcspn(host, "@") < len ||
	    !bounded_printf(name, sizeof(name), "@%.*s", (int)name_len, host) ||
	    !punycode_address(ascii, sizeof(ascii), name) ||
	    !bounded_printf(out->origin, sizeof(out->origin), "%s://%s%.*s", scheme, ascii + 1,
	                    (int)(len - name_len), host + name_len))
		return false;
	for (char *c = out->origin; *c != '\0'; c++)
		*c = (char)tolower((uint8_t)*c);
	host = url_host(out->origin);
	return host[strspn(host, "abcdefghijklmnopqrstuvwxyz0123456789.-:")] == '\0';
}

bool url_split(struct url *out, const char *link)
{
	const char *host = url_has_scheme(link) ? url_host(link) : link, *hash = strchr(link, '#');
	const char *path = host + strcspn(host, "/?#"), *query = path + strcspn(path, "?#");

	if (strlen(link) >= URL_BYTES ||
	    !set_origin(out, starts_with(link, "http://") ? "http" : "https", host,
	                (size_t)(path - host)))
		return false;
	(void)snprintf(out->path, sizeof(out->path), "%.*s", (int)(query - path), path);
	(void)snprintf(out->query, sizeof(out->query), "%.*s", (int)strcspn(query, "#"), query);
	out->fragment[0] = '\0';
	if (hash != NULL)
		decode(out->fragment, hash + 1, strlen(hash + 1));
	trim_fragment(out->fragment);
	return true;
}

/* Copies the lines of a wrapped link without their indents and quote marks. An empty line, or one
 * with several words, is no longer part of it. */
static void join_lines(char *out, const char *text)
{
	size_t out_len = 0;

	for (; text != NULL; text = strchr(text, '\n')) {
		size_t len;

		text += *text == '\n';
		text += strspn(text, " \t<>");
		len = strcspn(text, "\n");
		while (len > 0 && strchr(" \t\r", text[len - 1]) != NULL)
			len--;
		if (len == 0 || (out_len > 0 && strcspn(text, " ") < len))
			break;
		memcpy(out + out_len, text, len);
		out_len += len;
	}
	while (out_len > 0 && strchr(" \t>.", out[out_len - 1]) != NULL)
		out_len--;
	out[out_len] = '\0';
}

enum status url_parse(struct url *out, const char *pasted, struct fault *fault)
{
	char link[URL_BYTES] = "";
	bool is_valid;

	if (strlen(pasted) >= sizeof(link))
		return refuse(fault);
	join_lines(link, pasted);
	for (unsigned int i = 0; i < LAYERS_MAX; i++)
		unwrap_once(link);
	is_valid = url_split(out, link);
	mem_wipe(link, sizeof(link));
	return is_valid ? ST_OK : refuse(fault);
}

enum status url_take_argument(struct url *out, const char *argument, struct fault *fault)
{
	const enum status st = url_parse(out, argument, fault);

	mem_wipe((void *)(uintptr_t)argument, strlen(argument));
	return st;
}

/* --- reading from a terminal ------------------------------------------------------------------ */

/* A background job has no terminal input, and would be stopped for touching it. */
static bool has_terminal(void)
{
	return tcgetpgrp(STDIN_FILENO) == getpgrp();
}

/* In canonical mode, poll would overlook a last line that has no line break. */
static bool has_pending_input(void)
{
	struct termios usual, raw;
	bool has_input;

	if (!has_terminal() || tcgetattr(STDIN_FILENO, &usual) != 0)
		return false;
	raw = usual;
	raw.c_lflag &= ~(tcflag_t)ICANON;
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &raw);
	has_input = poll(&(struct pollfd){ .fd = STDIN_FILENO, .events = POLLIN }, 1, PASTE_MS) > 0;
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &usual);
	return has_input;
}

void url_discard_input(void)
{
	if (has_terminal())
		(void)tcflush(STDIN_FILENO, TCIFLUSH);
}

/* Whether this is all of an election's address or voting link. What follows one may be answers
 * that a script has typed ahead. A rewritten link has no recognisable end. */
static bool is_whole(struct url *scratch, char *text)
{
	uint8_t fingerprint[32];
	enum status st;

	if (find_inner_link(text) != NULL || strstr(text, "/__http") != NULL ||
	    url_parse(scratch, text, NULL) != ST_OK || strlen(scratch->path) > 1)
		return false;
	st = url_fingerprint(fingerprint, scratch, NULL);
	return st == ST_OK || (st == ST_NOT_FOUND && strlen(text) < WRAP_COLUMNS_MIN &&
	                       strstr(text, "-\n") == NULL);
}

/* It avoids stdio, whose buffer would keep the link and swallow the lines that follow. */
enum status url_ask(struct url *out, const char *question, struct fault *fault)
{
	char line[URL_BYTES + 1] = "";
	size_t len = 0;
	enum status st = ST_DENIED;

	printf("%s\n> ", question);
	(void)fflush(stdout);
	while (len < URL_BYTES && read(STDIN_FILENO, &line[len], 1) == 1 &&
	       (line[len] != '\n' || (!is_whole(out, line) && has_pending_input())))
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
