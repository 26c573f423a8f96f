/*
 * xml.h: a streaming XML parser with callbacks for start tags, text and end tags.  This is the only
 * module that uses expat.
 *
 * Namespace prefixes are stripped from names; the files read here have no names that this makes
 * ambiguous.  A document with a DOCTYPE is rejected: no office program writes one, and entities
 * could expand a small file into a huge one.  Nesting depth and the parser's memory are bounded
 * (limit.h).
 */
#ifndef KALPIS_TABLE_XML_H
#define KALPIS_TABLE_XML_H

#include "common/table/limit.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A NULL-terminated array of alternating attribute names and values. */
typedef const char *const *xml_attributes;

/* The callbacks.  Any status other than ST_OK stops the parser and is returned to the caller. */
struct xml_reader {
	enum status (*begin)(void *ctx, const char *name, xml_attributes attributes);
	enum status (*end)(void *ctx, const char *name); /* may be NULL */
	enum status (*text)(void *ctx, const char *text, size_t len);
	void *ctx;
};

struct xml {
	const struct xml_reader *reader;
	void *parser;
	struct table_usage *usage;   /* records which limit was exceeded */
	unsigned int depth;
	enum status st;
};

MUST_USE enum status xml_begin(struct xml *x, const struct xml_reader *reader,
                               struct table_usage *usage);
/* Parses the next chunk.  This is a zip_taker, and ctx is a struct xml. */
MUST_USE enum status xml_take(void *ctx, const void *bytes, size_t len);
/* Checks that the document was complete, and frees the parser.  Call it even after a failure. */
MUST_USE enum status xml_end(struct xml *x);

/* Returns an attribute's value, or NULL if it is absent. */
const char *xml_find(xml_attributes attributes, const char *name);
bool xml_is(const char *name, const char *wanted);
/* Reads an xsd:boolean attribute ("true", "1", "false" or "0").  Returns `usual` if it is
 * absent. */
bool xml_boolean(xml_attributes attributes, const char *name, bool usual);
/* Reads an unsigned attribute.  Returns `usual` if it is absent, and max if it is invalid or
 * larger. */
uint32_t xml_number(xml_attributes attributes, const char *name, uint32_t usual, uint32_t max);

#endif
