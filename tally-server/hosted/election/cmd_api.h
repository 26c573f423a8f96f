/*
 * cmd_api.h: the command `kalpis-host api`.  api_request.h describes its input and output.
 */
#ifndef KALPIS_HOST_CMD_API_H
#define KALPIS_HOST_CMD_API_H

/* Answers the one request on standard input, and returns the exit code. */
int run_api(void);

#endif
