/*
 * kept_words.c: the page of memory that a window shares with its dialogues (kept_words.h).
 */
#include "common/desk/kept_words.h"

#include "common/base/clock.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <stdalign.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

enum { IDLE_S = 10 * 60, REQUEST_S = 2 * 60 };

static struct page {
	struct {
		uint64_t until_ms, until_s; /* by both clocks, since either may miss a pause */
		enum kept_purpose purpose;
		uint8_t request[HASH256_BYTES];
		struct passphrase words;
	} kept;
	bool has_two_roles;
} * page;

/* --- sharing --------------------------------------------------------------------------------- */

/* The window's children do not inherit the page.  A kiosk needs it after it has forked. */
static bool map(int fd, int inheritance)
{
	void *at = mmap(NULL, sizeof(*page), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);

	if (at == MAP_FAILED)
		return false;
	if (mlock(at, sizeof(*page)) == 0 && madvise(at, sizeof(*page), inheritance) == 0 &&
	    madvise(at, sizeof(*page), MADV_DONTDUMP) == 0)
		page = at;
	else
		(void)munmap(at, sizeof(*page));
	return page != NULL;
}

/* Returns the window's descriptor of the page, which is made on first use, or -1. */
static int own_page(void)
{
	static int fd = -1;

	if (fd < 0 && (fd = memfd_create("kalpis", MFD_CLOEXEC)) >= 0 &&
	    (ftruncate(fd, sizeof(*page)) != 0 || !map(fd, MADV_DONTFORK))) {
		(void)close(fd);
		fd = -1;
	}
	return fd;
}

/* One byte that carries one descriptor. */
struct parcel {
	char byte;
	struct iovec data;
	alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
	struct msghdr message;
};

static void prepare(struct parcel *p)
{
	memset(p, 0, sizeof(*p));
	p->data = (struct iovec){ .iov_base = &p->byte, .iov_len = 1 };
	p->message = (struct msghdr){ .msg_iov = &p->data,
		                          .msg_iovlen = 1,
		                          .msg_control = p->control,
		                          .msg_controllen = sizeof(p->control) };
}

void kept_words_lend(int socket)
{
	const int fd = own_page();
	struct cmsghdr *head;
	struct parcel p;

	if (fd < 0)
		return;
	prepare(&p);
	head = CMSG_FIRSTHDR(&p.message);
	head->cmsg_len = CMSG_LEN(sizeof(fd));
	head->cmsg_level = SOL_SOCKET;
	head->cmsg_type = SCM_RIGHTS;
	memcpy(CMSG_DATA(head), &fd, sizeof(fd));
	(void)sendmsg(socket, &p.message, MSG_NOSIGNAL);
}

bool kept_words_borrow(int socket)
{
	const struct cmsghdr *head;
	struct parcel p;
	int fd;

	prepare(&p);
	if (recvmsg(socket, &p.message, MSG_DONTWAIT | MSG_CMSG_CLOEXEC) != 1 ||
	    (head = CMSG_FIRSTHDR(&p.message)) == NULL || head->cmsg_type != SCM_RIGHTS)
		return false;
	memcpy(&fd, CMSG_DATA(head), sizeof(fd));
	(void)map(fd, MADV_DOFORK); /* without it, the program asks for the words */
	(void)close(fd);
	return true;
}

void kept_words_return(void)
{
	if (page != NULL)
		(void)munmap(page, sizeof(*page));
	page = NULL;
}

void kept_words_set_two_roles(bool has_two)
{
	if (own_page() >= 0)
		page->has_two_roles = has_two;
}

bool kept_words_has_two_roles(void)
{
	return page != NULL && page->has_two_roles;
}

/* --- the words ------------------------------------------------------------------------------- */

static void digest_of(uint8_t out[static HASH256_BYTES], const struct proposal *request)
{
	struct hash h;

	hash256_purpose(&h, "join-own-request");
	if (request != NULL)
		hash_field(&h, request->election_id, sizeof(request->election_id));
	if (request != NULL && request->tx_len > 0)
		hash_field(&h, request->tx, request->tx_len);
	hash256_final(&h, out);
}

void kept_words_forget(void)
{
	if (page != NULL)
		mem_wipe(&page->kept, sizeof(page->kept));
}

void kept_words_expire(void)
{
	if (page != NULL && page->kept.purpose != KEPT_NOTHING &&
	    page->kept.purpose != KEPT_FOR_KIOSK && page->kept.purpose != KEPT_FOR_NEXT_VOTE &&
	    (clock_mono_ms() >= page->kept.until_ms || clock_unix_s() >= page->kept.until_s))
		kept_words_forget();
}

static void set_deadline(uint64_t seconds)
{
	page->kept.until_ms = clock_mono_ms() + 1000 * seconds;
	page->kept.until_s = clock_unix_s() + seconds;
}

void kept_words_put(const struct passphrase *words, enum kept_purpose purpose,
                    const struct proposal *request)
{
	if (page == NULL)
		return;
	set_deadline(purpose == KEPT_FOR_REQUEST ? REQUEST_S : IDLE_S);
	digest_of(page->kept.request, request);
	page->kept.words = *words;
	page->kept.purpose = purpose;
}

bool kept_words_are_for(enum kept_purpose purpose, const struct proposal *request)
{
	uint8_t digest[HASH256_BYTES];

	kept_words_expire();
	if (page == NULL || page->kept.purpose != purpose)
		return false;
	digest_of(digest, request);
	return memcmp(digest, page->kept.request, sizeof(digest)) == 0;
}

bool kept_words_get(struct passphrase *out, enum kept_purpose purpose,
                    const struct proposal *request)
{
	if (!kept_words_are_for(purpose, request))
		return false;
	*out = page->kept.words;
	return out->len <= sizeof(out->text);
}

struct proposal kept_words_draft(const struct manifest *m)
{
	struct proposal draft = { .tx_len = 0 };

	memcpy(draft.election_id, m->election_id, sizeof(draft.election_id));
	return draft;
}

void kept_words_end_set_up(const struct manifest *m)
{
	const struct proposal draft = kept_words_draft(m);

	if (kept_words_are_for(KEPT_FOR_SET_UP, NULL) || kept_words_are_for(KEPT_FOR_DRAFT, &draft))
		kept_words_forget();
}

void kept_words_renew(void)
{
	if (kept_words_are_for(KEPT_FOR_SET_UP, NULL))
		set_deadline(IDLE_S);
}
