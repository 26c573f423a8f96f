/*
 * report_make.c: reads the wish once, and writes it as the election's format has it.
 */
#include "common/office/report_make.h"

#include "common/audit/ballot_audit/complaints.h"
#include "common/base/cli.h"
#include "common/ledger/evidence.h"
#include "common/office/act.h"
#include "common/rules/accuse.h"
#include "common/rules/check.h"
#include "common/text/hex.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "crypto/rng.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- words ----------------------------------------------------------------------------------- */

enum status report_party_parse(struct report_party *out, const char *text)
{
	static const struct {
		const char *word;
		enum party_role role;
		uint64_t min, max;
	} WORDS[] = {
		{ "trustee:", PARTY_TRUSTEE, 1, LIMIT_TRUSTEES },
		{ "node:", PARTY_NODE, 1, LIMIT_TRUSTEES },
		{ "kiosk:", PARTY_KIOSK, 0, LIMIT_KIOSKS - 1 },
	};
	uint64_t number;

	*out = (struct report_party){ .role = PARTY_OFFICER };
	if (strcmp(text, "officer") == 0)
		return ST_OK;
	out->role = PARTY_REGISTRAR;
	if (strcmp(text, "registrar") == 0)
		return ST_OK;
	for (size_t i = 0; i < sizeof(WORDS) / sizeof(WORDS[0]); i++) {
		size_t len = strlen(WORDS[i].word);

		if (strncmp(text, WORDS[i].word, len) != 0)
			continue;
		if (number_decode(&number, text + len, strlen(text + len), WORDS[i].max) != ST_OK ||
		    number < WORDS[i].min)
			return ST_FORMAT;
		out->role = WORDS[i].role;
		out->index = (uint16_t)(out->role == PARTY_NODE ? number - 1 : number);
		return ST_OK;
	}
	return ST_FORMAT;
}

static enum status check_text(const char *text, struct fault *fault)
{
	size_t at = 0, len = text == NULL ? 0 : strlen(text);
	enum text_flaw flaw = len == 0 ? TEXT_FINE : text_flaw(text, len, &at);

	if (len == 0)
		return fault_set(fault, ST_USAGE, "describe what happened with --text");
	if (len > LIMIT_REPORT_TEXT)
		return fault_set(fault, ST_LIMIT, "the text is %zu bytes long; the limit is %d", len,
		                 LIMIT_REPORT_TEXT);
	if (flaw != TEXT_FINE)
		return fault_set(fault, ST_FORMAT, "the text %s, at byte %zu",
		                 fault_word(text_flaw_phrase(flaw)), at + 1);
	return ST_OK;
}

/* What somebody says, read. */
struct said {
	struct report_party about;
	uint8_t tx[TX_ID_BYTES];
	enum incident_category category;
	uint16_t kiosk;
};

static enum status read_complaint(struct said *out, const struct report_wish *w,
                                  struct fault *fault)
{
	if (report_party_parse(&out->about, w->about) != ST_OK)
		return fault_set(fault, ST_USAGE, "%s is not a participant: use trustee:N, node:N, "
		                 "kiosk:N, officer or registrar", w->about);
	if (w->tx != NULL && hex_decode(out->tx, TX_ID_BYTES, w->tx, strlen(w->tx)) != ST_OK)
		return fault_set(fault, ST_USAGE, "a transaction id must have 64 digits");
	return ST_OK;
}

static enum status read_incident(struct said *out, const struct report_wish *w,
                                 struct fault *fault)
{
	uint64_t kiosk = 0;

	if (incident_by_name(&out->category, w->category) != ST_OK)
		return fault_set(fault, ST_USAGE, "%s is not a category: use equipment, power, network, "
		                 "access, papers, security or other", w->category);
	if (w->kiosk != NULL &&
	    number_decode(&kiosk, w->kiosk, strlen(w->kiosk), LIMIT_KIOSKS - 1) != ST_OK)
		return fault_set(fault, ST_USAGE, "a kiosk number must be from 0 to %d", LIMIT_KIOSKS - 1);
	out->kiosk = (uint16_t)kiosk;
	return ST_OK;
}

static enum status read_words(struct said *out, const struct report_wish *w, struct fault *fault)
{
	enum status st = check_text(w->text, fault);

	if (st != ST_OK)
		return st;
	return w->about != NULL ? read_complaint(out, w, fault) : read_incident(out, w, fault);
}

