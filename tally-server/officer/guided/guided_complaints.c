/*
 * guided_complaints.c: after the close, the organiser reports how many voters complained about
 * each voting machine (hall.md §9).
 */
#include "tally-server/officer/guided/guided.h"

#include "common/desk/motion.h"
#include "common/office/report_make.h"
#include "crypto/sign.h"

#include <stdio.h>

enum { KIOSKS = UINT8_MAX }; /* the workflow numbers machines in one byte, from 1 */

static const uint32_t UNSAID = UINT32_MAX;

static enum status ask_count(uint32_t *out, const char *name, unsigned int kiosk)
{
	char line[TALK_LINE];
	unsigned long number;
	enum status st;

	while ((st = talk_ask(line,
	                      "How many voters complained about \"%s\" (machine %u)? To report "
	                      "nothing, press Enter",
	                      name, kiosk)) == ST_OK &&
	       line[0] != '\0') {
		if (answer_is_secret(line))
			continue;
		if (talk_number(&number, line, "") && number <= LIMIT_VOTERS) {
			*out = (uint32_t)number;
			break;
		}
		talk_say(TALK_WAIT, "Type one whole number in digits.");
	}
	return st;
}

/* A 0 needs a report only to withdraw an earlier one. */
static bool has_report(const struct audit *a, unsigned int kiosk)
{
	for (const struct audit_report *r = a->reports; r < a->reports + a->reports_len; r++)
		if (r->has_about && r->about.role == PARTY_KIOSK && r->about.index == kiosk)
			return true;
	return false;
}

/* ST_AGAIN: there is nothing to report. */
static enum status ask_counts(uint32_t voters[static KIOSKS], const struct workspace *d)
{
	struct params_device device;
	bool has_some = false;
	enum status st = ST_OK;

	for (unsigned int kiosk = 0; kiosk < KIOSKS && st == ST_OK; kiosk++) {
		const struct person *machine = people_machine(&d->people, kiosk + 1);

		voters[kiosk] = UNSAID;
		if (machine != NULL && election_device(d->audit.election, kiosk, &device) == ST_OK &&
		    !device.is_gateway)
			st = ask_count(&voters[kiosk], machine->name, kiosk);
		if (voters[kiosk] == 0 && !has_report(&d->audit, kiosk))
			voters[kiosk] = UNSAID;
		has_some |= voters[kiosk] != UNSAID;
	}
	return st == ST_OK && !has_some ? ST_AGAIN : st;
}

static enum status file_report(struct keyring *s, unsigned int kiosk, uint32_t voters,
                               struct fault *fault)
{
	static const struct report_party by = { .role = PARTY_OFFICER };
	struct workspace *d = s->workspace;
	char kiosk_text[16], voters_text[16];
	const struct report_wish wish = { .complaints = voters_text, .kiosk = kiosk_text };
	uint8_t key[SIGN_KEY_BYTES];
	struct sign_secret secret;
	struct report_made made;
	enum status st;

	(void)snprintf(kiosk_text, sizeof(kiosk_text), "%u", kiosk);
	(void)snprintf(voters_text, sizeof(voters_text), "%u", voters);
	sign_from_seed(&secret, key, s->key->sign_seed);
	if ((st = report_draft(&made, &by, &wish, &d->audit, fault)) == ST_OK &&
	    (st = report_sign(&made, &secret, &d->audit, fault)) == ST_OK)
		st = workspace_add(d, WORKFLOW_FILE_TX, made.wire, made.len, fault);
	sign_secret_wipe(&secret);
	report_free(&made);
	return st;
}

enum status guided_complaints(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	uint32_t voters[KIOSKS];
	enum status st;

	if (!d->has_chain || motion_waits(d, TX_REPORT)) { /* a second would take the same number */
		talk_say(TALK_WAIT, "What you signed last is not on record yet.");
		return ST_AGAIN;
	}
	talk_clear();
	talk_say(TALK_PLAIN, "Ask the poll workers how many voters said that a ballot paper or a test "
	                     "had the wrong choices.");
	if ((st = ask_counts(voters, d)) != ST_OK)
		return st == ST_AGAIN ? st : talk_interrupted(fault);
	talk_gap();
	talk_say(TALK_PLAIN, "You are about to put these numbers on the public record, under your "
	                     "name. The result will show them, but they change no outcome.");
	st = keyring_open(s, KEYRING_AGREE, fault);
	for (unsigned int kiosk = 0; kiosk < KIOSKS && st == ST_OK; kiosk++)
		if (voters[kiosk] != UNSAID)
			st = file_report(s, kiosk, voters[kiosk], fault);
	if (st == ST_OK)
		talk_say(TALK_OK, "You have signed the number of complaints.");
	return st;
}
