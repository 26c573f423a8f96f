"""
proxies.py: a server behind a real nginx, Apache, Traefik or Caddy, which runs the configuration
that the setup prints. The proxy also has another site, and logs whatever it is allowed to.
Its main file has settings for other sites, which must not affect Kalpis.
Clients connect from loopback addresses of their own.
"""
import glob
import http.client
import os
import re
import shutil
import socket
import ssl
import subprocess
import urllib.parse

from testlib import expect, read, write_file
from testlib.once import KEPT, once
from testlib.servers.last_steps import (mailed_links, skip_to_count, verify_result, verify_votes,
                                        vote_on_page)
from testlib.servers.server_elections import member_list, prepare
from testlib.servers.server_harness import Organiser, Server
from testlib.meetings.server_meetings import Meeting

DOMAIN, OTHER_SITE = "vote.localhost", "www.club.localhost"
VOTER, SECOND_VOTER, VISITOR = "127.0.7.1", "127.0.7.2", "127.0.8.1"
CDN_HEADERS = ["CF-Connecting-IP", "CF-Connecting-IPv6", "True-Client-IP", "Fastly-Client-IP",
               "CloudFront-Viewer-Address", "X-Azure-ClientIP", "X-Envoy-External-Address",
               "X-Original-Forwarded-For", "X-Real-IP", "Forwarded"]
BALLOTS = [[[i % 3 % 2]] for i in range(10)]
MAIN_FILES = {"nginx": """daemon off; pid @/pid; error_log @/error.log; events {}
http {
    client_body_temp_path @/t; proxy_temp_path @/t; fastcgi_temp_path @/t;
    uwsgi_temp_path @/t; scgi_temp_path @/t; access_log @/access.log;
    proxy_intercept_errors on; error_page 401 /sorry.html;
    server { listen 80; listen 443 ssl; ssl_certificate CERT; ssl_certificate_key KEY; return 200; }
    include @/kalpis.yaml;
}
""", "apache": "".join(f"LoadModule {m}_module /usr/lib/apache2/modules/mod_{m}.so\n" for m in (
    "mpm_event", "authz_core", "alias", "ssl", "proxy", "proxy_http")) + """ServerName localhost
User nobody
Group nogroup
PidFile @/pid
ErrorLog @/error.log
CustomLog @/access.log "%h %r"
ProxyErrorOverride On
ProxyPass /api/v1/elections unix:@/other.sock|http://localhost/
Listen 127.0.0.1:80
Listen 127.0.0.1:443
<VirtualHost *:443>
    SSLEngine on
    SSLCertificateFile CERT
    SSLCertificateKeyFile KEY
</VirtualHost>
Include @/kalpis.yaml
""", "traefik": """global: {checkNewVersion: false, sendAnonymousUsage: false}
entryPoints: {web: {address: "127.0.0.1:80"},
              websecure: {address: "127.0.0.1:443", http: {tls: {}}}}
accessLog: {filePath: "@/access.log", addInternals: true}
log: {level: INFO}
providers: {file: {filename: "@/kalpis.yaml"}}
""", "caddy": """import @/kalpis.yaml
https://OTHER {
    tls CERT KEY
    log
}
"""}


def make_certificates(folder):
    """Makes an authority in this new folder, and returns the paths of a certificate and its key."""
    os.makedirs(folder)
    new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90"
    subprocess.run(
        f"{new} -subj /CN=authority -keyout root.key -out root.crt "
        "-addext keyUsage=critical,keyCertSign && "   # Python 3.13 requires it
        f"{new} -subj /CN=site -CA root.crt -CAkey root.key -keyout privkey.pem -out site.crt "
        f"-addext basicConstraints=CA:false -addext 'subjectAltName=DNS:*.{DOMAIN},"
        f"DNS:{OTHER_SITE}' && cat site.crt root.crt >fullchain.pem && "
        "cp root.crt intermediate.crt", shell=True, cwd=folder, check=True, capture_output=True)
    return f"{folder}/fullchain.pem", f"{folder}/privkey.pem"


