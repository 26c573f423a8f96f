"""
workers.py: runs plans in parallel.  Each election has its own server, because steps move the clock
and destroy servers.  A worker is replaced after a failure, so that no other election is affected.
"""
import calendar
import contextlib
import json
import multiprocessing.connection
import os
import signal
import tempfile
import traceback

from testlib import write_file
import accident_walk
import meeting_steps
import ports
import steps
from life import PATIENCE_S, Life, Violation
from parties import Browsers, LifecycleServer

BEGINS = calendar.timegm((2027, 6, 7, 1, 0, 0))   # which backups are kept depends on the hour


def time_out(*_):
    raise Violation("no step hangs", "".join(traceback.format_stack()))


def run_plan(plan, folder, browsers, without):
    """Returns the steps that were taken, and a description of the failure or None."""
    site = LifecycleServer(folder)
    site.pass_minutes((BEGINS - site.now()) / 60)
    life, failure = Life(site, browsers, plan["options"], without), None
    signal.alarm(10 * PATIENCE_S)
    try:
        (meeting_steps if "meeting" in plan["options"] else
         accident_walk if "accidents" in plan["options"] else steps).follow(life, plan)
    except Violation as violation:
        failure = "Violated: " + "\n    ".join(str(part) for part in violation.args if part)
    except Exception:
        failure = traceback.format_exc()
    signal.alarm(0)
    if failure is None:
        site.stop()
        site.clear()
        ports.release()
        return life.taken, None
    with contextlib.suppress(Exception):   # the first failure is reported
        write_file(site.path("mail.json"), json.dumps(site.inboxes, indent=1))
        write_file(site.path("status.txt"), site.attempt("status")[1])
        site.stop()
    return life.taken, "\n".join([failure, f"options: {plan['options']}", *life.log])


class Worker:
    """A process group that runs one plan after another."""

    def __init__(self, top, without):
        self.folder, self.name, self.plan = tempfile.mkdtemp(dir=top), None, None
        self.pipe, other = multiprocessing.Pipe()
        self.process = multiprocessing.get_context("fork").Process(target=self.serve,
                                                                   args=(other, without))
        self.process.start()
        other.close()

    def serve(self, pipe, without):
        self.pipe.close()
        os.setpgid(0, 0)
        signal.signal(signal.SIGALRM, time_out)
        browsers = Browsers(os.path.join(self.folder, "run"))
        while plan := pipe.recv():
            pipe.send(run_plan(plan, self.folder, browsers, without))
        browsers.stop()

    def fileno(self):
        return self.pipe.fileno()

    def begin(self, name, plan):
        self.name, self.plan = name, plan
        with contextlib.suppress(ConnectionError):   # outcome() reports it
            self.pipe.send(plan)

    def outcome(self):
        try:
            return self.pipe.recv()
        except (EOFError, ConnectionError):
            return [], "The test's own process ended."

    def stop(self, is_idle=True):
        if is_idle:
            with contextlib.suppress(ConnectionError):
                self.pipe.send(None)
            multiprocessing.connection.wait([self.process.sentinel], PATIENCE_S)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.kill()   # it may not have its group yet
        self.process.join()

    def keep_folder(self):
        os.rename(self.folder, kept := tempfile.mkdtemp(prefix="kalpis-"))
        write_file(f"{kept}/plan.json", json.dumps(self.plan))
        return f"To repeat it: make test-lifecycle PLANS={kept}/plan.json"


def prefer_memory():
    """Servers sync their files all the time, which costs less there."""
    with contextlib.suppress(OSError):
        shm = os.statvfs("/dev/shm")
        if not shm.f_flag & (os.ST_NOEXEC | os.ST_RDONLY) and shm.f_bavail * shm.f_frsize > 8 << 30:
            tempfile.tempdir = os.environ.get("TMPDIR", "/dev/shm")


def run_plans(plans, jobs, without=()):
    """plans: {name: plan}.  Yields the name and run_plan's outcome of each as it ends."""
    prefer_memory()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="kalpis-", ignore_cleanup_errors=True) as top:
        waiting, busy, idle = list(plans.items()), [], []
        try:
            while waiting or busy:
                while waiting and len(busy) < jobs:
                    busy.append(idle.pop() if idle else Worker(top, without))
                    busy[-1].begin(*waiting.pop(0))
                busy.remove(worker := multiprocessing.connection.wait(busy)[0])
                taken, failure = worker.outcome()
                if failure is None:
                    idle.append(worker)
                else:
                    worker.stop()
                    failure += "\n" + worker.keep_folder()
                yield worker.name, taken, failure
        finally:
            for worker in idle + busy:
                worker.stop(is_idle=worker in idle)
