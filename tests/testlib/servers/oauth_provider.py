"""
oauth_provider.py: a mail provider on loopback that takes no passwords. Its token endpoint answers
like Microsoft's. Its SMTP and IMAP servers are mocks, or a real Dovecot, which needs root.
"""
import base64
import contextlib
import http.server
import json
import os
import pathlib
import secrets
import socket
import subprocess
import threading
import urllib.parse

from testlib import wait_for, write_file
from testlib.mail import AuthResult, MailServer
from testlib.servers.imap_mock import imap_mock
import ports
from testlib.servers.server_users import SERVER_USER, WEB_GROUP, give

MAILBOX, CLIENT, SECRET = "vote@example.net", "6f1c0de2-club", "Qx8~a+b&c=d%41 e"
SCOPE, LIFETIME_S = "https://outlook.office365.com/.default", 3599
DOVECOT = """base_dir = {at}/run
state_dir = {at}/run
log_path = {at}/log
protocols = imap submission
listen = 127.0.0.1
hostname = mail.example
ssl = no
auth_mechanisms = xoauth2
auth_failure_delay = 0
mail_location = maildir:{at}/Maildir
submission_relay_host = 127.0.0.1
submission_relay_port = {relay}
passdb {{
  driver = oauth2
  args = {at}/oauth2.conf
}}
userdb {{
  driver = static
  args = uid={uid} gid={gid} home={at}/Maildir
}}
service anvil {{
  unix_listener anvil-auth-penalty {{
    mode = 0
  }}
}}
service imap-login {{
  inet_listener imap {{
    port = {imap}
  }}
}}
service submission-login {{
  inet_listener submission {{
    port = {smtp}
  }}
}}
"""
INTROSPECTION = """introspection_mode = post
introspection_url = {url}/introspect
username_attribute = username
active_attribute = active
active_value = true
"""


class TokenRequest(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        form = dict(urllib.parse.parse_qsl(
            self.rfile.read(int(self.headers["Content-Length"])).decode()))
        status, answer = self.server.answer(form) if self.path != "/introspect" else \
            (200, {"active": self.server.accepts(form["token"]), "username": MAILBOX})
        body = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class TokenServer(http.server.ThreadingHTTPServer):
    """`issued` has each token's expiry. `refused` has the invalid tokens that were presented."""

    def __init__(self, now):
        super().__init__(("127.0.0.1", 0), TokenRequest)
        self.now, self.url = now, f"http://127.0.0.1:{self.server_port}"
        self.secret, self.expired_secret, self.has_consent = SECRET, None, True
        self.issued, self.refused = {}, []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def answer(self, form):
        def refusal(text):
            return 401, {"error": "invalid_client", "error_description": f"{text}\r\nTrace ID: 1"}

        secret = form.pop("client_secret", "")
        if form != {"grant_type": "client_credentials", "client_id": CLIENT, "scope": SCOPE}:
            return refusal("AADSTS700016: There is no such application.")
        if secret != self.secret:
            return refusal("AADSTS7000222: No." if secret == self.expired_secret else
                           "AADSTS7000215: No.")
        token = secrets.token_urlsafe(1500)
        self.issued[token] = self.now() + LIFETIME_S
        return 200, {"token_type": "Bearer", "expires_in": LIFETIME_S, "access_token": token}

    def accepts(self, token):
        is_valid = self.has_consent and self.now() < self.issued.get(token, 0)
        if not is_valid:
            self.refused.append(token)
        return is_valid

    def accepts_login(self, response):
        user, bearer = response.decode().split("\1")[:2]
        return user == f"user={MAILBOX}" and self.accepts(bearer.removeprefix("auth=Bearer "))


class XOAuthServer(MailServer):
    tokens = None

    async def auth_XOAUTH2(self, server, _):
        server.line_length_limit = server._reader._limit = 16384
        is_valid = self.tokens.accepts_login(await server.challenge_auth(""))
        return AuthResult(success=is_valid, handled=False)


class Mocks:
    """Accepted mail ends in `mailbox`, a MailServer."""

    def __init__(self, _, tokens, mailbox):
        self.messages, self.last_uid, self.stack = {}, 0, contextlib.ExitStack()
        server = XOAuthServer(password=secrets.token_hex())
        server.tokens, server.messages = tokens, mailbox.messages
        self.stack.callback(server.stop)
        self.smtp = f"127.0.0.1:{server.port}"
        self.imap = self.stack.enter_context(imap_mock(
            self.messages, "AUTH=XOAUTH2 LOGINDISABLED",
            lambda mechanism, response: tokens.accepts_login(base64.b64decode(response))))

    def deposit(self, message):
        self.last_uid += 1
        self.messages[self.last_uid] = message

    def is_empty(self):
        return not self.messages

    def stop(self):
        self.stack.close()


class Dovecot:
    def __init__(self, at, tokens, mailbox):
        port, self.maildir = ports.free_base(), pathlib.Path(at, "Maildir")
        self.smtp, self.imap = f"127.0.0.1:{port}", f"127.0.0.1:{port + 1}"
        for name in "new", "cur", "tmp":
            os.makedirs(self.maildir / name)
        os.chmod(os.path.dirname(at), os.stat(os.path.dirname(at)).st_mode | 0o011)
        give(self.maildir, group=WEB_GROUP)
        write_file(f"{at}/oauth2.conf", INTROSPECTION.format(url=tokens.url))
        write_file(f"{at}/dovecot.conf", DOVECOT.format(
            at=at, relay=mailbox.port, smtp=port, imap=port + 1, uid=SERVER_USER, gid=WEB_GROUP))
        self.process = subprocess.Popen(["/usr/sbin/dovecot", "-F", "-c", f"{at}/dovecot.conf"],
                                        env={}, start_new_session=True)
        wait_for("Dovecot", lambda: not socket.create_connection(("127.0.0.1", port)).close(),
                 60, 0.5, (ConnectionError,))

    def deposit(self, message):
        (draft := self.maildir / "tmp" / secrets.token_hex(8)).write_bytes(message)
        draft.rename(self.maildir / "new" / draft.name)

    def is_empty(self):
        return not any(os.listdir(self.maildir / name) for name in ("new", "cur"))

    def stop(self):
        self.process.terminate()
        self.process.wait(60)
