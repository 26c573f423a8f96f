/*
 * guided_address.c: proposes the address at which other servers reach this one, and lets the
 * operator correct it until the genesis is signed (guided.h).
 */
#include "tally-server/node/command/guided.h"

#include "common/base/file.h"
#include "common/desk/network.h"
#include "common/desk/private_address.h"
#include "common/prompt/answer.h"
#include "common/text/bounded.h"
#include "common/wire/address.h"

#include <errno.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

enum { HOST = ADDRESS_HOST_MAX + 1, CONNECT_S = 3 };

/* --- the default address --------------------------------------------------------------------- */

/* Get this computer's host name. Other machines cannot resolve a name without a dot, so in that
 * case use the computer's IP address. */
static void find_host(char out[static HOST])
{
	char number[NETWORK_ADDRESS];

	if (gethostname(out, HOST - 1) != 0)
		out[0] = '\0';
	if (strchr(out, '.') != NULL)
		return;
	network_own(number);
	if (number[0] != '\0')
		memcpy(out, number, sizeof(number));
}

/* Format host:port, or "" if that is too long. */
static void with_port(char address[static ADDRESS_TEXT_MAX + 1], const char *host,
                      unsigned int port)
{
	if (!bounded_printf(address, ADDRESS_TEXT_MAX + 1, "%s:%u", host, port))
		address[0] = '\0';
}

/* --- the dialogue ---------------------------------------------------------------------------- */

/* The default: the previous answer, or else this host with a free port. */
static void offer(const struct node_files *h, char address[static ADDRESS_TEXT_MAX + 1],
                  unsigned int *port)
{
	char host[HOST] = "";
	struct address saved;
	size_t len;

	if (file_read_into(h->address, address, &len, ADDRESS_TEXT_MAX) == ST_OK &&
	    address_parse(&saved, address, len) == ST_OK) {
		address[len] = '\0';
		*port = saved.base;
		return;
	}
	find_host(host);
	*port = server_find_port(h);
	with_port(address, host, *port);
}

/* Reads the address of server `number`, unless it has not been set up. */
static bool address_of(struct address *out, const struct workspace *d, unsigned int number)
{
	const struct workflow_file *s = file_set_find(&d->files, WORKFLOW_FILE_SERVER, PERSON_SERVER,
	                                              number);
	const uint8_t *end = s == NULL ? NULL : memchr(s->bytes, '\n', s->len);

	return end != NULL &&
	       address_parse(out, (const char *)s->bytes, (size_t)(end - s->bytes)) == ST_OK;
}

/* The operator of another server on the same host whose ports overlap ours, or NULL. */
static const struct person *find_neighbour(const struct workspace *d, const struct address *mine)
{
	for (unsigned int i = 1; i <= d->people.trustees; i++) {
		struct address other;

		if (i != d->me.number && address_of(&other, d, i) &&
		    strcasecmp(other.host, mine->host) == 0 &&
		    abs((int)other.base - (int)mine->base) < ADDRESS_PORTS)
			return people_find(&d->people, PERSON_SERVER, i);
	}
	return NULL;
}

enum status server_address(const struct node_files *h, char address[static ADDRESS_TEXT_MAX + 1],
                           struct fault *fault)
{
	char line[TALK_LINE], typed[ADDRESS_TEXT_MAX + 1];
	const struct person *neighbour;
	struct address parsed;
	unsigned int port, busy = 0;
	enum status st;

	offer(h, address, &port);
	for (;;) {
		talk_say(TALK_PLAIN, "The other servers will connect to this one at %s.", address);
		if (address_parse(&parsed, address, strlen(address)) == ST_OK &&
		    private_address_is(&parsed))
			private_address_warn(&parsed);
		if ((st = talk_ask(line, "If that is right, press Enter. Otherwise type the correct "
		                   "address, such as court.example.org:%u", port)) != ST_OK)
			return fault_set(fault, st, "the server has no address yet");
		typed[0] = '\0';
		if (line[0] == '\0')
			memcpy(typed, address, sizeof(typed));
		else if (strchr(line, ':') == NULL && strlen(line) < HOST)
			with_port(typed, line, port);
		else if (strlen(line) <= ADDRESS_TEXT_MAX)
			memcpy(typed, line, strlen(line) + 1);
		if (address_parse(&parsed, typed, strlen(typed)) != ST_OK)
			talk_say(TALK_PLAIN, "That is not a valid server address.");
		else if ((neighbour = find_neighbour(h->workspace, &parsed)) != NULL)
			talk_say(TALK_WAIT, "That address is already used by the server that %s runs. If both "
			         "servers are on this computer, use a different port, such as %s:%u.",
			         neighbour->name, parsed.host,
			         parsed.base + SERVER_PORT_STEP);
		else if (parsed.base == busy || server_clear_ports(h, parsed.base) == ST_OK)
			break;
		else {
			busy = parsed.base;
			port = server_find_port(h);
			with_port(address, parsed.host, port);
			talk_say(TALK_WAIT, "Port %u is in use on this computer, so port %u is suggested "
			         "instead. To keep your address anyway, type it again.", busy, port);
		}
	}
	memcpy(address, typed, sizeof(typed));
	if ((st = file_write(h->address, address, strlen(address), FILE_REPLACE, FILE_PUBLIC)) == ST_OK)
		return ST_OK;
	return fault_set(fault, st, "%s cannot be written", h->address);
}

/* --- testing the other servers' addresses ---------------------------------------------------- */

/* No server runs yet, so a refusal counts too: it shows that some computer has this address. */
static bool host_answers(const char *host, uint16_t port)
{
	const struct timeval limit = { .tv_sec = CONNECT_S };
	const bool has_brackets = host[0] == '[';
	struct addrinfo *all = NULL;
	char name[HOST], service[sizeof("65535")];
	bool answers = false;

	(void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(host + has_brackets, "]"),
	               host + has_brackets);
	(void)snprintf(service, sizeof(service), "%u", port);
	if (getaddrinfo(name, service, &(struct addrinfo){ .ai_socktype = SOCK_STREAM }, &all) != 0)
		return false;
	for (const struct addrinfo *at = all; at != NULL && !answers; at = at->ai_next) {
		const int fd = socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);

		if (fd < 0)
			continue;
		answers = setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof(limit)) == 0 &&
		          (connect(fd, at->ai_addr, at->ai_addrlen) == 0 || errno == ECONNREFUSED);
		(void)close(fd);
	}
	freeaddrinfo(all);
	return answers;
}

/* Enter goes on, because the other computer may just be switched off. */
enum status server_test_others(const struct person **back_to, const struct workspace *d)
{
	const struct person *first = NULL;
	bool goes_back = false;
	enum status st = ST_OK;

	/* A server connects to those before it in the list (address.h). */
	for (unsigned int i = 1; i < d->me.number; i++) {
		const struct person *other = people_find(&d->people, PERSON_SERVER, i);
		struct address a;

		if (!address_of(&a, d, i) ||
		    host_answers(a.host, address_port_peer(&a, d->me.number - 1U, ADDRESS_FAST)))
			continue;
		talk_say(TALK_STOP, "This computer cannot reach %s, the server that %s runs.", a.host,
		         other->name);
		first = first == NULL ? other : first;
	}
	if (first != NULL) {
		talk_say(TALK_PLAIN, "The address may be wrong or on another network, or that computer may "
		         "be off or behind a firewall. An address cannot be changed once all trustees have "
		         "signed.");
		st = answer_word(&goes_back, "To have the address checked first, type [back]. To go on, "
		                 "press Enter");
	}
	*back_to = goes_back ? first : NULL;
	return st;
}
