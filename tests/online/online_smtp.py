"""
online_smtp.py: an online election whose mail goes to a provider on loopback.  The provider requires
STARTTLS and a login, and can throttle, refuse and stall.
"""
import email
import glob
import json
import subprocess
import time

from testlib import read
from testlib.mail import MAIL_POLICY, MailServer
from testlib.servers.online_cases import Server

HELP_LINK = "https://support.example.org/mail/?p=BadCredentials"
LOGIN_REFUSAL = ("535-5.7.8 Username and password not accepted. " + "Please read on. " * 12 +
                 f"\r\n535 5.7.8 {HELP_LINK}")


class SmtpService(Server):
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
        provider = MailServer(folder=self.path("mail"), password='a "secret" 100%', now=self.now,
                              tls=(self.path("certificate"), self.path("certificate-key")), **how)
        provider.login_reply, provider.address = LOGIN_REFUSAL, f"localhost:{provider.port}"
        self.providers.append(provider)
        return provider

    def stop(self):
        super().stop()
        for provider in self.providers:
            provider.stop()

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
