/*
 * plan.h: the files through which the service and the exchange process talk to each other,
 * and how they notice changes.
 */
#ifndef KALPIS_JOIN_PLAN_H
#define KALPIS_JOIN_PLAN_H

#include "common/transport/network/paired.h"
#include "tally-server/join/messages.h"

struct open_invitation {
	uint8_t digest[32]; /* invitation_digest */
	uint64_t expires_s; /* 0: this slot has no invitation */
};

/* What the exchange process must do.  It is stored as it is in memory, since one program writes
 * and reads it, and writes it again at each start. */
struct exchange_plan {
	struct member member;
	struct roster roster;
	struct open_invitation invitation[SLOTS];
	struct object_version archive; /* of MEMBER_ARCHIVE */
	struct archive_place place;    /* the same */
	uint8_t refusals[SLOT_HOSTS];  /* counts what the service has refused from each host */
	bool may_be_large[SLOTS];      /* this slot's bundle */
	bool wants_archives;
	unsigned int faulty; /* how many trustees may be dishonest: f */
	bool is_voting;      /* see member_is_voting */
	struct {
		bool is_expected;       /* this computer has a node, and there is a chain */
		struct address address; /* on loopback */
		uint8_t key[32];        /* CURVE */
		unsigned int quorum;
	} node;
	bool tests_ports; /* no node runs yet, so test its ports in its place */
};

/* What it has found.  Every bit pattern is valid, because the reader does not trust it. */
struct exchange_report {
	uint64_t tag[SLOT_HOSTS];
	uint8_t result[SLOT_HOSTS]; /* enum reach_result */
	uint8_t is_unconfined;      /* the kernel lacks Landlock */
	char reached[SLOT_HOSTS][ADDRESS_TEXT_MAX + 1]; /* see report_reached */
};

/* Gives the address at which this host answers now.  Returns false if it does not. */
bool report_reached(struct address *out, const struct exchange_report *r, unsigned int slot);

/* What it has last heard from each member.  Every bit pattern is valid here too. */
struct exchange_contacts {
	struct member_contact {
		uint64_t silent_since_min; /* 0: unknown */
		int64_t clock_ahead_s;
		uint8_t contact; /* enum contact */
		uint8_t has_health;
		struct health_flags health;
		uint8_t is_drive_slow; /* last, since a service of 0.9.0 may still be writing the file */
	} slot[SLOTS];
};

/* Adds a folder to an inotify descriptor, which is made if *fd is negative.  It reports files that
 * are renamed into the folder, as file_write does. */
MUST_USE enum status folder_watch(int *fd, const char *folder);
/* Discards the events that are waiting, and returns whether there were any. */
bool folder_drain(int fd);

#endif