def certify_names(folder, count):
    """Replaces the certificate, as certbot would, with one for a few names and no wildcard."""
    names = ["console", "signin", "test-ballot", *(f"vote{i + 1}" for i in range(count))]
    subprocess.run(
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 "
        "-subj /CN=site -CA root.crt -CAkey root.key -keyout privkey.pem -out fullchain.pem "
        f"-addext basicConstraints=CA:false -addext subjectAltName=DNS:{OTHER_SITE}," +
        ",".join(f"DNS:{name}.{DOMAIN}" for name in names),
        shell=True, cwd=folder, check=True, capture_output=True)


def find_traefik():
    """Debian has no package. Without one of conda's clients, the result may not exist."""
    def install(folder):
        subprocess.run([conda, "create", "-q", "-y", "-p", os.path.abspath(folder + "/env"),
                        "--override-channels", "-c", "conda-forge", "traefik>=3.3,<4"], check=True)
    conda = next(filter(shutil.which, ("micromamba", "mamba", "conda")), None)
    given = os.environ.get("TRAEFIK", "traefik")
    if shutil.which(given) or conda is None:
        return given
    return once(f"{KEPT}/traefik", install) + "/env/bin/traefik"


def proxy_command(kind):
    """It lacks only the configuration file. nginx is unpacked, because its package would start a
    service."""
    def unpack(folder):
        subprocess.run("apt-get download nginx && dpkg -x nginx_*.deb .", shell=True, cwd=folder,
                       check=True, capture_output=True)
    if kind == "nginx":
        return [shutil.which("nginx") or once(f"{KEPT}/nginx", unpack) + "/usr/sbin/nginx", "-c"]
    if kind == "traefik":
        return [find_traefik(), "--configFile"]
    return {"apache": ["/usr/sbin/apache2", "-d", "/", "-DFOREGROUND", "-f"],
            "caddy": ["caddy", "run", "--adapter", "caddyfile", "--config"]}[kind]


def connect_from(client, url, authority):
    parts = urllib.parse.urlsplit(url)
    connection, is_tls = http.client.HTTPConnection(parts.netloc), parts.scheme == "https"
    connection.sock = socket.create_connection(("127.0.0.1", parts.port or (443 if is_tls else 80)),
                                               300, (client, 0))
    if is_tls:
        connection.sock = ssl.create_default_context(cafile=authority).wrap_socket(
            connection.sock, server_hostname=parts.hostname)
    return connection


def end(process):
    if process is not None:
        process.terminate()
        process.wait(120)


