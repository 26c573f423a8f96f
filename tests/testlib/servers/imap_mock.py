"""imap_mock.py: a mailbox on loopback, some of whose messages cannot be listed or fetched."""
import contextlib
import socketserver
import threading

REFUSES, HANGS_UP, ENDS_THE_LIST = "refuses", "hangs up", "ends the list"
REFUSAL = "This login is turned off"
NOT_CONNECTED = "User is authenticated but not connected"   # Microsoft's, for the wrong mailbox


class Session(socketserver.StreamRequestHandler):
    def send_part(self, uid, data):
        self.wfile.write(b"* 1 FETCH (UID %d BODY[] {%d}\r\n%s)\r\n" % (uid, len(data), data))

    def log_in(self, words):
        mechanism, response = words[0], b" ".join(words[1:])
        if words[0] == b"AUTHENTICATE":
            self.wfile.write(b"+ \r\n")
            mechanism, response = words[1], self.rfile.readline().strip()
        return self.server.accepts(mechanism.decode(), response)

    def list_from(self, first, has_headers):
        """Returns False to hang up."""
        for uid, message in list(self.server.messages.items()):
            if uid >= first and not has_headers:
                self.wfile.write(b"* 1 FETCH (UID %d)\r\n" % uid)
            elif uid >= first and message == ENDS_THE_LIST:
                return False
            elif uid >= first:
                self.send_part(uid, b"Return-Path: <>\r\n")
        return True

    def handle(self):
        messages, offers = self.server.messages, self.server.offers
        self.wfile.write(b"* PREAUTH ready\r\n" if offers is None else b"* OK ready\r\n")
        for line in self.rfile:
            (tag, *words), outcome = line.split(), b"OK done"
            if words == [b"CAPABILITY"]:
                self.wfile.write(f"* CAPABILITY IMAP4rev1 UIDPLUS {offers or ''}\r\n".encode())
            elif words[0] in (b"AUTHENTICATE", b"LOGIN"):
                outcome = outcome if self.log_in(words) else b"NO " + REFUSAL.encode()
            elif words[0] == b"SELECT" and b"Unreachable" in line:
                outcome = b"BAD " + NOT_CONNECTED.encode()
            elif b":*" in line:
                if not self.list_from(int(words[2].split(b":")[0]), b"HEADER" in line):
                    return
            elif b"EXPUNGE" in words:
                del messages[int(words[2])]
            elif b"FETCH" in words:
                if (message := messages[int(words[2])]) == HANGS_UP:
                    return
                if message == REFUSES:
                    outcome = b"NO done"
                else:
                    self.send_part(int(words[2]), message)
            self.wfile.write(b"%s %s\r\n" % (tag, outcome))


@contextlib.contextmanager
def imap_mock(messages, offers=None, accepts=None):
    """Serves a dictionary of messages by UID, and yields the server's address. With the
    capabilities in `offers`, it wants a login for which accepts(mechanism, response) holds."""
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Session) as server:
        server.messages, server.offers, server.accepts = messages, offers, accepts
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()
