/*
 * slip.c: the section for looking up a ballot by its number.
 *
 * The numbers are embedded in sorted order, and the script searches them. Without JavaScript, or if
 * there are too many to embed, voters use the command shown.
 */
#include "voter-client/observer/site/site.h"

#include "common/audit/view.h"
#include "common/text/base32.h"
#include "common/text/bidi.h"
#include "common/text/hex.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>

static int compare(const void *a, const void *b)
{
	return memcmp(a, b, BALLOT_PREFIX_BYTES);
}

/* Write one line with all 16-letter numbers of ballots with this status. For counted ballots,
 * is_unpublished selects those whose votes are not published. */
static void numbers(const struct site *s, const char *name, enum ballot_fate fate,
                    bool is_unpublished)
{
	struct ballot_record b;
	char text[BALLOT_TRACKER_TEXT];

	html_format(s, "%s ", name);
	for (size_t i = 0; i < s->day->slips; i++) {
		if (election_find(s->a->election, s->day->slip[i], &b) != ST_OK || b.fate != fate ||
		    (fate == FATE_LIVE && view_is_unpublished(s->a, &b) != is_unpublished))
			continue;
		ballot_tracker_format(text, s->day->slip[i]);
		html_format(s, "%.4s%.4s%.4s%.4s", text, text + 5, text + 10, text + 15);
	}
	html(s, "\n");
}

/* Embed the kiosks' public keys, with which the script verifies a slip's QR code. */
static void keys(const struct site *s, const struct election *e)
{
	struct params_device device;
	char hex[2 * sizeof(device.sign_key) + 1];

	html_format(s, "<template id=\"kiosks\">\n%s\n", group_name(s->m->suite));
	for (unsigned int k = 0; k <= LIMIT_KIOSKS; k++) {
		if (election_device(e, k, &device) != ST_OK || !device.known)
			continue;
		hex_encode(hex, device.sign_key, sizeof(device.sign_key));
		html_format(s, "%u %s\n", k, hex);
	}
	html(s, "</template>\n");
}

static void opening(const struct site *s, const struct listing_item *item)
{
	struct opened_contest vote;
	char number[BALLOT_TRACKER_TEXT];

	base32_encode(number, 0, item->number, sizeof(item->number));
	html(s, number);
	for (uint16_t i = 0; i < s->m->styles[item->opened->style].contests_len; i++) {
		opened_contest(&vote, s->m, item->opened, i);
		html_format(s, "\t%u%s", vote.contest,
		            vote.is_invalid ? " invalid" : vote.is_blank ? " blank" : "");
		for (uint16_t k = 0; k < vote.count; k++)
			html_format(s, " %u=%u", vote.choice[k].option, vote.choice[k].value);
	}
	html(s, "\n");
}

/* Embed the choices of the audited ballots, in the format that page/src/opened.ts describes. */
static void openings(const struct site *s)
{
	const struct listing *l = &s->day->listing;

	if (s->risk.tests == 0)
		return;
	html(s, "<template id=\"opened\">\n");
	for (uint16_t i = 0; i < s->m->contests_len; i++) {
		const struct manifest_contest *c = &s->m->contests[i];

		html(s, manifest_is_ranked(c) ? "places\t" : manifest_has_points(c) ? "points\t" :
		                                                                      "marks\t");
		html_text(s, bidi_isolate(c->title.in[s->language]).text);
		for (uint16_t k = 0; k < c->options_len; k++) {
			html(s, "\t");
			if (!c->options[k].is_spare)
				html_text(s, bidi_isolate(c->options[k].name.in[s->language]).text);
		}
		html(s, "\n");
	}
	for (uint64_t height = 0; height < l->count; height++)
		for (uint32_t i = 0; i < l->blocks[height].count; i++)
			if (l->blocks[height].items[i].opened != NULL)
				opening(s, &l->blocks[height].items[i]);
	html(s, "</template>\n");
}

/* The section is above the verdict, so it has no text that would push the result off a phone. */
static void begin(const struct site *s, const char *heading, const char *attributes)
{
	html_fill(s,
	          "<section class=\"wrap\" id=\"slip\" aria-labelledby=\"h-slip\"><h2 id=\"h-slip\">%s",
	          heading);
	html_format(s, "</h2>\n<div id=\"lookup\"%s><p>", attributes);
}

void site_live_slip(const struct site *s)
{
	const struct site_live *l = s->live;
	char number[BALLOT_TRACKER_TEXT], typed[320];

	begin(s, words_in(s->tag, "Has your ballot arrived?"), " data-slips data-live");
	html_fill(s, "%s</p>\n", words_in(s->tag, "With a program on your computer"));
	(void)snprintf(typed, sizeof(typed), "find NUMBER %.300s", l->address);
	html_command_of(s, "kalpis", typed, "--fingerprint");
	html(s, "</div>\n");
	if (!l->has_too_many) {
		html(s, "<template id=\"slips\">\ncounted ");
		for (size_t i = 0; i < l->numbers; i++) {
			base32_encode(number, 0, l->number + i * BALLOT_PREFIX_BYTES, BALLOT_PREFIX_BYTES);
			html(s, number);
		}
		html(s, "\n</template>\n");
		keys(s, l->election);
	}
	html(s, "</section>\n");
}

void site_slip(const struct site *s)
{
	char attributes[32];

	(void)snprintf(attributes, sizeof(attributes), "%s%s",
	               s->risk.has_stations ? " data-slips" : "",
	               s->result->is_annulled ? " data-annulled" : "");
	begin(s, words_in(s->tag, "Was your ballot counted?"), attributes);
	html_fill(s, "%s</p>\n", words_in(s->tag, "With the program voter-observer:"));
	html_command(s, "find NUMBER --archive election.kalpis");
	html(s, "</div>\n");
	if (!s->day->is_full) {
		qsort(s->day->slip, s->day->slips, sizeof(*s->day->slip), compare);
		html(s, "<template id=\"slips\">\n");
		numbers(s, "counted", FATE_LIVE, false);
		numbers(s, "unpublished", FATE_LIVE, true);
		numbers(s, "replaced", FATE_REPLACED, false);
		numbers(s, "tested", FATE_TESTED, false);
		html(s, "</template>\n");
		keys(s, s->a->election);
		openings(s);
	}
	html(s, "</section>\n");
}
