/*
 * fuzz_papers.c: fuzzes the files that officials exchange: proposals, approvals and the texts of
 * reports. Whatever decodes must be within its limits, and encode to the same bytes.
 */
#include "common/office/act.h"
#include "common/office/report_words.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void same(const uint8_t *again, size_t again_len, const uint8_t *data, size_t len)
{
	must(again_len == len && memcmp(again, data, len) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	uint8_t *again = malloc(len + 1);
	struct report_words words;
	struct approval approval;
	struct proposal proposal;
	size_t again_len;

	must(again != NULL);
	if (proposal_decode(&proposal, data, len) == ST_OK) {
		must(proposal.tx_len >= 1 && proposal.by_len <= ACT_OFFICIALS);
		must_ok(proposal_encode(&proposal, again, len, &again_len));
		same(again, again_len, data, len);
	}
	if (approval_decode(&approval, data, len) == ST_OK) {
		must_ok(approval_encode(&approval, again, len, &again_len));
		same(again, again_len, data, len);
	}
	if (report_words_decode(&words, data, len) == ST_OK) {
		must(words.text[0] != '\0' && strlen(words.text) <= LIMIT_REPORT_TEXT);
		must(words.attachment_len <= AMEND_ATTACHMENT_BYTES);
		must_ok(report_words_encode(&words, again, len, &again_len));
		same(again, again_len, data, len);
	}
	free(again);
	return 0;
}
