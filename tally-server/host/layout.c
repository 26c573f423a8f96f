/*
 * layout.c: derives an election's folders from its home folder.
 */
#include "tally-server/host/layout.h"

static void derive(struct election_dir *out, const struct dir *home, const char *work)
{
	out->work = dir_child(home, work);
	out->public = dir_child(home, "public");
	out->inbox = dir_child(home, "inbox");
	out->gateway = dir_child(home, "gateway");
	out->status = dir_child(home, "status");
	out->result = dir_child(home, "result");
	out->home = dir_child(home, ".");
}

void layout_online(struct election_dir *out, const struct dir *home)
{
	derive(out, home, "private");
}

void layout_meeting(struct election_dir *out, const struct dir *home, const char *round)
{
	derive(out, home, round);
}
