/*
 * findings.c: reads the findings of a hand count, and has them signed (findings.h).
 */
#include "common/desk/statement/findings.h"

#include "common/audit/hall.h"
#include "common/base/file.h"
#include "common/desk/statement/author.h"
#include "common/desk/talk.h"
#include "common/explain/result_papers.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { FINDINGS_BYTES = 1 << 16, LINE_BYTES = 256 };

const char *findings_path(char out[static LIMIT_PATH_BYTES], const char *keys,
                          const struct manifest *m)
{
	char vote[17];

	hex_encode(vote, m->election_id, 8);
	return bounded_printf(out, LIMIT_PATH_BYTES, "%s/findings-%s", keys, vote) ? out : "";
}

static bool skip(const char **text, const char *start, const char *middle, const char *end)
{
	char expected[LINE_BYTES];

	if (!bounded_printf(expected, sizeof(expected), "%s%s%s", start, middle, end) ||
	    strncmp(*text, expected, strlen(expected)) != 0)
		return false;
	*text += strlen(expected);
	return true;
}

/* The lines are in the manifest's order. Returns how many, or 0 if any is malformed. */
static uint16_t parse(struct statement_entry out[static LIMIT_CONTESTS], const struct election *e,
                      const char *text)
{
	const struct manifest *m = election_manifest(e);
	uint16_t count = 0;

	for (uint16_t i = 0; i < m->contests_len; i++) {
		enum statement_finding finding = FINDING_DIFFER;
		unsigned long papers, decisions = 0;
		char *end;

		if (!skip(&text, "contest=", m->contests[i].id, " papers="))
			continue;
		papers = strtoul(text, &end, 10);
		text = end;
		while (finding <= FINDING_IDENTICAL &&
		       !skip(&text, " finding=", hall_finding_name(finding), ""))
			finding++;
		if (skip(&text, " decisions=", "", "")) {
			decisions = strtoul(text, &end, 10);
			text = end;
		}
		if (finding > FINDING_IDENTICAL || papers > LIMIT_VOTERS || decisions > UINT16_MAX ||
		    !skip(&text, "\n", "", ""))
			return 0;
		out[count++] = (struct statement_entry){ i, (uint32_t)papers, finding,
			                                     .decisions = (uint16_t)decisions };
	}
	return *text == '\0' ? count : 0;
}

enum status findings_state(struct keyring *s, struct fault *fault)
{
	const struct manifest *m = s->workspace->manifest;
	struct statement_entry entries[LIMIT_CONTESTS];
	char buffer[LIMIT_PATH_BYTES];
	const char *path = findings_path(buffer, s->flow.home, m);
	uint16_t count = 0;
	uint8_t *bytes;
	size_t len;
	enum status st;

	if (file_read(path, &bytes, &len, FINDINGS_BYTES) == ST_OK)
		count = parse(entries, s->workspace->audit.election, (const char *)bytes);
	free(bytes);
	(void)unlink(path);
	if (count == 0)
		return fault_set(fault, ST_FORMAT, "%s cannot be read", path);
	talk_say(TALK_PLAIN, "You are about to put this on the public record, under your name. A later "
	                     "correction is shown beside it.");
	for (const struct statement_entry *entry = entries; entry < entries + count; entry++)
		talk_say(TALK_LIST, "Hand count of “%s”: %s.", m->contests[entry->index].title.in[0],
		         result_papers_finding(entry->finding, words_user_language()));
	if ((st = author_sign(s, STATEMENT_HAND_COUNT, entries, count, fault)) == ST_OK)
		talk_say(TALK_OK, "You have signed the hand count's findings.");
	return st;
}
