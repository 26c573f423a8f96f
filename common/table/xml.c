/*
 * xml.c: wraps expat, with bounded memory and nesting depth.  Documents with a DOCTYPE are
 * rejected.
 */
#include "common/table/xml.h"

#include "common/text/number.h"

#include <expat.h>

#include <malloc.h>
#include <stdlib.h>
#include <string.h>

/* --- the parser's memory --------------------------------------------------------------------- */

/* These are thread-local because expat's allocation functions take no context.  A thread parses one
 * document at a time. */
static _Thread_local size_t held;
static _Thread_local bool is_over_limit;

static void *bounded_realloc(void *old, size_t size)
{
	const size_t before = malloc_usable_size(old);
	void *now;

	if (size > TABLE_MARKUP_BYTES || held - before + size > TABLE_MARKUP_BYTES) {
		is_over_limit = true;
		return NULL;
	}
	if ((now = realloc(old, size == 0 ? 1 : size)) != NULL)
		held = held - before + malloc_usable_size(now);
	return now;
}

static void *bounded_malloc(size_t size)
{
	return bounded_realloc(NULL, size);
}

static void bounded_free(void *old)
{
	held -= malloc_usable_size(old);
	free(old);
}

/* --- reading --------------------------------------------------------------------------------- */

/* Strips the namespace prefix.  expat's namespace processing is not used, because it would copy a
 * long URI for every attribute that refers to it. */
static const char *local(const char *name)
{
	const char *at = strchr(name, ':');

	return at == NULL ? name : at + 1;
}

static void note(struct xml *x, enum status st)
{
	if (st == ST_OK || x->st != ST_OK)
		return;
	x->st = st;
	(void)XML_StopParser(x->parser, XML_FALSE);
}

static void on_begin(void *ctx, const char *name, const char **attributes)
{
	struct xml *x = ctx;

	if (++x->depth > TABLE_DEPTH_MAX && x->st == ST_OK)
		note(x, table_limit_exceeded(x->usage, TABLE_LIMIT_DEPTH));
	if (x->st == ST_OK)
		note(x, x->reader->begin(x->reader->ctx, local(name), attributes));
}

static void on_end(void *ctx, const char *name)
{
	struct xml *x = ctx;

	x->depth--;
	if (x->st == ST_OK && x->reader->end != NULL)
		note(x, x->reader->end(x->reader->ctx, local(name)));
}

static void on_text(void *ctx, const char *text, int len)
{
	struct xml *x = ctx;

	if (x->st == ST_OK && x->reader->text != NULL)
		note(x, x->reader->text(x->reader->ctx, text, (size_t)len));
}

static void on_doctype(void *ctx, const char *name, const char *system, const char *public, int has)
{
	(void)name, (void)system, (void)public, (void)has;
	note(ctx, ST_FORMAT);
}

enum status xml_begin(struct xml *x, const struct xml_reader *reader, struct table_usage *usage)
{
	static const XML_Memory_Handling_Suite MEMORY = { bounded_malloc, bounded_realloc,
	                                                  bounded_free };
	XML_Parser parser = XML_ParserCreate_MM(NULL, &MEMORY, NULL);

	is_over_limit = false;
	*x = (struct xml){ .reader = reader, .parser = parser, .usage = usage };
	if (parser == NULL)
		return ST_NO_MEMORY;
	XML_SetUserData(parser, x);
	XML_SetElementHandler(parser, on_begin, on_end);
	XML_SetCharacterDataHandler(parser, on_text);
	XML_SetStartDoctypeDeclHandler(parser, on_doctype);
	return ST_OK;
}

static enum status outcome(const struct xml *x, enum XML_Status parsed)
{
	if (x->st != ST_OK)
		return x->st;
	if (parsed == XML_STATUS_OK)
		return ST_OK;
	if (is_over_limit)
		return table_limit_exceeded(x->usage, TABLE_LIMIT_MARKUP);
	return XML_GetErrorCode(x->parser) == XML_ERROR_NO_MEMORY ? ST_NO_MEMORY : ST_FORMAT;
}

enum status xml_take(void *ctx, const void *bytes, size_t len)
{
	struct xml *x = ctx;

	return outcome(x, XML_Parse(x->parser, bytes, (int)len, XML_FALSE));
}

enum status xml_end(struct xml *x)
{
	enum status st = x->st;

	if (x->parser == NULL)
		return ST_NO_MEMORY;
	if (st == ST_OK)
		st = outcome(x, XML_Parse(x->parser, "", 0, XML_TRUE));
	XML_ParserFree(x->parser);
	x->parser = NULL;
	return st;
}

bool xml_is(const char *name, const char *wanted)
{
	return strcmp(name, wanted) == 0;
}

const char *xml_find(xml_attributes attributes, const char *name)
{
	for (; *attributes != NULL; attributes += 2)
		if (strcmp(local(attributes[0]), name) == 0 && strncmp(attributes[0], "xmlns:", 6) != 0)
			return attributes[1];
	return NULL;
}

bool xml_boolean(xml_attributes attributes, const char *name, bool usual)
{
	const char *text = xml_find(attributes, name);

	if (text == NULL)
		return usual;
	text += strspn(text, " ");
	return text[0] == '1' || strncmp(text, "true", 4) == 0;
}

uint32_t xml_number(xml_attributes attributes, const char *name, uint32_t usual, uint32_t max)
{
	const char *text = xml_find(attributes, name);
	uint64_t value;

	if (text == NULL)
		return usual;
	return number_decode(&value, text, strlen(text), max) == ST_OK ? (uint32_t)value : max;
}
