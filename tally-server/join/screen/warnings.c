/*
 * warnings.c: the sentences of warnings.h.
 */
#include "tally-server/join/screen/warnings.h"

#include "common/base/clock.h"
#include "common/ledger/amend.h"
#include "common/ledger/archive.h"
#include "common/prompt/platform.h"
#include "common/transport/network/comparison.h"
#include "common/words/words.h"
#include "tally-server/join/next.h"
#include "tally-server/join/service/autostart.h"
#include "tally-server/join/service/inhibitor.h"

#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

enum { USUAL_PORT = 4000, MIX_PATIENCE_MIN = 2, DISK_FULL_BYTES = 4 << 20 };

/* --- the election ---------------------------------------------------------------------------- */

static bool has_refused_file(const struct bundle *b)
{
	struct bundle_file file;
	struct reader r;

	reader_init(&r, b->files, b->files_len);
	while (bundle_next_file(&r, &file) == ST_OK)
		if (slot_is_foreign_tx(&file.is))
			return true;
	return false;
}

static void add_refused_files(struct notices *to, const struct snapshot *s)
{
	for (unsigned int slot = 0; slot < SLOT_HOSTS; slot++) {
		const struct person *sender = slot_person(&s->workspace.people, slot);

		if (sender != NULL && has_refused_file(&s->held.bundle[slot]))
			notices_add(to, TALK_WAIT,
			            "The computer of %s has sent a file that it has no right to send. The file "
			            "is ignored, and delays nothing. Tell the observers.",
			            sender->name);
	}
}

/* Only the nodes judge a mix step, so an invalid one looks like one that is on its way. */
static void add_stuck_mix(struct notices *to, const struct role *r)
{
	const struct workspace *d = &r->now->workspace;
	const struct person *mixer = people_find(&d->people, PERSON_TRUSTEE, turn_mixer(d));

	if (mixer != NULL && situation_find(&r->situation, mixer)->computer->has_sent_mix &&
	    clock_unix_min() >= election_time(d->audit.election) + MIX_PATIENCE_MIN)
		notices_add(to, TALK_WAIT,
		            "The shuffle that %s has sent is not on record yet. If it stays that way, the "
		            "other trustees can go on without it. They type: more",
		            mixer->name);
}

static bool is_by_deputy(const uint8_t *wire, size_t len)
{
	struct amend_roll roll;
	struct amend_card card;
	struct tx tx;

	if (tx_decode(&tx, wire, len) != ST_OK)
		return false;
	if (tx.type == TX_ROLL_CHANGE)
		return amend_roll_decode(&roll, &tx) == ST_OK && roll.by.registrar.is_deputy;
	return tx.type == TX_CARD_CHANGE && amend_card_decode(&card, &tx) == ST_OK &&
	       card.by.registrar.is_deputy;
}

/* The archive has been verified. */
static unsigned int count_deputy_changes(const char *path)
{
	FILE *f = fopen(path, "rbe");
	struct archive_reader a = { 0 };
	struct archive_record record;
	unsigned int count = 0;
	enum status st = f == NULL ? ST_NOT_FOUND : archive_read_begin(&a, f);

	while (st == ST_OK && (st = archive_read_next(&a, &record)) == ST_OK &&
	       record.kind == ARCHIVE_BLOCK) {
		const uint8_t *item;
		struct reader r;
		size_t len;

		reader_init(&r, record.body, record.body_len);
		while (block_item_next(&r, &item, &len) == ST_OK)
			count += is_by_deputy(item, len);
	}
	archive_read_end(&a);
	if (f != NULL)
		(void)fclose(f);
	return count;
}

/* Only trustees with release 0.8.0 sign such a ballot (comparison_refuse_deputies). */
static void add_deputy(struct notices *to, const struct snapshot *s)
{
	const struct manifest *m = s->workspace.manifest;
	unsigned int changes;

	if (m->day.registrar_deputy == NULL)
		return;
	notices_add(to, TALK_STOP,
	            "The signed ballot names a deputy, who can replace voters' cards without %s. "
	            "Kalpis did not appoint this deputy. Tell the trustees and the observers.",
	            m->registrar->name);
	changes = count_deputy_changes(member_path(s->member, MEMBER_ARCHIVE).text);
	if (changes > 0)
		notices_add(to, TALK_STOP,
		            words_count(words_locale(),
		                        "The deputy has made %u change to the voters or their cards.",
		                        "The deputy has made %u changes to the voters or their cards.",
		                        changes),
		            changes);
}

static void add_check_number(struct notices *to, const struct snapshot *s)
{
	const struct workflow_file *keys = file_set_find(&s->workspace.files, WORKFLOW_FILE_MACHINE,
	                                            PERSON_MACHINE, next_machine_number(s));

	if (keys != NULL && !next_is_admitted(s))
		notices_add(
			to, TALK_WAIT,
			"The organiser must now approve this machine, and may ask for its check number: %s",
			comparison_check_number(keys).text);
}

