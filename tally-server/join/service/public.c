/*
 * public.c: decides when a host serves its public page, and keeps the page's record up to date
 * (public.h).
 */
#include "tally-server/join/service/public.h"

#include "common/audit/succession/succession.h"
#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/scratch.h"
#include "common/desk/situation.h"
#include "common/net/ports.h"
#include "common/text/bounded.h"
#include "common/transport/network/votes.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FOLDER "public"
#define STATE MEMBER_LIVE_OUT "/public"
#define RESULT_MARK "%s.result" /* in the record: the version and address that it was made for */
#define SWITCH "public-off" /* has one byte while the page is switched off */

enum {
	LISTEN_MS = 1000, /* between looks for another member */
	SURVIVE_MS = 3000,
	RETRY_MS = 10000,
	COPY_BYTES_PER_MS = 100,
	MARK_BYTES = PUBLIC_PAGE_URL_BYTES + 12
};

/* Stored as it is in memory. */
struct report {
	struct address address;
	uint8_t state;
};

/* --- files for the screen -------------------------------------------------------------------- */

void public_forget_state(const struct member *m)
{
	(void)unlink(member_path(m, STATE).text);
}

static void report(const struct public_service *p, const struct member *m, enum public_state state)
{
	struct report r;

	memset(&r, 0, sizeof(r)); /* with its padding, which is compared */
	memcpy(r.address.host, p->address.host, strlen(p->address.host));
	r.address.base = p->address.base;
	r.state = (uint8_t)state;
	/* If this fails, the screen names no page. */
	if (state == PUBLIC_NONE || member_make_folder(member_path(m, MEMBER_LIVE_OUT).text) != ST_OK ||
	    derived_write(member_path(m, STATE).text, &r, sizeof(r), FILE_PRIVATE) != ST_OK)
		public_forget_state(m);
}

enum public_state public_read_state(struct address *address, const struct member *m)
{
	struct report r;

	if (!member_read(&r, sizeof(r), member_path(m, STATE).text) || r.state > PUBLIC_BROKEN)
		return PUBLIC_NONE;
	*address = r.address;
	address->host[sizeof(address->host) - 1] = '\0';
	return (enum public_state)r.state;
}

bool public_is_switched_off(const struct member *m)
{
	char byte;

	return member_read(&byte, 1, member_path(m, SWITCH).text);
}

enum status public_switch(const struct member *m, bool is_on, struct fault *fault)
{
	return member_written(m, member_update(member_path(m, SWITCH).text, "1", !is_on), fault);
}

/* --- when to serve --------------------------------------------------------------------------- */

static bool is_on_my_host(const struct snapshot *s, unsigned int slot)
{
	return strcmp(s->held.bundle[slot].address.host, s->member->address.host) == 0;
}

/* An organiser who is also a trustee needs only the trustee's page. */
static bool has_page(const struct snapshot *s)
{
	unsigned int second;

	if (s->member->slot >= SLOT_HOSTS || !s->has_workspace || !s->workspace.has_chain ||
	    s->lacks_my_key)
		return false;
	second = people_officer_trustee(&s->workspace.people);
	return s->member->slot != SLOT_ORGANISER || second == 0 || !is_on_my_host(s, second);
}

static bool hears_another_member(const struct snapshot *s)
{
	struct exchange_contacts contacts;

	if (ports_loopback(s->member->address.host) != NULL)
		return true;
	(void)member_read(&contacts, sizeof(contacts), member_path(s->member, MEMBER_CONTACTS).text);
	for (unsigned int i = 0; i < SLOTS; i++)
		if (i != s->member->slot && contacts.slot[i].contact == CONTACT_ANSWERS &&
		    !is_on_my_host(s, i))
			return true;
	return false;
}

/* The service forgets who has answered when its address changes. */
static void follow_address(struct public_service *p, const struct member *m)
{
	struct address now = m->address;

	now.base += PUBLIC_PAGE_PORT;
	if (roster_is_same_address(&now, &p->address))
		return;
	public_page_stop(&p->page);
	*p = (struct public_service){ .address = now };
}

