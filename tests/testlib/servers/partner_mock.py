"""
partner_mock.py: a stand-in for another server on loopback, which answers as a test tells it to.
"""
import contextlib
import http.server
import json
import os
import threading

import testlib  # noqa: F401
import ports
from testlib.servers.server_harness import PATIENCE_S


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append(self.path)
        answer = self.server.answers.get(self.path, (404, {}, b""))
        if answer is None:
            self.server.is_stopped.wait(PATIENCE_S)
            return
        status, headers, body = (200, {}, answer) if isinstance(answer, bytes) else answer
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        with contextlib.suppress(ConnectionError):
            self.end_headers()
            self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Mock(http.server.ThreadingHTTPServer):
    """`answers` maps a path to a body, to (status, headers, body), or to None for no answer.
    No Content-Length is sent, so a client must count the bytes itself."""
    block_on_close = False

    def __init__(self, name="localhost", tls=None):
        super().__init__(("127.0.0.1", ports.free_base()), Handler)
        if tls is not None:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.host, self.requests = f"{name}:{self.server_address[1]}", []
        self.answers, self.is_stopped = {}, threading.Event()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def introduce(self, now, **changes):
        """From now on it answers as a server that has not listed the caller yet."""
        self.answers["/pairing"] = json.dumps({
            "host": self.host, "operator": "Mock", "time": int(now), "first_port": 20000,
            "last_port": 32767, "problem": "unlisted", "is_listening": False, **changes}).encode()

    def offer(self, now, hosts, **changes):
        """Serves a new offer to these partners, and returns it."""
        number = os.urandom(16).hex()
        offer = {"id": number, "title": "Board 2027", "language": "en", "zone": "UTC", "opens": 0,
                 "closes": (int(now) // 60 + 1440) * 60, "members": 600,
                 "servers": [f"http://board.{self.host}",
                             *(f"http://board-{number[:6]}.{host}" for host in hosts)], **changes}
        self.answers["/offer"] = json.dumps(offer).encode()
        return offer

    def stop(self):
        self.is_stopped.set()
        self.shutdown()
        self.server_close()
