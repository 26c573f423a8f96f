/*
 * autostart.c: writes a member's systemd user unit, and enables it with systemctl and loginctl
 * (autostart.h).  The unit's file is in the member's folder, and systemd links to it.
 */
#include "tally-server/join/service/autostart.h"

#include "common/base/sibling.h"
#include "common/base/subprocess.h"
#include "common/prompt/platform.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/further/next_step.h"
#include "tally-server/join/next.h"

#include <linux/magic.h>
#include <mntent.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/vfs.h>
#include <unistd.h>

#define OVER "work/over"
#define OUR_LINGER "../lingering" /* it was off until a unit needed it */

#define SYSTEMCTL(...) succeeds(ARGV("systemctl", "--user", __VA_ARGS__))
#define LOGINCTL(verb) succeeds(ARGV("loginctl", "--no-ask-password", verb))

/* --- this computer --------------------------------------------------------------------------- */

bool autostart_has_systemd(void)
{
	return file_is_folder("/run/systemd/system");
}

static bool has_type(const char *path, uint32_t magic)
{
	struct statfs fs;

	return statfs(path, &fs) == 0 && (uint32_t)fs.f_type == magic;
}

/* A live system's root is an overlay, which keeps its changes in the folder `upperdir`. */
static bool has_root_in_ram(void)
{
	FILE *mounts = setmntent("/proc/self/mounts", "re");
	const struct mntent *e;
	bool is_in_ram = false;
	char *upper;

	if (mounts == NULL)
		return false;
	while ((e = getmntent(mounts)) != NULL)
		if (strcmp(e->mnt_dir, "/") == 0 && (upper = hasmntopt(e, "upperdir")) != NULL) {
			upper[strcspn(upper, ",")] = '\0';
			is_in_ram = has_type(upper + strlen("upperdir="), TMPFS_MAGIC);
		}
	(void)endmntent(mounts);
	return is_in_ram;
}

bool autostart_is_in_ram(const char *folder)
{
	return has_type(folder, TMPFS_MAGIC) || has_type(folder, RAMFS_MAGIC) ||
	       (has_type(folder, OVERLAYFS_SUPER_MAGIC) && has_root_in_ram());
}

static bool is_lingering(void)
{
	const struct passwd *user = getpwuid(getuid());
	char path[LIMIT_PATH_BYTES];

	return user != NULL &&
	       file_join(path, sizeof(path), "/var/lib/systemd/linger", user->pw_name) == ST_OK &&
	       file_is_there(path);
}

/* Whoever sets another HOME does not expect a link in the account's own. */
static bool has_own_manager(void)
{
	const struct passwd *user = getpwuid(getuid());
	const char *home = getenv("HOME");

	return autostart_has_systemd() && user != NULL && home != NULL &&
	       strcmp(home, user->pw_dir) == 0;
}

static bool succeeds(const char *const *argv)
{
	return subprocess_run(&(struct subprocess){ .argv = argv,
	                                            .input = SUBPROCESS_NULL,
	                                            .output = SUBPROCESS_NULL,
	                                            .error = SUBPROCESS_NULL }) == 0;
}

/* --- the unit -------------------------------------------------------------------------------- */

static struct member_path unit_path(const struct member *m)
{
	return member_path(m, MEMBER_WORK "/kalpis-join-%.64s.service", strrchr(m->dir, '/') + 1);
}

static const char *unit_name(const struct member_path *path)
{
	return strrchr(path->text, '/') + 1;
}

/* Does systemd take this text literally, both with and without quotes? */
static bool is_literal(const char *text)
{
	for (; *text != '\0'; text++)
		if ((unsigned char)*text < ' ' || strchr("\"'\\$%", *text) != NULL)
			return false;
	return true;
}

