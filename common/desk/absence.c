/*
 * absence.c: the sets of absent trustees and servers (absence.h).
 */
#include "common/desk/absence.h"

void absence_set(struct workspace *d, const struct person *p, bool is_absent)
{
	trustee_set *set = p->role == PERSON_TRUSTEE ? &d->absent_trustees : &d->absent_servers;

	if (p->role == PERSON_TRUSTEE || p->role == PERSON_SERVER)
		*set = (trustee_set)(is_absent ? *set | 1U << (p->number - 1) :
		                                 *set & ~(1U << (p->number - 1)));
}

bool absence_has(const struct workspace *d, const struct person *p)
{
	return (p->role == PERSON_TRUSTEE && trustee_in(d->absent_trustees, p->number)) ||
	       (p->role == PERSON_SERVER && trustee_in(d->absent_servers, p->number));
}

unsigned int absence_first_server(const struct workspace *d)
{
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		if (!trustee_in(d->absent_servers, i))
			return i;
	return 1;
}
