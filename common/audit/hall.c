/*
 * hall.c: finds the current entries of a hall's statements, and compares them with the ballots.
 */
#include "common/audit/hall.h"

#include "common/define/roll.h"

/* --- comparing ------------------------------------------------------------------------------- */

static unsigned int author_slot(const struct report_party *by)
{
	return by->role == PARTY_OFFICER ? 0 : by->role == PARTY_REGISTRAR ? 1 : 1u + by->index;
}

static bool is_witness(const struct manifest *m, const struct report_party *by)
{
	return by->role == PARTY_TRUSTEE && manifest_is_witness(m, by->index);
}

/* Finds the statement's entry with this subject and index. */
static bool find_entry(struct statement_entry *out, const struct statement *s,
                       enum statement_subject subject, uint16_t index)
{
	for (size_t i = 0; s->subject == subject && i < s->count; i++)
		if ((*out = statement_entry_at(s, i)).index == index)
			return true;
	return false;
}

static bool is_trustee_with(const struct hall_entry *entry, const struct hall_entry *same)
{
	return entry->by.role == PARTY_TRUSTEE && entry->value == same->value &&
	       entry->without_card == same->without_card && entry->decisions == same->decisions;
}

/* 3.8: settles the newest entry if t trustees have it. `slots` has one entry for each author. */
static void settle(struct hall_entries *out, struct hall_entry slots[static HALL_AUTHORS],
                   const struct hall_entry *newest, const struct manifest *m)
{
	unsigned int trustees = 0;

	for (unsigned int i = 0; i < HALL_AUTHORS; i++)
		trustees += is_trustee_with(&slots[i], newest);
	if (m->format < MANIFEST_FORMAT_10 || newest->by.role != PARTY_TRUSTEE ||
	    trustees < m->threshold)
		return;
	for (unsigned int i = 0; i < HALL_AUTHORS; i++)
		slots[i].has_settled = is_trustee_with(&slots[i], newest);
	out->is_settled = true;
	out->settled = *newest;
}

/* 3.6 */
static void collect(struct hall_entries *out, const struct election *e,
                    enum statement_subject subject, uint16_t index)
{
	struct hall_entry slots[HALL_AUTHORS] = { 0 }; /* no role is 0 */
	struct statement_entry entry;
	struct statement s;

	*out = (struct hall_entries){ .count = 0 };
	for (size_t at = 0; election_next_statement(e, &at, &s);) {
		struct hall_entry *own = &slots[author_slot(&s.by)];

		if (!find_entry(&entry, &s, subject, index))
			continue;
		own->value = subject == STATEMENT_REGISTER ? entry.count : entry.finding;
		own->first = own->by.role == 0 ? own->value : own->first;
		own->by = s.by;
		own->papers = subject == STATEMENT_REGISTER ? 0 : entry.count;
		own->without_card = entry.without_card;
		own->decisions = entry.decisions;
		if (subject == STATEMENT_HAND_COUNT || !out->is_settled)
			settle(out, slots, own, election_manifest(e));
	}
	for (unsigned int i = 0; i < HALL_AUTHORS; i++)
		if (slots[i].by.role != 0)
			out->at[out->count++] = slots[i];
}

/* 4.4 */
static bool is_stated_by(const struct hall_entries *x, const struct hall_entry *entry)
{
	return entry->value == x->leading || (entry->has_settled && x->settled.value == x->leading);
}

/* 4.3, 4.4: the least value leads if it is below `expected`, and otherwise the greatest. An entry
 * of the register has no decisions, so a final count overrides them all. */
static void find_leading(struct hall_entries *x, const struct manifest *m, uint32_t expected)
{
	uint32_t least = x->is_settled ? x->settled.value : UINT32_MAX;
	uint32_t greatest = x->is_settled ? x->settled.value : 0;

	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++) {
		if (x->is_settled &&
		    (entry->decisions <= x->settled.decisions || x->settled.value == FINDING_IDENTICAL))
			continue;
		least = entry->value < least ? entry->value : least;
		greatest = entry->value > greatest ? entry->value : greatest;
	}
	x->leading = least < expected ? least : greatest;
	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++)
		x->is_witnessed |= is_stated_by(x, entry) && is_witness(m, &entry->by);
}