/* A file of evidence of this election; *at is where the evidence itself begins. */
static enum status read_evidence(uint8_t **file, size_t *len, size_t *at, struct evidence *e,
                                 const char *path, const struct audit *a, struct fault *fault)
{
	const uint8_t *manifest;
	size_t manifest_len;
	enum status st = office_read(file, len, path, EVIDENCE_FILE_MAX, fault);

	if (st != ST_OK)
		return st;
	if ((st = evidence_file_decode(e, &manifest, &manifest_len, *file, *len)) != ST_OK)
		return fault_set(fault, st, "%s is not an evidence file", path);
	if (manifest_len != a->manifest->len ||
	    memcmp(manifest, a->manifest->bytes, manifest_len) != 0)
		return fault_set(fault, ST_ELECTION, "%s belongs to another election", path);
	*at = EVIDENCE_HEAD_BYTES + manifest_len;
	return ST_OK;
}

/* --- format 1 -------------------------------------------------------------------------------- */

static enum status draft_first(struct writer *w, struct report_made *r,
                               const struct report_party *by, const struct report_wish *wish,
                               const struct audit *a, struct fault *fault)
{
	struct evidence e;
	struct said said;
	size_t len, at = 0;
	enum status st;

	if (wish->attach != NULL)
		return fault_set(fault, ST_USAGE, "elections in format 1 do not support attachments");
	tx_begin(w, wish->evidence != NULL ? TX_EVIDENCE :
	            wish->about != NULL ? TX_COMPLAINT : TX_INCIDENT);
	if (wish->evidence != NULL) {
		if ((st = read_evidence(&r->file, &len, &at, &e, wish->evidence, a, fault)) == ST_OK)
			tx_evidence_body(w, by, r->file + at, len - at);
		return st;
	}
	if ((st = read_words(&said, wish, fault)) != ST_OK)
		return st;
	if (wish->about != NULL)
		tx_complaint_body(w, by, &said.about, wish->tx == NULL ? NULL : said.tx, wish->text,
		                  strlen(wish->text));
	else
		tx_incident_body(w, by, said.category, wish->kiosk == NULL ? NULL : &said.kiosk,
		                 wish->text, strlen(wish->text));
	return ST_OK;
}

/* --- today's formats -------------------------------------------------------------------------- */

/* What evidence shows, and of whom: nobody reports what readers would call a claim. */
static enum status attach_evidence(struct report_made *r, struct report_party *about,
                                   const struct report_wish *wish, const struct audit *a,
                                   struct fault *fault)
{
	const struct election_params *p = election_params(a->election);
	struct accusation found;
	struct evidence e;
	size_t len, at = 0;
	enum status st = read_evidence(&r->file, &len, &at, &e, wish->evidence, a, fault);

	if (st == ST_OK && wish->text != NULL)
		st = check_text(wish->text, fault);
	if (st == ST_OK && ((st = accuse_check(&found, p, &e)) != ST_OK ||
	                    (st = accuse_stand(&e, a->election)) != ST_OK)) {
		(void)fault_set(fault, st, "%s does not prove any misconduct, at least not yet: %s",
		                wish->evidence,
		                fault_reason(st));
		fault_next(fault, "See voter-observer evidence.");
	} else if (st == ST_OK) {
		*about = found.accused;
		r->words.attachment = r->file + at;
		r->words.attachment_len = len - at;
		(void)snprintf(r->words.text, sizeof(r->words.text), "%s", wish->text != NULL ?
		               wish->text : evidence_kind_name(found.kind));
	}
	params_unref(p);
	return st;
}

/* What has a field of its own in format 1 stands in the text. */
static enum status compose(struct report_made *r, struct report_party *about, bool *is_about,
                           const struct report_wish *wish, struct fault *fault)
{
	const size_t room = sizeof(r->words.text);
	struct said said;
	int len;
	enum status st = read_words(&said, wish, fault);

	if (st != ST_OK)
		return st;
	*is_about = wish->about != NULL || wish->kiosk != NULL;
	if (wish->about != NULL) {
		*about = said.about;
		len = snprintf(r->words.text, room, "%s%s%s", wish->text,
		               wish->tx == NULL ? "" : " Transaction: ", wish->tx == NULL ? "" : wish->tx);
	} else {
		*about = (struct report_party){ .role = PARTY_KIOSK, .index = said.kiosk };
		len = snprintf(r->words.text, room, "%s: %s", wish->category, wish->text);
	}
	return len >= 0 && (size_t)len < room ? ST_OK :
	       fault_set(fault, ST_LIMIT, "the text is %d bytes too long", len - (int)room + 1);
}

static enum status attach_file(struct report_made *r, const struct report_wish *wish,
                               struct fault *fault)
{
	size_t len;
	enum status st;

	if (wish->attach == NULL)
		return ST_OK;
	if ((st = office_read(&r->file, &len, wish->attach, AMEND_ATTACHMENT_BYTES, fault)) != ST_OK)
		return st;
	r->words.attachment = r->file;
	r->words.attachment_len = len;
	return len > 0 ? ST_OK : fault_set(fault, ST_FORMAT, "%s is empty", wish->attach);
}

