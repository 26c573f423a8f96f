/*
 * chain.c: the result page's section with the chain's blocks.  They are embedded in the format that
 * page/src/listing.ts describes, and the script draws a few at a time.
 */
#include "voter-client/observer/site/site.h"

#include "common/office/key_holders.h"
#include "common/text/base32.h"
#include "common/text/hex.h"
#include "common/words/words.h"

static void block(const struct site *s, const struct listing_block *b)
{
	char hash[2 * BLOCK_ID_BYTES + 1], number[BALLOT_TRACKER_TEXT];

	hex_encode(hash, b->id, sizeof(b->id));
	html_format(s, "\n%s %u", hash, (unsigned int)b->signers);
	for (uint32_t i = 0; i < b->count; i++) {
		html_format(s, " %u", (unsigned int)b->items[i].type);
		base32_encode(number, 0, b->items[i].number, sizeof(b->items[i].number));
		if (tx_has_tracker(b->items[i].type))
			html_format(s, ":%s", number);
	}
}

static void data(const struct site *s, const struct listing *l)
{
	html(s, "<template id=\"labels\">");
	for (unsigned int type = TX_GENESIS; tx_is_known(type); type++)
		html_fill(s, "\n%s", words_in(s->tag, listing_label((enum tx_type)type)));
	html(s, "</template>\n<template id=\"listing\">\nservers");
	for (unsigned int i = 0; i < s->m->trustees_len; i++) {
		char name[KEY_HOLDERS_NAME];

		html_fill(s, "\t%s", key_holders_node_operator(name, s->m, i));
	}
	for (uint64_t height = 0; height < l->count; height++)
		block(s, &l->blocks[height]);
	html(s, "</template>\n");
}

void site_chain(const struct site *s)
{
	html_section(s, "chain");
	html_fill(s, "%s</h2>\n<p>%s</p></header>\n<div>\n<div id=\"blocks\"><p>%s</p>\n",
	          words_in(s->tag, "The public record is a chain of signed blocks."),
	          words_in(s->tag, "Each block contains the hash of the one before it, so a signature "
	                           "also covers all earlier blocks."),
	          words_in(s->tag, "With the program voter-observer:"));
	html_command(s, "chain election.kalpis");
	html(s, "</div>\n");
	if (s->day->listing.count > 0)
		data(s, &s->day->listing);
	html(s, "</div></section>\n");
}