/* The previous release refuses a newer format, and tells nobody else. The version of the
 * organiser's bundle is the time at which she last sent anything. */
static void add_old_releases(struct notices *to, const struct role *r)
{
	enum { GRACE_S = 10 };
	const struct manifest *m = r->now->workspace.manifest;
	const struct situation *s = &r->situation;

	if (m == NULL || !m->hall.is_set || r->now->workspace.has_chain ||
	    clock_unix_s() < r->now->held.bundle[SLOT_ORGANISER].version / 1000 + GRACE_S)
		return;
	for (const struct participant *p = s->of; p < s->of + s->count; p++)
		if (p->person->role == PERSON_TRUSTEE && p->state == COMPUTER_CONNECTED &&
		    p->computer->lacks_ballot && !p->computer->has_other_ballot)
			notices_add(
				to, TALK_WAIT,
				"The computer of %s has not accepted the ballot. If its screen says that "
				"the election was made by a later release, upgrade Kalpis there, type quit, "
				"and then: kalpis join",
				p->person->name);
}

void warnings_of_election(struct notices *to, const struct roles *all)
{
	const struct role *r = roles_main(all);

	add_refused_files(to, r->now);
	add_old_releases(to, r);
	if (!r->now->workspace.has_chain)
		return;
	add_stuck_mix(to, r);
	add_deputy(to, r->now);
	if (r->member.slot >= SLOT_HOSTS)
		add_check_number(to, r->now);
}

/* --- this computer --------------------------------------------------------------------------- */

void warnings_print_folder(const char *folder)
{
	if (!autostart_is_in_ram(folder))
		return;
	talk_say(TALK_WAIT,
	         "This computer keeps its keys and the election in memory only, and loses them when it "
	         "is switched off. For a real election, name a folder on a disk: add --home FOLDER to "
	         "the command.");
}

/* Everything else that fails then has this cause, and cannot write it to its log. */
void warnings_of_disk(struct notices *to, const struct member *m)
{
	struct statvfs disk;

	if (statvfs(m->dir, &disk) == 0 && disk.f_blocks > 0 &&
	    (uint64_t)disk.f_bavail * disk.f_frsize < DISK_FULL_BYTES)
		notices_add(to, TALK_STOP, "%s", talk_word(platform()->disk_is_full));
}

/* Other desktops may suspend whatever logind says.  KDE does so on Debian 12, whose systemd ignores
 * the user's own inhibitors.  A console has no idle timer. */
static bool is_desktop_known(void)
{
	const char *name = getenv("XDG_CURRENT_DESKTOP");

	return name == NULL || strstr(name, "GNOME") != NULL;
}

static void add_sleep(struct notices *to, struct notices *standing, struct notices *advice,
                      const struct member *m)
{
	if (inhibitor_has_lapsed(m))
		notices_add(to, TALK_WAIT,
		            "This computer has reached no other for two hours, so Kalpis no longer keeps "
		            "it awake. If you have finished with this election, type: stop");
	else if (inhibitor_is_held(m) && is_desktop_known())
		notices_add(advice, TALK_OK,
		            "This computer stays awake until the result, even with its lid closed. Keep it "
		            "plugged in, and do not put it in a bag.");
	else
		notices_add(standing, TALK_WAIT,
		            "Kalpis cannot make sure that this computer stays awake. Switch off automatic "
		            "suspend in its power settings, and leave its lid open.");
}

static void add_ports(struct notices *to, const struct roles *all)
{
	for (const struct role *r = all->role; r < all->role + all->count; r++) {
		const unsigned int base = r->member.address.base;

		if (base != 0 && base != USUAL_PORT)
			notices_add(to, TALK_PLAIN,
			            "If this computer has a firewall, it must also let in TCP ports %u to %u.",
			            base, base + PORT_BLOCK - 1);
	}
}

void warnings_of_computer(struct notices *to, struct notices *advice, const struct roles *all)
{
	const struct role *r = roles_main(all);
	const struct workspace *d = &r->now->workspace;
	const bool is_set_up = d->has_chain && d->params->phase >= PHASE_OPEN;
	struct notices *standing = is_set_up ? advice : to;
	bool has_obstacle = false;

	for (size_t i = 0; i < r->situation.obstacles; i++)
		has_obstacle |= r->situation.obstacle[i].kind != OBSTACLE_NOT_JOINED;
	if (autostart_is_in_ram(r->member.dir))
		notices_add(to, TALK_WAIT, "This computer loses its files if it is switched off.");
	else if (d->has_chain && !next_is_over(r->now) && !autostart_is_active(&r->member) &&
	         (d->me.role == PERSON_TRUSTEE || people_is_gateway(&d->me)))
		notices_add(standing, TALK_WAIT,
		            "This computer's server stops if you log out or restart. Stay logged in, and "
		            "after a restart type: kalpis join");
	if (!d->has_chain && platform()->may_have_firewall)
		add_ports(has_obstacle ? to : advice, all);
	if (inhibitor_is_needed(r->now))
		add_sleep(to, standing, advice, &r->member);
}
