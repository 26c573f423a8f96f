/*
 * audit_report.c: takes each report as it passes, and puts it into one line of words.
 *
 * Invariant: the list is as long as the quotas of the rules allow at most (rules_format1.c), and
 * grows only with what they accepted.
 */
#include "common/audit/audit_report.h"

#include "common/audit/ballot_audit/complaints.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/ledger/amend.h"
#include "common/rules/accuse.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static enum status read_evidence(struct audit_report *r, const struct manifest *m,
                                 const struct tx *tx)
{
	struct accusation a;
	struct tx_evidence t;
	struct evidence e;
	enum status st;

	if ((st = tx_evidence_decode(&t, tx)) != ST_OK ||
	    (st = evidence_decode(&e, t.evidence, t.evidence_len)) != ST_OK ||
	    (st = accuse_name(&a, m, &e)) != ST_OK)
		return st;
	r->by = t.by;
	r->kind = a.kind;
	r->has_about = true;
	r->about = a.accused;
	return ST_OK;
}

static enum status read_complaint(struct audit_report *r, const struct tx *tx)
{
	struct tx_complaint t;
	enum status st = tx_complaint_decode(&t, tx);

	if (st != ST_OK)
		return st;
	r->by = t.by;
	r->has_about = true;
	r->about = t.about;
	r->has_tx = t.tx != NULL;
	if (r->has_tx)
		memcpy(r->tx, t.tx, sizeof(r->tx));
	memcpy(r->text, t.text, t.text_len);
	return ST_OK;
}

static enum status read_incident(struct audit_report *r, const struct tx *tx)
{
	struct tx_incident t;
	enum status st = tx_incident_decode(&t, tx);

	if (st != ST_OK)
		return st;
	r->by = t.by;
	r->category = t.category;
	r->has_about = t.has_kiosk;
	r->about = (struct report_party){ .role = PARTY_KIOSK, .index = t.kiosk };
	memcpy(r->text, t.text, t.text_len);
	return ST_OK;
}

static enum status read_counted(struct audit_report *r, const struct tx *tx)
{
	struct amend_report t;
	enum status st = amend_report_decode(&t, tx);

	if (st != ST_OK)
		return st;
	r->by = t.by;
	r->has_about = t.is_about;
	r->about = t.about;
	tx_plain_id(r->tx, tx);
	memcpy(r->text_hash, t.text, sizeof(r->text_hash));
	r->attachment_len = t.attachment_len;
	memcpy(r->attachment, t.attachment, sizeof(r->attachment));
	return ST_OK;
}

/* Room for one more; the list doubles whenever its length is a power of two. */
static enum status make_room(struct audit *a)
{
	size_t len = a->reports_len;
	void *more;

	if ((len & (len - 1)) != 0)
		return ST_OK;
	more = reallocarray(a->reports, len == 0 ? 1 : 2 * len, sizeof(*a->reports));
	if (more == NULL)
		return ST_NO_MEMORY;
	a->reports = more;
	return ST_OK;
}

enum status audit_keep_report(struct audit *a, const struct tx *tx, uint64_t height)
{
	struct audit_report r = { .type = tx->type, .height = height };
	enum status st = make_room(a);

	if (st != ST_OK)
		return st;
	if (tx->type == TX_EVIDENCE)
		st = read_evidence(&r, a->manifest, tx);
	else if (tx->type == TX_REPORT)
		st = read_counted(&r, tx);
	else
		st = tx->type == TX_COMPLAINT ? read_complaint(&r, tx) : read_incident(&r, tx);
	if (st == ST_OK)
		a->reports[a->reports_len++] = r;
	return st;
}

/* Whole sentences: each language has its own order of words. */
void audit_report_text(char out[static AUDIT_REPORT_TEXT], const struct audit_report *r)
{
	const char *what = r->type == TX_INCIDENT ? fault_word(incident_name(r->category)) :
	                   evidence_kind_name(r->kind);
	char by[PARTY_TEXT], about[PARTY_TEXT] = "";
	uint32_t voters;
	int len = 0;

	party_text(by, &r->by);
	if (r->has_about)
		party_text(about, &r->about);
	if (complaints_decode(&voters, r)) {
		(void)snprintf(out, AUDIT_REPORT_TEXT,
		               fault_word("claim: %s reports voters' complaints about %s: %u"), by, about,
		               voters);
		return;
	}
	if (r->type == TX_EVIDENCE || (r->type == TX_REPORT && r->is_proven))
		len = snprintf(out, AUDIT_REPORT_TEXT, fault_word("proven: %s, %s (brought by %s)"), about,
		               what, by);
	else if (r->type == TX_COMPLAINT)
		len = snprintf(out, AUDIT_REPORT_TEXT, fault_word("claim: %s complains about %s"), by,
		               about);
	else if (r->type == TX_INCIDENT && r->has_about)
		len = snprintf(out, AUDIT_REPORT_TEXT,
		               fault_word("claim: %s reports an incident, %s, at %s"), by, what, about);
	else if (r->type == TX_INCIDENT)
		len = snprintf(out, AUDIT_REPORT_TEXT, fault_word("claim: %s reports an incident, %s"), by,
		               what);
	else if (r->has_about)
		len = snprintf(out, AUDIT_REPORT_TEXT, fault_word("claim: %s reports %s"), by, about);
	else
		len = snprintf(out, AUDIT_REPORT_TEXT, fault_word("claim: %s reports"), by);
	if (r->type == TX_REPORT && !r->is_proven && r->text[0] == '\0' && len < AUDIT_REPORT_TEXT)
		(void)snprintf(out + len, (size_t)(AUDIT_REPORT_TEXT - len), "%s",
		               fault_word("; its text is not in this archive"));
}

/* --- complaints (complaints.h) ---------------------------------------------------------------- */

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
