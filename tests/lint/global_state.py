"""
global_state.py: finds environment variables that the product may not read, and assignments to
stdout or to a program's global options. The tables are in rules.py.
"""
import functools
import re

import rules


class GlobalState:
    def __init__(self, lint, old_files):
        self.lint, self.old_files = lint, set(old_files)

    @functools.cached_property
    def macros(self):
        """The macros whose value could be a variable's name."""
        return {name: value for path in self.lint.files if path.startswith(tuple(rules.PRODUCT))
                for name, value in re.findall(r'#define (\w+) +"([A-Z_]+)"',
                                              self.lint.read(path).decode("utf-8", "replace"))}

    def variables(self, path, text, code):
        """The offset and name of each variable that a file reads."""
        for m in re.finditer(r"getenv\(([^)]*)\)", code):
            argument = text[m.start(1):m.end(1)]
            if argument.startswith('"'):
                yield m.start(), argument.strip('"')
            elif path not in rules.ENVIRONMENT_BY_TABLE:
                yield m.start(), self.macros.get(argument, argument)
        if path in rules.ENVIRONMENT_BY_TABLE:
            yield from ((m.start(), m[1]) for m in re.finditer(r'"([A-Z][A-Z_]+)"', text)
                        if m[1] != "POSIX")   # a locale

    def breaches(self, path, text, code):
        """Yields a rule, an offset and a message. `code` lacks comments and strings."""
        for at, name in self.variables(path, text, code):
            if not path.startswith(tuple(rules.ENVIRONMENT.get(name, ()))):
                yield "environment", at, f"reads {name}, which rules.py does not allow here"
        if path in self.old_files:
            return
        for m in re.finditer(r"\bstdout\s*=(?!=)", code):
            if path not in rules.STDOUT_ASSIGNED:
                yield "stdout", m.start(), "assigns to stdout: use common/prompt/pager.h"
        for m in re.finditer(r"\bopt\.(\w+)[\w.\[\]]*\s*[|&+-]?=(?!=)", code):
            if m[1] not in rules.OPT_ASSIGNED.get(path, ()):
                yield "opt", m.start(), f"assigns to opt.{m[1]}: pass a parameter"
