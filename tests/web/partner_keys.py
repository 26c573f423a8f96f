"""
partner_keys.py: an election on real nodes, whose three keys are the automatic trustees of partner
servers.  The test plays home's officer, and writes each server's offer file.
"""
import glob
import os
import struct
import time

from server_keys import ALL, ServerKeys
from trustee_stage import BUILD, CAST, CHAIR, PATIENCE, Stage, read, write
from gateway_cases import expect

HOSTS = [f"localhost:{8001 + i}" for i in ALL]
PROVIDER = "login.example.edu"
MEMBERS, PARTNER, DAY = 8, 1, 24 * 60


def vector(data):
    return struct.pack(">H", len(data)) + data


class PartnerKeys(ServerKeys):
    """`ahead` is the trustees' time in minutes from the start.  Voting closes at -20."""

    def __init__(self, folder):
        Stage.__init__(self, folder, [CHAIR], threshold=3, publish_min=5, finish_minutes=5,
                       rehearsal=True)
        self.began = 60 * (self.definition["closes"] + 20) + 2
        self.origins = [self.origin, *(f"http://board.{host}" for host in HOSTS[1:])]
        self.definition["remote"] = {"gateways": self.origins, "help": {"en": "Ask Kim."}}
        self.said, self.ahead, self.holding, self.folder_asked = {}, -60, None, None
        for i in ALL:
            os.makedirs(self.path("servers", str(i)))
            self.make_card(self.key(i), i, f"t{i}.card")
            self.run(CAST, "keygen", self.path("servers", str(i), "secret"), self.gateway(i))
        self.cards = [read(self.path("keys", f"t{i}.card")) for i in ALL]
        self.run(self.program("tally-officer"), "keygen", "--role", "registrar", "--name",
                 f"Election server (OpenID Connect: {PROVIDER})", *self.secret(), "--key",
                 self.path("keys", "registrar.key"), "--out", self.path("keys", "registrar.card"))

    def key(self, i):
        return ["--key", self.path("servers", str(i), "trustee.key"), *self.secret()]

    def gateway(self, i):
        return self.path("servers", str(i), "gateway.pub")

    def make_card(self, key, i, name):
        self.run(self.program("tally-trustee"), "keygen", *key)
        self.run(self.program("tally-trustee"), "card", *key, "--name",
                 f"server:{HOSTS[i]}/{i + 1}", "--address", self.address(i), "--node",
                 self.path("nodes", str(i), "node.pub"), "--out", self.path("keys", name))

    def offer(self, own):
        """The file of common/office/auto_offer.c."""
        data = struct.pack(">16sIIBB", b"kalpis-offer-01\n", MEMBERS, self.definition["closes"],
                           own, len(HOSTS))
        for i in ALL:
            keys = read(self.gateway(i)).decode().split()
            data += (vector(HOSTS[i].encode()) + vector(self.origins[i].encode()) + b"\1" +
                     vector(self.cards[i]) + bytes.fromhex(keys[3] + keys[5]) +
                     bytes([i == self.holding]))
        return write(self.path("servers", str(own), "offer"), data)

    def clock(self, is_behind):
        """The trustees' clocks stand still between runs, however slow the machine is."""
        seconds = int(self.began + 60 * self.ahead - time.time())
        shift = write(self.path("shift"), struct.pack("q", seconds))
        return ["env", f"LD_PRELOAD={BUILD}/tests/e2e/shifted.so", f"SHIFTED_CLOCK={shift}"]

    def auto(self, i, task, *more, **verdict):
        self.folder_asked = self.path("servers", str(i))
        return super().auto(i, task, "--offer", self.offer(i), *more, **verdict)

    def keys_folder(self):
        return self.folder_asked

    def officer(self):
        return [self.program("tally-officer"), "propose", "--archive", self.archive(),
                "--fingerprint", self.fingerprint]

    def proposal(self, *what):
        self.run(*self.officer(), "--out", out := self.paper("proposal"), *what)
        return out

    def step(self, what):
        return self.proposal(what, "--reason", "It is a test.", "--minutes", self.paper("minutes"))

    def approve(self, i, proposal, *more, **verdict):
        return self.auto(i, "approve", "--archive", self.archive(), "--proposal", proposal, *more,
                         **verdict)

    def carry(self, proposal, approvals):
        self.run(*self.officer(), "--combine", proposal, "--out", f"{proposal}.tx", *approvals)
        self.submit(f"{proposal}.tx")

    def admit(self, number, keys, label):
        self.run(self.program("tally-officer"), "device", "--key", self.path("keys", "officer.key"),
                 *self.secret(), "--archive", self.archive(), "--fingerprint", self.fingerprint,
                 "--kiosk", number, "--keys", keys, "--label", label,
                 "--out", out := self.paper("device"))
        self.submit(out)


def a_partner_refuses_homes_key_in_another_partners_place(s):
    s.make_card(["--key", s.path("keys", "false.key"), *s.secret()], 2, "false.card")
    os.replace(s.path("keys", "false.card"), s.path("keys", "t2.card"))
    s.publish_manifest()
    s.sign(PARTNER, answer="never", clause="peers")
    write(s.path("keys", "t2.card"), s.cards[2])
    s.publish_manifest()
    s.start_chain([s.sign(i)[0] for i in ALL])


