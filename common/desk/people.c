/*
 * people.c: parses the list of an election's officials, which has one person per line.
 */
#include "common/desk/people.h"

#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/text/unicode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const DESK_NAME[] = {
	[PERSON_OFFICER] = "officer", [PERSON_REGISTRAR] = "registrar", [PERSON_TRUSTEE] = "trustee",
	[PERSON_SERVER] = "server",   [PERSON_MACHINE] = "machine",
};

const char *people_role_name(enum person_role role)
{
	return DESK_NAME[role];
}

/* Returns the text up to the next c or the end, NUL-terminated in place.  Advances *at past it. */
static char *cut(char **at, char c)
{
	char *begin = *at, *end = strchrnul(begin, c);

	*at = end + (*end != '\0');
	*end = '\0';
	return begin;
}

static uint8_t count_role(const struct people *p, enum person_role role)
{
	uint8_t count = 0;

	for (size_t i = 0; i < p->count; i++)
		if (p->list[i].role == role)
			count++;
	return count;
}

static enum status read_line(struct people *p, char *line)
{
	const char *role = cut(&line, '\t');
	struct person new = { .name = cut(&line, '\t') };

	new.phone = cut(&line, '\t');
	for (unsigned int r = PERSON_OFFICER; r <= PERSON_LAST; r++)
		if (strcmp(role, DESK_NAME[r]) == 0)
			new.role = (enum person_role)r;
	if (new.role == 0 || *line != '\0' || new.name[0] == '\0')
		return ST_FORMAT;
	if (p->count == PEOPLE_MAX || strlen(new.phone) > PEOPLE_PHONE_MAX)
		return ST_LIMIT;
	new.number = (uint8_t)(count_role(p, new.role) + 1);
	p->list[p->count++] = new;
	return ST_OK;
}

enum status people_read(struct people *out, const void *bytes, size_t len)
{
	char *at, *line;
	enum status st = ST_OK;

	*out = (struct people){ .text = malloc(len + 1) };
	if (out->text == NULL)
		return ST_NO_MEMORY;
	memcpy(out->text, bytes, len);
	out->text[len] = '\0';
	at = out->text;
	line = strlen(at) == len ? cut(&at, '\n') : at;
	if (strncmp(line, "title\t", 6) != 0 || text_check(line + 6, strlen(line + 6),
	                                                   LIMIT_TEXT_BYTES) != ST_OK)
		return ST_FORMAT;
	out->title = line + 6;
	while (st == ST_OK && *(line = cut(&at, '\n')) != '\0')
		st = read_line(out, line);
	for (size_t i = 0; st == ST_OK && i < out->count; i++)
		if (text_check(out->list[i].name, strlen(out->list[i].name), LIMIT_TEXT_BYTES) != ST_OK ||
		    text_check(out->list[i].phone, strlen(out->list[i].phone), PEOPLE_PHONE_MAX) != ST_OK)
			st = ST_FORMAT;
	out->definition = at;
	out->definition_len = strlen(at);
	/* Read the settings that officials need to make their keys, without validating the rest. */
	definition_glance(&out->is, at, out->definition_len);
	/* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): out->text owns the lines */
	out->trustees = count_role(out, PERSON_TRUSTEE);
	if (st == ST_OK &&
	    (out->trustees == 0 || out->trustees > LIMIT_TRUSTEES ||
	     count_role(out, PERSON_SERVER) != out->trustees || count_role(out, PERSON_OFFICER) != 1 ||
	     count_role(out, PERSON_REGISTRAR) != 1))
		st = ST_FORMAT;
	return st;
}

void people_free(struct people *p)
{
	free(p->text);
	*p = (struct people){ 0 };
}

const struct person *people_find(const struct people *p, enum person_role role, unsigned int number)
{
	for (size_t i = 0; i < p->count; i++)
		if (p->list[i].role == role && p->list[i].number == number)
			return &p->list[i];
	return NULL;
}

bool people_is_gateway(const struct person *p)
{
	return p->role == PERSON_MACHINE &&
	       (strncmp(p->name, "https://", 8) == 0 || strncmp(p->name, "http://", 7) == 0);
}

