"""
oauth_cases.py: a server that sends mail and reads bounces with OAuth alone.

A site has `tokens` and `provider` from oauth_provider.py, `set_up(text)`, which runs the setup with
a file, and `status()`. test_oauth uses mocks, full_oauth Dovecot, and full_oauth_packages Dovecot
and an installed server.
"""
import pathlib
import re

from testlib import expect, read, write_file
from testlib.mail import MailServer
from testlib.servers.api_cases import code_of, has
from testlib.servers.bounces import last_mail, not_reached, report_on
from testlib.servers.imap_mock import NOT_CONNECTED
from testlib.servers.oauth_provider import CLIENT, MAILBOX, SECRET, TokenServer
from testlib.servers.outages import operate
from testlib.servers.server_elections import member_list, prepare
from testlib.servers.server_harness import Server
from testlib.servers.server_terminal import OperatorTerminal


def mail_settings(s, client=CLIENT, secret=SECRET):
    """With a limit on connections, as for Microsoft, every message has its own login."""
    return (f"[mail]\nfrom = {MAILBOX}\nserver = {s.provider.smtp}\nuser = {MAILBOX}\n"
            f"per_minute = 6000\nconnections = 3\n"
            f"[bounces]\nserver = {s.provider.imap}\ntest_address =\n"
            f"[oauth]\ntenant = {s.tokens.url}/token\nclient_id = {client}\n"
            f"client_secret = {secret}\n")


class OAuthServer(Server):
    def __init__(self, folder, provider):
        super().__init__(folder, leases=1)
        self.tokens = TokenServer(self.now)
        self.provider = provider(self.path("provider"), self.tokens, self.mailbox)

    def set_up(self, text):
        write_file(self.path("given.ini"), text + "".join(
            f"[{name}]\n" + "".join(f"{k} = {v}\n" for k, v in self.settings[name].items())
            for name in ("server", "ports")))
        return operate(self, "setup", "--config", self.path("given.ini"))

    def status(self):
        return operate(self, "status")[1]

    def stop(self):
        super().stop()
        self.provider.stop()


def the_dialogue_asks_for_oauth_only_on_request(s):
    def mailed_number(_):
        return re.search(r"\d{6}", s.mailbox.texts("operator@")[-1])[0]

    def run(*login):
        with OperatorTerminal(s.command("setup"), s.env) as t:
            t.reply(("Domain", ""), ("Who runs", ""), ("Who may create", ""), ("From which", ""),
                    *login, ("in an hour", ""), ("in a day", ""), ("Your own", ""),
                    ("Type the number", mailed_number), ("Where do backups go", "none"), skips=0)
            expect(SECRET in t.finish(), False, "the secret on the screen")
        return read(s.home, "server.ini").decode()

    has(run(("Mail server", s.provider.smtp), ("type: oauth", "oauth"),
            ("tenant", "http://a.example/"), ("tenant's ID", f"{s.tokens.url}/token"),
            ("client", CLIENT), ("secret", SECRET), ("address of the mailbox", MAILBOX)), SECRET)
    plain = run(("Mail server", f"127.0.0.1:{s.mailbox.port}"), ("tenant", "-"), ("User name", "-"))
    expect("oauth" in plain or SECRET in plain, False, "a section that earlier releases refuse")


def the_setup_names_what_is_wrong(s):
    def refuses(cause, text):
        code, output = s.set_up(text)
        expect(code != 0, True, f"a refusal: {output}")
        has(output, cause)

    refuses("client secret is wrong", mail_settings(s, secret="its ID"))
    refuses("no such application", mail_settings(s, client="other"))
    refuses("as the user name", mail_settings(s).replace(f"user = {MAILBOX}\n", ""))
    refuses("does not accept passwords", mail_settings(s).replace(
        "[bounces]\n", "[bounces]\nuser = returns\npassword = letmein\n"))
    s.tokens.has_consent = False
    refuses("may use this mailbox", mail_settings(s))
    s.tokens.has_consent = True
    code, output = s.set_up(mail_settings(s))
    expect(code, 0, output)


