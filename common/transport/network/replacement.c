/*
 * replacement.c: signs, verifies and passes on the notices of replacement.h.
 */
#include "common/transport/network/replacement.h"

#include "common/base/clock.h"
#include "common/base/nonstring.h"
#include "common/define/vote_number.h"
#include "common/desk/keyring.h"
#include "common/desk/situation.h"

#include <string.h>

static const char MAGIC[16] NONSTRING = "kalpis-key-news\n";

enum {
	BODY_BYTES = REPLACEMENT_NOTICE_BYTES - SIGN_BYTES, /* for one slot, the greater is newer */
	REPORT_BYTES = sizeof(MAGIC) + 1 + (size_t)SLOT_HOSTS * REPLACEMENT_NOTICE_BYTES,
	FILE_BYTES = REPORT_BYTES + WORKFLOW_FILE_BYTES_MAX - WORKFLOW_FILE_PAYLOAD_MAX,
	TIME_BITS = 48 /* of a bundle's version */
};

/* --- notices --------------------------------------------------------------------------------- */

/* It names the first vote, so it holds in all that follow. */
static struct signable message_of(const uint8_t *notice, const struct manifest *m)
{
	return (struct signable){ .purpose = "join-replacement",
		                      .election_id = manifest_poster_id(m),
		                      .body = notice,
		                      .body_len = BODY_BYTES };
}

static unsigned int number_of(const uint8_t *notice)
{
	return (unsigned int)notice[1] << 8 | notice[2];
}

static bool is_valid(const uint8_t *notice, const struct manifest *m)
{
	const unsigned int slot = notice[0];
	const struct signable message = message_of(notice, m);
	const struct card *owner = slot == SLOT_ORGANISER  ? m->officer :
	                           slot == SLOT_REGISTRAR  ? m->registrar :
	                           slot <= m->trustees_len ? &m->trustees[slot - 1] :
	                                                     NULL;

	return owner != NULL && number_of(notice) > 0 &&
	       sign_verify(owner->sign_key, notice + BODY_BYTES, &message) == ST_OK;
}

static void take_notice(struct replacements *r, const uint8_t *notice, const struct manifest *m)
{
	if (notice[0] < SLOT_HOSTS && memcmp(notice, r->notice[notice[0]], BODY_BYTES) > 0 &&
	    is_valid(notice, m))
		memcpy(r->notice[notice[0]], notice, REPLACEMENT_NOTICE_BYTES);
}

bool replacements_have(const struct replacements *r, unsigned int slot)
{
	return number_of(r->notice[slot]) > 0;
}

enum status replacement_sign(uint64_t *version, const struct member_files *f,
                             const struct manifest *manifest, const struct sign_secret *secret)
{
	const struct member *m = f->member;
	const uint64_t now_ms = clock_unix_s() * 1000;
	uint8_t notice[REPLACEMENT_NOTICE_BYTES];
	const struct signable message = message_of(notice, manifest);
	struct replacements known;
	struct writer w;
	unsigned int number;

	replacements_read(&known, f, manifest);
	if ((number = number_of(known.notice[m->slot]) + 1) > UINT16_MAX)
		return ST_LIMIT;
	writer_init(&w, notice, BODY_BYTES);
	writer_u8(&w, (uint8_t)m->slot);
	writer_u16(&w, (uint16_t)number);
	writer_u64(&w, now_ms);
	sign_message(secret, notice + BODY_BYTES, &message);
	if (!is_valid(notice, manifest))
		return ST_KEY;
	*version = ((uint64_t)number << TIME_BITS) + now_ms;
	return member_update(member_path(m, MEMBER_NOTICE).text, notice, sizeof(notice));
}

enum status replacement_refuse(struct fault *fault)
{
	(void)fault_set(fault, ST_CONFLICT,
	                "this computer has been replaced, and no longer takes part");
	fault_why(fault, "Another computer took its place, with your red USB drive and secret words.");
	fault_next(fault, "Use only the new computer. If it was not you who set it up, tell the "
	                  "organiser and all trustees at once. To destroy this computer's keys, type: "
	                  "kalpis leave");
	return ST_CONFLICT;
}

/* --- key reports ----------------------------------------------------------------------------- */

bool replacement_is_report(const struct workflow_file *file)
{
	return file->kind == WORKFLOW_FILE_CARD && file->len >= sizeof(MAGIC) &&
	       memcmp(file->bytes, MAGIC, sizeof(MAGIC)) == 0;
}

struct workflow_file replacement_last_report(const uint8_t *list, size_t len)
{
	struct workflow_file last = { .len = 0 };
	struct bundle_file file;
	struct reader files;

	reader_init(&files, list, len);
	while (bundle_next_file(&files, &file) == ST_OK)
		if (replacement_is_report(&file.is))
			last = file.is;
	return last;
}

