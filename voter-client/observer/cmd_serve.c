/*
 * cmd_serve.c: `voter-observer serve`, which shows the result page to a browser on this computer.
 *
 * The separate program voter-page serves the files. Given an archive, this command first publishes
 * it into a temporary folder.
 */
#include "voter-client/observer/observer.h"

#include "common/base/file.h"
#include "common/base/scratch.h"
#include "common/base/subprocess.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { PORT_BYTES = 16 };

static _Atomic pid_t running_page;
static _Atomic bool is_stopping;

/* This is a handler because sigwait could miss signals: after publishing, a thread of Pango that
 * does not block them may still be running. */
static void stop_page(int signal_number)
{
	const int saved_errno = errno;
	pid_t page;

	(void)signal_number;
	is_stopping = true;
	page = running_page;
	if (page > 0)
		(void)kill(page, SIGTERM);
	errno = saved_errno;
}

/* Wait for voter-page to exit, and return its exit code. */
static int wait_for(pid_t page)
{
	int code;

	running_page = page;
	if (is_stopping)
		(void)kill(page, SIGTERM);
	code = subprocess_wait(page);
	running_page = 0;
	return code == SUBPROCESS_NO_EXIT ? CLI_SOFTWARE : code;
}

static int show(const char *folder)
{
	char port[PORT_BYTES];
	const struct subprocess server = { .argv = ARGV("voter-page", "show", port, "--", folder),
	                                   .is_sibling = true };
	const struct sigaction stop = { .sa_handler = stop_page, .sa_flags = SA_RESTART };
	struct fault fault = { 0 };
	pid_t page;

	(void)snprintf(port, sizeof(port), "--port=%u", (unsigned int)opt.port);
	(void)sigaction(SIGINT, &stop, NULL);
	(void)sigaction(SIGTERM, &stop, NULL);
	(void)sigaction(SIGHUP, &stop, NULL);
	if (subprocess_start(&page, &server) == ST_OK)
		return wait_for(page);
	(void)fault_set(&fault, ST_NOT_FOUND, "voter-page cannot be started");
	fault_next(&fault, "Install it in the same folder as this program. Or save the page with "
	           "voter-observer publish, and open its index.html.");
	return cli_fault(&fault);
}

/* --- serving an archive or a folder ---------------------------------------------------------- */

/* Publish the archive into a temporary folder and serve that folder. The page is served even if
 * verification failed, because the page reports the failure. */
static int show_archive(void)
{
	char folder[LIMIT_PATH_BYTES], page[LIMIT_PATH_BYTES];
	const char *temp = getenv("TMPDIR");
	struct fault fault = { 0 };
	int code, shown;

	(void)snprintf(folder, sizeof(folder), "%s/kalpis-page-XXXXXX", temp == NULL ? "/tmp" : temp);
	if (mkdtemp(folder) == NULL) {
		(void)fault_set(&fault, file_status(errno), "no folder can be made for the page");
		fault_next(&fault, "Use voter-observer publish to save the page on a disk with enough "
		           "space.");
		return cli_fault(&fault);
	}
	opt.out = folder;
	code = run_publish();
	if (file_join(page, sizeof(page), folder, "index.html") == ST_OK && file_is_there(page)) {
		shown = show(folder);
		code = shown == CLI_YES ? code : shown;
	}
	scratch_remove(folder);
	return code;
}

/* Serve a folder that `publish` wrote. A folder without an index.html is refused. */
static int show_folder(void)
{
	char page[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };

	if (file_join(page, sizeof(page), opt.archive, "index.html") == ST_OK && file_is_there(page))
		return show(opt.archive);
	(void)fault_set(&fault, ST_NOT_FOUND, "there is no page in the folder %s", opt.archive);
	fault_why(&fault, "It has no file index.html, which voter-observer publish writes.");
	fault_next(&fault, "Give the folder that it wrote, or give the archive itself to have its page "
	           "made now.");
	return cli_fault(&fault);
}

int run_serve(void)
{
	observer_speak();
	return file_is_folder(opt.archive) ? show_folder() : show_archive();
}
