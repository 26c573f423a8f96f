/*
 * test_printer_conf.c: a machine that is set up for a further election keeps its printer.
 */
#include "voter-client/kiosk/printer_conf.h"

#include "common/base/file.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char SETTINGS[] =
	"[kiosk]\nnumber = 0\nmanifest = m.json\nkey = k.key\nspool = s\nreceipts = r\nslips = l\n"
	"fingerprint = 1a2b3c4d1a2b3c4d1a2b3c4d1a2b3c4d1a2b3c4d1a2b3c4d1a2b3c4d1a2b3c4d\n";

static char home[] = "/tmp/kalpis-printer-XXXXXX";

static const char *below(const char *name)
{
	static char path[4][LIMIT_PATH_BYTES];
	static unsigned int next;
	char *out = path[next++ % 4];

	(void)snprintf(out, LIMIT_PATH_BYTES, "%s/%s", home, name);
	return out;
}

/* Creates the kiosk's configuration for another election. */
static const char *set_up(const char *election)
{
	char name[64];

	assert_int_equal(file_make_folder(below(election), FILE_PRIVATE), ST_OK);
	(void)snprintf(name, sizeof(name), "%s/machine-1.ini", election);
	assert_int_equal(file_write(below(name), SETTINGS, sizeof(SETTINGS) - 1, FILE_NEW, FILE_PUBLIC),
	                 ST_OK);
	return below(name);
}

static void assert_printer(const char *path, const char *printer, unsigned int width)
{
	char device[LIMIT_PATH_BYTES];
	struct printer_config c;

	assert_true(printer_conf_known(&c, device, path, home, false));
	assert_string_equal(c.device, printer);
	assert_int_equal(c.width, width);
}

static void a_machine_knows_its_printer_in_the_next_election(void **state)
{
	const struct printer_config narrow = { .device = "tcp:127.0.0.1:9100", .width = 384,
	                                       .speed = 115200 };
	const struct printer_config other = { .device = "cups:hall", .width = 576, .speed = 115200 };
	char device[LIMIT_PATH_BYTES];
	const char *first, *second;
	struct printer_config c;
	struct fault fault;

	assert_non_null(mkdtemp(home));
	assert_int_equal(chdir(home), 0);
	first = set_up("a1");
	assert_false(printer_conf_known(&c, device, first, home, false));
	assert_int_equal(printer_conf_write(first, &narrow, &fault), ST_OK);
	second = set_up("b2");
	assert_printer(second, "tcp:127.0.0.1:9100", 384);
	/* A printer that was chosen for this election takes precedence. */
	assert_int_equal(printer_conf_write(second, &other, &fault), ST_OK);
	assert_printer(second, "cups:hall", 576);
	assert_printer(first, "tcp:127.0.0.1:9100", 384);
}

static void a_tested_cutter_holds_only_for_the_same_meeting(void **state)
{
	const struct printer_config tested = { "/dev/usb/lp0", 512, 115200, true };
	char device[LIMIT_PATH_BYTES];
	struct printer_config c;
	struct fault fault;

	assert_int_equal(remove(below("b2/machine-1.d/printer.ini")), 0);
	assert_int_equal(printer_conf_write(below("a1/machine-1.ini"), &tested, &fault), ST_OK);
	assert_true(printer_conf_known(&c, device, below("a1/machine-1.ini"), home, false));
	assert_true(printer_suits_paper_record(&c));
	assert_true(printer_conf_known(&c, device, below("b2/machine-1.ini"), home, true));
	assert_true(printer_suits_paper_record(&c));
	assert_true(printer_conf_known(&c, device, below("b2/machine-1.ini"), home, false));
	assert_false(printer_suits_paper_record(&c));
}

static int remove_all(void **state)
{
	static const char *const names_of[] = {
		"a1/machine-1.d/printer.ini", "a1/machine-1.d", "a1/machine-1.ini", "a1",
		"b2/machine-1.d/printer.ini", "b2/machine-1.d", "b2/machine-1.ini", "b2", "",
	};

	for (size_t i = 0; i < sizeof(names_of) / sizeof(names_of[0]); i++)
		(void)remove(below(names_of[i]));
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_machine_knows_its_printer_in_the_next_election),
		cmocka_unit_test(a_tested_cutter_holds_only_for_the_same_meeting),
	};

	return cmocka_run_group_tests(tests, NULL, remove_all);
}
