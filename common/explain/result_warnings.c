/*
 * result_warnings.c: collects a result's warnings (result_warnings.h).
 */
#include "common/explain/result_warnings.h"

#include "common/explain/result_events.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

const char *result_warnings(char out[static RESULT_WARNINGS_TEXT], const struct result *r,
                            const char *tag)
{
	char text[RESULT_TEXT];
	const char *const all[] = {
		r->contests_len == 0 ? words_in(tag, "The election was cancelled.") : "",
		r->is_annulled ? words_in(tag, "The result was annulled.") : "",
		result_papers_warning(r, tag),
		result_register_warning(text, r, tag),
		result_events_warning(r, tag),
	};

	out[0] = '\0';
	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++)
		if (all[i][0] != '\0')
			bounded_sentence(out, RESULT_WARNINGS_TEXT, "%s", all[i]);
	return out;
}