/* Returns the report's flags. */
static uint8_t take_report(struct replacements *r, const uint8_t *list, size_t len,
                           const struct manifest *m)
{
	const struct workflow_file last = replacement_last_report(list, len);

	if (last.len > REPORT_BYTES || last.len % REPLACEMENT_NOTICE_BYTES != sizeof(MAGIC) + 1)
		return 0;
	for (size_t at = sizeof(MAGIC) + 1; at < last.len; at += REPLACEMENT_NOTICE_BYTES)
		take_notice(r, last.bytes + at, m);
	return last.bytes[sizeof(MAGIC)];
}

void replacements_read(struct replacements *out, const struct member_files *f,
                       const struct manifest *manifest)
{
	const struct member *m = f->member;
	uint8_t own[REPLACEMENT_NOTICE_BYTES];

	memset(out, 0, sizeof(*out));
	out->is_replacement = member_read(own, sizeof(own), member_path(m, MEMBER_NOTICE).text);
	take_notice(out, own, manifest);
	(void)take_report(out, f->own[PROGRAM_SERVER].bytes, f->own[PROGRAM_SERVER].len, manifest);
	for (unsigned int i = 0; i < SLOT_HOSTS; i++)
		out->key_flags[i] = take_report(out, f->bundle[i].files, f->bundle[i].files_len, manifest);
	for (unsigned int i = 1; i <= manifest->trustees_len; i++)
		if (replacements_have(out, i) || f->bundle[i].reach[i].result == REACH_NO)
			out->trustees |= trustee_bit(i);
	if (m->slot >= SLOT_HOSTS)
		return;
	out->key_flags[m->slot] = replacement_own_flags(m);
	for (unsigned int i = 1; i <= manifest->trustees_len; i++)
		if ((out->key_flags[i] & KEY_HAS_LOST_LOG) != 0 && !trustee_in(out->trustees, i))
			out->lost_logs |= trustee_bit(i);
	out->is_retired = memcmp(out->notice[m->slot], own, BODY_BYTES) > 0;
}

enum status replacements_report(const struct replacements *r, const struct member *m)
{
	const struct member_path path = member_path(m, MEMBER_KEY_REPORT);
	uint8_t report[REPORT_BYTES], file[FILE_BYTES], list[4 + FILE_BYTES];
	struct workflow_file is = { .kind = WORKFLOW_FILE_CARD,
		                   .role = slot_role(m->slot),
		                   .number = (uint8_t)slot_number(m->slot),
		                   .bytes = report };
	struct writer w;
	size_t len;
	enum status st;

	writer_init(&w, report, sizeof(report));
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_u8(&w, r->key_flags[m->slot] | KEY_TAKES_MACHINES);
	for (unsigned int i = 0; i < SLOT_HOSTS; i++)
		if (replacements_have(r, i))
			writer_bytes(&w, r->notice[i], REPLACEMENT_NOTICE_BYTES);
	memcpy(is.workflow_id, m->workflow_id, sizeof(is.workflow_id));
	if ((st = writer_end(&w, &is.len)) != ST_OK ||
	    (st = workflow_file_encode(&is, file, sizeof(file), &len)) != ST_OK)
		return st;
	writer_init(&w, list, sizeof(list));
	writer_vec32(&w, file, len);
	return (st = writer_end(&w, &len)) == ST_OK ? member_update(path.text, list, len) : st;
}

/* --- this computer's keys -------------------------------------------------------------------- */

struct member_path replacement_node_files(const struct member *m)
{
	char name[32];

	(void)snprintf(name, sizeof(name), "server-%u", m->slot);
	return member_home_file(m, PROGRAM_SERVER, name);
}

bool replacement_has_old_spare(const struct member *m, const struct workspace *d)
{
	struct member_path key;
	char name[32];

	if (!slot_is_trustee(m->slot) || !d->has_chain || d->due.act < DUE_ENROL ||
	    d->due.act > DUE_CLOSE || !situation_can_replace_node(d))
		return false;
	(void)snprintf(name, sizeof(name), "trustee-%u.key", m->slot);
	key = member_home_file(m, PROGRAM_PERSON, name);
	return file_is_there(key.text) && !spare_is_used(key.text) && !spare_has_node(key.text);
}

uint8_t replacement_own_flags(const struct member *m)
{
	uint8_t flags;

	(void)member_read(&flags, 1, member_path(m, MEMBER_KEY_FLAGS).text); /* or zero */
	return flags;
}

enum status replacement_set_flag(const struct member *m, enum key_flag flag, bool is_set)
{
	const uint8_t old = replacement_own_flags(m);
	const uint8_t flags = (uint8_t)(is_set ? old | flag : old & ~flag);

	return flags == old ? ST_OK : member_update(member_path(m, MEMBER_KEY_FLAGS).text, &flags, 1);
}
