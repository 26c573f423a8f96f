/*
 * generations.h: decides which parts of a server's backup to keep, and which to restore
 * (docs/spec/server-backup.md). A part is one encrypted snapshot of a "subject": an election, or
 * the server itself. Only the parts' names are used, and no file or clock is read.
 */
#ifndef KALPIS_HOST_BACKUP_GENERATIONS_H
#define KALPIS_HOST_BACKUP_GENERATIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Each stage erases something that the one before it had. Parts' names store these numbers. */
enum generations_stage {
	GENERATIONS_DRAFT = 0,
	GENERATIONS_STARTED = 1,      /* the uploaded file is erased */
	GENERATIONS_NO_KEY = 2,       /* the decryption key is erased */
	GENERATIONS_NO_MEMBERS = 3    /* the members' data is erased */
};

/* Parts' names store these characters after the stage. */
enum generations_mark {
	GENERATIONS_PLAIN = 0,
	GENERATIONS_SET_ASIDE = 'a',   /* the state that a restore replaced; it is in no generation */
	GENERATIONS_DAMAGED = 'd'      /* the folder was damaged when it was packed */
};

struct generations_part {
	uint64_t election;   /* 0: the server's own part */
	uint64_t unix_s;     /* when it was packed */
	bool is_labelled;    /* false for a part of 0.4.0, whose contents are unknown */
	enum generations_stage stage;
	enum generations_mark mark;
	uint32_t secrets;    /* a digest of its unmailed codes and uploaded list; 0: it has none */
};

struct generations_part generations_parse(const char *name);
/* Does a part hold anything that was erased before its subject's current part was packed? */
bool generations_has_erased_data(const char *name, const char *current);

/* Sets keep[i] for each part of one subject. The names are sorted, and `current` is the part that
 * describes it now. With is_daily_only, no more than one part a day is kept. */
void generations_plan(bool *keep, char *const *names, size_t count, const char *current,
                      uint64_t now_s, bool is_daily_only);
/* Returns how many names, from the first on, have the same subject. count must not be 0. */
size_t generations_span(char *const *names, size_t count);
/* Returns the index of the newest of one subject's parts that was packed in or before the minute
 * `time`, given like 2027-03-01T18:00Z. Returns count if there is none. */
size_t generations_find(char *const *names, size_t count, const char *time);

#endif