bool people_has_one_official(const struct people *p)
{
	return fold_is_same(people_find(p, PERSON_OFFICER, 1)->name,
	                    people_find(p, PERSON_REGISTRAR, 1)->name);
}

unsigned int people_officer_trustee(const struct people *p)
{
	for (unsigned int i = 1; i <= p->trustees; i++)
		if (strcmp(people_find(p, PERSON_TRUSTEE, i)->name,
		           people_find(p, PERSON_OFFICER, 1)->name) == 0)
			return i;
	return 0;
}

const struct person *people_machine(const struct people *p, unsigned int number)
{
	return people_find(p, PERSON_MACHINE, (number - 1) % PEOPLE_MACHINES + 1);
}

/* The offset of the empty line that follows the people, or 0 if there is none. */
static size_t end_of_people(const struct workflow_file *list)
{
	const uint8_t *end = memmem(list->bytes, list->len, "\n\n", 2);

	return end == NULL ? 0 : (size_t)(end + 1 - list->bytes);
}

enum status people_add_machine(char **out, size_t *len, const struct workflow_file *list,
                               const char *name)
{
	const size_t head = end_of_people(list);
	FILE *text;

	*out = NULL;
	if (head == 0)
		return ST_FORMAT;
	if ((text = open_memstream(out, len)) == NULL)
		return ST_NO_MEMORY;
	(void)fwrite(list->bytes, 1, head, text); /* errors are reported by fclose */
	(void)fprintf(text, "%s\t%s\t\n", DESK_NAME[PERSON_MACHINE], name);
	(void)fwrite(list->bytes + head, 1, list->len - head, text);
	return fclose(text) == 0 ? ST_OK : ST_NO_MEMORY;
}

bool people_appends_machines(unsigned int *machines, const struct workflow_file *older,
                             const struct workflow_file *newer)
{
	const size_t head = end_of_people(older), tail = older->len - head;
	struct people before = { .text = NULL }, after = { .text = NULL };
	bool appends = head > 0 && newer->len > older->len &&
	               end_of_people(newer) == newer->len - tail &&
	               memcmp(older->bytes, newer->bytes, head) == 0 &&
	               memcmp(older->bytes + head, newer->bytes + newer->len - tail, tail) == 0 &&
	               people_read(&before, older->bytes, older->len) == ST_OK &&
	               people_read(&after, newer->bytes, newer->len) == ST_OK;

	for (size_t i = before.count; appends && i < after.count; i++)
		appends = after.list[i].role == PERSON_MACHINE && !people_is_gateway(&after.list[i]);
	*machines = count_role(&after, PERSON_MACHINE);
	people_free(&before);
	people_free(&after);
	return appends && *machines <= PEOPLE_MACHINES;
}

/* Maps a code point to a lower-case ASCII letter or digit, removing accents from U+00C0 to U+017F.
 * Anything else becomes '-'. */
static char plain_letter(uint32_t code)
{
	static const char LATIN[] =
		"aaaaaaaceeeeiiiidnooooo-ouuuuytsaaaaaaaceeeeiiiidnooooo-ouuuuyty"
		"aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkklllllll"
		"lllnnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzzs";

	if (code < 0x80) {
		if (code >= 'A' && code <= 'Z')
			return (char)(code - 'A' + 'a');
		return (code >= 'a' && code <= 'z') || (code >= '0' && code <= '9') ? (char)code : '-';
	}
	return code >= 0xc0 && code - 0xc0 < sizeof(LATIN) - 1 ? LATIN[code - 0xc0] : '-';
}

void people_slug(char out[static PEOPLE_SLUG], const char *name)
{
	size_t len = strcspn(name, ","), used = 0;   /* omit the affiliation after a comma */

	for (size_t at = 0, n; at < len && used < PEOPLE_SLUG - 1; at += n) {
		uint32_t code;
		char c;

		if ((n = unicode_next(&code, name + at, len - at)) == 0)
			break;
		c = plain_letter(code);
		if (c != '-' || (used > 0 && out[used - 1] != '-'))
			out[used++] = c;
	}
	while (used > 0 && out[used - 1] == '-')
		used--;
	out[used] = '\0';
}
