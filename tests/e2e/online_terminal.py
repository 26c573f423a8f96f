"""online_terminal.py: an organiser who runs `kalpis online` in a terminal."""
import os
import pty
import re
import select
import signal

from testlib import expect

PATIENCE_S = 300


class Terminal:
    """Use it in a `with` statement, which kills the program if it is still running."""

    def __init__(self, server, *words):
        self.screens = []
        self.pid, self.fd = pty.fork()
        if self.pid == 0:
            os.chdir(server.folder)
            os.execve(os.path.join(server.programs, "kalpis-host"),
                      ["kalpis-host", "online", *server.home_option(), *words], server.env)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.pid is not None:
            os.kill(self.pid, signal.SIGKILL)
            os.waitpid(self.pid, 0)
        os.close(self.fd)

    def read(self):
        """Everything up to the next prompt or the program's end, on one line."""
        seen = b""
        while not seen.endswith(b"> "):
            expect(bool(select.select([self.fd], [], [], PATIENCE_S)[0]), True, f"a prompt: {seen}")
            try:
                seen = re.sub(rb"\033\[[\d;]*m", b"", seen + os.read(self.fd, 4096))
            except OSError:   # the program has ended
                break
        if os.environ.get("SHOW"):
            print(seen.decode(), end="", flush=True)
        self.screens.append(" ".join(seen.decode().split()))
        return self.screens[-1]

    def type(self, line):
        os.write(self.fd, f"{line}\n".encode())

    def reply(self, *dialogue, skips=8):
        """Answers each prompt that contains the given words, and up to `skips` others before it
        with Enter.  An answer may be a function of the screen; None types nothing."""
        for words, answer in dialogue:
            for _ in range(skips):
                if words in (seen := self.read()):
                    break
                self.type("")
            else:
                seen = self.read()
            expect(words in seen, True, f"{words} in {self.screens[-8:]}")
            if answer is not None:
                self.type(answer(seen) if callable(answer) else answer)

    def finish(self):
        """The last screen, after a successful exit."""
        seen = self.read()
        expect(seen.endswith(">"), False, f"a prompt in place of the end: {seen}")
        status, self.pid = os.waitpid(self.pid, 0)[1], None
        expect(status, 0, seen)
        return seen
