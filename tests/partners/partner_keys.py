"""
partner_keys.py: an election on real nodes, whose three keys are the automatic trustees of partner
servers.  The test plays home's officer, and writes each server's offer file.
"""
import glob
import os
import struct
import time

from testlib import expect, polling, read, wait_for
from server_keys import ALL, CODES, ServerKeys
from testlib.browsers.trustee_stage import BUILD, CAST, CHAIR, Stage, write

HOSTS = [f"localhost:{8001 + i}" for i in ALL]
PROVIDER = "login.example.edu"
MEMBERS, PARTNER, DAY = 8, 1, 24 * 60


def vector(data):
    return struct.pack(">H", len(data)) + data


def translated(value, languages):
    """Repeats each English text of a definition for every language."""
    if isinstance(value, list):
        return [translated(v, languages) for v in value]
    if not isinstance(value, dict):
        return value
    return dict.fromkeys(languages, value["en"]) if "en" in value else {
        key: translated(v, languages) for key, v in value.items()}


class PartnerKeys(ServerKeys):
    """`ahead` is the trustees' time in minutes from the start.  Voting closes at -20."""
    languages = ["en", "de", "fr", "es", "it", "nl", "pt", "sv"]

    def __init__(self, folder):
        Stage.__init__(self, folder, [CHAIR], threshold=3, publish_min=5, finish_minutes=5,
                       rehearsal=True, tests_per_kiosk=1, languages=self.languages)
        self.began = 60 * (self.definition["closes"] + 20) + 2
        self.origins = [self.origin, *(f"http://board.{host}" for host in HOSTS[1:])]
        self.definition["remote"] = {"gateways": self.origins, "help": {"en": "Ask Kim."}}
        self.definition = translated(self.definition, self.languages)
        self.gateways = list(ALL)   # the gateway whose keys each server publishes at /peer
        self.output, self.ahead, self.holding, self.folder_asked = {}, -60, None, None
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
        data = (struct.pack(">16sIII", b"kalpis-offer-01\n", MEMBERS, 0, self.definition["closes"])
                + vector(self.definition["title"]["en"].encode()) + bytes([own, len(HOSTS)]))
        for i in ALL:
            keys = read(self.gateway(self.gateways[i])).decode().split()
            data += (vector(HOSTS[i].encode()) + vector(self.origins[i].encode()) + b"\1" +
                     vector(self.cards[i]) + bytes.fromhex(keys[3] + keys[5]) +
                     bytes([i == self.holding]))
        return write(self.path("servers", str(own), "offer"), data)

    def clock(self, is_behind):
        """The trustees' clocks stand still between runs, however slow the machine is."""
        seconds = int(self.began + 60 * self.ahead - time.time())
        shift = write(self.path("shift"), struct.pack("q", seconds))
        return ["env", "TZ=UTC", f"LD_PRELOAD={BUILD}/tests/e2e/shifted.so",
                f"SHIFTED_CLOCK={shift}"]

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

    def texts(self, text):
        return [f"{language}={text}" for language in self.languages]

    def expect_question(self, *parts):
        """The expected texts must appear in this order."""
        rest = text = self.question().replace("\u2068", "").replace("\u2069", "")
        for part in parts:
            assert part in rest, f"{part} is missing in: {text}"
            rest = rest.split(part, 1)[1]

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


def an_election_of_over_sixty_days_goes_to_the_operator(s):
    s.ahead = -61 * DAY
    s.sign(PARTNER, answer="ask", clause="duration")
    s.expect_question("Voting closes at 20", "Approve if you will keep this server running")
    s.ahead = -60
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
        s.admit(i + 1, s.gateway(i), s.origins[i])
    proposal = s.step("open")
    s.approve(PARTNER, proposal, answer="wait", clause="gateways")
    s.admit(3, s.gateway(2), s.origins[2])
    s.gateways = [0, 2, 1]   # all keys are admitted, but two under each other's number
    s.approve(PARTNER, proposal, answer="wait", clause="gateways")
    s.gateways = list(ALL)
    s.carry(proposal, [s.approve(i, proposal)[0] for i in ALL])
    os.symlink(s.path("servers", "0"), s.path("kiosk"))
    s.vote(6)


