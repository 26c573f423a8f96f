/*
 * confine.c: the sandbox of `voter-follow --hall` (confine.h).
 */
#include "voter-client/observer/follow/confine.h"

#include "common/base/sandbox.h"
#include "common/base/sibling.h"
#include "common/base/subprocess.h"
#include "common/net/gate.h"
#include "common/net/lookup.h"

#include <sys/resource.h>

enum { NICENESS = 5 };

enum status confine_monitor(const struct follow_options *o)
{
	char observer[LIMIT_PATH_BYTES], installed[LIMIT_PATH_BYTES], built[LIMIT_PATH_BYTES];
	enum status st;

	(void)setpriority(PRIO_PROCESS, 0, NICENESS); /* it fails if that is a higher priority */
	gate_use_loopback();
	/* voter-observer writes the result page, and looks for its translations near itself. */
	if ((st = sibling_path(observer, "voter-observer")) == ST_OK &&
	    (st = sibling_path(installed, "../share/kalpis")) == ST_OK &&
	    (st = sibling_path(built, "share/kalpis")) == ST_OK && (st = lookup_start()) == ST_OK &&
	    (st = sandbox_protect_account()) == ST_OK)
		st = sandbox_child(ARGV("/dev/null", o->folder, o->publish),
		                   ARGV("/usr", "/lib", "/lib64", "/dev/urandom", "/etc/ld.so.cache",
		                        "/etc/localtime", observer, installed, built,
		                        o->archive != NULL ? o->archive : o->manifest),
		                   true);
	return st == ST_NOT_FOUND ? ST_OK : st;
}
