/*
 * node_addresses.c: parses the values of --node.
 */
#include "voter-client/observer/follow/node_addresses.h"

#include "common/text/number.h"

#include <string.h>

static enum status take_address(struct address *addresses, const struct manifest *m,
                                const char *word, struct fault *fault)
{
	const char *equals = strchr(word, '=');
	uint64_t number = 0;

	if (equals != NULL &&
	    number_decode(&number, word, (size_t)(equals - word), m->trustees_len) == ST_OK &&
	    number > 0 &&
	    address_parse(&addresses[number - 1], equals + 1, strlen(equals + 1)) == ST_OK)
		return ST_OK;
	(void)fault_set(fault, ST_USAGE, "\"%s\" does not say where a node is", word);
	fault_why(fault, "It should be NUMBER=HOST:PORT, with a number from 1 to %u and the port that "
	          "the node's card would name.", m->trustees_len);
	return ST_USAGE;
}

enum status node_addresses_connect(struct port *port, const struct manifest *m,
                                   const struct cli_list *given, struct fault *fault)
{
	struct address addresses[LIMIT_TRUSTEES];
	enum status st;

	for (unsigned int i = 0; i < m->trustees_len; i++)
		addresses[i] = m->trustees[i].address;
	for (size_t i = 0; i < given->count; i++)
		if ((st = take_address(addresses, m, given->word[i], fault)) != ST_OK)
			return st;
	return port_reader(port, m, addresses, fault);
}
