/*
 * partner_list.c: the list of partner servers, and the addresses that follow from a server's host.
 * The file has a line for this server, a line with the exceptions, and a line for each partner.
 */
#include "tally-server/hosted/election/partners/partner_list.h"

#include "common/text/bounded.h"
#include "common/text/number.h"

#include <string.h>

#define LABEL "abcdefghijklmnopqrstuvwxyz0123456789-"

void partner_list_read(struct partner_list *out, const struct dir *folder)
{
	char text[DIR_TEXT], *rest = text;
	const char *line;

	memset(out, 0, sizeof(*out));
	(void)dir_get(folder, text, sizeof(text), PARTNER_LIST_FILE);
	(void)snprintf(out->self, sizeof(out->self), "%s", strsep(&rest, "\n"));
	if ((line = strsep(&rest, "\n")) != NULL)
		(void)snprintf(out->exceptions, sizeof(out->exceptions), "%s", line);
	while (out->count < PARTNER_LIST_MAX && (line = strsep(&rest, "\n")) != NULL)
		if (partner_list_is_host(line))
			(void)snprintf(out->host[out->count++], sizeof(out->host[0]), "%s", line);
}

enum status partner_list_write(const struct partner_list *list, const struct dir *folder,
                               struct fault *fault)
{
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "%s\n%s\n", list->self, list->exceptions);
	for (size_t i = 0; i < list->count; i++)
		(void)fprintf(d.f, "%s\n", list->host[i]);
	return draft_save(&d, folder, PARTNER_LIST_FILE, FILE_PUBLIC, fault);
}

bool partner_list_has(const struct partner_list *list, const char *host)
{
	for (size_t i = 0; i < list->count; i++)
		if (strcmp(list->host[i], host) == 0)
			return true;
	return false;
}

struct https_policy partner_list_policy(struct partner_list *list)
{
	size_t len = 0;

	list->patterns[0] = '\0';
	for (size_t i = 0; i < list->count; i++)
		len += (size_t)snprintf(list->patterns + len, sizeof(list->patterns) - len, "*.%s ",
		                        list->host[i]);
	return (struct https_policy){ .hosts = list->patterns, .exceptions = list->exceptions };
}

static bool is_local(const char *host)
{
	return strcspn(host, ":") == strlen("localhost") &&
	       strncmp(host, "localhost", strlen("localhost")) == 0;
}

bool partner_list_is_host(const char *host)
{
	const size_t len = strspn(host, LABEL ".");
	const char *dot = strrchr(host, '.'), *port = host + len;
	uint64_t number;

	if (len == 0 || host[0] == '.' || strstr(host, "..") != NULL ||
	    (dot == NULL ? !is_local(host) : dot[1] < 'a'))   /* no IP address, and no final dot */
		return false;
	return partner_list_origin(host, "console").text[0] != '\0' &&
	       (port[0] == '\0' || (port[0] == ':' && port[1] != '0' &&
	                            number_decode(&number, port + 1, strlen(port + 1), 65535) ==
	                            ST_OK));
}

struct partner_name partner_list_origin(const char *host, const char *name)
{
	struct partner_name origin;

	if (name[0] == '\0' || name[strspn(name, LABEL)] != '\0' ||
	    !bounded_printf(origin.text, sizeof(origin.text), "%s://%s.%s",
	                    is_local(host) ? "http" : "https", name, host))
		origin.text[0] = '\0';
	return origin;
}

bool partner_list_is_origin(const char *host, const char *origin)
{
	const char *slash = strrchr(origin, '/'), *label = slash == NULL ? "" : slash + 1;
	char name[PARTNER_LIST_HOST_BYTES];

	(void)snprintf(name, sizeof(name), "%.*s", (int)strspn(label, LABEL), label);
	return origin[0] != '\0' && strcmp(name, "console") != 0 &&
	       strcmp(partner_list_origin(host, name).text, origin) == 0;
}

struct partner_name partner_list_node_host(const char *host)
{
	struct partner_name name = { "127.0.0.1" };

	if (!is_local(host))
		(void)snprintf(name.text, sizeof(name.text), "console.%.*s", (int)strcspn(host, ":"), host);
	return name;
}