/* --- the record ------------------------------------------------------------------------------ */

/* A number that grows whenever a trustee's address may have changed. */
static uint64_t inputs_of(const struct snapshot *s)
{
	uint64_t sum = 1;

	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++)
		sum += s->held.bundle[i].version;
	return sum;
}

enum status public_link_earlier(const struct member *m, const char *folder)
{
	char name[SUCCESSION_NAME_BYTES], path[LIMIT_PATH_BYTES];
	enum status st = ST_OK;

	for (unsigned int n = 1; st == ST_OK && n < votes_number(m); n++)
		if ((st = file_join(path, sizeof(path), folder, succession_name(name, n))) == ST_OK)
			st = member_link(member_path(m, VOTES_EARLIER_ARCHIVE, n).text, path);
	return st;
}

static enum status record_nodes(struct public_service *p, const struct snapshot *s)
{
	const struct member *m = s->member;
	const char *hosts[LIMIT_TRUSTEES];
	char record[LIMIT_PATH_BYTES];
	enum status st;

	if (p->recorded == inputs_of(s))
		return ST_OK;
	if ((st = public_page_path(record, member_path(m, FOLDER).text, "")) != ST_OK)
		return st;
	if (p->recorded == 0 && p->page.server == 0) /* a power cut may have torn its files */
		scratch_remove(record);
	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++) {
		const char *host = i == m->slot ? m->address.host : s->held.bundle[i].address.host;

		hosts[i - 1] = host[0] != '\0' ? host : NULL;
	}
	st = public_page_record(member_path(m, FOLDER).text, s->workspace.manifest, hosts);
	if (st == ST_OK)
		st = public_link_earlier(m, record);
	p->recorded = st == ST_OK ? inputs_of(s) : 0;
	return st;
}

/*
 * The page's archive is the service's own file under a second name, and grows with it.  If it is
 * being downloaded when blocks arrive, the service writes a new file (archive_tail.h).  While the
 * polls are open, the page then keeps the old one for a time, so that visitors cannot make this
 * computer write more than COPY_BYTES_PER_MS.
 */
static enum status record_archive(struct public_service *p, const struct snapshot *s)
{
	const struct member_path own = member_path(s->member, MEMBER_ARCHIVE);
	const uint64_t now_ms = clock_mono_ms();
	const unsigned int number = votes_number(s->member);
	char shown[LIMIT_PATH_BYTES], name[SUCCESSION_NAME_BYTES];
	struct stat a, b;
	const enum status st = public_page_path(shown, member_path(s->member, FOLDER).text,
	                                        number == 1 ? PUBLIC_PAGE_ARCHIVE :
	                                                      succession_name(name, number));

	/* The result's pages bring their own archive. */
	p->is_archive_old = stat(own.text, &a) != 0 || stat(shown, &b) != 0 ||
	                    (a.st_ino != b.st_ino &&
	                     !(number == 1 && s->workspace.due.act == DUE_NOTHING));
	if (st != ST_OK || !p->is_archive_old ||
	    (now_ms < p->relink_ms && s->workspace.params->phase == PHASE_OPEN))
		return st;
	p->is_archive_old = false;
	p->relink_ms = now_ms + s->workspace.chain.size / COPY_BYTES_PER_MS;
	return member_link(own.text, shown);
}

static enum status record(struct public_service *p, const struct snapshot *s)
{
	const enum status st = record_nodes(p, s);

	return st == ST_OK ? record_archive(p, s) : st;
}

/* --- the result ------------------------------------------------------------------------------ */

static void describe_result(struct member_path *mark, char text[static MARK_BYTES],
                            const struct public_result *r, unsigned int version)
{
	(void)bounded_printf(mark->text, sizeof(mark->text), RESULT_MARK, r->folder);
	(void)bounded_printf(text, MARK_BYTES, "%u %s", version, r->url);
}

