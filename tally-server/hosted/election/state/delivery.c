/*
 * delivery.c: derives the delivery state of each member's voting code from the files in the folder
 * `changes` and in the mail queue.
 *
 * The marker file `changes/STATE-N` records a state of member N. derive() applies its sources in
 * turn, and a later source overrides an earlier one.
 */
#include "tally-server/hosted/election/state/delivery.h"

#include "common/base/alloc.h"
#include "tally-server/hosted/election/state/envelopes.h"
#include "tally-server/hosted/election/state/facts.h"
#include "tally-server/hosted/election/state/queue.h"

#include <stdlib.h>
#include <string.h>

enum { FILES_MAX = 1 << 22 };

static const char *const NAMES[DELIVERY_SIGN_IN + 1] = {
	[DELIVERY_WAITING] = "waiting", [DELIVERY_SENT] = "sent", [DELIVERY_REFUSED] = "refused",
	[DELIVERY_PRINTED] = "printed", [DELIVERY_REPLACED] = "replaced",
	[DELIVERY_REMOVED] = "removed", [DELIVERY_SIGN_IN] = "sign-in",
};

const char *delivery_state_name(enum delivery_state state)
{
	return NAMES[state];
}

bool delivery_is_unsent(enum delivery_state state)
{
	return state == DELIVERY_WAITING || state == DELIVERY_REFUSED;
}

static const char *mark_of(char out[static FORMAT_BYTES], enum delivery_state state, size_t member)
{
	return format_into(out, STATE_CHANGES "/%s-%zu", NAMES[state], member);
}

enum status delivery_mark(const struct election_dir *dir, size_t member, enum delivery_state state,
                          struct fault *fault)
{
	if (state == DELIVERY_SENT || state == DELIVERY_REPLACED)
		(void)dir_remove(&dir->work, mark_of(FORMAT_BUFFER, DELIVERY_PRINTED, member));
	if (!delivery_is_unsent(state))
		(void)dir_remove(&dir->work, FORMAT(DELIVERY_BOUNCED, member));
	return state == DELIVERY_SENT ?
	           ST_OK :
	           dir_mark(&dir->work, fault, mark_of(FORMAT_BUFFER, state, member));
}

bool delivery_is_removed(const struct election_dir *dir, size_t member)
{
	return dir_has(&dir->work, mark_of(FORMAT_BUFFER, DELIVERY_REMOVED, member));
}

bool delivery_ends(const struct delivery *d, size_t index)
{
	const struct change *pending = changes_find(&d->changes, index + 1);

	return d->state[index] == DELIVERY_REMOVED || (pending != NULL && pending->is_removal);
}

bool delivery_is_printed(const struct election_dir *dir, size_t member)
{
	return dir_has(&dir->work, mark_of(FORMAT_BUFFER, DELIVERY_PRINTED, member));
}

/* The member of a file named "KIND-N"; 0 for any other file, or if N is not on the list. */
static size_t member_of(const struct delivery *d, const char *file, const char *kind)
{
	const size_t len = strlen(kind);
	size_t member;
	char *end;

	if (strncmp(file, kind, len) != 0 || file[len] != '-')
		return 0;
	member = strtoul(file + len + 1, &end, 10);
	return *end == '\0' && member <= d->members.count ? member : 0;
}

/* Sets `state` for each member N who has a file "KIND-N". Returns the number of such files. */
static size_t apply_files(struct delivery *d, const struct file_names *files, const char *kind,
                          enum delivery_state state)
{
	size_t member, count = 0;

	for (size_t i = 0; i < files->count; i++)
		if ((member = member_of(d, files->name[i], kind)) != 0) {
			d->state[member - 1] = state;
			count++;
		}
	return count;
}

/* Sets the initial states. A member who was added late counts as sent once a card has been issued;
 * for an enrolled member, a newly issued card means that the code was replaced. */
