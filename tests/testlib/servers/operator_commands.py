"""
operator_commands.py: runs each of the operator's commands while an election is open, on a server
that was installed from the packages or runs in the container. The caller repeats `setup`, and the
server itself runs `serve` and `web`.
"""
import os
import re
import shutil
import ssl
import time

from testlib import expect, read_text
from testlib.servers.api_cases import has, wait_mail
from testlib.servers.partner_mock import Mock
from testlib.servers.restore_cases import wait_open
from testlib.servers.server_elections import member_list, prepare
from testlib.servers.sign_in_harness import DOMAIN, MockProvider, openssl

HOME = "/var/lib/kalpis-server"


def open_spare_election(s, organiser, name):
    e = prepare(organiser, name.title(), member_list(name, 12), days=0.5)
    e.order("start")
    e.origin = e.get()["origin"]
    wait_mail(s, f"{name}12@", e.origin)
    wait_open(s, e)
    return e


def append(path, text):
    with open(path, "a") as f:
        f.write(text)


def start_partner(s, root):
    """A server with a domain has only partners with HTTPS, so its system must trust the mock."""
    if root is None:
        return Mock()
    name, key, certificate = "console.mock.localhost", s.path("mock.key"), s.path("mock.crt")
    openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", certificate,
            "-subj", f"/CN={name}", "-addext", f"subjectAltName=DNS:{name}")
    digest = openssl("x509", "-noout", "-subject_hash", "-in", certificate).strip()
    append(f"{root}/etc/ssl/certs/{digest}.0", read_text(certificate))
    append(f"{root}/etc/hosts", f"127.0.0.1 mock.localhost {name}\n")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    return Mock("mock.localhost", tls)


def change_partners(s, organiser, run, home, root):
    """Exit code 3 means that the mock has not listed this server."""
    settings = re.sub(r"^\[partners\]\n(?:[^[\n].*\n|\n)*", "", read_text(f"{home}/server.ini"),
                      flags=re.M)
    with open(f"{home}/server.ini", "r+") as f:
        f.write(settings + "\n[partners]\nexceptions = 127.0.0.1\n")
        f.truncate()
    mock = start_partner(s, root)
    try:
        mock.introduce(s.now())
        has(run(f"partner add {mock.host}", 3), "is listed")
        has(run("partner check", 3), "The clocks agree")
        has(run("partner list"), mock.host)
        has(str(organiser.get("/server")["partners"]), mock.host)
        has(run("partner withdraw spare", 66), "not a partner")
        run(f"partner remove {mock.host}")
        has(run("partner list"), "no partners")
    finally:
        mock.stop()


def change_providers(s, organiser, run, home):
    """What `run` types serves as the client secret."""
    with MockProvider(s) as mock:
        shutil.copy(mock.certificate, home)
        run(f"provider uni --no-test --issuer {mock.issuer('uni')} --ca {HOME}/provider.crt "
            f"--client-id kalpis --label College --domains {DOMAIN}")
        os.unlink(f"{home}/provider.crt")
        run("provider uni --no-test --new-secret --label University")
        has(run("provider"), "label=University")
        has(organiser.get("/server").body.decode(), "University")
        run("backup")
        run("provider uni --remove")
        expect("name=uni" in run("provider"), False, "the removed provider")


def run_all(s, e, operate, place, removed, root=None):
    """operate(words) types the recovery key, and returns the exit code and the output. `e` is left
    open and restored, with all its ballots but without the member `removed`. `root` is the
    installed system; a container has s.home as its volume."""
    def run(words, code=0):
        got, output = operate(words)
        expect(got, code, f"{words}: {output}")
        return " ".join(output.split())

    spare = open_spare_election(s, e.organiser, "spare")
    run("backup")
    s.wait_for("a good status", lambda: operate("status")[0] == 0)
    number = re.search(r"number=(\d+)", run("token kim@example.org"))[1]
    for words in ("token", f"token --revoke {number}", "block eve@example.org", "block",
                  "block --lift eve@example.org", "approve",
                  f"election stop {e.id}", f"election resume {e.id}", "backup",
                  "restore --database --yes", "restore --database --undo --yes",
                  f"restore --list {place}"):
        run(words)
    home = root + HOME if root else s.home
    change_partners(s, e.organiser, run, home, root)
    change_providers(s, e.organiser, run, home)
    has(run(f"election unpublish {e.id}", 65), "until an election has finished")
    wait_open(s, e)
    has(run(f"restore --election {e.id}", 73), "drop 0 recorded ballots")
    run(f"restore --election {e.id} --yes {place}")
    wait_mail(s, "kim@", "No vote was lost")
    s.pass_minutes(61)
    earlier = time.strftime("%Y-%m-%dT%H:%MZ", time.gmtime(s.now() - 30 * 60))
    has(run("backup --list"), f"election={e.id} ")
    e.get()
    e.order("remove", member=removed, now=True)
    wait_mail(s, f"{removed}@", "has removed")
    for option in f"--at {earlier}", "--undo":
        has(run(f"restore --election {e.id} {option} --yes"), "set aside")
        wait_open(s, e)
    expect("remain in" in run(f"election erase {spare.id} --yes"), False, "the gateway's files")
    expect(f"election={spare.id} " in run(f"restore --list {place}"), False, "its backups")
