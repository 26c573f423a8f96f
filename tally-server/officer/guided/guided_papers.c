/*
 * guided_papers.c: writes the documents to print, and under `kalpis join` their copies in the
 * visible folder (guided.h).
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/desk/print_folder.h"
#include "common/prompt/platform.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/papers/papers.h"

#include <stdlib.h>
#include <string.h>

/* Without a copy, the screens name the hidden file instead. */
static bool copy_to_visible(char path[static LIMIT_PATH_BYTES], const struct workspace *d,
                            const char *name, const void *bytes, size_t len)
{
	if (!d->transport.is_network || platform()->chooser != NULL)
		return false;
	if (print_folder_put(path, d, name, bytes, len) == ST_OK)
		return true;
	talk_say(TALK_WAIT, "%s cannot be saved in your home folder. Check that the disk is not full.",
	         name);
	return false;
}

enum status guided_write_public(const struct workspace *d, const char *name, const void *bytes,
                                size_t len, struct fault *fault)
{
	const unsigned int vote = d->manifest == NULL ? 0 : d->manifest->previous.number;
	char path[LIMIT_PATH_BYTES], numbered[LIMIT_PATH_BYTES];
	const enum status st = file_set_print(&d->files, name, bytes, len, fault);

	/* An evening's votes share the visible folder.  A failure has been reported. */
	(void)snprintf(numbered, sizeof(numbered), "vote-%u-%s", vote, name);
	if (st == ST_OK)
		(void)copy_to_visible(path, d, vote == 0 ? name : numbered, bytes, len);
	return st;
}

enum status guided_write_private(char path[static LIMIT_PATH_BYTES], const struct workspace *d,
                                 const char *name, const char *visible_name, const void *bytes,
                                 size_t len, struct fault *fault)
{
	char copy[LIMIT_PATH_BYTES];
	enum status st = file_join(path, LIMIT_PATH_BYTES, d->home, name);

	if (st != ST_OK || (st = file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE)) != ST_OK)
		return fault_set(fault, st, "%s cannot be written", name);
	if (copy_to_visible(copy, d, visible_name, bytes, len))
		memcpy(path, copy, sizeof(copy));
	return ST_OK;
}

bool guided_find_paper(char path[static LIMIT_PATH_BYTES], const struct workspace *d,
                       const char *name)
{
	return file_join(path, LIMIT_PATH_BYTES, d->home, name) == ST_OK && file_is_there(path);
}

bool guided_has_desk(const struct workspace *d)
{
	return d->transport.is_network && d->manifest->hall.is_set;
}

enum status guided_write_register(const struct workspace *d, const struct members *all,
                                  struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	if (!guided_has_desk(d) || all->list.count == 0)
		return ST_OK;
	if ((st = print_register(&bytes, &len, d->manifest, &all->list, &all->lines, pdf_local_size(),
	                         fault)) == ST_OK)
		st = guided_write_private(path, d, GUIDED_REGISTER, GUIDED_REGISTER, bytes, len, fault);
	free(bytes);
	return st;
}

/* Reads the list of the cards that are on the roll, or else the first. */
static enum status read_issued(struct voters *out, const struct workspace *d, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	unsigned int nth = guided_folders(d);
	enum status st;

	*out = (struct voters){ .count = 0 };
	while (nth > 1 && d->params->phase < PHASE_OPEN && !guided_is_issued(d, nth))
		nth--;
	st = guided_file(path, d, nth, FOLDER_ISSUED);
	return st == ST_OK ? voters_read_issued(out, d->manifest, path, fault) : st;
}

bool guided_has_bag(const struct workspace *d)
{
	struct fault none = { 0 };
	struct voters issued = { .count = 0 };
	const bool has_bag = bag_is_possible(d->manifest) && read_issued(&issued, d, &none) == ST_OK &&
	                     issued.count > 0 && bag_serial(issued.list[0].note) != NULL;

	voters_free(&issued);
	return has_bag;
}

enum status guided_write_checklist(const struct workspace *d, struct fault *fault)
{
	struct print_evening e = { .m = d->manifest, .people = &d->people };
	char path[LIMIT_PATH_BYTES];
	struct reserves reserves = { .list = NULL };
	struct voters issued;
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	if (!guided_has_desk(d) || d->params->phase >= PHASE_OPEN)
		return ST_OK;
	if ((st = read_issued(&issued, d, fault)) == ST_OK &&
	    (st = guided_read_reserves(&reserves, d, fault)) == ST_OK) {
		for (size_t i = 0; i < issued.count; i++)
			e.members[issued.list[i].style]++;
		e.reserves = reserves.count;
		e.has_bag = guided_has_bag(d);
		st = print_checklist(&bytes, &len, &e, pdf_local_size(), fault);
	}
	if (st == ST_OK)
		st = guided_write_private(path, d, GUIDED_CHECKLIST, GUIDED_CHECKLIST, bytes, len, fault);
	voters_free(&issued);
	free(reserves.list);
	free(bytes);
	return st;
}
