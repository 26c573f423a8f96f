"""
mail_blocks.py: mailings on a real server, whose provider accepts every message and returns some.
The server's `members` is their size. test_mail_blocks has small ones, and full_mail_blocks large.
"""
import os
import re

from testlib import Server, expect
from testlib.servers.api_cases import has, wait_mail
from testlib.servers.bounces import hand_in, last_mail, not_reached, report_on
from testlib.servers.server_elections import prepare

UNHEARD_OF = "554 5.3.9 Konto vorübergehend stillgelegt"
MIXED = ["large.example", "a.example", "large.example", "b.example", "large.example", "c.example"]
A_THIRD = ["a.example", "b.example", "large.example"]
MOST_HELD, SOME_HELD = "Emails cannot be sent at the moment", "Emails to some members are paused"


class BlockedServer(Server):
    def __init__(self, folder, members, per_minute):
        super().__init__(folder, {"bounces": {"server": "local"},
                                  "mail": {"per_minute": per_minute}}, leases=4)
        self.members = members
        self.kim = self.start().login()


class Mailing:
    def __init__(self, s, name, domains, **draft):
        self.s, self.seen, self.reports, self.delivered = s, len(s.mailbox.messages), 0, {}
        self.addresses = [f"{name}{i}@{domains[i % len(domains)]}" for i in range(s.members)]
        self.e = prepare(s.kim, name, "\n".join(["Email", *self.addresses]).encode(), minimum=5,
                         **draft)
        self.e.order("start")

    def carry(self, report_for=lambda mail: None):
        """Delivers or returns the next messages, up to five returned ones."""
        returned = 0
        while self.seen < len(self.s.mailbox.messages) and returned < 5:
            mail, self.seen = self.s.mailbox.messages[self.seen], self.seen + 1
            if mail["To"] in self.addresses and (report := report_for(mail)):
                hand_in(self.s, report)
                returned += 1
            elif mail["To"] in self.addresses:
                self.delivered[str(mail["To"])] = mail.get_content()
        self.reports += returned
        self.s.wait_for("the reports to be read",
                        lambda: not returned or not os.listdir(f"{self.e.folder}/private/bounces"))

    def until(self, what, condition, report_for=lambda mail: None):
        self.s.wait_for(what, lambda: self.carry(report_for) or condition())

    def is_paused(self):
        return os.path.exists(f"{self.e.folder}/private/bounced/pause")

    def everybody_gets_a_code(self, was_blocked):
        """The mail that was accepted before the block ended still comes back."""
        last = len(self.s.mailbox.messages)
        self.until("the last reports", lambda: self.seen >= last, was_blocked)
        self.s.pass_minutes(17)
        self.until("the retries", lambda: len(self.delivered) == len(self.addresses))
        for text in [text for text in self.delivered.values() if "voting code:" not in text]:
            expect(self.s.fetch(re.search(r"\S+/lost/\w+", text)[0], "POST", b"").status, 200,
                   "the button of the second invitation")
        self.until("the codes", lambda: all("voting code:" in text for text in
                                            self.delivered.values()) or self.s.pass_minutes(1))
        self.s.wait_for("the marks to go", lambda: not not_reached(self.e))


def blocked(mail):
    return report_on(mail, UNHEARD_OF)


def warns(e, words):
    return any(p["code"] == "mail-paused" and words in p["what"] for p in e.get()["problems"])


def all_are_told_of_the_large_domain(s, e, name):
    def mail(to):
        return s.wait_for(f"mail to {to}", lambda: [
            " ".join(m.get_content().split()) for m in list(s.mailbox.messages)
            if str(m["To"]).startswith(to) and str(m["Subject"]).endswith(f": {name}") and
            SOME_HELD in m.get_content()])[0]

    s.wait_for("the console's warning", lambda: warns(e, SOME_HELD))
    s.pass_minutes(6)
    has(mail("operator@"), "sending to large.example is paused")
    has(mail("kim@"), "They are tried again")


def members_who_forward_badly_pause_nothing(s):
    def forwarded(mail):
        return mail["To"] in bad and report_on(mail, "550 5.7.23 SPF failed", failed="x@y.example")

    m = Mailing(s, "forward", MIXED)
    bad = m.addresses[:max(8, s.members // 20)]
    m.until("all mail", lambda: len(m.delivered) + m.reports == s.members, forwarded)
    expect((m.is_paused(), list(not_reached(m.e).values())), (False, len(bad) * [
        "This address forwards its mail, and the forwarded email came back. "
        'The report says: "550 5.7.23 SPF failed"']), "the pause and the reasons")


def a_block_pauses_the_mailing(s, name, domains, **draft):
    m = Mailing(s, name, domains, **draft)
    m.until("a pause", m.is_paused, blocked)
    print(f"{name}: a pause began within {m.reports} reports.")
    expect(m.reports <= 30, True, "a pause within 30 reports")
    m.until("the console's warning", lambda: warns(m.e, MOST_HELD), blocked)
    has(next(iter(not_reached(m.e).values())), f'"{UNHEARD_OF}" Another one will be sent')
    m.everybody_gets_a_code(blocked)


def a_block_in_unknown_words_pauses_all_domains(s):
    a_block_pauses_the_mailing(s, "all", MIXED[1:] + ["d.example"], remind_with_link=True)


def members_nearly_all_at_one_domain_ask_for_their_code_afterwards(s):
    a_block_pauses_the_mailing(s, "one", 3 * ["large.example"] + ["a.example"] +
                               20 * ["large.example"])


def one_domain_that_blocks_holds_up_no_other(s):
    def by_one(mail):
        return mail["To"].endswith("@large.example") and blocked(mail)

    m = Mailing(s, "large", A_THIRD, remind_with_link=True)
    m.until("the others' mail", lambda: m.is_paused() and len(m.delivered) == s.members * 2 // 3,
            by_one)
    all_are_told_of_the_large_domain(s, m.e, "large")
    before = s.mailbox.texts(m.addresses[2], "voting code:")   # the pause may hold the first too
    for member in 3, 2:
        m.e.order("resend", member=member, now=True)
    wait_mail(s, m.addresses[1], "voting code:", 2)
    expect((warns(m.e, MOST_HELD), s.mailbox.texts(m.addresses[2], "voting code:")),
           (False, before), "the warning about all mail, and mail to the paused domain")
    m.everybody_gets_a_code(by_one)
    s.wait_for("the warning to go", lambda: not warns(m.e, SOME_HELD))


def a_meeting_reports_the_pause_of_one_domain(s):
    addresses = [f"hall{i}@{A_THIRD[i % 3]}" for i in range(15)]
    e = s.kim.create("meeting")
    e.put("/draft", {"title": "hall", "chair": "Kim Roe", "zone": "UTC", "holder": "server"})
    e.put("/files/members", "\n".join(["Email", *addresses]).encode())
    e.order("agenda", text="Buy a boat?\n")
    e.order("start")
    s.wait_for("the cards", lambda: [member["mail"] for member in e.get().json.get("meeting", {})
                                     .get("members", [])] == 15 * ["sent"])
    hand_in(s, *(blocked(last_mail(s, to, "voting card")) for to in addresses[2::3]))
    all_are_told_of_the_large_domain(s, e, "hall")
    s.pass_minutes(6)
    s.wait_for("the warning to go", lambda: not warns(e, SOME_HELD))


CASES = [members_who_forward_badly_pause_nothing, a_block_in_unknown_words_pauses_all_domains,
         members_nearly_all_at_one_domain_ask_for_their_code_afterwards,
         one_domain_that_blocks_holds_up_no_other, a_meeting_reports_the_pause_of_one_domain]
