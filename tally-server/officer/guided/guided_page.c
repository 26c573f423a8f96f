/*
 * guided_page.c: puts the final archive on the USB drive under the name that the manuals use,
 * election.kalpis, together with the result page.
 *
 * voter-observer makes the page.  That program is a separate package, so the archive is copied even
 * if it is missing.  Failing to make the page or the copy does not stop the workflow, because the
 * drive already holds the complete archive under a numbered file name.
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/cli.h"
#include "common/base/file.h"
#include "common/base/subprocess.h"
#include "common/prompt/platform.h"
#include "common/text/hex.h"

#include <stdio.h>
#include <stdlib.h>

static bool publish(const struct workspace *d, const char *folder)
{
	char fingerprint[65];
	int code;

	hex_encode(fingerprint, d->manifest->election_id, 32);
	code = subprocess_run(&(struct subprocess){
		.argv = ARGV("voter-observer", "publish", "--replace", "--fingerprint", fingerprint, "--",
		             d->chain.path, folder),
		.is_sibling = true,
		.input = SUBPROCESS_NULL, .output = SUBPROCESS_NULL, .error = SUBPROCESS_NULL,
	});
	return code == CLI_YES || code == CLI_UNSURE;
}

static enum status copy_archive(const struct workspace *d, const char *folder)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *bytes = NULL;
	size_t len;
	enum status st = file_make_folder(folder, FILE_PUBLIC);

	if ((st == ST_OK || st == ST_EXISTS) &&
	    (st = file_join(path, sizeof(path), folder, "election.kalpis")) == ST_OK &&
	    (st = file_read(d->chain.path, &bytes, &len, d->files.part_max - 1)) == ST_OK)
		st = file_write(path, bytes, len, FILE_REPLACE, FILE_PUBLIC);
	free(bytes);
	return st;
}

void guided_page(const struct workspace *d)
{
	char folder[LIMIT_PATH_BYTES];
	enum status st = file_join(folder, sizeof(folder), d->files.folder, RESULT_FOLDER_NAME);

	(void)fflush(stdout);
	/* The service of `kalpis join` publishes a result, and links its files into this folder. */
	if (st == ST_OK && d->transport.is_network && d->due.act == DUE_NOTHING &&
	    copy_archive(d, folder) == ST_OK)
		return;
	if (st == ST_OK && publish(d, folder)) {
		if (platform()->chooser == NULL)
			talk_say(TALK_OK,
			         "The folder \"%s\" has the result page, index.html, and the archive of "
			         "the whole election, election.kalpis.",
			         RESULT_FOLDER_NAME);
	} else if (st == ST_OK && (st = copy_archive(d, folder)) == ST_OK) {
		talk_say(TALK_WAIT,
		         "The folder \"%s\" has the archive of the whole election, "
		         "election.kalpis, but the result page could not be made. Check that the package "
		         "kalpis-observer is installed, and run the same command again.",
		         RESULT_FOLDER_NAME);
	} else {
		talk_say(TALK_WAIT,
		         "The archive could not be copied to the folder \"%s\": %s. It is on "
		         "this laptop:",
		         RESULT_FOLDER_NAME, fault_reason(st));
		talk_say(TALK_VERBATIM, "%s", d->chain.path);
	}
}