def open_waits_until_each_servers_own_gateway_is_admitted(s):
    while s.ceremony_now() is not None:
        archive = s.archive()
        s.submit(*[s.auto(i, "ceremony", "--archive", archive)[0] for i in ALL])
    write(s.path("keys", "voters"), b"".join(b"all 1 %d\n" % (i + 1) for i in range(MEMBERS)))
    s.run(s.program("tally-officer"), "enrol", "--key", s.path("keys", "registrar.key"),
          *s.secret(), "--archive", s.archive(), "--fingerprint", s.fingerprint, "--voters",
          s.path("keys", "voters"), "--out", s.path("enrolment"))
    s.submit(*glob.glob(s.path("enrolment", "*.tx")))
    os.rename(s.path("enrolment", "cards"), s.path("cards"))
    for i in range(2):
        s.admit(i, s.gateway(i), s.origins[i])
    proposal = s.step("open")
    s.approve(PARTNER, proposal, answer="wait", clause="gateways")
    s.admit(2, s.gateway(2), s.origins[2])
    s.carry(proposal, [s.approve(i, proposal)[0] for i in ALL])
    os.symlink(s.path("servers", "0"), s.path("kiosk"))
    s.vote(6)


def a_cancellation_needs_homes_request_and_later_an_approval_of_that_very_text(s):
    first, second = (s.proposal("cancel", f"en={text}") for text in ("A misprint.", "We lose."))
    request, other = (s.approve(0, proposal)[0] for proposal in (first, second))
    s.approve(PARTNER, first, answer="wait", clause="home-first")
    s.approve(PARTNER, first, "--request", other, answer="wait", clause="home-first")
    by_partner = s.approve(2, first, "--request", request)[0]
    s.approve(PARTNER, first, "--request", by_partner, answer="wait", clause="home-first")
    s.ahead = -30
    s.approve(PARTNER, first, "--request", request, answer="ask", clause="cancel")
    assert "> [en] A misprint." in s.question() and "6 of 8" in s.question(), s.question()
    s.reply("approved")
    s.approve(PARTNER, second, "--request", other, answer="ask", clause="cancel")
    s.approve(PARTNER, first, "--request", request)


def an_end_that_drops_a_gateway_waits_a_day_and_then_needs_the_operator(s):
    s.close_polls()
    s.ahead, s.holding, end, approvals = 0, 2, s.step("end"), []
    s.approve(PARTNER, end, answer="wait", clause="grace")
    s.ahead = DAY
    for i in ALL:
        s.approve(i, end, answer="ask", clause="drops-ballots")
        expect([host in s.question() for host in HOSTS], [k in (i, 2) for k in ALL], "who is named")
        s.reply("approved")
        approvals += s.approve(i, end)
    s.carry(end, approvals)


def the_count_waits_until_a_restore_would_be_noticed(s):
    deadline = time.monotonic() + PATIENCE
    while "clause=cosigned" in s.run(
            *s.clock(False), s.program("tally-trustee"), "auto", "decrypt", *s.key(0), "--offer",
            s.offer(0), "--archive", archive := s.archive(), "--out", s.paper("never"),
            ok=(75,)).stdout:
        assert time.monotonic() < deadline, "the nodes do not cosign"
    for i in ALL:
        s.auto(i, "decrypt", "--archive", archive, answer="wait", clause="restore-window")
    s.ahead += 7
    for i in ALL:
        s.auto(i, "decrypt", "--archive", archive, answer="ask", clause="interruption")
        s.reply("approved")
        s.submit(*s.auto(i, "decrypt", "--archive", archive))
    s.in_phase("final")


def the_result_page_names_the_servers_and_says_what_home_and_the_provider_could_do(s):
    deadline, text = time.monotonic() + PATIENCE, ""
    while f"was signed by: {', '.join(HOSTS)}." not in text:
        assert time.monotonic() < deadline, "the nodes do not cosign"
        s.run(s.program("voter-observer"), "publish", s.archive(), s.path("result"), "--replace",
              "--fingerprint", s.fingerprint)
        page = read(s.path("result", "index.html")).decode().split("<script")[0]
        text = page.replace("\u2068", "").replace("\u2069", "")
    for sentence in (f"Decrypting needs 3 of these servers: {', '.join(HOSTS)}.",
                     "One person can own several of these names.",
                     f"The organiser’s server, {HOSTS[0]}, made the list of voters",
                     f"Members could sign in at {PROVIDER}."):
        assert sentence in text, sentence
    assert "independent" not in text.replace("not independent", "")


CASES = [a_partner_refuses_homes_key_in_another_partners_place,
         open_waits_until_each_servers_own_gateway_is_admitted,
         a_cancellation_needs_homes_request_and_later_an_approval_of_that_very_text,
         an_end_that_drops_a_gateway_waits_a_day_and_then_needs_the_operator,
         the_count_waits_until_a_restore_would_be_noticed,
         the_result_page_names_the_servers_and_says_what_home_and_the_provider_could_do]