class Proxied(Server):
    """With the usual ports, it needs a network namespace of its own."""
    recovery_key = ""

    def __init__(self, folder, kind="nginx", has_usual_ports=True):
        super().__init__(folder)
        self.kind, self.proxy, self.client = kind, None, VOTER
        self.router_port, self.suffix = (8438, "") if has_usual_ports else \
            (self.port + 1, f":{self.port}")
        self.console, self.run = f"https://console.{DOMAIN}{self.suffix}", self.path("home", "run")
        self.certificate, self.key = make_certificates(self.path("proxy"))
        self.authority = shutil.copy(self.path("proxy", "root.crt"), self.path("bin"))
        self.env.update(SSL_CERT_FILE=self.authority, CURL_CA_BUNDLE=self.authority, LC_ALL="C")
        self.route = {"NODE_EXTRA_CA_CERTS": self.authority, "TLS_FROM": VOTER}
        self.configure({"server": {"domain": DOMAIN, "port": self.suffix[1:] or 0},
                        "proxy": {"kind": kind, "upstream": f"127.0.0.1:{self.router_port}",
                                  "certificate": self.certificate, "key": self.key}})
        self.waive_backup_host()

    def attempt(self, words):
        p = subprocess.run(self.command(*words.split()), env=self.env, input=self.recovery_key,
                           capture_output=True, text=True, timeout=300, check=False)
        return p.returncode, p.stdout + p.stderr

    def spawn_web_server(self, words, log):
        return self.spawn(words, log, env={"PATH": os.environ["PATH"], "HOME": self.folder},
                          start_new_session=self.kind == "apache")   # it signals its whole group

    def start_proxy(self, site):
        end(self.proxy)
        if self.kind == "caddy":
            site = site.replace("{\n", "{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\n", 1)
        if self.kind == "traefik":
            site = site.replace("  routers:\n", "  routers:\n    other: {rule: "
                                f"'Host(`w.{DOMAIN}`)', service: noop@internal, tls: {{}}}}\n")
        names = {"@": self.path("proxy"), "CERT": self.certificate, "KEY": self.key,
                 "OTHER": OTHER_SITE + self.suffix}
        write_file(self.path("proxy", "kalpis.yaml"), site)   # only Traefik minds the extension
        write_file(main := self.path("proxy", "main.yaml"),
                   re.sub("|".join(names), lambda m: names[m[0]], MAIN_FILES[self.kind]))
        self.proxy = self.spawn_web_server([*proxy_command(self.kind), main], "proxy/output.log")
        self.wait_for("the proxy", self.has_proxy)

    def has_proxy(self):
        expect(self.proxy.poll(), None, self.logs())
        try:
            return self.fetch_from(VISITOR, f"https://{OTHER_SITE}{self.suffix}/")
        except ssl.SSLError:   # Traefik listens before it has read its certificates
            return False

    def connect(self, url):
        return connect_from(self.client, url, self.authority)

    def fetch_from(self, client, url, **how):
        self.client = client
        try:
            return self.fetch(url, **how)
        finally:
            self.client = VOTER

    def logs(self):
        return "".join(read(name).decode(errors="replace")
                       for pattern in ("*log", "proxy/*.log", "home/**/*.log")
                       for name in glob.glob(self.path(pattern), recursive=True))

    def stop(self):
        end(self.proxy)
        super().stop()


class BackedUp(Proxied):
    def __init__(self, folder):
        super().__init__(folder, "caddy", has_usual_ports=False)
        self.inner_home = self.home
        os.mkdir(self.path("offsite"))
        self.configure({"backup": {"target": self.path("offsite")}})


def printed_site(output):
    return re.search(r"^# Kalpis behind.*?\n\n", output, re.M | re.S)[0][:-1]


def expect_status(s, words):
    output = " ".join(s.attempt("status")[1].split())
    expect(words in output, True, f"{words} in {output}")


def the_printed_configuration_leads_to_this_server(s):
    code, output = s.attempt(f"setup --config {s.path('home', 'server.ini')}")
    expect(code, 0, output)
    s.site = printed_site(output)
    s.recovery_key = "".join(re.findall(r"recovery_key=(\w+)", output))
    expect(s.attempt("proxy"), (0, s.site), "the command that prints it again")
    s.start_proxy(s.site)
    expect(s.fetch(s.console).status in (502, 503), True, "an error that the proxy could log")
    s.caddy = s.spawn_web_server(["caddy", "run", "--config", s.path("home", "Caddyfile")],
                                 "router.log")
    expect_status(s.start(), "The console answers")


def only_the_proxy_can_name_a_client(s):
    for client in VOTER, SECOND_VOTER:
        r = s.fetch_from(client, s.console + "/api/v1/instance",
                         headers={"X-Forwarded-For": "192.0.2.7, 192.0.2.8"})
        expect(r["client"], client, "the client that the server sees")
    direct = f"http://console.{DOMAIN}:{s.router_port}/api/v1/instance"
    named = {"X-Forwarded-For": "192.0.2.7,192.0.2.8"}
    expect(s.fetch_from("127.0.0.1", direct, headers=named)["client"], "192.0.2.8", "the last")
    expect(s.fetch_from("127.0.0.1", direct).status, 403, "a proxy that names no client")
    expect(s.fetch_from(VOTER, direct, headers=named).status, 403, "somebody else")