def a_cancellation_needs_an_approval_of_that_very_text(s):
    first, second = (s.proposal("cancel", *s.texts(text)) for text in ("A misprint.", "We lose."))
    request, other = (s.approve(0, proposal)[0] for proposal in (first, second))
    s.approve(2, first, answer="ask", clause="home-first")
    s.expect_question("wants to cancel", f"{HOSTS[0]} has not signed this request", "A misprint.")
    s.reply("approved")
    s.approve(2, second, answer="ask", clause="home-first")
    for false in (other, s.approve(2, first)[0]):
        s.approve(PARTNER, first, "--request", false, answer="ask", clause="home-first")
    s.approve(PARTNER, first, "--request", request, answer="ask", clause="cancel")
    s.expect_question("6 of 8", "cannot take an approval back", "> [en] A misprint.")
    s.reply("approved")
    s.approve(PARTNER, second, "--request", other, answer="ask", clause="cancel")
    s.approve(PARTNER, first, "--request", request)


def ask_partner(s, proposal, clause):
    s.approve(PARTNER, proposal, "--request", *s.approve(0, proposal), answer="ask", clause=clause)


def the_question_about_a_long_extension_gives_its_times_and_the_turnout(s):
    old, new = (time.gmtime(60 * (s.definition["closes"] + days * DAY)) for days in (0, 8))
    ask_partner(s, s.proposal("extend", "--closes", time.strftime("%FT%RZ", new)), "extend")
    s.expect_question(time.strftime("from %F %R", old), time.strftime("to %F %R", new), "6 of 8",
                      "Approve only if")


def the_longest_notice_is_quoted_in_full_after_the_warnings(s):
    texts = s.texts(text := "x" * 512)
    s.run(s.program("tally-officer"), "notice", "--kind", "withdrawal", "--contest", "chair",
          "--option", "o3", *texts, "--key", s.path("keys", "officer.key"), *s.secret(),
          "--archive", s.archive(), "--fingerprint", s.fingerprint, "--out", out := s.paper("note"))
    ask_partner(s, out, "announcement")
    s.expect_question("withdraw an option", "“Who shall chair the club?”", "“Dan”", "Approve only",
                      *[f"> [{language}] {text}\n" for language in s.languages])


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
    archive = wait_for("the nodes' cosignatures", lambda: "clause=cosigned" not in s.run(
        *s.clock(False), s.program("tally-trustee"), "auto", "decrypt", *s.key(0), "--offer",
        s.offer(0), "--archive", export := s.archive(), "--out", s.paper("never"),
        ok=(CODES["wait"],)).stdout and export, pause_s=1)
    for i in ALL:
        s.auto(i, "decrypt", "--archive", archive, answer="wait", clause="restore-window")
    s.ahead += 7
    for i in ALL:
        s.auto(i, "decrypt", "--archive", archive, answer="ask", clause="interruption")
        s.expect_question("during 2 separate periods" if i == PARTNER else "running between")
        s.reply("approved")
        s.submit(*s.auto(i, "decrypt", "--archive", archive))
    s.in_phase("final")


def the_result_page_names_the_servers_and_says_what_home_and_the_provider_could_do(s):
    for _ in polling("the nodes' cosignatures", pause_s=1):
        s.run(s.program("voter-observer"), "publish", s.archive(), s.path("result"), "--replace",
              "--fingerprint", s.fingerprint)
        page = read(s.path("result", "index.html")).decode().split("<script")[0]
        text = page.replace("\u2068", "").replace("\u2069", "")
        if f"was signed by: {', '.join(HOSTS)}." in text:
            break
    for sentence in (f"Decrypting needs 3 of these servers: {', '.join(HOSTS)}.",
                     "One person can own several of these names.",
                     f"The organiser’s server, {HOSTS[0]}, made the list of voters",
                     f"Members could sign in at {PROVIDER}."):
        assert sentence in text, sentence
    assert "independent" not in text.replace("not independent", "")


CASES = [a_partner_refuses_homes_key_in_another_partners_place,
         an_election_of_over_sixty_days_goes_to_the_operator,
         open_waits_until_each_servers_own_gateway_is_admitted,
         a_cancellation_needs_an_approval_of_that_very_text,
         the_question_about_a_long_extension_gives_its_times_and_the_turnout,
         the_longest_notice_is_quoted_in_full_after_the_warnings,
         an_end_that_drops_a_gateway_waits_a_day_and_then_needs_the_operator,
         the_count_waits_until_a_restore_would_be_noticed,
         the_result_page_names_the_servers_and_says_what_home_and_the_provider_could_do]
