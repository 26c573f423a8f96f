/*
 * roster.h: the computers of an election that is held over a network, and their public keys.
 *
 * Each computer has a slot, which follows from its role.  Those in the first SLOT_HOSTS slots
 * accept connections; kiosks only make them.
 */
#ifndef KALPIS_NETWORK_ROSTER_H
#define KALPIS_NETWORK_ROSTER_H

#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/desk/people.h"
#include "common/wire/address.h"

enum {
	SLOT_ORGANISER = 0,                     /* trustee i has slot i */
	SLOT_REGISTRAR = LIMIT_TRUSTEES + 1,    /* unused if the organiser keeps the list of voters */
	SLOT_HOSTS = SLOT_REGISTRAR + 1,        /* kiosk i has slot SLOT_REGISTRAR + i */
	SLOTS = SLOT_HOSTS + PEOPLE_MACHINES
};

/* A host has a block of ports.  A node's ports come first, and these offsets follow them. */
enum {
	PORT_FIRST = 4000,               /* the base of a computer's first block */
	PORT_EXCHANGE = ADDRESS_PORTS,   /* members; the next port is for invitations */
	PORT_KEY = ADDRESS_PORTS + 2,    /* the next port gives out the host's public key */
	PORT_BLOCK = ADDRESS_PORTS + 4,
	PORT_BASE_MAX = 65536 - PORT_KEY - ADDRESS_PORTS
};

/* All zeros: nobody has joined in this slot. */
struct member_keys {
	uint8_t transport[32];                  /* CURVE */
	uint8_t signing[32];                    /* Ed25519, for bundles */
};

struct roster {
	struct member_keys slot[SLOTS];
};

enum { ROSTER_TRUSTEE_BYTES = LIMIT_TRUSTEES * sizeof(struct member_keys) };   /* from slot 1 */

bool roster_has(const struct roster *r, unsigned int slot);
bool slot_is_trustee(unsigned int slot);
/* The main role of a slot, and the number within that role. */
enum person_role slot_role(unsigned int slot);
unsigned int slot_number(unsigned int slot);
/* The person in this slot, or NULL if the election does not use it. */
const struct person *slot_person(const struct people *people, unsigned int slot);
/* The slot of the computer that this person uses. */
unsigned int slot_of_person(const struct people *people, const struct person *p);
/* May the computer in this slot send a file with this author and kind? */
bool slot_may_send(const struct roster *r, unsigned int slot, const struct workflow_file *file);
/* Is this a transaction that its author's role does not make?  A node takes a kiosk's transaction
 * only from that kiosk, for example, so one that came as a workflow file would stay pending. */
bool slot_is_foreign_tx(const struct workflow_file *file);
/* Is this a kind of file that the organiser can no longer change once there is a chain? */
bool slot_is_pinned_kind(enum workflow_file_kind kind);

/* An address as a vec8 of its text.  An empty host stands for no address. */
void roster_put_address(struct writer *w, const struct address *a);
MUST_USE enum status roster_get_address(struct reader *r, struct address *out);
bool roster_is_same_address(const struct address *a, const struct address *b);

#endif
