"""
demo.py: a whole election on this machine with the real programs: key generation, nodes as
processes, voters and ballot audits at the kiosk, a node killed on the way, mixing, threshold
decryption and verification. The result is compared with a plain count of the votes typed.

Settings come from the environment: VOTERS, TRUSTEES, THRESHOLD, DEFINITION, ENGINE, SEED, FOLDER,
BUILD.
"""
import errno
import glob
import json
import os
import random
import re
import shutil
import subprocess
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import comet                                    # noqa: E402
import count                                    # noqa: E402
from election import Election, Failure, show    # noqa: E402
from hands import Hands                        # noqa: E402
from kiosk import Kiosk                         # noqa: E402


AUDITS_MAX = 40
TOWN = os.path.join(os.path.dirname(os.path.abspath(__file__)), "town.json")
# How often each option of town.json is a voter's first choice. The seed only shuffles the voters.
POPULARITY = {"mayor": {"ada": 13, "alan": 4, "emmy": 3},
              "council": {"grace": 8, "sofia": 5, "henri": 4, "carl": 2, "mary": 1},
              "library": {"yes": 14, "no": 5, "blank": 1}}


def number(name, default, low, high):
    text = os.environ.get(name) or str(default)
    if not text.isdigit() or not low <= int(text) <= high:
        raise Failure(f"{name}={text}: a number from {low} to {high} is needed")
    return int(text)


def make_folder(path):
    """A fresh folder; only one that a demo made before is removed."""
    mark = os.path.join(path, ".kalpis-demo")
    if os.path.isdir(path):
        if not os.path.exists(mark):
            raise Failure(f"{path} is there and was not made by the demo: move it away")
        shutil.rmtree(path)
    os.makedirs(path)
    with open(mark, "w", encoding="utf-8") as f:
        f.write("made by make demo; removed by the next one\n")


