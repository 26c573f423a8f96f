/*
 * platform.c: describes the desktop and the bootable drive, and runs the latter's chooser of drives
 * and files (platform.h).
 */
#include "common/prompt/platform.h"

#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

static const char *chooser_program(void)
{
	return getenv(PLATFORM_VARIABLE);
}

/* The chooser talks to the user on the terminal, and writes its answer to descriptor 3. */
static enum status choose(char *out, size_t cap, const char *const *argv)
{
	const int answer = memfd_create("answer", MFD_CLOEXEC);
	ssize_t len = 0;

	talk_note_wait(true);
	(void)fflush(stdout);
	if (answer >= 0 &&
	    subprocess_run(&(struct subprocess){ .argv = argv, .extra = SUBPROCESS_FD(answer) }) == 0)
		len = pread(answer, out, cap, 0);
	talk_note_wait(false);
	(void)close(answer);
	if (len <= 0 || (size_t)len == cap) {
		out[0] = '\0';
		return ST_AGAIN;
	}
	out[len] = '\0';
	return ST_OK;
}

static enum status choose_spreadsheet(char path[static TALK_LINE])
{
	return choose(path, TALK_LINE, ARGV(chooser_program(), "spreadsheet"));
}

static enum status choose_drive(char path[static LIMIT_PATH_BYTES])
{
	return choose(path, LIMIT_PATH_BYTES, ARGV(chooser_program(), "drive"));
}

static enum status save(char sentence[static TALK_LINE], const char *title,
                        const char *const *paths)
{
	const char *argv[3 + PLATFORM_SAVE_PATHS + 1] = { chooser_program(), "save", title };

	for (size_t i = 0; i < PLATFORM_SAVE_PATHS && paths[i] != NULL; i++)
		argv[3 + i] = paths[i];
	return choose(sentence, TALK_LINE, argv);
}

static const struct platform DESKTOP = {
	.disk_is_full = WORDS("This computer's disk is full, which can stop its part in the election. "
	                      "Delete other files, and empty the wastebasket."),
	.has_shell = true,
	.has_desktop = true,
	.may_have_firewall = true,
	.may_sleep = true,
};

static const struct file_chooser USB_DRIVES = { choose_spreadsheet, choose_drive, save };

static const struct platform BOOTABLE_DRIVE = {
	.chooser = &USB_DRIVES,
	.disk_is_full = WORDS("The Kalpis drive is full, which can stop this computer's part in the "
	                      "election. Continue with a new drive and your spare key."),
	.locks_kiosk = true,
};

const struct platform *platform(void)
{
	const char *program = chooser_program();

	return program != NULL && program[0] == '/' ? &BOOTABLE_DRIVE : &DESKTOP;
}

enum status platform_ask_spreadsheet(char path[static TALK_LINE], const char *question,
                                     const char *path_question)
{
	const struct file_chooser *chooser = platform()->chooser;

	if (chooser == NULL)
		return talk_ask(path, "%s", talk_word(path_question));
	talk_say(TALK_PLAIN, "%s", talk_word(question));
	(void)!chooser->spreadsheet(path); /* the path is then empty */
	return ST_OK;
}

void platform_add_path(struct notices *to, enum talk_sign sign, const char *sentence,
                       const char *path)
{
	if (platform()->chooser != NULL)
		return;
	if (sentence != NULL)
		notices_add(to, sign, "%s", talk_word(sentence));
	notices_add(to, TALK_VERBATIM, "%s", path);
}

void platform_say_path(enum talk_sign sign, const char *sentence, const char *path)
{
	struct notices lines = { .count = 0 };

	platform_add_path(&lines, sign, sentence, path);
	notices_flush(&lines);
}
