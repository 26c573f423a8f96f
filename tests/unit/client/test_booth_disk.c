/*
 * test_booth_disk.c: the disk fails while a ballot is cast: nobody is told that they have not voted
 * when the ballot may count (kiosk.md, "The way through a session").
 */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/closing.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static struct booths b;
static struct screen screen;
static bool folder_fails;

/* Overrides libc's fsync, to fail on a folder after the new file has been renamed. */
int fsync(int fd)
{
	struct stat info;

	if (folder_fails && fstat(fd, &info) == 0 && S_ISDIR(info.st_mode)) {
		errno = EIO;
		return -1;
	}
	return (int)syscall(SYS_fsync, fd);
}

static bool screen_says(const char *text)
{
	session_screen(booths_session(&b), &screen);
	for (uint16_t i = 0; i < screen.lines_len; i++)
		if (strstr(screen.line[i].text, text) != NULL)
			return true;
	return strstr(screen.title, text) != NULL || strstr(screen.ask, text) != NULL ||
	       strstr(screen.status, text) != NULL;
}

static void a_ballot_that_may_count_is_not_reported_as_uncast(void **state)
{
	booths_make(&b, "named", "never", 3);
	booths_up(&b);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	folder_fails = true;
	booths_command(&b, CMD_CAST);
	folder_fails = false;
	assert_int_equal(booths_session(&b)->end, END_UNSURE);
	assert_false(screen_says("You have not voted"));
	assert_false(screen_says("Your card still works"));
	assert_true(screen_says("It is not known yet whether your vote is recorded."));
	booths_down(&b);
	booths_up(&b);
	booths_run(&b, 10000);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	booths_free(&b);
}

/* The disk failed once.  Nobody else votes here, but the kiosk can be closed in the evening. */
static void the_cast_ballot_is_submitted_without_a_restart(void **state)
{
	enum closing_state at = CLOSING_WAITS;
	struct closing *c;

	booths_make(&b, "evening", "never", 3);
	booths_up(&b);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	folder_fails = true;
	booths_command(&b, CMD_CAST);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 10000);
	assert_int_equal(booth_pending(b.booth), 0);
	folder_fails = false;
	booths_run(&b, 60000);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	assert_int_equal(booths_session(&b)->service, SERVICE_BROKEN);
	town_block_one(&b.town, town_phase(&b.town, TX_CLOSE, town_everyone(&b.town)));
	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	for (int i = 0; i < 600 && at != CLOSING_DONE; i++) {
		booths_run(&b, 50);
		at = closing_step(c, b.now);
	}
	assert_int_equal(at, CLOSING_DONE);
	assert_int_equal(booths_session(&b)->service, SERVICE_CLOSED);
	closing_free(c);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_ballot_that_may_count_is_not_reported_as_uncast),
		cmocka_unit_test(the_cast_ballot_is_submitted_without_a_restart),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
