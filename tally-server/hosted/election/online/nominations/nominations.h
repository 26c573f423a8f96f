/*
 * nominations.h: a draft's call for nominations, and what members have sent in.
 *
 * All of it is one JSON file, which only API processes write, under the supervisor's lock. A PERSON
 * is an identifier of nomination_link.h, and a POST the key `post` of a question. Its keys:
 *
 *	sender     title, organisation, contact, zone and language, as of the last order
 *	call       closes, words, supporters, message, posts [{post, title}]; or empty
 *	round      how many versions of the call have been mailed
 *	list       the digest of the member list that the organiser had it mailed to
 *	ended      when the organiser closed it early
 *	entries    the nominations; an entry's `id` is its index + 1
 *	requests   {from PERSON, to ADDRESS, post, entry, due}: a proposal if entry is 0, and otherwise
 *	           a request for support. The address is as typed, and may be anybody's.
 *	declined   a set of the requests that their recipients have turned down
 *	resent     by PERSON, the notices that repeat a link
 *	notices    for the organiser
 *
 * An entry has person, address, member (the name on the list), post, title, name, statement,
 * picture, version, state, reason, supporters, is_public and notices. `ballot` is its option as the
 * draft last had it. `typed` is when a candidate whom the organiser typed in was sent a link.
 */
#ifndef KALPIS_HOST_ONLINE_NOMINATIONS_NOMINATIONS_H
#define KALPIS_HOST_ONLINE_NOMINATIONS_NOMINATIONS_H

#include "tally-server/hosted/election/accounts/nomination_link.h"
#include "tally-server/hosted/election/api_json.h"
#include "tally-server/hosted/election/state/queue.h"
#include "tally-server/hosted/election/state/members.h"

enum { NOMINATIONS_MAX = 500, NOMINATIONS_REQUESTS_MAX = 5000 };

/* The beginnings of the keys of mails to members and candidates, and to the organiser. */
#define NOMINATIONS_TO_MEMBER    QUEUE_NOMINATION_KEY
#define NOMINATIONS_TO_ORGANISER "nominations-"

struct nominations {
	const struct election_dir *dir;
	json_t *record, *call, *entries, *requests;   /* the last three are parts of the first */
	struct nomination_secret secret;
	/* After nominations_read_members. Without a finished list, there are no members. */
	struct members members;
	json_t *people;                               /* by PERSON, the index of each with an address */
	char list[2 * 16 + 1];                        /* a digest of those */
};

bool nominations_exist(const struct election_dir *dir);
/* Reads the record, or begins an empty one with a new secret. Call nominations_close afterwards,
 * also after a failure. */
MUST_USE enum status nominations_open(struct nominations *out, const struct election_dir *dir,
                                      struct fault *fault);
MUST_USE enum status nominations_read_members(struct nominations *n, struct fault *fault);
MUST_USE enum status nominations_save(const struct nominations *n, struct fault *fault);
void nominations_close(struct nominations *n);

/* The deadline in Unix time; 0 if there is no call. */
uint64_t nominations_deadline(const struct nominations *n);
bool nominations_are_open(const struct nominations *n);
/* A statement link that was sent while no call was open works until the election starts. */
bool nominations_may_edit(const struct nominations *n, const json_t *entry);
uint64_t nominations_word_limit(const struct nominations *n);
/* How many members cannot be emailed the call. */
size_t nominations_without_address(const struct nominations *n);

/* These return NULL if there is none. */
const struct member *nominations_member(const struct nominations *n, const char *person);
const json_t *nominations_post(const struct nominations *n, uint64_t post);
json_t *nominations_entry(const struct nominations *n, uint64_t id);
json_t *nominations_entry_of(const struct nominations *n, const char *person, uint64_t post);
/* Appends an entry, which the record owns. ST_QUOTA: there are NOMINATIONS_MAX already. */
MUST_USE enum status nominations_add(struct nominations *n, json_t **entry, struct fault *fault);

/* state: "waiting" for a decision, "accepted", "refused" or "withdrawn". */
bool nominations_is(const json_t *entry, const char *state);
bool nominations_stands(const json_t *entry);
bool nominations_is_listed(const struct nominations *n, const char *address);
/* A candidate keeps their link and their mail if the list corrects their name, but not their
 * address: the old one may be a stranger's. */
bool nominations_keeps_link(const struct nominations *n, const json_t *entry);
/* The supporters and proposers who are on the list, as names by PERSON. The caller releases it. */
json_t *nominations_supporters(const struct nominations *n, const json_t *entry);
/* Does this request still wait for an answer from this member? */
bool nominations_is_asked(const struct nominations *n, const json_t *request, const char *person);
void nominations_decline(struct nominations *n, const json_t *request, const char *person);

/* Schedules a mail about `owner`, an object with notices, unless one of this kind is still to come.
 * Its text is written when it is due, so one mail covers a series of changes. */
void nominations_notify(const struct nominations *n, json_t *owner, const char *kind,
                        uint64_t delay_s);
/* How many mails of this kind have been scheduled. */
uint64_t nominations_notified(const json_t *owner, const char *kind);
/* The key of the last of them in the mail queue. Returns out. */
const char *nominations_notice_key(char out[static FORMAT_BYTES], const json_t *owner,
                                   const char *kind);

#endif
