"""
mock_ssh.py: stands in for ssh and sshd. The client is confined like the real one, so the command
runs in the test's process, on the other end of a TCP connection.
"""
import contextlib
import os
import select
import shutil
import socket
import subprocess
import threading

from testlib import write_file

PLACE = "backup.test:."   # the mock looks no name up
CLIENT = """#!/usr/bin/python3 -S
import os, socket, sys, threading
data = socket.create_connection(("127.0.0.1", %d))
control = socket.create_connection(("127.0.0.1", int(data.recv(5, socket.MSG_WAITALL))))
control.sendall(" ".join(sys.argv[sys.argv.index("LogLevel=ERROR") + 2:]).encode() + b"\\n")
os.set_blocking(1, True)
def send():
    while chunk := os.read(0, 65536):
        data.sendall(chunk)
    data.shutdown(socket.SHUT_WR)
threading.Thread(target=send, daemon=True).start()
for source, target in (data, sys.stdout.buffer), (control, sys.stderr.buffer):
    try:
        while chunk := source.recv(65536):
            target.write(chunk)
            target.flush()
    except ConnectionResetError:
        pass
os._exit(0)
"""


class MockSsh:
    """Serves `folder` as PLACE with rrsync, as the guide's authorized_keys does. `prefixes`
    holds words to put before rrsync, a list for each of the next connections."""

    def __init__(self, server, folder):
        self.folder, self.prefixes = folder, []
        self.data = socket.create_server(("127.0.0.1", 0))
        write_file(path := server.path("bin", "ssh"), CLIENT % self.data.getsockname()[1])
        os.chmod(path, 0o755)
        self.path = f"{server.path('bin')}:{os.environ['PATH']}"
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        """Each client gets its own port for the command, so that two cannot be mixed up."""
        while True:
            with self.data.accept()[0] as data, contextlib.suppress(OSError), \
                    socket.create_server(("127.0.0.1", 0)) as listener:
                data.sendall(b"%05d" % listener.getsockname()[1])
                if listener in select.select([listener, data], [], [])[0]:   # or it was killed
                    self.run(data, listener.accept()[0])

    def run(self, data, control):
        with control, control.makefile() as lines:
            env = {**os.environ, "SSH_ORIGINAL_COMMAND": lines.readline().strip()}
            subprocess.run([*(self.prefixes.pop(0) if self.prefixes else []),
                            "/usr/bin/python3", shutil.which("rrsync"), self.folder],
                           stdin=data, stdout=data, stderr=control, env=env, check=False)
