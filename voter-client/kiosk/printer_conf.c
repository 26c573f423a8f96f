/*
 * printer_conf.c: finds the kiosk's configuration files, and saves the printer in a drop-in file
 * beside each.
 */
#include "voter-client/kiosk/printer_conf.h"

#include "common/base/file.h"
#include "voter-client/kiosk/kiosk_conf.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>

static const char SERVICE[] = "/var/lib/kiosk/kiosk.ini", HERE[] = "kiosk.ini";

/* --- finding configuration files -------------------------------------------------------------- */

static void add(struct printer_confs *out, const char *path)
{
	if (file_is_there(path) && out->len < PRINTER_CONFS_MAX && strlen(path) < LIMIT_PATH_BYTES)
		(void)snprintf(out->path[out->len++], LIMIT_PATH_BYTES, "%s", path);
}

/* Adds the files that the command `stick` has written, one for each election. */
static void add_sticks(struct printer_confs *out, const char *home)
{
	char pattern[LIMIT_PATH_BYTES];
	glob_t names;

	if (file_join(pattern, sizeof(pattern), home, "*/machine-*.ini") != ST_OK ||
	    glob(pattern, 0, NULL, &names) != 0)
		return;
	for (size_t i = 0; i < names.gl_pathc; i++)
		add(out, names.gl_pathv[i]);
	globfree(&names);
}

enum status printer_confs_find(struct printer_confs *out, const char *named, const char *home,
                               struct fault *fault)
{
	out->len = 0;
	if (named != NULL) {
		add(out, named);
	} else {
		add(out, HERE);
		add(out, SERVICE);
		add_sticks(out, home);
	}
	if (out->len > 0)
		return ST_OK;
	if (named != NULL)
		return fault_set(fault, ST_NOT_FOUND, "there is no file %s", named);
	(void)fault_set(fault, ST_NOT_FOUND, "this computer has not been set up as a voting machine");
	fault_next(fault, "Run voter-client stick first, or give the machine's settings: --config "
	           "kiosk.ini");
	return ST_NOT_FOUND;
}

/* --- writing --------------------------------------------------------------------------------- */

static enum status write_file(const char *path, const struct printer_config *c)
{
	size_t len = strlen(path), end = strlen(".ini");
	size_t stem = len > end && strcmp(path + len - end, ".ini") == 0 ? len - end : len;
	char folder[LIMIT_PATH_BYTES], file[LIMIT_PATH_BYTES], text[512];
	int n = snprintf(folder, sizeof(folder), "%.*s.d", (int)stem, path);
	enum status st;

	if (n < 0 || (size_t)n >= sizeof(folder))
		return ST_LIMIT;
	n = snprintf(text, sizeof(text), "; Written by voter-client printer.\n[kiosk]\nprinter = %s\n"
	             "printer_width = %u\nprinter_speed = %u\ntested_cutter = %s\n", c->device,
	             c->width, c->speed, c->cuts_fully ? c->device : "");
	if (n < 0 || (size_t)n >= sizeof(text))
		return ST_LIMIT;
	if ((st = file_make_folder(folder, FILE_PUBLIC)) != ST_OK && st != ST_EXISTS)
		return st;
	if ((st = file_join(file, sizeof(file), folder, "printer.ini")) != ST_OK)
		return st;
	return file_write(file, text, (size_t)n, FILE_REPLACE, FILE_PUBLIC);
}

enum status printer_conf_write(const char *path, const struct printer_config *c,
                               struct fault *fault)
{
	enum status st = write_file(path, c);
	struct conf conf;

	if (st != ST_OK)
		return fault_set(fault, st, "the setting cannot be written beside %s", path);
	conf_init(&conf, kiosk_keys);
	if ((st = conf_load(&conf, path, fault)) == ST_OK &&
	    strcmp(conf_text(&conf, "kiosk", "printer"), c->device) != 0) {
		st = fault_set(fault, ST_CONFLICT, "%s already specifies another printer",
		               conf_origin(&conf, "kiosk", "printer"));
		fault_next(fault, "Remove that line.");
	}
	conf_free(&conf);
	return st;
}

/* --- reusing a printer ------------------------------------------------------------------------ */

static bool read_printer(struct printer_config *out, char device[static LIMIT_PATH_BYTES],
                         const char *path)
{
	struct fault fault;
	struct conf conf;

	device[0] = '\0';
	conf_init(&conf, kiosk_keys);
	if (conf_load(&conf, path, &fault) == ST_OK) {
		*out = kiosk_printer(&conf);
		(void)snprintf(device, LIMIT_PATH_BYTES, "%s", out->device);
		out->device = device;
	}
	conf_free(&conf);
	return device[0] != '\0';
}

bool printer_conf_known(struct printer_config *out, char device[static LIMIT_PATH_BYTES],
                        const char *path, const char *home, bool is_same_meeting)
{
	static struct printer_confs confs;
	bool is_known = read_printer(out, device, path);
	struct fault fault;

	if (is_known || printer_confs_find(&confs, NULL, home, &fault) != ST_OK)
		return is_known;
	for (size_t i = confs.len; i > 0 && !is_known; i--)
		is_known = read_printer(out, device, confs.path[i - 1]);
	out->cuts_fully = out->cuts_fully && is_same_meeting;
	return is_known;
}