static void apply_cards(struct delivery *d, const struct election_dir *dir,
                        const struct file_names *files)
{
	const size_t enrolled = facts_is(&dir->work, FACT_OPENED) ?
	                            dir_number(&dir->work, STATE_ENROLLED) :
	                            0;
	size_t member;

	for (size_t i = 0; i < d->members.count; i++)
		d->state[i] = i < enrolled ? DELIVERY_SENT : DELIVERY_WAITING;
	for (size_t i = 0; i < files->count; i++)
		if ((member = member_of(d, files->name[i], "card-of")) != 0)
			d->state[member - 1] = member <= enrolled ? DELIVERY_REPLACED : DELIVERY_SENT;
}

static void apply_queued(const struct queue_entry *e, void *context)
{
	struct delivery *d = context;

	if (e->kind == QUEUE_CODE && e->member >= 1 && e->member <= d->members.count)
		d->state[e->member - 1] = e->stage == QUEUE_FRESH ? DELIVERY_WAITING : DELIVERY_REFUSED;
}

static void apply_pending(struct delivery *d)
{
	for (const struct change *c = d->changes.at; c < d->changes.at + d->changes.count; c++)
		if (!c->is_removal && c->member >= 1 && c->member <= d->members.count)
			d->state[c->member - 1] = DELIVERY_WAITING;
}

static enum status derive(struct delivery *d, const struct election_dir *dir,
                          const struct file_names *files, struct fault *fault)
{
	static const enum delivery_state MARKED[] = { DELIVERY_REPLACED, DELIVERY_PRINTED,
	                                              DELIVERY_WAITING, DELIVERY_REFUSED };
	enum status st;

	apply_cards(d, dir, files);
	for (size_t i = 0; i < sizeof(MARKED) / sizeof(MARKED[0]); i++)
		(void)apply_files(d, files, NAMES[MARKED[i]], MARKED[i]);
	(void)apply_files(d, files, "bounced", DELIVERY_REFUSED);
	d->letters = apply_files(d, files, "letter", DELIVERY_WAITING);
	st = queue_scan(dir, apply_queued, d, fault);
	apply_pending(d);
	(void)apply_files(d, files, NAMES[DELIVERY_REMOVED], DELIVERY_REMOVED);
	for (size_t i = 0; i < d->members.count; i++) {
		if (members_signs_in(&d->members.at[i]) &&
		    (d->state[i] == DELIVERY_SENT || d->state[i] == DELIVERY_REPLACED))
			d->state[i] = DELIVERY_SIGN_IN;
		d->total[d->state[i]]++;
	}
	return st;
}

enum status delivery_read(struct delivery *out, const struct election_dir *dir, struct fault *fault)
{
	struct file_names files;
	enum status st;

	*out = (struct delivery){ .state = NULL };
	if ((st = members_read(&out->members, dir, fault)) != ST_OK ||
	    (st = changes_read(&out->changes, dir, fault)) != ST_OK)
		return st;
	if ((out->state = alloc_zero(out->members.count + 1, sizeof(*out->state))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = dir_list(&dir->work, STATE_CHANGES, &files, FILES_MAX)) != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", STATE_CHANGES, fault_reason(st));
	st = derive(out, dir, &files, fault);
	file_names_free(&files);
	return st;
}

void delivery_free(struct delivery *d)
{
	members_free(&d->members);
	changes_free(&d->changes);
	free(d->state);
	*d = (struct delivery){ .state = NULL };
}

size_t delivery_unreached(struct delivery *d, const struct election_dir *dir)
{
	size_t count = d->total[DELIVERY_WAITING] + d->total[DELIVERY_REFUSED];
	struct envelopes list;

	if (envelopes_read(&list, dir, 0, NULL) == ST_OK)
		for (const struct paper_envelope *e = list.at; e < list.at + list.count; e++)
			if (e->state == ENVELOPE_ACCEPTED && e->member <= d->members.count &&
			    delivery_is_unsent(d->state[e->member - 1])) {
				d->total[d->state[e->member - 1]]--;
				d->state[e->member - 1] = DELIVERY_SENT;
				count--;
			}
	envelopes_free(&list);
	return count;
}
