/*
 * imap.h: the few commands of IMAP (RFC 3501) that reading bounces needs. The calls block.
 */
#ifndef KALPIS_SUPERVISOR_BOUNCES_IMAP_H
#define KALPIS_SUPERVISOR_BOUNCES_IMAP_H

#include "tally-server/hosted/election/mail/oauth.h"

#include <stddef.h>
#include <stdint.h>

/* The texts are borrowed. */
struct imap_account {
	const char *server;   /* NAME or NAME:PORT; the default is 993 */
	const char *user, *password;
	const char *folder;   /* without quotation marks and backslashes */
	struct oauth_client oauth;   /* if it is used, the user logs in with a token */
};

struct imap;

/*
 * Logs in and selects the folder, whose UIDVALIDITY is stored in *validity. Port 993 uses TLS from
 * the start, and any other requires STARTTLS, unless the server is 127.0.0.1. Call imap_close
 * afterwards, also after a failure. No fault quotes a message.
 */
MUST_USE enum status imap_open(struct imap **out, uint32_t *validity,
                               const struct imap_account *account, struct fault *fault);
void imap_close(struct imap *m);

/* A NUL follows the bytes. */
typedef enum status imap_visitor(void *context, uint32_t uid, const char *bytes, size_t len,
                                 struct fault *fault);
/* Visits a section ("": all) of each message in a set of UIDs, up to BOUNCE_MESSAGE_BYTES of it.
 * No message is marked as read. */
MUST_USE enum status imap_fetch(struct imap *m, const char *uids, const char *section,
                                imap_visitor *visit, void *context, struct fault *fault);
/* Finds the lowest UID above `after`, or else 0. It reads no message. */
MUST_USE enum status imap_next_uid(struct imap *m, uint32_t *out, uint32_t after,
                                   struct fault *fault);
/* Expunges this message, and no other. */
MUST_USE enum status imap_delete(struct imap *m, uint32_t uid, struct fault *fault);

#endif
