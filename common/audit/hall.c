/*
 * hall.c: finds the current entries of a hall's statements, and compares them with the ballots.
 */
#include "common/audit/hall.h"

#include "common/define/roll.h"

/* --- comparing ------------------------------------------------------------------------------- */

unsigned int hall_statements(const struct election *e)
{
	struct statement s;
	unsigned int count = 0;

	for (size_t at = 0; election_next_statement(e, &at, &s);)
		count++;
	return count;
}

static unsigned int author_slot(const struct report_party *by)
{
	return by->role == PARTY_OFFICER ? 0 : by->role == PARTY_REGISTRAR ? 1 : 1u + by->index;
}

/* 3.6 */
static void collect(struct hall_entries *out, const struct election *e,
                    enum statement_subject subject, uint16_t index)
{
	struct hall_entry found[HALL_AUTHORS];
	bool has[HALL_AUTHORS] = { false };
	struct statement s;

	for (size_t at = 0; election_next_statement(e, &at, &s);)
		for (size_t i = 0; s.subject == subject && i < s.count; i++) {
			const struct statement_entry entry = statement_entry_at(&s, i);
			const uint32_t value = subject == STATEMENT_REGISTER ? entry.count : entry.finding;
			const unsigned int slot = author_slot(&s.by);

			if (entry.index != index)
				continue;
			found[slot] = (struct hall_entry){
				.by = s.by,
				.value = value,
				.first = has[slot] ? found[slot].first : value,
				.papers = subject == STATEMENT_REGISTER ? 0 : entry.count,
			};
			has[slot] = true;
		}
	*out = (struct hall_entries){ .count = 0 };
	for (unsigned int slot = 0; slot < HALL_AUTHORS; slot++)
		if (has[slot])
			out->at[out->count++] = found[slot];
}

/* 4.3, 4.4: the least value leads if it is below `expected`, and otherwise the greatest. */
static void find_leading(struct hall_entries *x, const struct manifest *m, uint32_t expected)
{
	uint32_t least = UINT32_MAX, greatest = 0;

	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++) {
		least = entry->value < least ? entry->value : least;
		greatest = entry->value > greatest ? entry->value : greatest;
	}
	x->leading = least < expected ? least : greatest;
	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++)
		if (entry->value == x->leading && entry->by.role == PARTY_TRUSTEE &&
		    manifest_is_witness(m, entry->by.index))
			x->is_witnessed = true;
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
	return extra == 0 ? 0 : extra + count->lost;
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
		for (const struct hall_entry *n = x.at; n < x.at + x.count; n++)
			(void)fprintf(out, "statement subject=register unit=%s by=%s signatures=%u first=%u\n",
			              m->units[unit].id, hall_author_name(name, &n->by), n->value, n->first);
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
		if (entry->value == x->leading) {
			(void)fprintf(out, "%s%s", separator, hall_author_name(name, &entry->by));
			separator = ",";
		}
	(void)fputs(x->count == 0   ? "\n" :
	            x->is_witnessed ? " witnessed=yes\n" :
	                              " witnessed=no\n",
	            out);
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
