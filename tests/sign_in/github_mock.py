"""
github_mock.py: a mock of GitHub on loopback, written from these pages of its documentation:
"Authorizing OAuth apps", "Troubleshooting OAuth app access token request errors", and "Rate limits
for the REST API".  It has never been compared with the real service.
"""
import base64
import hashlib
import html
import http.server
import json
import secrets
import threading
import urllib.parse

from testlib.servers.sign_in_harness import Attempt, b64

CLIENT, SECRET = "Ov23kalpis", "0123456789abcdef"
ROOT = "/login/oauth"


def parse(query):
    return dict(urllib.parse.parse_qsl(query, keep_blank_values=True))


class Endpoints(http.server.BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

    def log_message(self, *_):
        pass

    def answer(self, status, body, headers=None):
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        for name, value in {"Content-Type": "application/json", "Content-Length": len(data),
                            **(headers or {})}.items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(data)

    def look_up(self, name):
        g = self.server
        g.lookups.append(name)
        if self.headers["Authorization"] != \
                "Basic " + base64.b64encode(f"{CLIENT}:{g.secret}".encode()).decode():
            return self.answer(401, {"message": "Bad credentials"})
        if g.failure:
            return self.answer(*g.failure)
        g.remaining -= 1
        if name.startswith("renamed-"):
            return self.answer(301, {"message": "Moved"}, {"Location": f"{g.issuer}/user/1"})
        found = [number for number, login in g.logins.items() if login.lower() == name.lower()]
        status = 403 if g.remaining < 0 else 200 if found else 404
        return self.answer(status, g.user(found[0]) if status == 200 else {"message": "No"}, {
            "X-RateLimit-Remaining": max(g.remaining, 0),
            "X-RateLimit-Reset": int(g.kalpis.now()) + 1800})

    def do_GET(self):
        g, path = self.server, self.path.removeprefix(ROOT)
        token = self.headers.get("Authorization", "").removeprefix("Bearer ")
        if path.startswith("/authorize?"):
            self.answer(200, "<title>Choose an account</title>" + "".join(
                f'<p><a id="{login}" href="{html.escape(g.authorize(path, number))}">{login}</a>'
                for number, login in g.logins.items()), {"Content-Type": "text/html"})
        elif not self.headers["User-Agent"]:
            self.answer(403, {"message": "No User-Agent"})
        elif path.startswith("/users/"):
            self.look_up(path.removeprefix("/users/"))
        elif path == "/user" and token in g.tokens:
            self.answer(*g.failure or (200, g.user(g.tokens[token])))
        else:
            self.answer(401, {"message": "Bad credentials"})

    def do_POST(self):
        form = parse(self.rfile.read(int(self.headers["Content-Length"])).decode())
        if self.path != ROOT + "/access_token":
            self.answer(404, {"message": "Not Found"})
        elif self.headers["Accept"] == "application/json":
            self.answer(200, self.server.redeem(form))
        else:
            self.answer(200, urllib.parse.urlencode(self.server.redeem(form)),
                        {"Content-Type": "application/x-www-form-urlencoded"})


class MockGitHub(http.server.ThreadingHTTPServer):
    """`logins` maps account IDs to usernames; those that end in "-org" are organisations.  If set,
    `failure` is the API's answer, and `token_answer` that of the token endpoint.  A lookup
    of "renamed-..." is redirected."""
    block_on_close = False

    def __init__(self, server, logins):
        super().__init__(("127.0.0.1", 0), Endpoints)
        self.kalpis, self.logins, self.secret, self.remaining = server, dict(logins), SECRET, 5000
        self.codes, self.tokens, self.lookups = {}, {}, []
        self.failure = self.token_answer = None
        self.issuer = f"http://localhost:{self.server_address[1]}{ROOT}"
        self.options = ["--profile", "github", "--issuer", self.issuer, "--client-id", CLIENT]
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        """Ignores errors, because workers close their connections abruptly."""

    def user(self, number):
        login = self.logins[number]
        return {"login": login, "id": number, "email": None,
                "type": "Organization" if login.endswith("-org") else "User"}

    def authorize(self, url, number):
        """Returns the callback."""
        query, code = parse(url.split("?")[1]), secrets.token_hex(10)
        self.codes[code] = query, number
        return f"{query['redirect_uri']}?code={code}&state={query['state']}"

    def redeem(self, form):
        query, number = self.codes.pop(form["code"], ({}, None))
        if self.token_answer is not None:
            return self.token_answer
        if (form.get("client_id"), form.get("client_secret")) != (CLIENT, self.secret):
            return {"error": "incorrect_client_credentials"}
        if query.get("code_challenge") != b64(
                hashlib.sha256(form.get("code_verifier", "").encode()).digest()):
            return {"error": "bad_verification_code"}
        if form["redirect_uri"] != query["redirect_uri"]:
            return {"error": "redirect_uri_mismatch"}
        self.tokens[token := "gho_" + secrets.token_hex(18)] = number
        return {"access_token": token, "scope": "", "token_type": "bearer"}

    def sign_in(self, url, number, more=""):
        attempt = Attempt(self.kalpis, url)
        return attempt.finish(self.authorize(attempt.location, number) + more)
