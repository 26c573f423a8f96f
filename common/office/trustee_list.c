/*
 * trustee_list.c: formats and parses lists of trustees, by number or by name.
 */
#include "common/office/trustee_list.h"

#include "common/text/bounded.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

const char *trustee_list_format(char out[static TRUSTEE_LIST_TEXT], const struct manifest *m,
                                trustee_set set)
{
	out[0] = '\0';
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(set, i))
			bounded_append(out, TRUSTEE_LIST_TEXT, "; ", "%s", m->trustees[i - 1].name);
	return out;
}

/* The trustee with this name, or the only one whose name has this prefix; otherwise 0. */
static unsigned int find_by_name(const struct manifest *m, const char *item, size_t len)
{
	unsigned int found = 0, matches = 0;

	for (unsigned int i = 1; i <= m->trustees_len; i++) {
		const char *name = m->trustees[i - 1].name;

		if (strncasecmp(name, item, len) != 0)
			continue;
		if (name[len] == '\0')
			return i;
		found = i;
		matches++;
	}
	return matches == 1 ? found : 0;
}

/* Parses the trustee's number or name at the start of text, and sets *len to its length. Returns
 * the trustee's number, or 0 if the item does not identify exactly one trustee. */
static unsigned int read_item(size_t *len, const struct manifest *m, const char *text)
{
	*len = strspn(text, "0123456789");
	if (*len > 0 && strchr(" ,;", text[*len]) != NULL) {   /* or the end of the text */
		unsigned long number = strtoul(text, NULL, 10);

		return number <= m->trustees_len ? (unsigned int)number : 0;
	}
	*len = strcspn(text, ",;");
	while (text[*len - 1] == ' ')
		--*len;
	return find_by_name(m, text, *len);
}

enum status trustee_list_read(trustee_set *out, const struct manifest *m, const char *text,
                              struct fault *fault)
{
	size_t len;

	*out = 0;
	for (text += strspn(text, " ,;"); *text != '\0'; text += len + strspn(text + len, " ,;")) {
		unsigned int trustee = read_item(&len, m, text);

		if (trustee == 0) {
			(void)fault_set(fault, ST_USAGE, "\"%.*s\" does not identify one trustee", (int)len,
			                text);
			fault_next(fault, "Give the trustees' numbers, from 1 to %u, or their names, separated "
			           "by commas.", m->trustees_len);
			return ST_USAGE;
		}
		*out |= trustee_bit(trustee);
	}
	return ST_OK;
}