struct hall_attendance hall_attendance(const struct election *e, uint16_t unit,
                                       unsigned int statements)
{
	struct hall_attendance stated = { UINT32_MAX, 0, false };
	struct statement_entry entry;
	struct hall_entries x;
	struct statement s;
	unsigned int authors = 0;
	bool has_witness = false;

	collect(&x, e, STATEMENT_REGISTER, unit);
	if (x.is_settled)
		return (struct hall_attendance){ x.settled.value + x.settled.without_card,
			                             x.settled.value + x.settled.without_card, true };
	for (size_t at = 0; statements > 0 && election_next_statement(e, &at, &s); statements--) {
		uint32_t present;

		if (!find_entry(&entry, &s, STATEMENT_REGISTER, unit))
			continue;
		present = entry.count + entry.without_card;
		stated.least = present < stated.least ? present : stated.least;
		stated.most = present > stated.most ? present : stated.most;
		authors |= 1U << author_slot(&s.by);
		has_witness |= is_witness(election_manifest(e), &s.by);
	}
	return has_witness && __builtin_popcount(authors) >= 2 ?
	           stated :
	           (struct hall_attendance){ 0, UINT32_MAX, false };
}

void hall_register(struct hall_entries *out, const struct hall_count *count, uint16_t unit)
{
	collect(out, count->election, STATEMENT_REGISTER, unit);
	find_leading(out, election_manifest(count->election), count->ballots[unit]);
}

void hall_findings(struct hall_entries *out, const struct election *e, uint16_t contest)
{
	collect(out, e, STATEMENT_HAND_COUNT, contest);
	find_leading(out, election_manifest(e), UINT32_MAX);
}

void hall_count(struct hall_count *out, const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	struct ballot_record ballot;
	struct roll_entry entry;
	struct hall_entries x;

	*out = (struct hall_count){ .election = e };
	if (!m->hall.is_set || (election_phase(e) != PHASE_ENDED && election_phase(e) != PHASE_FINAL))
		return;
	out->is_due = true;
	for (uint32_t i = 0; i < roll->count; i++)
		if (election_find_voter(e, i, &ballot) == ST_OK) {
			roll_at(roll, i, &entry);
			out->ballots[m->styles[entry.style].unit]++;
		}
	for (uint16_t unit = 0; unit < m->units_len; unit++) {
		hall_register(&x, out, unit);
		if (x.count > 0 && x.leading < out->ballots[unit])
			out->surplus[unit] = out->ballots[unit] - x.leading;
		out->all_surplus += out->surplus[unit];
	}
	for (unsigned int kiosk = 0; kiosk < LIMIT_KIOSKS; kiosk++)
		out->lost += election_kiosk_waiting(e, kiosk);
}

uint32_t hall_extra_ballots(const struct hall_count *count, uint16_t contest)
{
	const struct manifest *m = election_manifest(count->election);
	bool is_added[LIMIT_UNITS] = { false };
	uint32_t extra = 0;

	for (uint16_t style = 0; count->all_surplus > 0 && style < m->styles_len; style++) {
		const uint16_t unit = m->styles[style].unit;

		if (is_added[unit] || manifest_style_contest(m, style, contest) == NULL)
			continue;
		is_added[unit] = true;
		extra += count->surplus[unit];
	}
	return extra;
}

const char *hall_person(const struct manifest *m, const struct report_party *by)
{
	return by->role == PARTY_OFFICER   ? m->officer->name :
	       by->role == PARTY_REGISTRAR ? m->registrar->name :
	                                     m->trustees[by->index - 1].name;
}

/* --- the lines of 6.1 ------------------------------------------------------------------------ */

const char *hall_author_name(char out[static PARTY_TEXT], const struct report_party *by)
{
	if (by->role != PARTY_TRUSTEE)
		return by->role == PARTY_OFFICER ? "officer" : "registrar";
	(void)snprintf(out, PARTY_TEXT, "trustee-%u", by->index);
	return out;
}

const char *hall_finding_name(enum statement_finding finding)
{
	switch (finding) {
	case FINDING_DIFFER:
		return "differ";
	case FINDING_TOO_CLOSE:
		return "too-close";
	case FINDING_AGREE_NOT_CERTAIN:
		return "agree-not-certain";
	case FINDING_AGREE:
		return "agree";
	case FINDING_IDENTICAL:
		return "identical";
	}
	return "none";
}

static void print_hash(FILE *out, const char *label, const uint8_t hash[static HASH256_BYTES])
{
	(void)fputs(label, out);
	for (size_t i = 0; i < HASH256_BYTES; i++)
		(void)fprintf(out, "%02x", hash[i]);
}

