/*
 * audit_resume.c: keeps an audit's state after the blocks, and discards what the other records
 * added to it (audit_resume.h).
 */
#include "common/audit/audit_resume.h"

#include "common/audit/audit_impl.h"
#include "common/base/alloc.h"

#include <stdlib.h>
#include <string.h>

enum status audit_begin(struct audit *out, struct reading **resume, FILE *file,
                        const struct audit_options *options, struct verdict_cache *verdicts)
{
	*out = (struct audit){ .verdict = AUDIT_UNDECIDED };
	if ((*resume = alloc_zero(1, sizeof(**resume))) == NULL)
		return ST_NO_MEMORY;
	**resume = (struct reading){
		.a = out, .o = options, .verdicts = verdicts, .is_resumable = true
	};
	return reading_run(*resume, file);
}

static void forget_proofs(struct audit *a, const struct audit_line lines[static AUDIT_CHECKS])
{
	memcpy(a->lines, lines, sizeof(a->lines));
	a->verdict = AUDIT_UNDECIDED;
	a->is_cut = false;
	a->certified_height = 0;
	memset(&a->certificate, 0, sizeof(a->certificate));
	memset(a->cosigned, 0, sizeof(a->cosigned));
	a->incidents_len = a->incidents_more = 0;
	for (size_t i = 0; i < a->reports_len; i++)
		if (a->reports[i].type == TX_REPORT) {
			a->reports[i].text[0] = '\0';
			a->reports[i].has_attachment = a->reports[i].is_proven = false;
		}
}

enum status audit_resume(struct reading *resume, FILE *file, const struct audit_options *options)
{
	const struct reading before = *resume;

	forget_proofs(before.a, before.block_lines);
	quorums_restart(before.quorums);
	*resume = (struct reading){
		.a = before.a,
		.o = options,
		.checker = before.checker,
		.verdicts = before.verdicts,
		.committee = before.committee,
		.ids = before.ids,
		.views = before.views,
		.ids_cap = before.ids_cap,
		.quorums = before.quorums,
		.closings = before.closings,
		.is_resumable = true,
		.place = before.place,
	};
	memcpy(resume->head, before.head, sizeof(before.head));
	return reading_run(resume, file);
}

struct archive_place audit_place(const struct reading *resume)
{
	struct archive_place place = { resume->place.tip_offset, resume->place.end, { 0 } };

	memcpy(place.tip, resume->a->head_id, sizeof(place.tip));
	return place;
}

void audit_resume_free(struct reading *resume)
{
	if (resume != NULL)
		reading_free(resume);
	free(resume);
}
