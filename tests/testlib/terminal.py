"""terminal.py: runs a program on a pseudo-terminal, reads its output and types at it."""
import contextlib
import glob
import os
import pty
import re
import select
import signal
import termios
import time

from .files import read
from .waiting import TIMEOUT_S, wait_for

ESCAPES = re.compile(r"\x1b(\[[0-9;?]*[A-Za-z@]|[()][AB0]|[=>78])|\r")


class Terminal:
    """
    `env` is the whole environment, and `size` is (rows, columns).  `raw` has the bytes read so far.
    At the end of a `with` statement, the program is killed if it is still running.
    """
    ENTER = b"\n"

    def __init__(self, command, env=None, cwd=None, size=None):
        self.raw, self.read_to, self.code = b"", 0, None
        self.pid, self.fd = pty.fork()
        self.session = self.pid
        if self.pid != 0:
            return
        try:
            signal.signal(signal.SIGINT, signal.SIG_DFL)   # a background job ignores it
            if size:
                termios.tcsetwinsize(0, size)
            os.chdir(cwd or ".")
            os.execvpe(command[0], command, os.environ if env is None else env)
        except Exception as error:
            os.write(2, f"cannot start {command}: {error}\n".encode())
        os._exit(127)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    @property
    def screen(self):
        """The text read so far, without escape sequences."""
        return ESCAPES.sub("", self.raw.decode(errors="replace"))

    def receive(self, timeout_s=TIMEOUT_S):
        """The next output: None if there is none in time, and b"" if the program has ended."""
        if not select.select([self.fd], [], [], timeout_s)[0]:
            return None
        try:
            more = os.read(self.fd, 65536)
        except OSError:
            return b""
        self.raw += more
        return more

    def drain(self, pause_s):
        """Reads until the output pauses for this long, or with None until the program ends."""
        while self.receive(pause_s):
            pass

    def until(self, condition, timeout_s=TIMEOUT_S):
        """Returns condition() once it is true, the program has ended or time has run out."""
        deadline = time.monotonic() + timeout_s
        while not (value := condition()):
            left = deadline - time.monotonic()
            if left <= 0 or not self.receive(left):
                break
        return value

    def sees(self, pattern):
        """Waits for the pattern after the previous match.  A space also matches a line break."""
        wanted = re.compile(pattern.replace(" ", r"\s+"), re.S)
        found = self.until(lambda: wanted.search(self.screen, self.read_to))
        if not found:
            raise AssertionError(f"{pattern!r} does not appear:\n{self.screen[-3000:]}")
        self.read_to = found.end()
        return found

    def press(self, keys):
        os.write(self.fd, keys)

    def type(self, line):
        self.press(str(line).encode() + self.ENTER)

    def answer(self, question, line):
        self.sees(question + "[^>]*> ")
        self.type(line)

    def exit_code(self):
        """Waits for the program without reading its output.  A signal gives a negative code."""
        if self.pid is not None:
            self.code, self.pid = os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1]), None
        return self.code

    def wait(self):
        """Reads the remaining output, and returns the exit code."""
        self.until(lambda: False)
        if self.receive(0) != b"":
            raise AssertionError(f"the program does not end:\n{self.screen[-3000:]}")
        return self.exit_code()

    def close(self, how=signal.SIGKILL):
        """Signals only the program's own process, and keeps its terminal open."""
        if self.pid is not None:
            os.kill(self.pid, how)
        self.exit_code()

    def hang_up(self):
        """Closes the terminal's window."""
        if self.fd is not None:
            os.close(self.fd)
            self.fd = None

    def processes(self):
        """The names of the live processes in this terminal's session."""
        names = []
        for path in glob.glob("/proc/[0-9]*/stat"):
            with contextlib.suppress(OSError):
                name, _, rest = read(path).rpartition(b") ")
                if rest and rest[:1] != b"Z" and int(rest.split()[3]) == self.session:
                    names.append(name.partition(b"(")[2].decode())
        return names

    def stop(self):
        """
        Kills the program if it is still running, and closes the window.  A killed program's
        children end a little later and hold their locks until then, so this waits for them.
        """
        self.close()
        self.hang_up()
        if self.code == -signal.SIGKILL:
            wait_for(lambda: f"the end of {self.processes()}", lambda: not self.processes())


def converse(command, answers, prompt=rb"> $", **how):
    """
    Gives the next answer at each prompt; an answer may be a function of the output so far.
    Returns (exit code, output).  The other arguments are those of Terminal.
    """
    with Terminal(command, **how) as t:
        for answer in answers:
            if not t.until(lambda begin=len(t.raw): re.search(prompt, t.raw[begin:])):
                break
            t.type(answer(t.raw.decode()) if callable(answer) else answer)
        return t.wait(), t.raw.decode(errors="replace")
