"""server_keys.py: an election on real nodes, whose three keys are automatic trustees."""
import glob
import os

from testlib import expect, polling, read
from testlib.browsers.trustee_stage import BUILD, CHAIR, Stage, contest, write

HOST = "vote.example.org"
CODES = {"yes": 0, "wait": 75, "ask": 3, "never": 1}   # each answer's exit code
ALL, TWO = range(3), range(2)   # sets of trustees
# The stage's voters choose the options of the first contest in turn.
MOTION = contest("fee", "Shall the fee rise?", ["Yes", "No"], type="choose", min=1, max=1,
                 needed="two-thirds")
BOARD = {**CHAIR, "seats": 2, "categories": [
    {"id": "acme", "name": {"en": "Acme"}, "options": ["o0", "o1"], "max": 1}]}


class ServerKeys(Stage):
    """One of its six voters has the weight 100.  The trustees have the nodes' clock."""

    def __init__(self, folder):
        super().__init__(folder, [MOTION, BOARD], publish_min=3, weights_reveal="accepted",
                         rehearsal=True)
        self.definition["remote"] = {"gateways": [self.origin], "help": {"en": "Ask Kim."}}
        self.output, self.asked, self.other_tally = {}, None, None
        for i in ALL:
            trustee = self.program("tally-trustee")
            self.run(trustee, "keygen", *self.key(i))
            self.run(trustee, "card", *self.key(i), "--name", f"server:{HOST}/{i + 1}", "--address",
                     self.address(i), "--node", self.path("nodes", str(i), "node.pub"),
                     "--out", self.path("keys", f"t{i}.card"))
        self.publish_manifest()

    def key(self, i):
        return ["--key", self.path("keys", f"t{i}.key"), *self.secret()]

    def keys_folder(self):
        return self.path("keys")

    def clock(self, is_behind):   # late.so sets the clock back by an hour
        return ["env", f"LD_PRELOAD={BUILD}/tests/e2e/late.so"] if is_behind else []

    def auto(self, i, task, *more, answer="yes", clause=None, is_behind=None):
        """Runs `tally-trustee auto`, and returns the files that it wrote."""
        clock = self.clock(self.is_behind if is_behind is None else is_behind)
        out = self.paper(task)
        done = self.run(*clock, self.program("tally-trustee"), "auto", *self.key(i), task, *more,
                        "--out", out, ok=(CODES[answer],))
        self.output = dict(line.split("=", 1) for line in done.stdout.splitlines() if "=" in line)
        expect((self.output["answer"], self.output.get("clause")), (answer, clause), "the verdict")
        written = sorted(glob.glob(f"{out}*"))
        expect(bool(written), answer == "yes" and task != "erase", "output")
        return written

    def question(self):
        return read(os.path.join(self.keys_folder(), "question")).decode()

    def reply(self, word):
        write(os.path.join(self.keys_folder(), f"reply-{self.output['question']}"),
              f"{word}\n".encode())

    def sign(self, i, **verdict):
        return self.auto(i, "sign", "--manifest", self.path("manifest.json"), **verdict)

    def agree(self, officer, proposal, archive, by):
        """If self.asked names a clause, the operator approves it first."""
        given = ["approve", "--archive", archive, "--proposal", proposal]
        if self.asked is not None:
            self.auto(0, *given, answer="ask", clause=self.asked)
            self.asked = None
            self.reply("approved")
        approvals = [self.auto(i, *given)[0] for i in by]
        self.run(*officer, "--combine", proposal, "--out", f"{proposal}.tx", *approvals)
        self.submit(f"{proposal}.tx")

    def cosigned_archive(self):
        """The first export for which decryption no longer waits for a cosignature."""
        for _ in polling("the nodes' cosignatures", pause_s=1):
            archive = self.archive()
            done = self.run(self.program("tally-trustee"), "auto", *self.key(2), "decrypt",
                            "--archive", archive, "--out", self.paper("probe"), ok=(3, 75))
            if done.returncode == 3:
                return archive


