/*
 * turn.c: determines whose turn it is in the guided workflow, from the chain and the files on the
 * USB drive.  The interface is in workspace.h.
 */
#include "common/desk/absence.h"
#include "common/desk/checks.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "common/desk/remix.h"
#include "common/desk/workspace.h"
#include "common/wire/pubfile.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <string.h>

/* Returns the transaction type that a trustee creates in this step of the key ceremony or the
 * decryption.  Returns TX_GENESIS for other steps. */
static enum tx_type trustee_tx(enum due_act act)
{
	switch (act) {
	case DUE_COMMIT:
		return TX_DKG_COMMIT;
	case DUE_DEAL:
		return TX_DKG_DEAL;
	case DUE_COMPLAIN:
		return TX_DKG_COMPLAIN;
	case DUE_CONFIRM:
		return TX_DKG_CONFIRM;
	case DUE_SHARE:
		return TX_SHARE;
	case DUE_MIX:
		return TX_MIX;
	case DUE_ENROL:
	case DUE_OPEN:
	case DUE_CLOSE:
	case DUE_END:
	case DUE_RESULT:
	case DUE_NOTHING:
	case DUE_FAILED:
		break;
	}
	return TX_GENESIS;
}

static enum tx_type type_of(const struct workflow_file *s)
{
	struct approval_file a;

	if (s->kind == WORKFLOW_FILE_TX && s->len > 0 && tx_is_known(s->bytes[0]))
		return (enum tx_type)s->bytes[0];
	return approval_file_read(&a, s) == ST_OK ? (enum tx_type)a.proposal.tx[0] : TX_GENESIS;
}

/* Does the drive hold a transaction of this type by this person, or their approval of one? */
static bool has_queued(const struct workspace *d, enum tx_type type, enum person_role role,
                       unsigned int number)
{
	for (size_t i = 0; i < d->files.count; i++) {
		const struct workflow_file *s = &d->files.items[i].is;

		if (!d->files.items[i].is_gone && s->role == role && s->number == number &&
		    s->kind >= WORKFLOW_FILE_TX && type_of(s) == type)
			return true;
	}
	return false;
}

/* Trustees can approve `end` with different lists of kiosks, and those approvals do not add up. */
static unsigned int count_for_one_end(const struct workspace *d)
{
	unsigned int most = 0;
	struct approval_file a;

	for (size_t i = 0; d->has_chain && i < d->files.count; i++)
		if (approval_file_read(&a, &d->files.items[i].is) == ST_OK && a.proposal.tx[0] == TX_END) {
			const unsigned int have = d->manifest->threshold -
			                          motion_approvals_needed(d, &a.proposal);

			most = have > most ? have : most;
		}
	return most;
}

unsigned int turn_count(const struct workspace *d, enum tx_type type)
{
	unsigned int count = 0;

	if (type == TX_END)
		return count_for_one_end(d);
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		count += has_queued(d, type, PERSON_TRUSTEE, i);
	return count;
}

bool turn_has_advance(const struct workspace *d)
{
	return d->has_chain && d->due.act <= DUE_CONFIRM && turn_count(d, TX_ADVANCE) > 0;
}

bool turn_has_remix(const struct workspace *d)
{
	return d->has_chain && d->due.act == DUE_MIX && turn_count(d, TX_MIXERS) > 0;
}

/* Have enough trustees approved advancing the key ceremony or restarting the mix? */
static bool can_skip_trustee(const struct workspace *d)
{
	return (turn_has_advance(d) && turn_count(d, TX_ADVANCE) >= d->manifest->threshold) ||
	       remix_is_ready(d);
}

/* --- by role --------------------------------------------------------------------------------- */

static bool has_item(const struct workspace *d, enum workflow_file_kind kind,
                     const struct person *p)
{
	return file_set_find(&d->files, kind, p->role, p->number) != NULL;
}

unsigned int turn_other_trustees(const struct workspace *d)
{
	const trustee_set me = (trustee_set)(1u << (d->me.number - 1u));

	if (!d->has_chain)
		return d->manifest->trustees_len - 1u;
	return trustee_count((d->params->has_key ? election_confirmed(d->audit.election)
	                                         : election_left(d->audit.election)) &
	                     (trustee_set)~me);
}

/* Returns the transaction type of the current step if a threshold of trustees is enough for it, and
 * otherwise TX_GENESIS. */
static enum tx_type threshold_step(const struct workspace *d)
{
	if (!d->has_chain)
		return TX_GENESIS;
	return d->due.act == DUE_SHARE || d->due.act == DUE_MIX ? trustee_tx(d->due.act) :
	                                                          due_step(d->due.act);
}

