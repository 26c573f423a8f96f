"""imap_mock.py: a mailbox on loopback, some of whose messages cannot be fetched."""
import contextlib
import socketserver
import threading

REFUSES, HANGS_UP = "refuses", "hangs up"


class Session(socketserver.StreamRequestHandler):
    def send_part(self, uid, data):
        self.wfile.write(b"* 1 FETCH (UID %d BODY[] {%d}\r\n%s)\r\n" % (uid, len(data), data))

    def handle(self):
        messages = self.server.messages
        self.wfile.write(b"* PREAUTH ready\r\n")
        for line in self.rfile:
            (tag, *words), outcome = line.split(), b"OK"
            if b"HEADER" in line:
                for uid in list(messages):
                    self.send_part(uid, b"Return-Path: <>\r\n")
            elif b"EXPUNGE" in words:
                del messages[int(words[2])]
            elif b"FETCH" in words:
                if (message := messages[int(words[2])]) == HANGS_UP:
                    return
                if message == REFUSES:
                    outcome = b"NO"
                else:
                    self.send_part(int(words[2]), message)
            self.wfile.write(b"%s %s done\r\n" % (tag, outcome))


@contextlib.contextmanager
def imap_mock(messages):
    """Serves a dictionary of messages by UID, and yields the server's address."""
    with socketserver.TCPServer(("127.0.0.1", 0), Session) as server:
        server.messages = messages
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()
