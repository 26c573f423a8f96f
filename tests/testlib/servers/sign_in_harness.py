"""
sign_in_harness.py: a mock OpenID provider on loopback, the operator's command for it, and members
who sign in without a browser.

    with Server() as s, MockProvider(s) as p:
        p.add("uni")
        e = start_election(s.login(), "Board", "uni", email_list(3), EMAIL_COLUMN)
        sign_in(p, e.url, "member1@uni.example").links
"""
import base64
import gzip
import hashlib
import html
import http.server
import io
import json
import os
import re
import secrets
import ssl
import subprocess
import threading
import urllib.parse
import zipfile

from testlib import expect, read
from testlib.servers.server_elections import prepare
from testlib.servers.server_harness import PATIENCE_S, Organiser

SECRET, DOMAIN, EMAIL_COLUMN = "s3cret +/:%&=", "uni.example", 2
SHA256_INFO = bytes.fromhex("3031300d060960864801650304020105000420")   # PKCS #1 DigestInfo


def b64(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def openssl(*words):
    return subprocess.run(["openssl", *words], check=True, capture_output=True, text=True).stdout


class Key:
    """An RSA key in a file, which signs as RS256."""

    def __init__(self, path, bits=2048):
        self.path, self.id, self.size = path, os.path.basename(path), bits // 8
        if not os.path.exists(path):
            openssl("genrsa", "-out", path, str(bits))
        text = openssl("rsa", "-in", path, "-noout", "-text")
        self.n, self.d, self.p, self.q = (
            int(re.sub(r"[\s:]", "", re.search(name + r":([\s0-9a-f:]+)\n", text)[1]), 16)
            for name in ("modulus", "privateExponent", "prime1", "prime2"))
        self.jwk = {"kty": "RSA", "kid": self.id, "e": "AQAB",
                    "n": b64(self.n.to_bytes(self.size, "big"))}

    def sign(self, claims, **header):
        signed = ".".join(b64(json.dumps(part).encode())
                          for part in ({"alg": "RS256", "kid": self.id, **header}, claims))
        tail = b"\0" + SHA256_INFO + hashlib.sha256(signed.encode()).digest()
        m = int.from_bytes(b"\1" + tail.rjust(self.size - 2, b"\xff"), "big")
        a, b = (pow(m, self.d % (prime - 1), prime) for prime in (self.p, self.q))
        number = b + self.q * ((a - b) * pow(self.q, -1, self.p) % self.p)   # Chinese remainders
        return f"{signed}.{b64(number.to_bytes(self.size, 'big'))}"


class Endpoints(http.server.BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

    def log_message(self, *_):
        pass

    def answer(self, status, body):
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        self.send_header("Content-Type",
                         "application/jwt" if isinstance(body, str) else "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        p, (_, name, endpoint) = self.server, self.path.split("/", 2)
        if endpoint == "keys":
            p.key_requests += 1
            self.answer(200, {"keys": [key.jwk for key in p.keys]})
        elif endpoint == "userinfo":
            self.answer(200, p.grants[self.headers["Authorization"].split()[1]]["info"])
        else:
            issuer = p.issuer(name)
            self.answer(200, {"issuer": issuer, "authorization_endpoint": issuer + "/authorize",
                              "token_endpoint": issuer + "/token", "jwks_uri": issuer + "/keys",
                              "userinfo_endpoint": issuer + "/userinfo",
                              "authorization_response_iss_parameter_supported": True, **p.document})

    def do_POST(self):
        form = dict(urllib.parse.parse_qsl(
            self.rfile.read(int(self.headers["Content-Length"])).decode()))
        basic = base64.b64decode(self.headers.get("Authorization", "Basic Og==").split()[1])
        secret = form.get("client_secret", urllib.parse.unquote_plus(basic.decode().split(":")[1]))
        grant = self.server.grants.get(form["code"])
        challenge = b64(hashlib.sha256(form.get("code_verifier", "").encode()).digest())
        self.server.token_requests.append(form)
        if form["code"] == "slow":
            self.server.slow.acquire(timeout=PATIENCE_S)
        if self.server.is_down:
            self.close_connection = True
        elif secret != self.server.secret and "client_assertion" not in form:
            self.answer(401, {"error": "invalid_client"})
        elif grant is None or form["redirect_uri"] != grant["query"]["redirect_uri"] or \
                grant["query"].get("code_challenge", challenge) != challenge:
            self.answer(400, {"error": "invalid_grant"})
        else:
            self.answer(200, {"id_token": grant["token"], "access_token": grant["access"],
                              "token_type": "Bearer"})


class MockProvider(http.server.ThreadingHTTPServer):
    """Serves any number of issuers over TLS.  Unlike a real provider it redeems a code repeatedly,
    so that replays reach the server's own checks."""
    request_queue_size, block_on_close = 128, False

    def __init__(self, server, port=0):
        super().__init__(("127.0.0.1", port), Endpoints)
        self.kalpis, self.secret, self.is_down, self.document = server, SECRET, False, {}
        self.grants, self.token_requests, self.key_requests = {}, [], 0
        self.slow = threading.Semaphore(0)   # holds up requests for the code "slow"
        self.keys, self.certificate = [Key(server.path("first"))], server.path("provider.crt")
        if not os.path.exists(self.certificate):
            openssl("req", "-x509", "-key", self.keys[0].path, "-out", self.certificate,
                    "-days", "400", "-subj", "/CN=localhost",
                    "-addext", "subjectAltName=DNS:localhost")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.certificate, self.keys[0].path)
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        """Ignores errors, because workers close their connections abruptly."""

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def issuer(self, name):
        return f"https://localhost:{self.server_address[1]}/{name}"

    def options(self, name):
        return ["--issuer", self.issuer(name), "--ca", self.certificate, "--client-id", "kalpis"]

    def add(self, name, *options):
        options = options or ("--label", "Example <University>", "--domains", DOMAIN)
        done = provider(self.kalpis, name, "--no-test", *self.options(name), *options)
        expect(done.returncode, 0, f"adding {name}: {done.stderr}")

    def authorize(self, url, claims, make_token=None, info=None):
        """Returns the callback.  A claim of None is left out."""
        query, now = dict(urllib.parse.parse_qsl(url.split("?")[1])), int(self.kalpis.now())
        issuer, code, access = url.split("/authorize")[0], secrets.token_hex(), secrets.token_hex()
        claims = {name: value for name, value in {
            "iss": issuer, "aud": query["client_id"], "nonce": query["nonce"], "iat": now,
            "exp": now + 3600, "auth_time": now, **claims}.items() if value is not None}
        self.grants[code] = self.grants[access] = {
            "query": query, "token": (make_token or self.keys[-1].sign)(claims), "access": access,
            "info": info or {"sub": claims.get("sub")}}
        return query["redirect_uri"] + "?" + urllib.parse.urlencode(
            {"code": code, "state": query["state"], "iss": issuer})


def provider(s, *words, secret=SECRET):
    return subprocess.run(s.command("provider", *words), input=secret + "\n", text=True, env=s.env,
                          capture_output=True, timeout=PATIENCE_S)


def api_user(s, address="kim@example.org"):
    """An organiser whose token outlasts the election."""
    printed = subprocess.check_output(s.command("token", address), text=True)
    return Organiser(s, printed.split("token=")[1].strip(), address)


def try_provider(s, sign_in_at, *words, secret=SECRET):
    """Runs the operator's command, and sign_in_at with the address of its test.  Returns the exit
    code and everything that it printed."""
    with subprocess.Popen(s.command("provider", *words), stdin=subprocess.PIPE, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env=s.env) as command:
        try:
            print(secret, file=command.stdin, flush=True)
            printed = ""
            for line in command.stdout:
                printed += line
                if "/test--" in line:
                    sign_in_at(line.strip())
            return command.wait(), " ".join(printed.split())
        finally:
            command.kill()


def account(address):
    return {"sub": "subject-" + hashlib.sha256(address.encode()).hexdigest()[:16], "email": address,
            "email_verified": True}


class Page:
    def __init__(self, response):
        self.status, self.headers = response.status, response.headers
        self.html = response.body.decode()
        self.text = html.unescape(re.sub("<[^>]*>", " ", self.html.split("</style>")[-1]))
        self.links = re.findall(r'href="([^"]*/#[^"]*)"', self.html)
        self.code = self.links and re.search("#([^.]*)", self.links[0])[1]
        reason = re.search("<code>(.*?)</code>", self.html)
        self.outcome = reason[1] if reason else "signed-in" if self.links else None


class Attempt:
    """A member who has pressed the button on the page at the announced address."""

    def __init__(self, s, url):
        self.server = s
        button = re.search('href="(/start/[^"]*)"', Page(s.fetch(url)).html)[1]
        response = s.fetch(urllib.parse.urljoin(url, button))
        self.cookie = response.headers["Set-Cookie"].split(";")[0]
        self.location = response.headers["Location"]
        self.query = dict(urllib.parse.parse_qsl(self.location.split("?")[1]))

    def finish(self, callback):
        return Page(self.server.fetch(callback, headers={"Cookie": self.cookie}))


def sign_in(p, url, address, make_token=None, info=None, **claims):
    attempt = Attempt(p.kalpis, url)
    callback = p.authorize(attempt.location, account(address) | claims, make_token, info)
    return attempt.finish(callback)


def email_list(count):
    return "Number,Name,Email\n" + "".join(
        f"{i},Member {i},member{i}@{DOMAIN}\n" for i in range(1, count + 1))


def start_election(organiser, title, name, members, column, **draft):
    e = prepare(organiser, title, members.encode(), provider=name, **draft)
    e.put("/findings", {"columns": {"identifier": column}})
    e.order("start")
    e.url = e.get()["sign_in"]["url"]
    return e


def wait_open(e):
    s = e.organiser.server
    s.wait_for("the sign-in page", lambda: b"/start/" in s.fetch(e.url).body)
    s.wait_for("the gateway", lambda: s.fetch(e.get()["origin"] + "/chain").status == 200)
    return e


def close(s, *elections):
    s.pass_minutes((max(e.get()["closes"] for e in elections) - s.now()) / 60 + 1)
    for e in elections:
        s.wait_for("the close", lambda: e.get()["phase"] != "open")
    s.pass_minutes(4)   # a longer jump would look like a restore, and need the operator
    for e in elections:
        e.wait_phase("final")


def unpacked(path):
    data = read(path)
    if data.startswith(b"PK\3\4"):
        with zipfile.ZipFile(io.BytesIO(data)) as book:
            return b"".join(map(book.read, book.namelist()))
    if data.startswith(b"%PDF"):
        return subprocess.run(["pdftotext", path, "-"], capture_output=True, check=True).stdout
    return gzip.decompress(data) if data.startswith(b"\x1f\x8b") else data


def files_with(s, needles):
    """Searches every log and every file of a stopped server.  Returns their relative paths."""
    needles = {needle.lower().encode() for needle in needles}
    paths = [s.path(name) for name in os.listdir(s.folder) if name.endswith("log")]
    paths += [os.path.join(folder, name) for folder, _, names in os.walk(s.home) for name in names]
    found = []
    for path in filter(os.path.isfile, paths):
        data = unpacked(path).lower()
        if any(needle in data for needle in needles):
            found.append(re.sub(r"^home/elections/\d+/", "", os.path.relpath(path, s.folder)))
    return sorted(set(found))


def spellings(code):
    return [code, "-".join(re.findall("....", code))]