unsigned int turn_trustees_needed(const struct workspace *d)
{
	enum tx_type type = threshold_step(d);
	unsigned int have = type == TX_GENESIS ? 0 : turn_count(d, type);

	return type != TX_GENESIS && have < d->due.need ? d->due.need - have : 0;
}

bool turn_goes_on_without_me(const struct workspace *d)
{
	enum tx_type type = threshold_step(d);
	unsigned int others = 0;

	if (type == TX_GENESIS || d->me.role != PERSON_TRUSTEE)
		return false;
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		others += i != d->me.number && trustee_in(d->due.by, i) &&
		          !has_queued(d, type, PERSON_TRUSTEE, i);
	return others >= turn_trustees_needed(d);
}

/* An absent trustee must not block the election: once enough trustees have approved opening the
 * polls, the workflow stops waiting for the others to confirm their secret shares. */
bool turn_awaits_list(const struct workspace *d, const struct person *p)
{
	if (d->due.act == DUE_OPEN && turn_count(d, TX_OPEN) >= d->due.need)
		return false;
	return d->has_chain && p->role == PERSON_TRUSTEE && trustee_in(d->due.lists, p->number) &&
	       !has_queued(d, TX_DKG_COMPLAIN, PERSON_TRUSTEE, p->number);
}

/* Do the address and node key in a trustee's public-key file match those of the server? */
static bool is_same_node(const struct card *card, const char *address, const struct pubfile *keys)
{
	char text[ADDRESS_TEXT_MAX + 1];

	address_format(text, &card->address);
	return strcmp(text, address) == 0 &&
	       mem_is_equal(card->node_key, keys->signing, sizeof(keys->signing));
}

bool turn_has_moved(const struct workspace *d, unsigned int trustee)
{
	const struct workflow_file *server = file_set_find(&d->files, WORKFLOW_FILE_SERVER,
	                                                   PERSON_SERVER, trustee);
	const struct workflow_file *item = file_set_find(&d->files, WORKFLOW_FILE_CARD, PERSON_TRUSTEE,
	                                                 trustee);
	const char *end = server == NULL ? NULL : memchr(server->bytes, '\n', server->len);
	char address[ADDRESS_TEXT_MAX + 1];
	struct pubfile keys;
	struct card card;
	size_t len = end == NULL ? 0 : (size_t)(end - (const char *)server->bytes);

	if (len == 0 || len > ADDRESS_TEXT_MAX ||
	    pubfile_parse(&keys, end + 1, server->len - len - 1) != ST_OK)
		return false;
	(void)snprintf(address, sizeof(address), "%.*s", (int)len, (const char *)server->bytes);
	if (d->manifest != NULL)
		return trustee <= d->manifest->trustees_len &&
		       !is_same_node(&d->manifest->trustees[trustee - 1], address, &keys);
	return item != NULL && card_read(&card, NULL, item->bytes, item->len) == ST_OK &&
	       !is_same_node(&card, address, &keys);
}

unsigned int turn_mixer(const struct workspace *d)
{
	for (unsigned int i = 1; d->due.act == DUE_MIX && i <= d->people.trustees; i++)
		if (trustee_in(d->due.by, i) && !has_queued(d, TX_MIX, PERSON_TRUSTEE, i))
			return i;
	return 0;
}

static bool awaits_trustee(const struct workspace *d, const struct person *p)
{
	enum tx_type type;

	if (d->manifest == NULL)
		return !has_item(d, WORKFLOW_FILE_CARD, p) || turn_has_moved(d, p->number);
	if (!d->has_chain)
		return !has_item(d, WORKFLOW_FILE_SIGNATURE, p);
	if (turn_awaits_list(d, p))
		return true;
	/* Over a network, one trustee's proposal to mix again must not take the mixer's turn away. */
	if (turn_has_remix(d))
		return remix_awaits(d, p->number) ||
		       (checks_trustee(&d->transport, TRUSTEE_KEEPS_MIXING_TURN) &&
		        p->number == turn_mixer(d) && !remix_is_ready(d));
	if (d->due.act == DUE_MIX)
		return p->number == turn_mixer(d);
	type = trustee_tx(d->due.act);
	if (turn_has_advance(d) && !trustee_in(d->due.by, p->number))
		return !trustee_in(d->params->excluded, p->number) &&
		       !has_queued(d, TX_ADVANCE, PERSON_TRUSTEE, p->number) && !can_skip_trustee(d);
	if (type == TX_GENESIS)
		type = due_step(d->due.act);
	return type != TX_GENESIS && trustee_in(d->due.by, p->number) &&
	       !has_queued(d, type, PERSON_TRUSTEE, p->number) && turn_count(d, type) < d->due.need;
}

