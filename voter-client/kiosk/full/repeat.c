/*
 * repeat.c: sets and restores the console's auto-repeat rate with the KDKBDREP ioctl.
 */
#include "voter-client/kiosk/full/repeat.h"

#include <linux/kd.h>
#include <stdbool.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { DELAY_MS = 250, PERIOD_MS = 33 };

static struct kbd_repeat before;
static bool has_changed_rate;

void repeat_start(void)
{
	struct kbd_repeat wanted = { .delay = DELAY_MS, .period = PERIOD_MS };

	/* With zeros, the ioctl only reports the current values. */
	before = (struct kbd_repeat){ 0, 0 };
	has_changed_rate = ioctl(STDIN_FILENO, KDKBDREP, &before) == 0 &&
	                   ioctl(STDIN_FILENO, KDKBDREP, &wanted) == 0;
}

void repeat_stop(void)
{
	if (has_changed_rate)
		(void)ioctl(STDIN_FILENO, KDKBDREP, &before);
	has_changed_rate = false;
}
