/*
 * snapshot.h: everything that this computer knows of the election at one moment: the members'
 * bundles, and the verified state that follows from their files and the archive.
 */
#ifndef KALPIS_JOIN_SNAPSHOT_H
#define KALPIS_JOIN_SNAPSHOT_H

#include "tally-server/join/arrivals.h"
#include "tally-server/join/plan.h"

struct snapshot {
	const struct member *member;
	struct member_files held;
	struct exchange_report report;
	struct arrivals arrivals;   /* only for the service */
	bool has_workspace;         /* false until the list of people has arrived */
	struct workspace workspace; /* `me` is the slot's main role */
	uint8_t ballot[32];         /* checksum of the workspace's manifest file, or zeros */
	bool lacks_my_key;          /* the manifest names another key for this person */
};

/* Loads and verifies the bundles.  Returns NULL if memory runs out. */
struct snapshot *snapshot_load(const struct member *m);
/* Opens s->workspace, in a scratch folder of this name that only the caller may be using.  For the
 * service, it also judges and removes the archives that have arrived, and includes the pending mix
 * steps of other trustees. */
MUST_USE enum status snapshot_open(struct snapshot *s, const char *scratch, bool is_service,
                                   struct fault *fault);
/* Does this trustee use a replacement computer? */
bool snapshot_has_lost_node(const struct snapshot *s, unsigned int trustee);
/* Makes the workspace's list of people and manifest final, with the keys that a trustee
 * compared. */
MUST_USE enum status snapshot_pin(struct snapshot *s);
void snapshot_free(struct snapshot *s);
/* Finds the first workflow file of this kind in a list of them. */
bool snapshot_find_file(struct bundle_file *out, const uint8_t *list, size_t len,
                        enum workflow_file_kind kind);

/* Sends the late report, if any, of the gateway with this configuration file and number. */
MUST_USE enum status snapshot_send_report(const struct snapshot *s, const char *config,
                                          unsigned int number, struct fault *fault);
/* Makes the organiser discard the registrar's key and the manifest, unless the chain has begun. */
MUST_USE enum status snapshot_drop_registrar(const struct member *m, struct fault *fault);

#endif