bool turn_lacks_roll(const struct workspace *d)
{
	return d->due.act == DUE_ENROL && d->due.lacks_roll &&
	       !has_queued(d, TX_ROLL, PERSON_REGISTRAR, 1);
}

static bool awaits_registrar(const struct workspace *d, const struct person *p)
{
	if (!d->has_chain)
		return d->manifest == NULL && !has_item(d, WORKFLOW_FILE_CARD, p);
	return turn_lacks_roll(d) || (memo_has_cards(d) && !motion_waits(d, TX_ROLL_CHANGE));
}

static bool has_all_cards(const struct workspace *d)
{
	for (size_t i = 0; i < d->people.count; i++) {
		const struct person *p = &d->people.list[i];

		if ((p->role == PERSON_TRUSTEE || p->role == PERSON_REGISTRAR) &&
		    (!has_item(d, WORKFLOW_FILE_CARD, p) ||
		     (p->role == PERSON_TRUSTEE && turn_has_moved(d, p->number))))
			return false;
	}
	return true;
}

bool turn_is_new_machine(const struct workspace *d, const struct held_file *s)
{
	struct params_device known;

	return !s->is_gone && s->is.kind == WORKFLOW_FILE_MACHINE && s->is.number > 0 &&
	       people_machine(&d->people, s->is.number) != NULL &&
	       election_device(d->audit.election, s->is.number - 1u, &known) != ST_OK;
}

static bool has_new_machine(const struct workspace *d)
{
	for (size_t i = 0; i < d->files.count; i++)
		if (turn_is_new_machine(d, &d->files.items[i]))
			return true;
	return false;
}

/* Does a remote election still need its first gateway?  Further gateways delay nothing: the officer
 * can admit them whenever they have the drive. */
static bool lacks_gateway(const struct workspace *d)
{
	struct params_device known;

	if (!manifest_is_remote(d->manifest) || d->params->phase != PHASE_ENROL)
		return false;
	for (size_t i = 0; i < d->people.count; i++)
		if (people_is_gateway(&d->people.list[i]))   /* it is awaited like any other machine */
			return false;
	for (unsigned int i = 0; i < LIMIT_KIOSKS; i++)
		if (election_device(d->audit.election, i, &known) == ST_OK && known.is_gateway)
			return false;
	return true;
}

static bool awaits_officer(const struct workspace *d, const struct person *p)
{
	if (d->manifest == NULL)
		return !has_item(d, WORKFLOW_FILE_CARD, p) || has_all_cards(d);
	if (!d->has_chain)
		return false;
	return (turn_takes_machines(d) && (has_new_machine(d) || lacks_gateway(d)) &&
	        !has_queued(d, TX_DEVICE, PERSON_OFFICER, 1)) ||
	       d->due.act == DUE_NOTHING;
}

bool turn_takes_machines(const struct workspace *d)
{
	return d->has_chain && check_is_of_phase(d->manifest, TX_DEVICE, d->params->phase);
}

static bool awaits_machine(const struct workspace *d, const struct person *p)
{
	struct params_device known;

	return d->has_chain && d->params->phase == PHASE_ENROL &&
	       !has_item(d, WORKFLOW_FILE_MACHINE, p) &&
	       election_device(d->audit.election, p->number - 1u, &known) != ST_OK;
}

bool turn_has_pending_tx(const struct workspace *d)
{
	for (size_t i = 0; i < d->files.count; i++)
		if (!d->files.items[i].is_gone && d->files.items[i].is.kind == WORKFLOW_FILE_TX)
			return true;
	return false;
}

/* Is there anything for a server to submit: a transaction, or a step with enough approvals? */
static bool has_submission(const struct workspace *d)
{
	enum tx_type step = due_step(d->due.act);

	if (turn_has_pending_tx(d))
		return true;
	return can_skip_trustee(d) ||
	       (step != TX_GENESIS && d->due.need > 0 && turn_count(d, step) >= d->due.need);
}

bool turn_is_unconnected(const struct workspace *d)
{
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		if (file_set_find(&d->files, WORKFLOW_FILE_STARTED, PERSON_SERVER, i) == NULL)
			return false;
	return d->has_chain && d->chain.height == 0;
}

/* Each server needs the drive during setup.  After that, one server submits for everybody. */
static bool awaits_server(const struct workspace *d, const struct person *p)
{
	if (!d->has_chain)
		return d->manifest == NULL && !has_item(d, WORKFLOW_FILE_SERVER, p);
	if (d->chain.height == 0 && !turn_is_unconnected(d))
		return !has_item(d, WORKFLOW_FILE_STARTED, p);
	return p->number == absence_first_server(d) && (has_submission(d) || d->due.is_automatic ||
	                                        (d->due.act == DUE_RESULT && d->due.need == 0));
}