/* With KillMode=process, the node keeps running while the service is restarted. */
static void print_unit(FILE *f, const struct member *m, const char *program)
{
	static const char *const KEPT[] = { "LC_ALL", "LC_MESSAGES",    "LANG",
		                                "TZ",     "XDG_STATE_HOME", PLATFORM_VARIABLE };

	(void)fprintf(f,
	              "[Unit]\nDescription=Kalpis: this computer's part in an election\n"
	              "Documentation=man:kalpis-join(1)\nStartLimitIntervalSec=0\n"
	              "ConditionFileIsExecutable=%s\nConditionPathExists=%s/" MEMBER_SETTINGS "\n"
	              "ConditionPathExists=!%s/" OVER "\n\n[Install]\nWantedBy=default.target\n\n",
	              program, m->dir, m->dir);
	(void)fprintf(f,
	              "[Service]\nType=exec\nExecStart=\"%s\" service -- \"%s\"\n"
	              "StandardOutput=append:%s/" MEMBER_LOG "\nUMask=0077\nKillMode=process\n"
	              "Restart=on-failure\nRestartSec=3\n",
	              program, m->dir, m->dir);
	for (size_t i = 0; i < sizeof(KEPT) / sizeof(KEPT[0]); i++) {
		const char *value = getenv(KEPT[i]);

		if (value != NULL && is_literal(value))
			(void)fprintf(f, "Environment=\"%s=%s\"\n", KEPT[i], value);
	}
}

static bool write_unit(const struct member *m)
{
	char program[LIMIT_PATH_BYTES], *text = NULL;
	size_t len;
	FILE *f;
	bool is_written;

	if (sibling_path(program, "kalpis-join") != ST_OK || !is_literal(program) ||
	    !is_literal(m->dir) || (f = open_memstream(&text, &len)) == NULL)
		return false;
	print_unit(f, m, program);
	is_written = fclose(f) == 0 && member_update(unit_path(m).text, text, len) == ST_OK;
	free(text);
	return is_written;
}

static void remove_unit(const struct member *m)
{
	const struct member_path unit = unit_path(m), linger = member_path(m, OUR_LINGER);

	if (!file_is_there(unit.text) || !has_own_manager())
		return;
	(void)SYSTEMCTL("disable", unit_name(&unit)); /* at worst, a dangling link remains */
	(void)unlink(unit.text);
	if (file_is_there(linger.text) &&
	    !SYSTEMCTL("list-unit-files", "--state=enabled", "kalpis-join-*") &&
	    LOGINCTL("disable-linger"))
		(void)unlink(linger.text);
}

/* A move to the next vote may have been interrupted before it removed one. */
static void remove_earlier_units(const struct member *m)
{
	for (unsigned int n = 1; n < votes_number(m); n++) {
		const struct member then = votes_member(m, n);

		remove_unit(&then);
	}
}

/* `restart`, because systemd may not have noticed yet that the previous service has ended. */
bool autostart_install(const struct member *m)
{
	const struct member_path unit = unit_path(m);

	if (!has_own_manager() || autostart_is_in_ram(m->dir) ||
	    file_is_there(member_path(m, OVER).text) || !write_unit(m) ||
	    !SYSTEMCTL("enable", unit.text) || !SYSTEMCTL("restart", unit_name(&unit))) {
		autostart_remove(m);
		return false;
	}
	if (!is_lingering() && member_update(member_path(m, OUR_LINGER).text, "", 0) == ST_OK)
		(void)LOGINCTL("enable-linger"); /* autostart_is_active tells */
	remove_earlier_units(m);
	return true;
}

void autostart_remove(const struct member *m)
{
	remove_earlier_units(m);
	remove_unit(m);
}

bool autostart_is_active(const struct member *m)
{
	return file_is_there(unit_path(m).text) && is_lingering();
}

/* After a failure, the next call tries again. */
void autostart_follow(const struct snapshot *s)
{
	const struct member_path over = member_path(s->member, OVER);

	if (!next_is_over(s))
		return;
	if (!next_step_may_succeed(s))
		(void)!member_update(over.text, "", 0);
	else if (unlink(over.text) == 0)
		(void)!file_sync_folder(member_path(s->member, MEMBER_WORK).text);
}
