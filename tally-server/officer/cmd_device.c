/*
 * cmd_device.c: the officer admits a kiosk or a gateway.
 */
#include "tally-server/officer/officer.h"

#include <stdio.h>

int run_device(void)
{
	const struct election_params *params;
	struct fault fault = { 0 };
	struct audit a;
	enum status st = open_election(&a, &params, &fault);

	if (st == ST_OK)
		st = device_admit(a.election, (uint16_t)opt.kiosk, opt.kiosk_keys, opt.label, GIVEN_KEY,
		                  opt.out, &fault);
	close_election(&a, params);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("transaction=%s\n", opt.out);
	cli_say("Next: submit it on a node: tally-server submit --config node.ini %s",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	return cli_done(CLI_YES);
}
