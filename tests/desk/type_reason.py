"""
type_reason.py LINE COMMAND...: runs the command on a terminal, types LINE when it asks for a
reason, and exits with its exit code.
"""
import sys

from testlib.terminal import converse


def main():
    line, *command = sys.argv[1:]
    code, output = converse(command, [line], b"type your reason")
    sys.stdout.write(output)
    return code


if __name__ == "__main__":
    sys.exit(main())
