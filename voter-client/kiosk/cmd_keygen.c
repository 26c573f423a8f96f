/*
 * cmd_keygen.c: the command `keygen`, which creates the kiosk's keys and a public-key file for the
 * officer.
 */
#include "voter-client/kiosk/kiosk.h"

#include "voter-client/kiosk/device_key.h"

int run_keygen(void)
{
	char public_path[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };

	if (device_key_make(public_path, kiosk_opt.out, "kiosk", kiosk_opt.passphrase_file,
	                    &fault) != ST_OK)
		return cli_fault(&fault);
	cli_say("Next: give %s to the election officer, who registers this kiosk under a number "
	        "(tally-officer device).", public_path);
	return cli_done(CLI_YES);
}
