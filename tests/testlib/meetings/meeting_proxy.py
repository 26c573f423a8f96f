"""meeting_proxy.py: proxies on loopback between members' phones and a meeting's gateway."""
import contextlib
import glob
import json
import os
import re
import select
import socket
import socketserver
import ssl
import subprocess
import sys
import threading

from testlib import ROOT, polling, read_text, write_file
from testlib.meetings.meetings import PATIENCE_S, Chair

# Caddy stays on loopback, uses its own certificate authority, and leaves the system's trust alone.
LOOPBACK_ONLY = ("{\n\tadmin off\n\tlocal_certs\n\tskip_install_trust\n\tocsp_stapling off\n"
                 "\tauto_https disable_redirects\n")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as s:
        return s.getsockname()[1]


def is_listening(port):
    with socket.socket() as s:
        return s.connect_ex(("127.0.0.1", port)) == 0


class Relay(socketserver.ThreadingTCPServer):
    """Forwards to a port on loopback, and keeps in `sent` what each client sent.  With a folder for
    a self-signed certificate, it terminates TLS."""
    daemon_threads = True

    def __init__(self, target, certificate_in=None, port=0):
        super().__init__(("127.0.0.1", port), None)
        self.target, self.port, self.sent, self.tls = target, self.server_address[1], [], None
        if certificate_in is not None:
            self.certificate, key = (os.path.join(certificate_in, n) for n in ("crt", "key"))
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj",
                            "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key,
                            "-out", self.certificate], check=True, capture_output=True)
            self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            self.tls.load_cert_chain(self.certificate, key)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, client_address):
        self.sent.append(sent := bytearray())
        with contextlib.suppress(OSError), socket.create_connection(
                ("127.0.0.1", self.target)) as server, (
                self.tls.wrap_socket(request, server_side=True) if self.tls else request) as client:
            while ready := select.select([client, server], [], [], PATIENCE_S)[0]:
                if not (piece := ready[0].recv(1 << 16)):
                    return
                sent += piece if ready[0] is client else b""
                (server if ready[0] is client else client).sendall(piece)

    def close(self):
        self.shutdown()
        self.server_close()


class Caddy:
    """Runs Caddy with the Caddyfile from the documentation."""

    def __init__(self, root):
        subprocess.run([".ci/deps.sh", "install", "remote"], stdout=sys.stderr, check=True)
        self.port, self.gateway_port = free_port(), free_port()
        self.origin = f"https://127.0.0.1:{self.port}"
        config = re.sub(r"\tadmin .*\n", "", read_text(ROOT, "docs/run/Caddyfile"))
        for old, new in (("\n{\n", "\n" + LOOPBACK_ONLY), (":8440", f":{self.gateway_port}"),
                         ("\nvote.example.org {\n", f"\n{self.origin} {{\n\tbind 127.0.0.1\n")):
            assert config.count(old) == 1, old
            config = config.replace(old, new)
        home = os.path.join(root, "caddy")
        os.makedirs(home, exist_ok=True)
        write_file(os.path.join(home, "Caddyfile"), config)
        self.authority = os.path.join(home, "caddy/pki/authorities/local")
        self.root_certificate = os.path.join(self.authority, "root.crt")
        self.process = subprocess.Popen(
            ["caddy", "run"], cwd=home, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            env=os.environ | dict.fromkeys(("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"), home))
        for _ in polling("Caddy", PATIENCE_S):
            assert self.process.poll() is None, "Caddy does not start"
            if is_listening(self.port) and glob.glob(f"{home}/caddy/certificates/*/*/*.crt"):
                break

    def close(self):
        self.process.terminate()
        self.process.wait()

    def link(self, code):
        return f"{self.origin}/#{code.replace('-', '')}.meeting"

    def vote(self, ballots):
        """With the page's own logic and prover, in Node.js.  ballots: {code: [option, ...]}."""
        subprocess.run(["node", f"{ROOT}/tests/web/members.mjs"], check=True, text=True,
                       input=json.dumps([[self.link(code), options]
                                         for code, options in ballots.items()]),
                       env=os.environ | {"NODE_EXTRA_CA_CERTS": self.root_certificate},
                       stdout=subprocess.DEVNULL, timeout=PATIENCE_S)

    def chair(self, root, *options, term="xterm"):
        return Chair(root, "--listen", str(self.gateway_port), *options,
                     env={"CURL_CA_BUNDLE": self.root_certificate, "TERM": term})
