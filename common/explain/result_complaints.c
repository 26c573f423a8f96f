/*
 * result_complaints.c: the sentences about voters' complaints (result_complaints.h).
 */
#include "common/explain/result_complaints.h"

#include "common/words/words.h"

#include <stdio.h>

const char *result_complaints_text(char out[static RESULT_TEXT], const struct audit_report *r,
                                   const char *place, const char *tag)
{
	char machine[LIMIT_TEXT_BYTES + 128];
	uint32_t voters;

	out[0] = '\0';
	if (!complaints_decode(&voters, r))
		return out;
	if (place[0] != '\0')
		(void)snprintf(machine, sizeof(machine), words_in(tag, "the voting machine \"%s\""), place);
	else
		(void)snprintf(machine, sizeof(machine),
		               words_in(tag, "the voting machine with the number %u on its slips"),
		               r->about.index);
	(void)snprintf(out, RESULT_TEXT,
	               words_count(tag,
	                           "%u voter is reported to have said that %s showed or printed the "
	                           "wrong choices.",
	                           "%u voters are reported to have said that %s showed or printed the "
	                           "wrong choices.",
	                           voters),
	               voters, machine);
	return out;
}

void result_complaints_lines(const struct result_lines *to, const struct audit *a, const char *tag)
{
	char text[RESULT_TEXT];
	uint32_t voters;

	for (size_t i = 0; i < a->reports_len; i++)
		if (complaints_is_current(&voters, a, &a->reports[i]) && voters > 0)
			to->line(to->ctx, result_complaints_text(text, &a->reports[i], "", tag));
}