static enum status write_report(struct writer *w, struct amend_report *report,
                                const struct audit *a, struct fault *fault)
{
	const enum status st = election_report_number(
		a->election, &report->by, report->is_about ? &report->about : NULL, &report->number);

	if (st != ST_OK)
		return fault_set(fault, st, "you have already made %d reports on this subject, which is "
		                 "the limit", AMEND_REPORTS);
	tx_begin(w, TX_REPORT);
	amend_report_body(w, report);
	return ST_OK;
}

static enum status draft_complaints(struct writer *w, const struct report_party *by,
                                    const struct report_wish *wish, const struct audit *a,
                                    struct fault *fault)
{
	uint8_t text[32], attachment[32] = { 0 };
	struct amend_report report = { .by = *by, .is_about = true, .text = text,
	                               .attachment = attachment };
	uint64_t voters, kiosk;

	if (!tx_is_of_format(TX_REPORT, a->manifest->format))
		return fault_set(fault, ST_USAGE, "this election is too old for --complaints: use --about");
	if (wish->kiosk == NULL || wish->text != NULL || wish->attach != NULL ||
	    number_decode(&kiosk, wish->kiosk, strlen(wish->kiosk), LIMIT_KIOSKS - 1) != ST_OK ||
	    number_decode(&voters, wish->complaints, strlen(wish->complaints), LIMIT_VOTERS) != ST_OK)
		return fault_set(fault, ST_USAGE, "give --complaints and --kiosk a number each, and no "
		                 "text or attachment");
	if (election_phase(a->election) <= PHASE_OPEN)
		return fault_set(fault, ST_PHASE, "report complaints after the polls have closed, because "
		                 "the time of a report could identify a voter");
	report.about = (struct report_party){ .role = PARTY_KIOSK, .index = (uint16_t)kiosk };
	complaints_encode(text, (uint32_t)voters);
	return write_report(w, &report, a, fault);
}

static enum status draft_report(struct writer *w, struct report_made *r,
                                const struct report_party *by, const struct report_wish *wish,
                                const struct audit *a, struct fault *fault)
{
	uint8_t text[32], attachment[32] = { 0 };
	struct amend_report report = { .by = *by, .is_about = true, .text = text,
	                               .attachment = attachment };
	enum status st;

	r->has_words = true;
	memcpy(r->words.election_id, a->manifest->election_id, sizeof(r->words.election_id));
	rng_bytes(r->words.random, sizeof(r->words.random));
	if (wish->evidence != NULL)
		st = attach_evidence(r, &report.about, wish, a, fault);
	else if ((st = compose(r, &report.about, &report.is_about, wish, fault)) == ST_OK)
		st = attach_file(r, wish, fault);
	if (st != ST_OK || (st = check_text(r->words.text, fault)) != ST_OK)
		return st;
	report_words_hash(text, &r->words);
	report.attachment_len = (uint32_t)r->words.attachment_len;
	if (report.attachment_len > 0)
		hash256(attachment, r->words.attachment, r->words.attachment_len);
	return write_report(w, &report, a, fault);
}

/* --- drafts ---------------------------------------------------------------------------------- */

static enum status check_wish(const struct report_wish *w, bool has_words, struct fault *fault)
{
	int kinds = (w->evidence != NULL) + (w->about != NULL) + (w->category != NULL) +
	            (w->complaints != NULL);

	if (kinds != 1)
		return fault_set(fault, ST_USAGE, "give one of --evidence, --about, --category and "
		                 "--complaints");
	if (w->evidence != NULL && w->attach != NULL)
		return fault_set(fault, ST_USAGE, "--attach cannot be used with --evidence");
	if (w->evidence != NULL && w->text != NULL && !has_words)
		return fault_set(fault, ST_USAGE, "--text cannot be used with --evidence");
	if ((w->tx != NULL && w->about == NULL) ||
	    (w->kiosk != NULL && w->category == NULL && w->complaints == NULL))
		return fault_set(fault, ST_USAGE, "--transaction needs --about, and --kiosk needs "
		                 "--category");
	return ST_OK;
}

enum status report_draft(struct report_made *r, const struct report_party *by,
                         const struct report_wish *wish, const struct audit *a,
                         struct fault *fault)
{
	bool has_words = tx_is_of_format(TX_REPORT, a->manifest->format);
	struct writer w;
	enum status st;