bool public_awaits_result(struct public_result *out, const struct snapshot *s, unsigned int version)
{
	char wanted[MARK_BYTES], found[MARK_BYTES];
	struct member_path mark;
	struct address address;

	if (votes_number(s->member) != 1 || public_read_state(&address, s->member) != PUBLIC_SERVING ||
	    public_page_path(out->folder, member_path(s->member, FOLDER).text, "") != ST_OK)
		return false;
	public_page_url(out->url, &address);
	describe_result(&mark, wanted, out, version);
	return !member_read(found, strlen(wanted), mark.text) ||
	       memcmp(found, wanted, strlen(wanted)) != 0;
}

enum status public_take_result(const struct public_result *r, const char *archive,
                               unsigned int version)
{
	char text[MARK_BYTES], shown[LIMIT_PATH_BYTES];
	struct member_path mark;
	enum status st = file_join(shown, sizeof(shown), r->folder, PUBLIC_PAGE_ARCHIVE);

	describe_result(&mark, text, r, version);
	if (st == ST_OK)
		st = member_link(archive, shown);
	return st == ST_OK ? derived_write(mark.text, text, strlen(text), FILE_PRIVATE) : st;
}

/* --- the programs ---------------------------------------------------------------------------- */

static enum status start(struct public_service *p, const struct snapshot *s)
{
	const struct member *m = s->member;
	const struct member_path folder = member_path(m, FOLDER);

	/* Each vote's site has all earlier ones, so keeping theirs would take quadratic space. */
	for (unsigned int n = 1; n < votes_number(m); n++) {
		const struct member earlier = votes_member(m, n);

		public_page_remove_site(member_path(&earlier, FOLDER).text);
	}
	return public_page_start(&p->page, s->workspace.manifest,
	                         &(struct public_page_settings){
								 .folder = folder.text,
								 .address = p->address,
								 .may_be_forwarded = m->has_given_address,
								 .omits_result = votes_number(m) == 1,
								 .own_node = slot_is_trustee(m->slot) ? m->slot : 0 });
}

static enum public_state fail(struct public_service *p)
{
	public_page_stop(&p->page);
	p->has_failed = true;
	p->not_before_ms = clock_mono_ms() + RETRY_MS;
	return PUBLIC_BROKEN;
}

static enum public_state serve(struct public_service *p, const struct snapshot *s)
{
	const uint64_t now_ms = clock_mono_ms();

	if (p->page.monitor != 0) {
		if (!public_page_is_running(&p->page) || record(p, s) != ST_OK)
			return fail(p);
		p->has_failed &= now_ms < p->not_before_ms;
	} else if (now_ms >= p->not_before_ms) {
		p->is_heard = p->is_heard || hears_another_member(s);
		p->not_before_ms = now_ms + (p->is_heard ? SURVIVE_MS : LISTEN_MS);
		if (p->is_heard && (record(p, s) != ST_OK || start(p, s) != ST_OK))
			return fail(p);
	}
	return p->has_failed ? PUBLIC_BROKEN : p->page.monitor != 0 ? PUBLIC_SERVING : PUBLIC_ALONE;
}

uint64_t public_tend(struct public_service *p, const struct snapshot *s)
{
	enum public_state state = !has_page(s)                      ? PUBLIC_NONE :
	                          public_is_switched_off(s->member) ? PUBLIC_OFF :
	                                                              PUBLIC_SERVING;

	follow_address(p, s->member);
	if (state != PUBLIC_SERVING) {
		public_page_stop(&p->page);
		report(p, s->member, state);
		return UINT64_MAX;
	}
	state = serve(p, s);
	report(p, s->member, state);
	if (state != PUBLIC_SERVING)
		return p->not_before_ms;
	return p->is_archive_old ? p->relink_ms : UINT64_MAX;
}

void public_stop(struct public_service *p, const struct member *m)
{
	public_page_stop(&p->page);
	public_forget_state(m);
}
