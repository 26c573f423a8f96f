/*
 * programs.c: checks that the Kalpis programs are installed.
 */
#include "tally-server/hosted/election/conductor/programs.h"

#include "common/base/sibling.h"

#include <unistd.h>

enum status programs_check(struct fault *fault)
{
	static const char *const programs[] = {
		"tally-server", "tally-signer", "tally-trustee", "voter-client", "voter-observer"
	};
	char path[LIMIT_PATH_BYTES];

	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++) {
		if (sibling_path(path, programs[i]) == ST_OK && access(path, X_OK) == 0)
			continue;
		(void)fault_set(fault, ST_NOT_FOUND, "the program %s is missing on this computer",
		                programs[i]);
		fault_next(fault, "For an election on one laptop, install these packages of Kalpis, too: "
		           "kalpis-node, kalpis-kiosk and kalpis-observer.");
		return ST_NOT_FOUND;
	}
	return ST_OK;
}