def kalpis_and_the_other_sites_keep_their_own_answers(s):
    r = s.fetch(s.console + "/api/v1/elections")
    expect((r.status, b'"code"' in r.body), (401, True), f"the API's refusal: {r.body}")
    if s.kind == "traefik":   # noop@internal answers 418
        expect(s.fetch_from(VISITOR, f"https://w.{DOMAIN}/").status, 418, "a site under the domain")


def a_gateway_is_not_told_the_voters_address(s):
    os.mkdir(folder := os.path.join(s.run, "mock"))
    with socket.socket(socket.AF_UNIX) as gateway:
        gateway.bind(folder + "/http")
        gateway.listen()
        gateway.settimeout(120)
        voter = s.connect(f"https://mock.{DOMAIN}{s.suffix}/")
        voter.request("GET", "/", headers=dict.fromkeys(CDN_HEADERS, VOTER))
        with gateway.accept()[0] as router:
            head = router.recv(65536).decode()
            router.sendall(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")
        expect((voter.getresponse().status, VOTER in head), (204, False), head)
    shutil.rmtree(folder)


def two_clients_have_separate_login_limits_despite_forged_headers(s):
    def ask(i):
        forged = dict.fromkeys(("X-Forwarded-For", "X-Real-IP"), f"192.0.2.{i}")
        return Organiser(s).post("/login", {"address": f"x{i}@example.com"}, status=0,
                                 headers={**forged, "Forwarded": f"for=192.0.2.{i}"}).status
    s.client = SECOND_VOTER
    expect([ask(i) for i in range(62)], [202] * 60 + [429] * 2, "the first client's answers")
    s.client = VOTER
    expect(ask(62), 202, "the other client's answer")


def a_list_of_30000_members_uploads(s):
    s.kim, members = s.login(), member_list("a.member.with.a.long.address.", 30000)
    e = prepare(s.kim, "Large", members)
    expect(bool(re.search(rb'": ?30000\b', e.get().body)), True, "the number of members")
    expect(e.put("/files/members", bytes((20 << 20) + 1), status=413)["code"], "too-large",
           "the console's own refusal of a larger file")
    e.delete()


def a_meeting_ends_in_a_verified_result(s, name="agm"):
    m = Meeting(s.kim, "AGM", [f"Person {c}" for c in "ABCDEFGHIJ"])
    m.api.order("agenda", text="Raise the fee?\n")
    m.order("start")
    m.order("begin")
    number = m.open(1)
    vote_on_page([m.link(i + 1) for i in range(5)], BALLOTS[:5], **s.route)
    s.wait_for("the turnout", lambda: m.view()["vote"]["ballots"] == 5)
    m.order("close", round=number, confirmed=True)
    verify_votes(s, f"https://{name}.{DOMAIN}/result/vote-1.kalpis",
                 re.search(r"\b[0-9a-f]{64}\b", m.finish())[0], BALLOTS[:5])


def an_election_at_its_own_origin_ends_in_a_verified_result(s):
    e = prepare(s.kim, "Board", member_list("member", len(BALLOTS)), days=0.1)
    e.order("start")
    vote_on_page(mailed_links(s, f"https://board.{DOMAIN}", len(BALLOTS)), BALLOTS, **s.route)
    expect(s.fetch(f"http://board.{DOMAIN}/status/").headers["Location"],
           f"https://board.{DOMAIN}/status/", "the redirection from plain HTTP")
    expect(s.fetch(f"https://nobody.{DOMAIN}/").status, 404, "an unknown name")
    skip_to_count(e)
    verify_result(e, BALLOTS)


def no_log_has_a_voters_address(s):
    s.wait_for("the other site's visitor in the log", lambda: VISITOR in s.logs())
    expect(re.findall(r".*127\.0\.7\..*", s.logs()), [], "lines with a voter's address")


WHOLE_USE = [two_clients_have_separate_login_limits_despite_forged_headers,
             a_list_of_30000_members_uploads, a_meeting_ends_in_a_verified_result,
             an_election_at_its_own_origin_ends_in_a_verified_result, no_log_has_a_voters_address]
