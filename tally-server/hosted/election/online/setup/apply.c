/*
 * apply.c: acts on the setup's answers: tests the address, mail and backups, and reads the members.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "common/table/book.h"
#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/election/mail/test_mail.h"
#include "tally-server/hosted/election/online/members/members_import.h"

#include <stdlib.h>
#include <string.h>

static enum status apply_address(struct online *o, enum answer which, struct fault *fault)
{
	const enum status st = web_configure(o, fault);

	(void)which;
	return st == ST_OK && o->is_system ? web_install(o, fault) : st;
}

static enum status confirm_mail(const struct online *o, struct fault *fault)
{
	const struct test_mail mail = test_mail_make();
	enum status st = outbox_test(o, mail.text, fault);

	if (st != ST_OK || !o->is_asking)
		return st;
	return (st = test_mail_confirm(&mail, fault)) == ST_DENIED ? talk_interrupted(fault) : st;
}

/* Sends a test mail. If the test fails, any mail setting may be wrong, so all their questions are
 * asked again. */
static enum status apply_organiser(struct online *o, enum answer which, struct fault *fault)
{
	const enum status st = confirm_mail(o, fault);

	(void)which;
	for (enum answer a = ANSWER_FROM; st != ST_OK && st != ST_DENIED && a <= ANSWER_MAIL_PASSWORD;
	     a++)
		if (QUESTIONS[a].text != NULL)
			answer_reopen(o, a);
	return st;
}

static enum status import_members(struct online *o, const void *source, struct fault *fault)
{
	return members_import_list(&o->dir, o->form, source, fault);
}

static enum status apply_members(struct online *o, enum answer which, struct fault *fault)
{
	const struct path path = dir_path(&o->from, o->answer[which]);
	struct members_source source = { .name = path.text, .settings = o->settings,
	                                 .is_asking = o->is_asking, .is_review = o->reviews_members };
	uint8_t *bytes;
	enum status st = home_read_input(&bytes, &source.len, path.text, BOOK_FILE_BYTES, fault);

	if (st != ST_OK)
		return st;
	source.bytes = bytes;
	st = setup_with_ballot(o, import_members, &source, fault);
	o->reviews_members = false;
	free(bytes);
	if (st != ST_OK || !facts_is(&o->dir.work, FACT_LANGUAGE)) /* the election never started */
		return st;
	dir_empty(&o->dir.work, STATE_CHANGES);   /* card changes refer to positions in the old list */
	talk_say(TALK_WAIT, "This list replaces the old one. Repeat any add, remove or resend command "
	         "that it does not reflect.");
	return ST_OK;
}

static enum status apply_zone(struct online *o, enum answer which, struct fault *fault)
{
	const char *zone = o->answer[which];

	(void)fault;
	if (strncmp(zone, "Etc/GMT", 7) == 0 && zone_ahead(zone, 0) != 0)   /* its sign is inverted */
		talk_say(TALK_WAIT, "Note that %s means UTC%+d.", zone, zone_ahead(zone, 0) / HOUR_MIN);
	return ST_OK;
}

static enum status apply_recovery_key(struct online *o, enum answer which, struct fault *fault)
{
	(void)which;
	return backup_take_recovery_key(o, fault);
}

static enum status apply_backup(struct online *o, enum answer which, struct fault *fault)
{
	const char *place = o->answer[which];
	enum status st;

	if (strcmp(place, "none") == 0)
		return ST_OK;
	st = o->is_system ? offsite_check_visible(place, false, fault) : ST_OK;
	return st == ST_OK ? backup_test(o, fault) : st;
}

enum status answer_give(struct online *o, enum answer which, const char *value, struct fault *fault)
{
	static answer_check *const APPLY[ANSWERS] = {
		[ANSWER_ADDRESS] = apply_address, [ANSWER_ORGANISER] = apply_organiser,
		[ANSWER_MEMBERS] = apply_members, [ANSWER_ZONE] = apply_zone,
		[ANSWER_RECOVERY_KEY] = apply_recovery_key, [ANSWER_BACKUP] = apply_backup,
	};
	answer_check *const apply = o->hosted == NULL ? APPLY[which] : NULL;
	enum status st = answer_try(o, which, value, fault);

	if (st == ST_OK && apply != NULL && (st = apply(o, which, fault)) != ST_OK)
		answer_reopen(o, which);
	return st == ST_OK ? answer_save(o, which, fault) : st;
}
