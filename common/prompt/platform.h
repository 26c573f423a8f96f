/*
 * platform.h: what the dialogues can expect of this computer, and how its user chooses and saves
 * files.  It is either an ordinary desktop, or the bootable drive (docs/run/drive.md), which has no
 * file manager or shell.
 *
 * The drive's menu sets KALPIS_IMAGE to a program that lets the user choose from the USB drives
 * (tally-server/image/menu/drives.py).  Only platform.c reads that variable.
 */
#ifndef KALPIS_PROMPT_PLATFORM_H
#define KALPIS_PROMPT_PLATFORM_H

#include "common/base/subprocess.h"
#include "common/prompt/notices.h"

#define PLATFORM_VARIABLE "KALPIS_IMAGE"

enum { PLATFORM_SAVE_PATHS = 4 };

/* Files on USB drives, for a user who cannot type a path or open a folder.  Each function returns
 * ST_AGAIN if the user goes back. */
struct file_chooser {
	enum status (*spreadsheet)(char path[static TALK_LINE]);
	enum status (*drive)(char path[static LIMIT_PATH_BYTES]);
	/* Copies files and folders into a new folder on a drive, which is named after `title`, and
	 * writes a sentence that says so.  At most PLATFORM_SAVE_PATHS paths precede a NULL. */
	enum status (*save)(char sentence[static TALK_LINE], const char *title,
	                    const char *const *paths);
};

struct platform {
	const struct file_chooser *chooser; /* NULL where the user reaches files by their paths */
	const char *disk_is_full;           /* untranslated: what happened, and what to do */
	bool has_shell;                     /* the user can type commands */
	bool has_desktop;                   /* with its fonts, and settings for printers */
	bool may_have_firewall;
	bool may_sleep;
	bool locks_kiosk; /* common/desk/image.h */
};

const struct platform *platform(void);

/* Asks for a spreadsheet, with the untranslated `question`, or with `path_question` if a path is to
 * be typed.  Leaves the path empty if the user goes back. */
MUST_USE enum status platform_ask_spreadsheet(char path[static TALK_LINE], const char *question,
                                              const char *path_question);
/* Adds an untranslated sentence, unless it is NULL, and then a path or a command.  Adds nothing
 * where the user could not use them. */
void platform_add_path(struct notices *to, enum talk_sign sign, const char *sentence,
                       const char *path);
/* The same, printed at once. */
void platform_say_path(enum talk_sign sign, const char *sentence, const char *path);

#endif