	*r = (struct report_made){ .wire = NULL };
	if ((st = check_wish(wish, has_words, fault)) != ST_OK)
		return st;
	if ((r->wire = malloc(LIMIT_TX_BYTES)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	writer_init(&w, r->wire, LIMIT_TX_BYTES - TX_SIG_BYTES);
	if (wish->complaints != NULL)
		st = draft_complaints(&w, by, wish, a, fault);
	else
		st = (has_words ? draft_report : draft_first)(&w, r, by, wish, a, fault);
	if (st != ST_OK)
		return st;
	return writer_end(&w, &r->len) == ST_OK ? ST_OK :
	       fault_set(fault, ST_LIMIT, "the evidence is too large for a transaction");
}

void report_free(struct report_made *r)
{
	free(r->wire);
	free(r->file);
	*r = (struct report_made){ .wire = NULL };
}

/* --- the file -------------------------------------------------------------------------------- */

/* In format 2 the chain has a hash, and copies of the words spread all the same. */
static void show_words(const struct report_words *w)
{
	cli_words(fault_word("text         "), "%s", w->text);
	if (w->attachment_len > 0)
		cli_say("attached     %zu bytes", w->attachment_len);
	cli_say("The public record will permanently show that you made a report, and when.  The text\n"
	        "is kept in a separate file.  Anybody who has that file can publish it, and it cannot\n"
	        "be withdrawn.  Do not include anything that could identify a voter.");
}

void report_show(const struct report_made *r, const struct audit *a)
{
	cli_words(fault_word("election     "), "%s", a->manifest->title.in[0]);
	cli_say("you sign     %s, %zu bytes", tx_type_name((enum tx_type)r->wire[0]), r->len);
	if (r->has_words) {
		show_words(&r->words);
		return;
	}
	cli_say("This goes on the public record under your name and role, permanently: not even you\n"
	        "can withdraw it.  Do not include anything that could identify a voter, such as a\n"
	        "name, the time at which somebody voted, or the number of a card or slip.");
}

/* Why the chain does not take it, for who made it. */
static enum status refuse(struct fault *fault, enum status st)
{
	(void)fault_set(fault, st, "the nodes would reject this: %s", fault_reason(st));
	if (st == ST_DUPLICATE)
		fault_why(fault, "This evidence, or this report of yours, is already on record.");
	else if (st == ST_QUOTA)
		fault_why(fault, "The limit for reports of this kind by one sender, or about one "
		          "participant, has been reached.");
	else if (st == ST_ROLE)
		fault_why(fault, "The participant you named is not in the manifest, or is a kiosk that has "
		          "not been admitted yet.");
	else if (st == ST_UNPROVEN)
		fault_why(fault, "It does not prove any misconduct, at least not yet. See voter-observer "
		          "evidence.");
	fault_next(fault, "See \"report\" in man tally-officer for what can be reported.");
	return st;
}

/* The words first: a report whose words are lost says nothing for ever. */
static enum status write_words(struct report_made *r, const struct tx *tx, const char *out,
                               struct fault *fault)
{
	uint8_t *bytes = malloc(REPORT_WORDS_MAX);
	char path[LIMIT_PATH_BYTES];
	int n = snprintf(path, sizeof(path), "%s.words", out);
	size_t len;
	enum status st = bytes == NULL ? ST_NO_MEMORY : ST_OK;

	tx_plain_id(r->words.report, tx);
	if (st == ST_OK && (n < 0 || (size_t)n >= sizeof(path)))
		st = ST_LIMIT;
	if (st == ST_OK)
		st = report_words_encode(&r->words, bytes, REPORT_WORDS_MAX, &len);
	st = st == ST_OK ? office_write(path, bytes, len, fault) :
	     fault_set(fault, st, "the file for the text cannot be created: %s", fault_reason(st));
	free(bytes);
	return st;
}

enum status report_sign(struct report_made *r, const struct sign_secret *secret,
                        const struct audit *a, struct fault *fault)
{
	const struct election_params *p = election_params(a->election);
	struct verdict v;
	struct tx tx;
	enum status st;

	if ((st = act_sign(p, r->wire, &r->len, LIMIT_TX_BYTES, secret)) == ST_OK &&
	    (st = tx_decode(&tx, r->wire, r->len)) == ST_OK &&
	    (st = election_check(p, &tx, &v)) == ST_OK)
		st = election_would_apply(a->election, 0, &tx, &v);
	params_unref(p);
	return st == ST_OK ? ST_OK : refuse(fault, st);
}

enum status report_finish(struct report_made *r, const struct sign_secret *secret,
                          const struct audit *a, const char *out, struct fault *fault)
{
	struct tx tx;
	enum status st = report_sign(r, secret, a, fault);

	if (st != ST_OK || (st = tx_decode(&tx, r->wire, r->len)) != ST_OK)
		return st;
	if (r->has_words && (st = write_words(r, &tx, out, fault)) != ST_OK)
		return st;
	return office_write(out, r->wire, r->len, fault);
}
