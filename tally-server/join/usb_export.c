/*
 * usb_export.c: chooses the folders that `save` copies (usb_export.h).
 */
#include "tally-server/join/usb_export.h"

#include "tally-server/join/next.h"
#include "tally-server/join/result_folder.h"
#include "tally-server/join/visit.h"
#include "common/prompt/platform.h"

struct folders {
	struct member_path papers, lists, evidence, fork;
	char result[LIMIT_PATH_BYTES];
	const char *path[PLATFORM_SAVE_PATHS + 1]; /* those of the above that exist */
	size_t count;
	bool has_papers, has_result, has_evidence;
};

static bool add(struct folders *f, const char *path)
{
	if (!file_is_folder(path))
		return false;
	f->path[f->count++] = path;
	return true;
}

static void find_folders(struct folders *f, const struct roles *all)
{
	const struct role *main = roles_main(all);

	*f = (struct folders){ .count = 0 };
	if (platform()->chooser == NULL)
		return;
	f->evidence = member_path(&main->member, MEMBER_EVIDENCE);
	f->fork = member_path(&main->member, MEMBER_FORK);
	(void)add(f, f->evidence.text);
	(void)add(f, f->fork.text);
	f->has_evidence = f->count > 0;
	if (!main->now->has_workspace)
		return;
	f->papers = member_path(&all->role[0].member, MEMBER_DOCUMENTS "/" PRINT_FOLDER);
	f->has_papers = all->role[0].member.slot == SLOT_ORGANISER && add(f, f->papers.text);
	f->has_result = result_folder_is_due(main->now) &&
	                result_folder_is_current(f->result, main->now) && add(f, f->result);
	if (next_is_admitted(main->now)) {
		f->lists = next_machine_receipts(main->now);
		(void)add(f, f->lists.text);
	}
}

bool usb_export_is_possible(const struct roles *all)
{
	struct folders f;

	find_folders(&f, all);
	return f.count > 0;
}

void usb_export_add_advice(struct notices *to, const struct roles *all)
{
	const struct workspace *d = &roles_main(all)->now->workspace;
	struct folders f;

	find_folders(&f, all);
	if (f.has_evidence)
		notices_add(to, TALK_NEXT, "To copy the evidence to a USB drive, type: save");
	else if (f.has_result)
		notices_add(to, TALK_NEXT, "To copy the result to a USB drive, type: save");
	else if (f.has_papers && d->has_chain && d->due.act == DUE_OPEN)
		notices_add(to, TALK_PLAIN,
		            "To copy the poster and the sample ballots to a USB drive, type: save");
}

void usb_export_run(struct notices *to, const struct roles *all)
{
	char saved[TALK_LINE];
	struct folders f;

	find_folders(&f, all);
	visit_leave_signals(true, PERSON_OFFICER);
	if (platform()->chooser->save(saved, roles_main(all)->now->workspace.people.title, f.path) ==
	    ST_OK)
		notices_add(to, TALK_OK, "%s", saved);
	visit_leave_signals(false, PERSON_OFFICER);
}