bool turn_awaits_step(const struct workspace *d, const struct person *p)
{
	switch (p->role) {
	case PERSON_OFFICER:
		return awaits_officer(d, p);
	case PERSON_REGISTRAR:
		return awaits_registrar(d, p);
	case PERSON_TRUSTEE:
		return awaits_trustee(d, p);
	case PERSON_SERVER:
		return awaits_server(d, p);
	case PERSON_MACHINE:
		return awaits_machine(d, p);
	}
	return false;
}

bool turn_awaits(const struct workspace *d, const struct person *p)
{
	struct proposal motion;

	return turn_awaits_step(d, p) || motion_for(&motion, d, p);
}

/* Is this a trustee whom the others are about to exclude?  The drive is not sent to them. */
static bool is_skipped(const struct workspace *d, const struct person *p)
{
	return p->role == PERSON_TRUSTEE && turn_has_advance(d) && trustee_in(d->due.by, p->number);
}

/* Searches the list of people in order, starting after the current user.  Once there is a manifest,
 * a server is chosen only if nobody else has anything to do.  Those who are absent come last. */
const struct person *turn_next(const struct workspace *d)
{
	const struct people *all = &d->people;
	/* When the next step is to open or to close the polls, pending transactions go to a server
	 * first.  Otherwise a new voting machine would not be admitted until the polls close, and
	 * trustees might approve opening the polls on an outdated roll. */
	const struct person *server = people_find(all, PERSON_SERVER, absence_first_server(d));
	struct proposal motion;
	bool is_urgent = d->has_chain && (d->due.act == DUE_OPEN || d->due.act == DUE_CLOSE) &&
	                 (turn_has_pending_tx(d) || motion_for(&motion, d, server));
	/* A trustee who still has a proposal to sign at this point has declined it.  The next person is
	 * then chosen without regard to pending proposals. */
	bool has_declined = d->me.role == PERSON_TRUSTEE && motion_for(&motion, d, &d->me);
	size_t from = 0;

	if (has_declined && d->due.act == DUE_CLOSE)
		return people_find(all, PERSON_OFFICER, 1);
	if (d->has_chain && d->due.act == DUE_NOTHING && d->me.role == PERSON_OFFICER &&
	    !motion_of(&motion, d, PERSON_OFFICER))
		return NULL;   /* the election is over, and the officer keeps the drive */
	for (size_t i = 0; i < all->count; i++)
		if (all->list[i].role == d->me.role && all->list[i].number == d->me.number)
			from = i + 1;
	if (is_urgent && d->me.role != PERSON_SERVER)
		return server;
	/* New voting cards must be printed before the polls open. */
	if (d->has_chain && d->due.act == DUE_OPEN && d->me.role != PERSON_REGISTRAR &&
	    memo_has_cards(d) && !motion_waits(d, TX_ROLL_CHANGE))
		return people_find(all, PERSON_REGISTRAR, 1);
	for (int round = d->manifest == NULL; round <= 2; round++)
		for (size_t i = 0; i < all->count; i++) {
			const struct person *p = &all->list[(from + i) % all->count];

			if (round >= (absence_has(d, p) ? 2 : p->role == PERSON_SERVER) &&
			    !is_skipped(d, p) && (has_declined ? turn_awaits_step(d, p) : turn_awaits(d, p)))
				return p;
		}
	return NULL;
}

/* --- steps ----------------------------------------------------------------------------------- */

unsigned int turn_step(const struct workspace *d)
{
	static const uint8_t step[] = {
		[DUE_COMMIT] = 2,
		[DUE_DEAL] = 3,
		[DUE_COMPLAIN] = 4,
		[DUE_CONFIRM] = 4,
		[DUE_ENROL] = 5,
		[DUE_OPEN] = 6,
		[DUE_CLOSE] = 7,
		[DUE_END] = 8,
		[DUE_MIX] = 9,
		[DUE_SHARE] = 9,
		[DUE_RESULT] = 9,
		[DUE_NOTHING] = TURN_STEPS + 1,
		[DUE_FAILED] = TURN_STEPS + 1,
	};

	if (d->manifest == NULL)
		return 1;
	return d->has_chain ? step[d->due.act] : 2;
}

const char *turn_step_name(unsigned int step)
{
	static const char *const name[] = {
		"", WORDS("making keys"), WORDS("signing"), WORDS("making the election key"),
		WORDS("checking the election key"), WORDS("registering voters"),
		WORDS("opening the polls"), WORDS("voting"), WORDS("collecting the last votes"),
		WORDS("counting"), "",
	};

	return name[step];
}