def small_groups_need_the_operators_approval_of_that_very_manifest(s):
    s.sign(0, answer="ask", clause="small-groups")
    assert "only 3 ballots" in s.question(), s.question()
    s.reply("refused")
    s.sign(1, answer="never", clause="small-groups")
    s.reply("approved")
    approved = read(s.path("manifest.json")), s.fingerprint
    s.definition["publish_min"] = 1
    s.publish_manifest()
    s.sign(0, answer="ask", clause="small-groups")
    os.rename(s.path("manifest.json"), s.path("other.json"))
    s.files["/manifest"], s.fingerprint = approved
    write(s.path("manifest.json"), approved[0])
    s.start_chain([s.sign(i)[0] for i in ALL])
    s.auto(0, "sign", "--manifest", s.path("other.json"), answer="never", clause="fresh-key")


def the_ceremony_runs_and_a_rare_weight_is_asked_about_before_voting(s):
    while s.ceremony_now() is not None:
        archive = s.archive()
        s.submit(*[s.auto(i, "ceremony", "--archive", archive)[0] for i in ALL])
    for task in ("ceremony", "decrypt", "erase"):
        s.auto(0, task, "--archive", s.archive(), answer="wait", clause="due")
    s.enrol_voters(6, last_weight=100)
    s.asked = "weights"
    s.phase("open", TWO)
    assert "6 voters have a voting weight that fewer than 10" in s.question(), s.question()


def end_voting(s, ballots):
    s.vote(ballots)
    s.close_polls()
    s.phase("end", TWO)
    return s.cosigned_archive()


def the_count_waits_for_the_clock_and_asks_after_an_interruption(s):
    """The clocks jump by an hour, across the finish time."""
    s.save_nodes()
    archive = s.other_tally = end_voting(s, 4)
    s.auto(0, "decrypt", "--archive", archive, answer="wait", clause="finish-time", is_behind=True)
    s.auto(0, "decrypt", "--archive", archive, answer="ask", clause="interruption")
    assert "no record of running between" in s.question(), s.question()
    s.reply("approved")


def an_approval_does_not_cover_a_second_restore_and_only_one_tally_is_decrypted(s):
    s.restore_nodes()
    archive = end_voting(s, 3)
    s.auto(0, "decrypt", "--archive", archive, answer="ask", clause="interruption")
    s.reply("approved")
    s.submit(*[s.auto(i, "decrypt", "--archive", archive)[0] for i in TWO])
    s.in_phase("final")
    os.remove(os.path.join(s.keys_folder(), f"reply-{s.question().split()[0]}"))   # open again
    s.auto(1, "decrypt", "--archive", s.other_tally, answer="never", clause="one-tally")
    expect(os.path.exists(os.path.join(s.keys_folder(), "question")), False, "the open question")
    expect(s.verify(s.final_archive())["verdict"], "yes", "the verdict")


def an_erased_key_cannot_decrypt_but_signs_a_decision(s):
    archive = s.archive()
    check = [s.program("tally-trustee"), "check-key", *s.key(0), "--archive", archive]
    s.run(*check)
    os.link(s.path("keys", "t0.key"), s.path("old.key"))
    for i in (0, 0, 1):
        s.auto(i, "erase", "--archive", archive)
    assert "cannot decrypt your share" in s.run(*check, ok=range(1, 100)).stderr
    expect(set(read(s.path("old.key"))), {0}, "the old file's bytes")
    at, proposal = ["--archive", archive, "--fingerprint", s.fingerprint], s.paper("decision")
    s.run(s.program("tally-officer"), "decide", "--kind", "other", "en=No objections.",
          "--key", s.path("keys", "officer.key"), *s.secret(), *at, "--out", proposal)
    s.agree([s.program("tally-officer"), "propose", *at], proposal, archive, TWO)


def the_result_page_says_that_the_server_held_the_key(s):
    s.run(s.program("voter-observer"), "publish", s.archive(), s.path("result"), "--fingerprint",
          s.fingerprint)
    page = read(s.path("result", "index.html")).decode()
    assert f"The server {HOST} holds the key. Its operator could read your vote." in page
    text = page.split("<script")[0]
    assert "Carried: the required majority was reached" in text and "percentage points" not in text
    assert "It takes the keys of 2 of" not in text
    assert "named after this server are not people" in text


CASES = [small_groups_need_the_operators_approval_of_that_very_manifest,
         the_ceremony_runs_and_a_rare_weight_is_asked_about_before_voting,
         the_count_waits_for_the_clock_and_asks_after_an_interruption,
         an_approval_does_not_cover_a_second_restore_and_only_one_tally_is_decrypted,
         an_erased_key_cannot_decrypt_but_signs_a_decision,
         the_result_page_says_that_the_server_held_the_key]
