"""
type_reason.py LINE COMMAND...: runs the command on a terminal, types LINE when it asks for a
reason, and exits with its exit code.
"""
import os
import pty
import sys


def main():
    line, *command = sys.argv[1:]
    pid, terminal = pty.fork()
    if pid == 0:
        os.execvp(command[0], command)
    seen = b""
    while True:
        try:
            more = os.read(terminal, 4096)
        except OSError:     # the terminal is closed: the command has ended
            break
        if not more:
            break
        if b"type your reason" in seen + more and b"type your reason" not in seen:
            os.write(terminal, line.encode() + b"\n")
        seen += more
    sys.stdout.write(seen.decode(errors="replace"))
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


if __name__ == "__main__":
    sys.exit(main())
