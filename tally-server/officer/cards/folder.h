/*
 * folder.h: creates the registrar's output folder of cards and transactions atomically.
 *
 * Everything is written into OUT.part, synced once, and renamed to OUT. Cards from an interrupted
 * run are on no roll and must not be printed, so the next run removes them.
 */
#ifndef KALPIS_OFFICER_FOLDER_H
#define KALPIS_OFFICER_FOLDER_H

#include "common/base/fault.h"
#include "common/base/limits.h"

struct folder {
	char part[LIMIT_PATH_BYTES];     /* OUT.part */
	char cards[LIMIT_PATH_BYTES];    /* OUT.part/cards */
	const char *out;                 /* borrowed */
	int lock;
};

/* The registrar's private lists: who has which card, and the keys of reserve cards (cards.h). */
#define FOLDER_ISSUED "issued.txt"
#define FOLDER_RESERVE "reserve.txt"
/* In the guided workflows, also "NUMBER<TAB>NAME" for each voter with a named card. */
#define FOLDER_NAMES "names.txt"
/* The file in the cards folder, if all cards are written to a single file. */
#define FOLDER_ALL "all.card"
/* Limit on files in the cards folder: one per voter, plus the reserve cards. */
enum { FOLDER_CARDS_MAX = LIMIT_VOTERS + 10000 };

/* ST_EXISTS if OUT exists. Call folder_end even after a failure. */
MUST_USE enum status folder_begin(struct folder *f, const char *out, struct fault *fault);
/* Write a file into the folder, readable by everybody or only by its owner. */
MUST_USE enum status folder_write(const struct folder *f, const char *name, const void *bytes,
                                  size_t len, struct fault *fault);
MUST_USE enum status folder_write_private(const struct folder *f, const char *name,
                                          const void *bytes, size_t len, struct fault *fault);
/* Sync the folder and rename it to OUT. */
MUST_USE enum status folder_name(const struct folder *f, struct fault *fault);
void folder_end(struct folder *f);

#endif
