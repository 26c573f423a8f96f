/*
 * chronicle.c: collects signers, times and kiosk counts from an election's transactions.
 */
#include "common/audit/chronicle.h"

#include "common/ledger/amend.h"
#include "common/words/words.h"

#include <string.h>

static void copy_texts(char out[LIMIT_LANGUAGES][LIMIT_TEXT_BYTES + 1], const struct manifest *m,
                       const struct amend_texts *texts)
{
	for (uint16_t i = 0; i < m->languages_len; i++) {
		size_t len = texts->len[i] < LIMIT_TEXT_BYTES ? texts->len[i] : LIMIT_TEXT_BYTES;

		memcpy(out[i], texts->text[i], len);
		out[i][len] = '\0';
	}
}

const char *chronicle_decision_name(const char *language, uint8_t kind)
{
	switch ((enum decision_kind)kind) {
	case DECISION_LOT:
		return words_in(language, "Tie settled");
	case DECISION_DECLINED:
		return words_in(language, "Declined");
	case DECISION_ANNULLED:
		return words_in(language, "Annulled");
	case DECISION_RUN_OFF:
		return words_in(language, "Run-off won");
	case DECISION_OTHER:
		break;
	}
	return words_in(language, "Decision");
}

void chronicle_add(struct chronicle *day, const struct audit *a, const struct tx *tx)
{
	const struct manifest *m = a->manifest;
	struct tx_closing closing;
	struct tx_open open;
	struct tx_step step;
	struct tx_end end;
	struct amend_cancel cancel;
	struct amend_notice notice;
	const struct tx_cosigned *by = NULL;
	trustee_set *into = NULL;

	if (tx->type == TX_KIOSK_CLOSING && tx_closing_decode(&closing, tx, m->format) == ST_OK) {
		day->cast += closing.cast;
		day->cast_at[closing.kiosk <= LIMIT_KIOSKS ? closing.kiosk : LIMIT_KIOSKS] = closing.cast;
		day->tested += closing.tested;
		day->voided += closing.voided;
	} else if (tx->type == TX_BALLOT) {
		day->ballots++;
	} else if (tx->type == TX_NOTICE &&
	           amend_notice_decode(&notice, tx, m->languages_len) == ST_OK &&
	           (notice.kind == NOTICE_CORRECTION || notice.kind == NOTICE_WITHDRAWAL)) {
		day->notice_time = a->head.time_min;
		day->ballots_before_notice = day->ballots;
	} else if (tx->type == TX_OPEN && tx_open_decode(&open, tx) == ST_OK) {
		by = &open.by;
		into = &day->opened;
		day->open_time = a->head.time_min;
	} else if (tx->type == TX_CLOSE && tx_step_decode(&step, tx) == ST_OK) {
		by = &step.by;
		into = &day->closed;
	} else if (tx->type == TX_END && tx_end_decode(&end, tx, m->format) == ST_OK) {
		by = &end.by;
		into = &day->ended;
	} else if (tx->type == TX_CANCEL &&
	           amend_cancel_decode(&cancel, tx, m->languages_len) == ST_OK) {
		copy_texts(day->why, m, &cancel.texts);
		by = &cancel.by;
		into = &day->cancelled;
		day->cancel_time = a->head.time_min;
	}
	for (unsigned int i = 0; by != NULL && i < by->count; i++)
		*into |= (trustee_set)(1u << (by->trustee[i] - 1));
}

const char *chronicle_notice_name(const char *language, uint8_t kind)
{
	switch ((enum notice_kind)kind) {
	case NOTICE_CORRECTION:
		return words_in(language, "Correction");
	case NOTICE_WITHDRAWAL:
		return words_in(language, "Withdrawn");
	case NOTICE_CALLED_OFF:
		return words_in(language, "Called off");
	case NOTICE_NAMED:   /* no label: the name is shown as the option's name */
		break;
	}
	return "";
}
