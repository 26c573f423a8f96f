/*
 * key_holders.c: finds out which servers hold an election's key, from trustee names of the form
 * "server:HOST/NUMBER".  The web pages do the same in
 * voter-client/observer/page/src/key_holders.ts.
 */
#include "common/office/key_holders.h"

#include "common/text/bidi.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

struct host {
	char text[KEY_HOLDERS_NAME];
};

void key_holders_name(char out[static KEY_HOLDERS_NAME], const char *host, unsigned int number)
{
	(void)snprintf(out, KEY_HOLDERS_NAME, KEY_HOLDERS_PREFIX "%s/%u", host, number);
}

/* Returns the host in a trustee's name, or "" if the trustee is not a server. */
static struct host host_of(const struct manifest *m, unsigned int trustee)
{
	const size_t prefix_len = strlen(KEY_HOLDERS_PREFIX);
	const char *name = m->trustees[trustee].name;
	struct host host = { "" };

	if (strncmp(name, KEY_HOLDERS_PREFIX, prefix_len) == 0)
		(void)snprintf(host.text, sizeof(host.text), "%.*s", (int)strcspn(name + prefix_len, "/"),
		               name + prefix_len);
	return host;
}

bool key_holders_is_server(const struct manifest *m, unsigned int trustee)
{
	return host_of(m, trustee).text[0] != '\0';
}

static unsigned int count_keys(const struct manifest *m, const char *host)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < m->trustees_len; i++)
		count += strcmp(host_of(m, i).text, host) == 0;
	return count;
}

/* Returns the server that holds the most keys (the first in a tie), or "" if there is none. */
static struct host largest_host(const struct manifest *m)
{
	struct host largest = { "" };
	unsigned int most = 0;

	for (unsigned int i = 0; i < m->trustees_len; i++) {
		const struct host host = host_of(m, i);

		if (host.text[0] != '\0' && count_keys(m, host.text) > most) {
			most = count_keys(m, host.text);
			largest = host;
		}
	}
	return largest;
}

unsigned int key_holders_on_one_server(const struct manifest *m)
{
	const struct host host = largest_host(m);

	return host.text[0] == '\0' ? 0 : count_keys(m, host.text);
}

bool key_holders_are_partners(const struct manifest *m)
{
	return m->threshold > 1 && key_holders_on_one_server(m) == 1 && count_keys(m, "") == 0;
}

static const char *list_names(char out[static KEY_HOLDERS_LIST], const struct manifest *m,
                              unsigned int set, bool as_hosts)
{
	out[0] = '\0';
	for (unsigned int i = 0; i < m->trustees_len; i++)
		if ((set >> i & 1u) != 0)
			(void)snprintf(out + strlen(out), KEY_HOLDERS_LIST - strlen(out), "%s%s",
			               out[0] == '\0' ? "" : ", ",
			               bidi_isolate(as_hosts ? host_of(m, i).text : m->trustees[i].name).text);
	return out;
}

const char *key_holders_hosts(char out[static KEY_HOLDERS_LIST], const struct manifest *m,
                              unsigned int set)
{
	return list_names(out, m, set, true);
}

const char *key_holders_home_sentence(char out[static KEY_HOLDERS_TEXT], const struct manifest *m,
                                      const char *language)
{
	(void)snprintf(out, KEY_HOLDERS_TEXT, words_in(language, "The organiser’s server, %s, made the "
	               "list of voters and their codes. The other servers did not check them. It could "
	               "have invented voters, used the codes of people who had not voted, or read a "
	               "vote by counting it only with ballots of its own."),
	               bidi_isolate(host_of(m, 0).text).text);
	return out;
}

const char *key_holders_cosigners_sentence(char out[static KEY_HOLDERS_TEXT],
                                           const struct manifest *m, unsigned int set,
                                           const char *language)
{
	char hosts[KEY_HOLDERS_LIST];

	(void)snprintf(out, KEY_HOLDERS_TEXT,
	               words_in(language, "The record with this result was signed by: %s."),
	               key_holders_hosts(hosts, m, set));
	return out;
}

const char *key_holders_server_sentence(char out[static KEY_HOLDERS_TEXT], const char *host,
                                        const char *language)
{
	(void)snprintf(out, KEY_HOLDERS_TEXT, words_in(language, "The server %s holds the key. Its "
	               "operator could read your vote. Anybody can check the count."),
	               bidi_isolate(host).text);
	return out;
}

const char *key_holders_sentence(char out[static KEY_HOLDERS_TEXT], const struct manifest *m,
                                 const char *language)
{
	const unsigned int most = key_holders_on_one_server(m);
	const bool are_servers = key_holders_are_partners(m);
	char names[KEY_HOLDERS_LIST];

	(void)list_names(names, m, ~0u, are_servers);
	if (most >= m->threshold)
		return key_holders_server_sentence(out, largest_host(m).text, language);
	if (are_servers)
		(void)snprintf(out, KEY_HOLDERS_TEXT,
		               words_in(language, "Decrypting needs %u of these servers: %s."),
		               m->threshold, names);
	else
		(void)snprintf(out, KEY_HOLDERS_TEXT, most == 0 && manifest_is_remote(m) ?
		               words_in(language, "Decrypting needs %u of these %u people: %s.") :
		               words_in(language, "Decrypting needs %u of these %u trustees: %s."),
		               m->threshold, m->trustees_len, names);
	return out;
}

const char *key_holders_reader_sentence(char out[static KEY_HOLDERS_TEXT], const struct manifest *m,
                                        const char *language)
{
	const bool are_servers = key_holders_are_partners(m);
	char names[KEY_HOLDERS_LIST];

	if (key_holders_on_one_server(m) < m->threshold)
		(void)snprintf(out, KEY_HOLDERS_TEXT, are_servers ?
		               words_in(language, "Whoever runs the voting website or sent your link could "
		                        "read your vote, as could %u of these servers together: %s.") :
		               words_in(language, "Whoever runs the voting website could read your vote, "
		                        "as could %u of these trustees together: %s."),
		               m->threshold, list_names(names, m, ~0u, are_servers));
	else if (m->claims.operator != NULL)
		(void)snprintf(out, KEY_HOLDERS_TEXT, words_in(language, "You must trust %s, who runs the "
		               "voting website and could read or change your vote."),
		               bidi_isolate(m->claims.operator).text);
	else
		(void)snprintf(out, KEY_HOLDERS_TEXT, "%s", words_in(language, "Whoever runs the voting "
		               "website holds the key, and could read or change your vote."));
	return out;
}

bool key_holders_have_one_operator(const struct manifest *m)
{
	for (unsigned int i = 1; i < m->trustees_len; i++)
		if (strcmp(m->trustees[i].address.host, m->trustees[0].address.host) != 0)
			return false;
	return manifest_is_remote(m) && !key_holders_are_partners(m);
}

const char *key_holders_node_operator(char out[static KEY_HOLDERS_NAME], const struct manifest *m,
                                      unsigned int node)
{
	const struct host host = host_of(m, node);
	const char *name = host.text[0] != '\0' ? host.text : m->trustees[node].name;

	if (key_holders_have_one_operator(m))
		name = m->claims.operator != NULL ? m->claims.operator :
		       strchr(m->remote.gateways[0], '/') + 2;
	(void)snprintf(out, KEY_HOLDERS_NAME, "%s", name);
	return out;
}