def the_setup_blames_the_token_only_if_it_was_sent(s):
    other = MailServer(password="only passwords")
    try:
        text = mail_settings(s).replace(s.provider.smtp, f"127.0.0.1:{other.port}")
        has(s.set_up(text)[1], "does not accept OAuth")
    finally:
        other.stop()


def the_setup_quotes_why_a_folder_is_refused_after_the_login(s):
    text = mail_settings(s).replace("[bounces]\n", "[bounces]\nfolder = Unreachable\n")
    has(s.set_up(text)[1], NOT_CONNECTED)


def the_dialogue_moves_a_mailbox_from_its_password_to_oauth(s):
    path = s.path("home", "server.ini")
    head, section = read(path).decode().split("[bounces]")
    write_file(path, head + "[bounces]" + section.replace('user = ""', f"user = {MAILBOX}", 1)
               .replace('password = ""', "password = letmein", 1))
    has(read(path).decode(), "letmein")
    with OperatorTerminal(s.command("setup", "--bounces"), s.env) as t:
        t.reply(("IMAP server", ""), ("User name", ""), ("with OAuth too, type - ", "-"),
                ("Address for bounces", ""), ("does not exist", ""), skips=0)
        has(t.finish(), "The settings are saved")
    expect(b"letmein" in read(path), False, "the earlier password")


def come_back(s, member):
    s.provider.deposit(report_on(last_mail(s, f"m{member}@")))
    s.pass_minutes(1)
    s.wait_for("the mark", lambda: s.provider.is_empty() and member in not_reached(s.e))


def an_election_sends_its_mail_and_reads_its_bounces(s):
    s.start()
    s.e = prepare(s.login(), "Board", member_list("m", 20), minimum=5)
    before = len(s.tokens.issued)
    s.e.order("start")
    for member in range(1, 21):
        code_of(s, f"m{member}@")
    expect(len(s.tokens.issued) - before < 10, True, "a token serves many messages")
    come_back(s, 1)


def tokens_are_renewed_before_they_expire(s):
    s.e.order("resend", member=2, now=True)
    code_of(s, "m2@", 2)
    s.tokens.refused.clear()
    old = set(s.tokens.issued)
    s.pass_minutes(61)
    s.e.order("resend", member=3, now=True)
    code_of(s, "m3@", 2)
    come_back(s, 4)
    expect(sum(token in old for token in s.tokens.refused), 0, "logins with an expired token")


def a_revoked_token_is_replaced(s):
    s.e.order("resend", member=5, now=True)
    code_of(s, "m5@", 2)
    s.tokens.issued.update(dict.fromkeys(s.tokens.issued, 0))
    s.e.order("resend", member=6, now=True)
    code_of(s, "m6@", 2)


def an_expired_secret_is_named_and_a_new_one_ends_the_outage(s):
    s.tokens.secret, s.tokens.expired_secret = "second secret", SECRET
    s.pass_minutes(61)
    s.e.order("resend", member=7, now=True)
    s.wait_for("the cause, for sending and for reading",
               lambda: s.pass_minutes(1) or s.status().count("client secret has expired") >= 2)
    expect(s.mailbox.texts("m7@", "voting code:")[1:], [], "mail without a token")
    expect(s.set_up(mail_settings(s, secret="second secret"))[0], 0, "the setup")
    code_of(s, "m7@", 2)
    come_back(s, 8)


def no_token_is_stored_and_the_secret_only_with_the_mail_account(s):
    s.halt()
    files = {path: read(path) for path in [pathlib.Path(s.path("log")),
                                           *pathlib.Path(s.home).rglob("*")] if path.is_file()}
    expect([path for path, data in files.items()
            if any(token[:40].encode() in data for token in s.tokens.issued)], [], "tokens")
    expect({path.name for path, data in files.items() if b"second secret" in data},
           {"server.ini", "account"}, "files with the secret")


CASES = [the_setup_names_what_is_wrong, an_election_sends_its_mail_and_reads_its_bounces,
         tokens_are_renewed_before_they_expire, a_revoked_token_is_replaced,
         an_expired_secret_is_named_and_a_new_one_ends_the_outage,
         no_token_is_stored_and_the_secret_only_with_the_mail_account]
