/*
 * cmd_here.c: `tally-officer here`, an older name for `kalpis-host meeting`.
 */
#include "tally-server/officer/officer.h"

#include "common/base/sibling.h"

#include <stdio.h>
#include <unistd.h>

int run_here(void)
{
	char path[LIMIT_PATH_BYTES], home[LIMIT_PATH_BYTES + 8];
	char meeting[] = "meeting", rehearse[] = "--rehearse", plain[] = "--plain";
	char *args[6] = { path, meeting };
	size_t count = 2;
	struct fault fault;

	if (opt.flow.home != NULL) {
		(void)snprintf(home, sizeof(home), "--home=%s", opt.flow.home);
		args[count++] = home;
	}
	if (opt.rehearse)
		args[count++] = rehearse;
	if (opt.plain)
		args[count] = plain;
	if (sibling_path(path, "kalpis-host") == ST_OK)
		(void)execv(path, args);
	(void)fault_set(&fault, ST_NOT_FOUND, "%s cannot be started", "kalpis-host");
	fault_next(&fault, "Install it beside this program.");
	return cli_fault(&fault);
}