class Demo:
    def __init__(self):
        self.start = time.monotonic()
        self.voters = number("VOTERS", 60, 4, 5000)
        self.n = number("TRUSTEES", 4, 1, 13)
        self.t = number("THRESHOLD", self.n // 2 + 1, 1, self.n)
        self.seed = number("SEED", random.SystemRandom().randrange(10**9), 0, 10**18)
        self.rng = random.Random(self.seed)
        self.folder = os.environ.get("FOLDER", "build/demo")
        self.is_town = not os.environ.get("DEFINITION")
        with open(os.environ.get("DEFINITION") or TOWN, encoding="utf-8") as f:
            self.definition = json.load(f)
        if self.is_town:
            self.definition["publish_min"] = min(10, self.voters - 1)
        self.first_choices = {}     # contest -> those that are still to be cast
        self.definition["threshold"] = self.t
        engine = os.environ.get("ENGINE") or self.definition.get("engine")
        if engine == "cometbft" and not comet.show_the_way():
            raise Failure(comet.HOW)
        if self.t == 1:
            self.definition["rehearsal"] = True
        self.live = {}       # voter -> (style, weight, votes)
        self.slips = {}      # voter -> slip secret, under revote "last"

    def say(self, text):
        show(f"{time.monotonic() - self.start:5.1f} s  {text}")

    def note(self, text):
        """A detail, for logs/steps.log."""
        with open(os.path.join(self.folder, "logs", "steps.log"), "a", encoding="utf-8") as f:
            f.write(text + "\n")

    def plan_voters(self):
        """Style and weight of each voter: a few in the last style, weights where allowed."""
        styles = [s["id"] for s in self.definition["styles"]]
        weighted = self.definition.get("weights_reveal") == "accepted"
        plan = []
        for v in range(self.voters):
            style = styles[0] if v % 8 else styles[(v // 8) % len(styles)]
            if v % 8 == 0 and len(styles) > 1:
                style = styles[1 + (v // 8) % (len(styles) - 1)] if v < 25 else styles[0]
            plan.append((style, self.rng.choice((1, 1, 1, 2, 3)) if weighted else 1))
        return plan

    def contests(self, style):
        wanted = next(s for s in self.definition["styles"] if s["id"] == style)["contests"]
        return [c for c in self.definition["contests"] if c["id"] in wanted]

    def random_vote(self, style):
        return {c["id"]: count.random_vote(self.rng, c) for c in self.contests(style)}

    def popular_vote(self, contest):
        left = self.first_choices.setdefault(contest["id"], [])
        if not left:
            left += [o for o, n in POPULARITY[contest["id"]].items() for _ in range(n)]
            self.rng.shuffle(left)
        first = left.pop()
        if contest["type"] != "ranked":
            return {first: 1}
        others = [o["id"] for o in contest["options"] if o["id"] != first]
        return {">".join([first, *self.rng.sample(others, self.rng.randint(1, 3))]): 1}

    def vote_of(self, style):
        if not self.is_town:
            return self.random_vote(style)
        return {c["id"]: self.popular_vote(c) for c in self.contests(style)}

    def blank_vote(self, style):
        """Blank wherever it is allowed."""
        return {c["id"]: {"blank": 1} if c.get("blank") else count.random_vote(self.rng, c)
                for c in self.contests(style)}

    # --- phases --------------------------------------------------------------------------------

    def set_up(self):
        make_folder(self.folder)
        build = os.environ.get("BUILD", "build")
        self.plan = self.plan_voters()
        title = next(iter(self.definition["title"].values()))
        show(f"{title} (seed {self.seed})\n")
        if self.n >= 3 and "belenios" not in self.definition:
            self.e = Hands(self.folder, build, self.n, self.definition, say=self.note)
            self.codes = self.e.open_polls(self.plan)
        else:
            self.e = Election(self.folder, build, self.n, self.definition, say=self.note)
            self.e.make_keys()
            self.e.define()
            self.e.constitute()
            self.e.start_nodes()
            self.e.ceremony()
            self.codes = self.e.enrol(self.plan)
            self.e.phase("open", range(self.t))
        self.say(f"Key generation  {self.n} trustees share the key; any {self.t} can decrypt")
        self.say(f"Bulletin board  {self.n} nodes are running; {self.voters} voters are enrolled")

    def cast(self, kiosk, voter, votes):
        style, weight = self.plan[voter]
        slip = kiosk.vote(self.codes[voter], self.contests(style), votes,
                          old_slip=self.slips.get(voter))
        self.live[voter] = (style, weight, votes)
        self.slips[voter] = slip

    def vote(self):
        kiosk = Kiosk(self.e)
        absent = self.rng.randrange(3, self.voters)
        audits = range(2, self.voters, 2 if self.is_town else self.voters)[:AUDITS_MAX]
        for v in range(self.voters):
            if v in audits:
                self.test_machine(kiosk, v)
            if v == 0 and not self.is_town:
                self.cast(kiosk, v, self.blank_vote(self.plan[v][0]))
            elif v == self.voters // 3:
                self.kill_leader(kiosk, v)
            elif v != absent:
                self.cast(kiosk, v, self.vote_of(self.plan[v][0]))
        if self.definition.get("revote") == "last":
            self.cast(kiosk, 1, self.vote_of(self.plan[1][0]))
            self.say("Revoting        one voter replaced an earlier ballot")
        self.say(f"Voting          {len(self.live)} encrypted ballots cast, each with a receipt")
        self.say(f"Ballot audits   {len(audits)} challenged; each opened to what was typed")
        kiosk.leave()

    def test_machine(self, kiosk, voter):
        """A Benaloh challenge: the kiosk reveals a ballot, and another program checks it."""
        style = self.plan[voter][0]
        votes = self.random_vote(style)
        opening = kiosk.test(self.codes[voter], self.contests(style), votes,
                             old_slip=self.slips.get(voter))
        p = self.e.run(self.e.program("voter-observer"), "tested", opening, "--archive",
                       self.e.archive(), "--fingerprint", self.e.fingerprint)
        for contest in self.contests(style):
            chosen = {option for key, points in votes[contest["id"]].items() if points
                      for option in key.split(">")}
            for option in contest["options"]:
                if option["id"] in chosen and next(iter(option["name"].values())) not in p.stdout:
                    raise Failure(f"the audit does not show {option['id']}:\n{p.stdout}")

    def kill_leader(self, kiosk, voter):
        """SIGKILL to the leader while a ballot waits; the others go on; it comes back."""
        leader = self.e.leader()
        started = kiosk.begin_cast(self.codes[voter], self.contests(self.plan[voter][0]),
                                   self.vote_of_kept(voter), old_slip=self.slips.get(voter))
        if self.n >= 4:
            self.e.kill_node(leader)
        self.slips[voter] = kiosk.finish_cast(started)
        self.live[voter] = (*self.plan[voter], self.kept)
        if self.n >= 4:
            self.e.start_node(leader)
            self.e.wait_node(leader)
            self.e.heads_agree()
            self.say("Node failure    the leader was killed; voting went on, and it caught up")

    def vote_of_kept(self, voter):
        self.kept = self.vote_of(self.plan[voter][0])
        return self.kept

    def finish(self):
        if isinstance(self.e, Hands):
            self.e.count(Kiosk(self.e, start=False).close)
            self.e.heads_agree()
            self.e.stop_nodes()
            return self.e.final_archive()
        self.e.phase("close", range(self.t))
        Kiosk(self.e, start=False).close()
        self.e.phase("end", range(self.t))
        if count.opens_something(self.definition, list(self.live.values())):
            for i in range(self.t):    # in order: each mixes the previous one's output
                out = self.e.paper(f"decryption-{i}.tx")
                self.e.trustee(i, "decrypt", self.e.archive(), out)
                self.e.submit(*sorted(glob.glob(f"{out}*"), key=len))
        self.e.phase("result", range(self.t))
        self.e.heads_agree()
        archive = self.e.final_archive()
        self.e.stop_nodes()
        return archive

    def compare(self, archive, report):
        """The published figures must be the plain count of what was typed."""
        ballots = list(self.live.values())
        plain, published = (count.by_first_choice(self.definition, figures) for figures in
                            (count.count(self.definition, ballots), count.published(report)))
        if plain != published:
            raise Failure(f"the result is not the plain count:\n{published}\n{plain}")
        if report["turnout"]["live"] != len(self.live):
            raise Failure("the turnout is wrong")
        for contest in filter(count.is_stv, self.definition["contests"]):
            groups = [counts for (c, _), counts in plain.items() if c == contest["id"]]
            if len(groups) != 1 or not groups[0]:
                continue
            blt = self.e.path(f"{contest['id']}.blt")
            self.e.run(self.e.program("kalpis"), "results", archive, "--fingerprint",
                       self.e.fingerprint, "--contest", contest["id"], "--out", blt)
            if count.rankings_of_blt(contest, blt) != count.rankings(contest, ballots):
                raise Failure(f"the rankings in {blt} are not those that were typed")

    def judge(self, archive):
        self.say(f"Tally           {self.t} trustees "
                 + ("mixed the rankings and " if self.is_town else "") + "decrypted the result")
        self.note("Checking every proof and receipt")
        report = self.e.verify(archive)
        with open(self.e.path("result.json"), "w", encoding="utf-8") as f:
            json.dump(report, f, indent=1, sort_keys=True, ensure_ascii=False)
        self.compare(archive, report)
        self.e.run(self.e.program("kalpis"), "publish", archive, self.e.path("page"),
                   "--fingerprint", self.e.fingerprint)
        self.check_receipts(archive)
        if self.e.is_belenios:
            self.check_belenios(archive, report)
        self.say("Verification    every proof and receipt holds; the result is the plain count")
        return self.e.run(self.e.program("kalpis"), "verify", archive, "--fingerprint",
                          self.e.fingerprint).stdout

    def check_belenios(self, archive, report):
        """The same election, judged and counted by belenios-tool."""
        folder = self.e.path("belenios")
        self.e.export_belenios(archive, folder)
        if shutil.which("belenios-tool") is None:
            show(f"{folder} is for belenios-tool, which is not installed here.")
            return
        for what in ("verify", "compute-result"):
            p = subprocess.run(["belenios-tool", "election", what, "--dir", folder],
                               capture_output=True, text=True, check=False)
            if p.returncode != 0:
                raise Failure(f"belenios-tool: {p.stdout}{p.stderr}")
            show(f"\nbelenios-tool election {what} --dir {os.path.relpath(folder)}\n"
                 + (p.stdout if what == "compute-result" else p.stderr).rstrip())
        published = count.published(report)
        ours = [[published[c["id"], self.definition["units"][0]["id"]][s] for s in count.slots(c)]
                for c in self.definition["contests"]]
        if json.loads(p.stdout)["result"] != ours:
            raise Failure(f"belenios-tool counts {p.stdout}, not {ours}")
        show("belenios-tool accepts what was exported, and counts the same.")

    def check_receipts(self, archive):
        folder = self.e.path("receipts")
        names_ = sorted(f for f in os.listdir(folder) if f.endswith(".receipt"))
        self.e.together(lambda name: self.e.run(
            self.e.program("voter-observer"), "receipt", os.path.join(folder, name),
            "--archive", archive, "--fingerprint", self.e.fingerprint), names_)

    def conclude(self, verified):
        """Where to look next, then the end of `kalpis verify`: the winners and the verdict."""
        folder = os.path.relpath(self.e.folder)
        show(f"\nResult page:  {folder}/page/index.html\n"
             f"Check again:  build/kalpis verify {folder}/election.kalpis \\\n"
             f"                  --fingerprint $(cat {folder}/fingerprint)\n")
        show(re.search(r"^(outcome:|YES).*", verified, re.M | re.S)[0].strip())

    def run(self):
        self.set_up()
        self.vote()
        self.conclude(self.judge(self.finish()))


def main():
    demo = None
    try:
        demo = Demo()
        demo.run()
        return 0
    except (Failure, OSError) as e:
        show(f"\nThe demo failed: {e}")
        if getattr(e, "errno", None) == errno.ENOSPC:
            show("The disk is full. Free some space, and run it again.")
        return 1
    except KeyboardInterrupt:
        show("\nstopped")
        return 130
    finally:
        if demo is not None and hasattr(demo, "e"):
            demo.e.stop_nodes()


if __name__ == "__main__":
    sys.exit(main())
