/*
 * roll.c: works out a vote's attendance from the record of arrivals, departures and results.
 */
#include "tally-server/hosted/election/meeting/logic/roll.h"

#include "tally-server/hosted/election/meeting/logic/members.h"

/* Returns the attendance event of q's first result, or NULL: the earliest releases recorded none.
 * Marks the members whom any result of q excluded. */
static const struct meeting_event *find_attendance(struct meeting_roll *out,
                                                   const struct meeting *h,
                                                   const struct meeting_question *q)
{
	const struct meeting_event *first = NULL;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		if (e->question != (unsigned int)(q - h->question) + 1)
			continue;
		if (e->kind == EVENT_EXCLUDED) {
			out->is_excluded[e->n[0]] = true;
			out->attendance.members += first == NULL;
		} else if (e->kind == EVENT_ATTENDANCE) {
			first = first == NULL ? e : first;
			out->attendance.is_stated = e->n[1] > 0;
		}
	}
	return first;
}

void meeting_recall_roll(struct meeting_roll *out, const struct meeting *h,
                         const struct meeting_question *q)
{
	struct meeting_attendance *a = &out->attendance;
	const struct meeting_event *first;
	unsigned int named = 0;

	*out = (struct meeting_roll){ .attendance = { .present = q->present, .is_stated = true } };
	first = find_attendance(out, h, q);
	a->members = first == NULL ? h->members : a->members + (unsigned int)first->n[0];
	for (unsigned int i = 0; i < h->members; i++) {
		out->is_excluded[i] = out->is_excluded[i] || i >= a->members;
		out->is_absent[i] = h->member[i].is_absent;
	}
	/* Take back the later arrivals and departures, newest first. */
	for (const struct meeting_event *e = h->event + h->events; first != NULL && --e > first;)
		if (e->kind == EVENT_PRESENCE)
			out->is_absent[e->n[0]] = e->n[1] == 0;
	for (unsigned int i = 0; i < h->members; i++)
		named += !out->is_excluded[i] && !out->is_absent[i];
	a->uncollected = named > a->present ? named - a->present : 0;
}

void meeting_restore_roll(struct meeting *h, const struct meeting_question *q)
{
	struct meeting_roll roll;

	meeting_recall_roll(&roll, h, q);
	h->corrected = roll.attendance;
	for (unsigned int i = 0; i < h->members; i++) {
		struct meeting_member *m = &h->member[i];

		if (m->is_excluded && !roll.is_excluded[i] && !roll.is_absent[i] &&
		    h->corrected.present > 0)
			h->corrected.present--;
		m->is_excluded = m->is_excluded || roll.is_excluded[i];
		m->is_blocked = roll.is_absent[i];
	}
}

bool meeting_has_attendance_changed(const struct meeting *h)
{
	if (!h->is_open)
		return false;
	for (unsigned int i = 0; i < h->members; i++)
		if (h->member[i].has_left)
			return true;
	/* A vote that an earlier release opened has no such number. */
	return h->present_at_opening != 0 && h->present_at_opening != meeting_present_count(h);
}

void meeting_describe_attendance(char out[static MEETING_TEXT], unsigned int present)
{
	(void)snprintf(out, MEETING_TEXT,
	               talk_word("Attendance changed during this vote. The number that counts is %u: "
	                         "those present at the close, and anybody who voted and left."),
	               present);
}
