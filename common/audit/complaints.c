/*
 * complaints.c: the reports that state a number of complaints (complaints.h).
 */
#include "common/audit/complaints.h"

#include "common/base/reader.h"
#include "common/base/writer.h"

#include <string.h>

enum { TAG_BYTES = 28 };

static const char TAG[TAG_BYTES] = "kalpis-voter-complaints-v1";

void complaints_encode(uint8_t text[static 32], uint32_t voters)
{
	struct writer w;

	writer_init(&w, text, 32);
	writer_bytes(&w, TAG, sizeof(TAG));
	writer_u32(&w, voters);
}

bool complaints_decode(uint32_t *voters, const struct audit_report *r)
{
	struct reader in;

	reader_init(&in, r->text_hash + TAG_BYTES, sizeof(r->text_hash) - TAG_BYTES);
	return r->type == TX_REPORT && r->has_about && r->about.role == PARTY_KIOSK &&
	       r->attachment_len == 0 && memcmp(r->text_hash, TAG, sizeof(TAG)) == 0 &&
	       reader_u32(&in, voters) == ST_OK;
}

bool complaints_is_current(uint32_t *voters, const struct audit *a, const struct audit_report *r)
{
	uint32_t newer;

	if (!complaints_decode(voters, r))
		return false;
	for (const struct audit_report *later = r + 1; later < a->reports + a->reports_len; later++)
		if (later->about.index == r->about.index && later->by.role == r->by.role &&
		    later->by.index == r->by.index && complaints_decode(&newer, later))
			return false;
	return true;
}
