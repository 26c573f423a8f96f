/*
 * roster.c: maps slots to the guided workflow's roles, and says which files each may send.
 */
#include "common/transport/network/roster.h"

#include "common/ledger/transaction.h"
#include "crypto/mem.h"

#include <string.h>

bool roster_has(const struct roster *r, unsigned int slot)
{
	return slot < SLOTS && !mem_is_zero(&r->slot[slot], sizeof(r->slot[slot]));
}

bool slot_is_trustee(unsigned int slot)
{
	return slot >= 1 && slot <= LIMIT_TRUSTEES;
}

enum person_role slot_role(unsigned int slot)
{
	if (slot == SLOT_ORGANISER)
		return PERSON_OFFICER;
	if (slot == SLOT_REGISTRAR)
		return PERSON_REGISTRAR;
	return slot_is_trustee(slot) ? PERSON_TRUSTEE : PERSON_MACHINE;
}

unsigned int slot_number(unsigned int slot)
{
	if (slot >= SLOT_HOSTS)
		return slot - SLOT_REGISTRAR;
	return slot_is_trustee(slot) ? slot : 1;
}

const struct person *slot_person(const struct people *people, unsigned int slot)
{
	if (slot == SLOT_REGISTRAR && people_has_one_official(people))
		return NULL;
	return people_find(people, slot_role(slot), slot_number(slot));
}

unsigned int slot_of_person(const struct people *people, const struct person *p)
{
	if (p->role == PERSON_MACHINE)
		return SLOT_REGISTRAR + p->number;
	if (p->role == PERSON_REGISTRAR && !people_has_one_official(people))
		return SLOT_REGISTRAR;
	return p->role == PERSON_TRUSTEE || p->role == PERSON_SERVER ? p->number : SLOT_ORGANISER;
}

static bool is_kind_of_role(enum workflow_file_kind kind, enum person_role role)
{
	const bool is_official = role == PERSON_OFFICER || role == PERSON_REGISTRAR;

	switch (kind) {
	case WORKFLOW_FILE_PEOPLE:
	case WORKFLOW_FILE_MANIFEST:
		return role == PERSON_OFFICER;
	case WORKFLOW_FILE_SERVER:
	case WORKFLOW_FILE_STARTED:
		return role == PERSON_SERVER;
	case WORKFLOW_FILE_CARD:
	case WORKFLOW_FILE_TX:
		return is_official || role == PERSON_TRUSTEE;
	case WORKFLOW_FILE_SIGNATURE:
	case WORKFLOW_FILE_APPROVAL:
	case WORKFLOW_FILE_SUCCESSOR:
		return role == PERSON_TRUSTEE;
	case WORKFLOW_FILE_DRAFT:
		return role == PERSON_OFFICER || role == PERSON_TRUSTEE;
	case WORKFLOW_FILE_MACHINE:
		return role == PERSON_MACHINE;
	case WORKFLOW_FILE_PROPOSAL:
		return is_official || role == PERSON_MACHINE;
	case WORKFLOW_FILE_MEMO:
		return is_official;
	}
	return false;
}

bool slot_may_send(const struct roster *r, unsigned int slot, const struct workflow_file *file)
{
	const unsigned int number = file->number;

	if (number == 0 || !is_kind_of_role(file->kind, file->role))
		return false;
	switch (file->role) {
	case PERSON_OFFICER:
		return slot == SLOT_ORGANISER && number == 1;
	case PERSON_REGISTRAR:
		return slot == (roster_has(r, SLOT_REGISTRAR) ? SLOT_REGISTRAR : SLOT_ORGANISER) &&
		       number == 1;
	case PERSON_TRUSTEE:
	case PERSON_SERVER:
		return slot_is_trustee(slot) && slot == number;
	case PERSON_MACHINE: /* a replacement's number is higher by a multiple of PEOPLE_MACHINES */
		return slot == SLOT_HOSTS + (number - 1) % PEOPLE_MACHINES;
	}
	return false;
}

bool slot_is_foreign_tx(const struct workflow_file *file)
{
	static const struct {
		enum tx_type type;
		enum person_role role;
	} MADE_BY[] = {
		{ TX_DKG_COMMIT, PERSON_TRUSTEE },   { TX_DKG_DEAL, PERSON_TRUSTEE },
		{ TX_DKG_COMPLAIN, PERSON_TRUSTEE }, { TX_DKG_CONFIRM, PERSON_TRUSTEE },
		{ TX_SHARE, PERSON_TRUSTEE },        { TX_MIX, PERSON_TRUSTEE },
		{ TX_ROLL, PERSON_REGISTRAR },       { TX_DEVICE, PERSON_OFFICER },
		{ TX_ROLL_CHANGE, PERSON_OFFICER },  { TX_CARD_CHANGE, PERSON_OFFICER },
		{ TX_STATEMENT, PERSON_OFFICER },    { TX_STATEMENT, PERSON_TRUSTEE },
		{ TX_REPORT, PERSON_OFFICER },
	};

	for (size_t i = 0; i < sizeof(MADE_BY) / sizeof(MADE_BY[0]) && file->len > 0; i++)
		if (file->bytes[0] == MADE_BY[i].type && file->role == MADE_BY[i].role)
			return false;
	return file->kind == WORKFLOW_FILE_TX;
}

bool slot_is_pinned_kind(enum workflow_file_kind kind)
{
	return kind == WORKFLOW_FILE_PEOPLE || kind == WORKFLOW_FILE_MANIFEST;
}

void roster_put_address(struct writer *w, const struct address *a)
{
	char text[ADDRESS_TEXT_MAX + 1] = "";

	if (a->host[0] != '\0')
		address_format(text, a);
	writer_vec8(w, text, strlen(text));
}

enum status roster_get_address(struct reader *r, struct address *out)
{
	struct address a = { .base = 0 };
	const uint8_t *text;
	size_t len;
	enum status st = reader_vec8(r, &text, &len, ADDRESS_TEXT_MAX);

	if (st == ST_OK && len > 0)
		st = address_parse(&a, (const char *)text, len);
	if (st == ST_OK && a.base > PORT_BASE_MAX)
		st = ST_LIMIT;
	if (st == ST_OK)
		*out = a;
	return st;
}

bool roster_is_same_address(const struct address *a, const struct address *b)
{
	return a->base == b->base && strcmp(a->host, b->host) == 0;
}
