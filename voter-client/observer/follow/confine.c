/*
 * confine.c: the sandbox of `voter-follow --hall` (confine.h).
 */
#include "voter-client/observer/follow/confine.h"

#include "common/base/sandbox.h"
#include "common/base/sibling.h"
#include "common/base/subprocess.h"
#include "common/net/gate.h"
#include "common/net/lookup.h"

#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

enum { NICENESS = 5 };

enum status confine_monitor(const struct follow_options *o)
{
	char observer[LIMIT_PATH_BYTES], installed[LIMIT_PATH_BYTES], built[LIMIT_PATH_BYTES];
	char given[LIMIT_PATH_BYTES], *slash;
	enum status st;

	(void)setpriority(PRIO_PROCESS, 0, NICENESS); /* it fails if that is a higher priority */
	gate_use_loopback();
	/* A later vote's manifest is vote-NUMBER.json, and has the earlier archives beside it. */
	(void)snprintf(given, sizeof(given), "%s",
	               o->archive != NULL  ? o->archive :
	               o->manifest != NULL ? o->manifest :
	                                     o->folder);
	if ((slash = strrchr(given, '/')) != NULL && strncmp(slash, "/vote-", strlen("/vote-")) == 0)
		*slash = '\0';
	/* voter-observer writes the result page, and looks for its translations near itself. */
	if ((st = sibling_path(observer, "voter-observer")) == ST_OK &&
	    (st = sibling_path(installed, "../share/kalpis")) == ST_OK &&
	    (st = sibling_path(built, "share/kalpis")) == ST_OK && (st = lookup_start()) == ST_OK &&
	    (st = sandbox_protect_account()) == ST_OK)
		st = sandbox_child(ARGV("/dev/null", o->folder, o->publish),
		                   ARGV("/usr", "/lib", "/lib64", "/dev/urandom", "/etc/ld.so.cache",
		                        "/etc/localtime", observer, installed, built, given),
		                   true);
	return st == ST_NOT_FOUND ? ST_OK : st;
}
