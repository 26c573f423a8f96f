"""
online_smtp.py: a server whose mail goes to a provider on loopback.  The provider requires STARTTLS
and a login, and can throttle, refuse and stall.
"""
import subprocess

from testlib.mail import MailServer
from testlib.servers.online_cases import Hosted


class WithProvider(Hosted):
    def __init__(self, folder):
        super().__init__(folder, leases=1)
        self.tls = self.path("bin", "certificate"), self.path("certificate-key")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-days", "400",
                        "-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost",
                        "-keyout", self.tls[1], "-out", self.tls[0]],
                       check=True, capture_output=True)
        self.server.env["SSL_CERT_FILE"] = self.tls[0]
        self.pass_minutes = self.server.pass_minutes
        self.change_provider()

    def change_provider(self, **how):
        """The mail that has been delivered stays."""
        old = self.server.mailbox
        p = self.provider = self.server.mailbox = MailServer(password="a secret 100%", now=self.now,
                                                             tls=self.tls, **how)
        p.messages = old.messages
        self.configure_mail(server=f"localhost:{p.port}", user="kim", password=p.password)
        old.stop()

    def configure_mail(self, **settings):
        self.server.configure({"mail": settings})

    def subjects(self, name):
        return [str(m["Subject"]) for m in self.messages(f"{name}@example.org")]
