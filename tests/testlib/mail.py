"""mail.py: a mail server on loopback, and the parsing of its messages."""
import asyncio
import collections
import concurrent.futures
import email.contentmanager
import email.policy
import functools
import logging
import os
import socket
import ssl
import threading
import time
import warnings

from aiosmtpd.smtp import SMTP, AuthResult

from .files import write_file
from .waiting import TIMEOUT_S

warnings.filterwarnings("ignore", module="aiosmtpd")
logging.getLogger("mail.log").setLevel(logging.CRITICAL)

_contents = email.contentmanager.ContentManager()
_contents.add_get_handler("text", email.contentmanager.raw_data_manager.get_content)
for _kind in "multipart/alternative", "multipart/mixed":
    _contents.add_get_handler(_kind, lambda mail: mail.get_body(("plain",)).get_content())
# get_content() gives a mail's text, also if it has HTML too.  Headers are cached, because the
# library parses one again at every access, and tests poll their mailboxes.
_headers = functools.lru_cache(65536)(email.policy.default.header_factory.__call__)
MAIL_POLICY = email.policy.default.clone(content_manager=_contents, header_factory=_headers)


def html_of(mail):
    """The HTML part, or "" if there is none."""
    part = mail.get_body(("html",))
    return "" if part is None else part.get_content()


class _Session(SMTP):
    def connection_made(self, transport):
        super().connection_made(transport)
        if self.event_handler.refusals > 0:
            self.event_handler.refusals -= 1
            transport.write(self.event_handler.refusal)
            transport.close()


class MailServer:
    """
    Keeps each message in `messages`, and also as a file in `folder` if that is given.  With
    `password` it requires a login, of `user` or of anybody.  With `tls`, a pair of certificate and
    key files, it requires STARTTLS.  Tests change its attributes to throttle, refuse and stall.
    """

    def __init__(self, port=0, folder=None, user=None, password=None, tls=None, has_utf8=True,
                 now=time.time):
        self.folder, self.user, self.password, self.now = folder, user, password, now
        self.login_reply = "535 5.7.8 Wrong user or password"
        self.per_hour = self.per_day = self.per_connection = None
        self.refusals, self.refusal = 0, b""   # this many connections are closed after these bytes
        self.replies = {}      # recipient: the reply to RCPT
        self.stalls = set()    # recipients whose message gets no reply, though it is delivered
        self.logins, self.discarded, self.stalled = 0, 0, 0
        self.messages, self.attempts, self.accepted = [], [], []
        self.greetings, self.options = collections.Counter(), {}
        how = {"hostname": "localhost", "enable_SMTPUTF8": has_utf8}
        if password is not None:
            how.update(authenticator=self.authenticate, auth_required=True,
                       auth_require_tls=bool(tls))
        if tls:
            how.update(tls_context=ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), require_starttls=True)
            how["tls_context"].load_cert_chain(*tls)
        listener = socket.create_server(("127.0.0.1", port))
        listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.port, self.stopped = listener.getsockname()[1], concurrent.futures.Future()
        self.thread = threading.Thread(target=asyncio.run, args=[self.serve(listener, how)],
                                       daemon=True)
        self.thread.start()

    async def serve(self, listener, how):
        server = await asyncio.get_running_loop().create_server(lambda: _Session(self, **how),
                                                                sock=listener)
        await asyncio.wrap_future(self.stopped)
        server.close()

    def stop(self):
        if not self.stopped.done():
            self.stopped.set_result(None)
            self.thread.join(TIMEOUT_S)

    def texts(self, to, containing=""):
        bodies = [m.get_content() for m in list(self.messages) if to in str(m["To"])]
        return [body for body in bodies if containing in body]

    def authenticate(self, server, session, envelope, mechanism, login):
        self.logins += 1
        self.greetings[session.host_name] += 1
        if login.password.decode() == self.password and self.user in (None, login.login.decode()):
            return AuthResult(success=True)
        return AuthResult(success=False, handled=False, message=self.login_reply)

    async def handle_MAIL(self, server, session, envelope, address, options):
        if vars(session).setdefault("messages", 0) == self.per_connection:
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
        since = self.now() - seconds
        return limit is not None and sum(t > since for t in self.accepted) >= limit

    async def handle_DATA(self, server, session, envelope):
        to, content = envelope.rcpt_tos[0], envelope.content.replace(b"\r\n", b"\n")
        session.messages += 1
        if self.is_over(self.per_day, 86400):
            return "550 5.4.5 Daily user sending limit exceeded"
        if self.is_over(self.per_hour, 3600):   # as cPanel does
            self.discarded += 1
            return "250 OK"
        self.accepted.append(self.now())
        self.options[to] = envelope.mail_options
        self.messages.append(email.message_from_bytes(content, policy=MAIL_POLICY))
        if self.folder is not None:
            write_file(new := f"{self.folder}.{self.port}", content)
            os.rename(new, os.path.join(self.folder, str(time.time_ns())))
        if to in self.stalls:
            self.stalled += 1
            await asyncio.sleep(3600)
        return "250 OK"