static void print_previous(FILE *out, const struct manifest *m)
{
	const struct manifest_previous *p = &m->previous;
	const char *separator = " posts=";

	if (p->number == 0)
		return;
	(void)fprintf(out, "previous number=%u draft=%u", p->number, p->draft);
	print_hash(out, " first=", p->first);
	print_hash(out, " before=", p->before);
	if (p->run_off_vote != 0)
		(void)fprintf(out, "\nrun-off vote=%u", p->run_off_vote);
	for (uint16_t i = 0; i < m->posts_len; i++)
		if ((p->run_off_posts >> i & 1) != 0) {
			(void)fprintf(out, "%s%s", separator, m->contests[i].id);
			separator = ",";
		}
	(void)fputc('\n', out);
}

static void print_statements(FILE *out, const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	char name[PARTY_TEXT];
	struct hall_entries x;

	for (uint16_t unit = 0; unit < m->units_len; unit++) {
		collect(&x, e, STATEMENT_REGISTER, unit);
		for (const struct hall_entry *n = x.at; n < x.at + x.count; n++) {
			(void)fprintf(out, "statement subject=register unit=%s by=%s signatures=%u first=%u",
			              m->units[unit].id, hall_author_name(name, &n->by), n->value, n->first);
			if (manifest_counts_present(m))
				(void)fprintf(out, " without-card=%u", n->without_card);
			(void)fputc('\n', out);
		}
	}
	for (uint16_t contest = 0; contest < m->contests_len; contest++) {
		collect(&x, e, STATEMENT_HAND_COUNT, contest);
		for (const struct hall_entry *n = x.at; n < x.at + x.count; n++)
			(void)fprintf(out,
			              "statement subject=hand-count contest=%s by=%s papers=%u finding=%s "
			              "first=%s\n",
			              m->contests[contest].id, hall_author_name(name, &n->by), n->papers,
			              hall_finding_name((enum statement_finding)n->value),
			              hall_finding_name((enum statement_finding)n->first));
	}
}

/* Ends a line. */
static void print_authors(FILE *out, const struct hall_entries *x)
{
	const char *separator = " by=";
	char name[PARTY_TEXT];

	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++)
		if (is_stated_by(x, entry)) {
			(void)fprintf(out, "%s%s", separator, hall_author_name(name, &entry->by));
			separator = ",";
		}
	(void)fputs(x->count == 0   ? "\n" :
	            x->is_witnessed ? " witnessed=yes\n" :
	                              " witnessed=no\n",
	            out);
}

static void print_present(FILE *out, const struct election *e)
{
	const struct manifest *m = election_manifest(e);

	for (uint16_t unit = 0; manifest_counts_present(m) && unit < m->units_len; unit++) {
		struct present p;

		if (!manifest_is_district(m, unit))
			continue;
		p = present_in_district(e, unit, election_statements_seen(e));
		(void)fprintf(out, "present unit=%s least=%llu most=%llu final=%s\n", m->units[unit].id,
		              (unsigned long long)p.least, (unsigned long long)p.most,
		              p.is_final ? "yes" : "no");
	}
}

static void print_comparisons(FILE *out, const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	struct hall_count count;
	struct hall_entries x;

	hall_count(&count, e);
	for (uint16_t unit = 0; unit < m->units_len; unit++) {
		if (!manifest_is_district(m, unit))
			continue;
		hall_register(&x, &count, unit);
		(void)fprintf(out, "register unit=%s ballots=%u ", m->units[unit].id, count.ballots[unit]);
		if (x.count == 0)
			(void)fputs("signatures=none", out);
		else
			(void)fprintf(out, "signatures=%u surplus=%u", x.leading, count.surplus[unit]);
		print_authors(out, &x);
	}
	print_present(out, e);
	for (uint16_t contest = 0; m->hall.has_paper_record && contest < m->contests_len; contest++) {
		hall_findings(&x, e, contest);
		(void)fprintf(out, "hand-count contest=%s finding=%s", m->contests[contest].id,
		              x.count == 0 ? "none" : hall_finding_name((enum statement_finding)x.leading));
		print_authors(out, &x);
	}
}

void hall_print_lines(FILE *out, const struct election *e)
{
	if (!election_manifest(e)->hall.is_set)
		return;
	print_previous(out, election_manifest(e));
	print_statements(out, e);
	if (election_phase(e) == PHASE_FINAL)
		print_comparisons(out, e);
	if (election_successor(e) != NULL) {
		print_hash(out, "next-vote successor=", election_successor(e));
		(void)fputc('\n', out);
	}
}
