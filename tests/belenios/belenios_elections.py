"""
belenios_elections.py: whole elections with a suite of Belenios, through real nodes and the real kiosk,
exported and judged by belenios-tool (docs/check/belenios.md).  Each test_belenios_elections_* beside this
file runs those of one group.

Votes, weights and who votes again come from a seed that is printed (SEED); names of elections as
arguments run these alone.  BELENIOS_TOOL_3 may name a belenios-tool 3.0, which then judges too.
"""
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
import traceback

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, "..", "demo"), os.path.join(HERE, "..", "e2e"), HERE]
from testlib import effort              # noqa: E402
import belenios_newer as newer          # noqa: E402
import count                            # noqa: E402
from election import Election, Failure  # noqa: E402
from elections import base, contest     # noqa: E402
from kiosk import Kiosk                 # noqa: E402

MAYOR = contest("mayor", "choose", 3, min=1, max=1)
MAYOR_OR_BLANK = contest("mayor", "choose", 2, min=1, max=1, blank=True)
PARKS = contest("parks", "choose", 3, min=0, max=2)
PARKS_OR_BLANK = contest("parks", "choose", 3, min=1, max=3, blank=True)
BRIDGE = contest("bridge", "choose", 1, min=0, max=1)
BRIDGE_OR_BLANK = contest("bridge", "choose", 1, min=1, max=1, blank=True)
PARK = contest("park", "choose", 1, min=0, max=1)

# name: contests, (threshold, trustees), what else there is
KINDS = {
    "one question": ([MAYOR], (3, 4), {"revote", "test"}),
    "one question, or blank": ([MAYOR_OR_BLANK], (2, 3), {"weights"}),
    "a range of choices": ([PARKS], (2, 3), {"revote", "weights"}),
    "a range, or blank": ([PARKS_OR_BLANK], (3, 4), {"test"}),
    "two questions": ([MAYOR, BRIDGE], (3, 4), {"weights", "test"}),
    "two short questions": ([BRIDGE_OR_BLANK, PARK], (2, 3), {"revote", "weights", "test"}),
    "three questions": ([MAYOR_OR_BLANK, PARKS, BRIDGE], (2, 3), {"revote", "weights", "test"}),
}
VOTERS = effort(3, 5)


def features(kind):
    """What an election has, in the words of the table that must be full."""
    contests, trustees, more = KINDS[kind]
    return more | {f"{trustees[0]} of {trustees[1]}",
                   "several questions" if len(contests) > 1 else "one question"} | {
        "blank" if c.get("blank") else "no blank" for c in contests} | {
        "a range" for c in contests if c["min"] < c["max"]}


class Run:
    def __init__(self, folder, suite, kind, seed):
        self.contests, (self.t, self.n), self.more = KINDS[kind]
        self.rng = random.Random(f"{seed} {suite} {kind}")
        self.definition = base(
            self.contests, suite=suite, threshold=self.t, revote="last",
            belenios={"administrator": "Town hall", "credential_authority": "Registrar"})
        if "weights" in self.more:
            self.definition["weights_reveal"] = "accepted"
        build = os.environ.get("BUILD", "build")
        self.e = Election(folder, os.path.join(build, "cheap"), self.n, self.definition, quiet=True)

    def vote(self):
        return {c["id"]: count.random_vote(self.rng, c) for c in self.contests}

    def set_up(self):
        self.e.make_keys()
        self.e.define()
        self.e.constitute()
        self.e.start_nodes()
        self.e.ceremony()
        self.weights = [self.rng.choice((1, 2, 7)) if "weights" in self.more else 1
                        for _ in range(VOTERS)]
        self.codes = self.e.enrol([("a", w) for w in self.weights])
        self.e.phase("open", range(self.t))

    def cast(self):
        """Everybody but the last votes; a record is taken when half have.  The live votes."""
        live, slips = {}, {}
        kiosk = Kiosk(self.e)
        if "test" in self.more:
            kiosk.test(self.codes[0], self.contests, self.vote())
        order = list(range(VOTERS - 1))
        if "revote" in self.more:
            order += self.rng.sample(order, effort(1, 2))
        for at, v in enumerate(order):
            if at == len(order) // 2:
                self.e.export_belenios(self.e.archive(), self.e.path("before"))
            live[v] = self.vote()
            slips[v] = kiosk.vote(self.codes[v], self.contests, live[v], old_slip=slips.get(v))
        kiosk.leave()
        return live

    def finish(self):
        by = range(self.t)
        self.e.phase("close", by)
        Kiosk(self.e, start=False).close()
        self.e.phase("end", by)
        self.e.decrypt(self.rng.sample(range(self.n), self.t))
        self.e.phase("result", by)
        self.e.heads_agree()
        return self.e.final_archive()

    def check(self, live):
        archive = self.finish()
        report = self.e.verify(archive)
        plain = count.count(self.definition, [("a", self.weights[v], live[v]) for v in live])
        if count.published(report) != plain or report["verdict"] != "yes":
            raise Failure(f"{report['verdict']}: {count.published(report)}, plainly {plain}")
        if (report["turnout"]["live"], report["turnout"]["tests"]) != (
                len(live), int("test" in self.more)):
            raise Failure(f"the turnout is wrong: {report['turnout']}")
        record = self.e.export_belenios(archive, self.e.path("after"))
        self.check_record(record, [[plain[c["id"], "all"][s] for s in count.slots(c)]
                                   for c in self.contests])

    def check_record(self, record, counts):
        """belenios-tool accepts the record, counts the same, and sees that it grew."""
        before, after = self.e.path("before"), self.e.path("after")
        for program in ["belenios-tool"] + [newer.program()] * bool(newer.program()):
            self.judge("verify", "--dir", before, program=program)
            self.judge("verify", "--dir", after, program=program)
        said = json.loads(self.judge("compute-result", "--dir", after))["result"]
        if said != counts:
            raise Failure(f"belenios-tool counts {said}, we {counts}")
        self.judge("verify-diff", "--dir1", before, "--dir2", after)
        self.e.run(self.e.program("voter-observer"), "verify", record, ok=(3,))

    @staticmethod
    def judge(*args, program="belenios-tool"):
        done = subprocess.run([program, "election", *args], capture_output=True, text=True,
                              check=False)
        if done.returncode != 0:
            raise Failure(f"{program} election {args[0]}: {done.stderr}")
        return done.stdout

    def run(self):
        try:
            self.set_up()
            self.check(self.cast())
        finally:
            self.e.stop_nodes()


def lacking():
    """Features that fewer than three elections have; every group has all."""
    seen = [f for kind in KINDS for f in features(kind)] * 2
    return {f for f in seen if seen.count(f) < 3}


def main(suite, kinds=KINDS):
    seed = int(os.environ.get("SEED") or random.SystemRandom().randrange(1 << 32))
    print(f"SEED={seed}", flush=True)
    passed, failed = 0, len(lacking())
    for f in lacking():
        print(f"[  FAILED  ] enough elections have it: {f}")
    for kind in sys.argv[1:] or kinds:
        folder = tempfile.mkdtemp(prefix="kalpis-belenios-")
        try:
            Run(folder, suite, kind, seed).run()
        except Exception as e:   # whatever it was, the test failed; say what is known
            traceback.print_exc(file=sys.stdout)
            print(f"[  FAILED  ] {suite}: {kind}: {e}\nfolder {folder} is kept", flush=True)
            failed += 1
            continue
        shutil.rmtree(folder)
        passed += 1
        print(f"[       OK ] {suite}: {kind}: belenios-tool accepts it and counts the same", flush=True)
    print(f"{passed} passed, {failed} failed")
    return int(failed > 0)
