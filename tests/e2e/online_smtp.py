"""
online_smtp.py: an online election whose mail goes to a provider on loopback.  The provider requires
STARTTLS and a login, and can throttle, refuse and stall.  It needs /usr/bin/python3 for aiosmtpd.
"""
import asyncio
import email
import glob
import json
import logging
import os
import ssl
import subprocess
import time
import warnings

from testlib import read
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from testlib.mail import MAIL_POLICY
from online_cases import Server
from ports import free_base

warnings.simplefilter("ignore")
logging.getLogger("mail.log").setLevel(logging.CRITICAL)
HELP_LINK = "https://support.example.org/mail/?p=BadCredentials"
LOGIN_REFUSAL = ("535-5.7.8 Username and password not accepted. " + "Please read on. " * 12 +
                 f"\r\n535 5.7.8 {HELP_LINK}")


class Provider:
    """Writes each delivered message into the folder `mail`, where Server.mails reads it."""

    def __init__(self, site, has_utf8=True):
        self.site, self.password = site, 'a "secret" 100%'
        self.login_reply = LOGIN_REFUSAL
        self.per_hour = self.per_day = self.per_connection = None
        self.replies = {}      # recipient: the reply to RCPT
        self.stalls = set()    # recipients whose message gets no reply, though it is delivered
        self.logins, self.discarded, self.stalled = 0, 0, 0
        self.greetings, self.attempts, self.accepted, self.options = set(), [], [], {}
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(site.path("certificate"), site.path("certificate-key"))
        self.smtp = Controller(self, hostname="127.0.0.1", port=free_base(), tls_context=context,
                               require_starttls=True, auth_required=True, ready_timeout=60,
                               authenticator=self.authenticate, enable_SMTPUTF8=has_utf8)
        self.smtp.start()
        self.address = f"localhost:{self.smtp.port}"

    def authenticate(self, server, session, envelope, mechanism, login):
        self.logins += 1
        self.greetings.add(session.host_name)
        session.messages = 0
        if login.password.decode() == self.password:
            return AuthResult(success=True)
        return AuthResult(success=False, handled=False, message=self.login_reply)

    async def handle_MAIL(self, server, session, envelope, address, options):
        if session.messages == self.per_connection:
            return "421 4.7.0 Too many messages on this connection"
        envelope.mail_from = address
        envelope.mail_options.extend(options)
        return "250 OK"

    async def handle_RCPT(self, server, session, envelope, address, options):
        self.attempts.append(address)
        if address in self.replies:
            return self.replies[address]
        envelope.rcpt_tos.append(address)
        return "250 OK"

    def is_over(self, limit, seconds):
        since = self.site.now() - seconds
        return limit is not None and sum(t > since for t in self.accepted) >= limit

    async def handle_DATA(self, server, session, envelope):
        to = envelope.rcpt_tos[0]
        session.messages += 1
        if self.is_over(self.per_day, 86400):
            return "550 5.4.5 Daily user sending limit exceeded"
        if self.is_over(self.per_hour, 3600):   # as cPanel does
            self.discarded += 1
            return "250 OK"
        self.accepted.append(self.site.now())
        self.options[to] = envelope.mail_options
        os.rename(self.site.write("new", envelope.content.replace(b"\r\n", b"\n")),
                  self.site.path("mail", str(time.time_ns())))
        if to in self.stalls:
            self.stalled += 1
            await asyncio.sleep(3600)
        return "250 OK"


class Site(Server):
    def __init__(self, folder, members):
        super().__init__(folder, members)
        self.use_shifted_clock()
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-days", "400",
                        "-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost",
                        "-keyout", self.path("certificate-key"), "-out", self.path("certificate")],
                       check=True, capture_output=True)
        self.env["SSL_CERT_FILE"] = self.path("certificate")
        self.providers = []
        self.provider = self.add_provider()
        self.settings.update(mail_server=self.provider.address, mail_user="kim@example.org",
                             mail_password=self.provider.password)

    def add_provider(self, **how):
        self.providers.append(Provider(self, **how))
        return self.providers[-1]

    def stop(self):
        super().stop()
        for provider in self.providers:
            provider.smtp.stop()

    def restart(self):
        self.kill()
        self.start()

    def now(self):
        return time.time() + self.shift

    def pass_minutes(self, minutes):
        self.pass_days(minutes / 1440)

    def open_polls(self, before_opening=lambda: None):
        for task in ("card", "sign", "ceremony", "ceremony", "ceremony"):
            for trustee in range(3):
                self.act(trustee, task)
        self.act(0, "approve")
        before_opening()
        self.act(1, "approve")
        self.wait_state(phase="open")

    def output_of(self, *words, **how):
        """What a command prints, without its line breaks."""
        p = self.online(*words, **how)
        return " ".join((p.stdout + p.stderr).split())

    def status(self):
        return json.loads(self.online("status", "--json").stdout)

    def members(self, state="all"):
        return json.loads(self.online("members", state, "--json").stdout)["members"]

    def numbers(self, state):
        return [int(member["number"]) for member in self.members(state)]

    def messages(self, to):
        """The whole messages to an address, as it is spelled in the header."""
        texts = [read(path).decode() for path in sorted(glob.glob(self.path("mail", "*")))]
        return [email.message_from_string(text, policy=MAIL_POLICY)
                for text in texts if f"\nTo: {to}\n" in text]

    def subjects(self, name):
        return [str(m["Subject"]) for m in self.messages(f"{name}@example.org")]
