"""files.py: reads and writes whole files."""
import os


def read(*path):
    with open(os.path.join(*path), "rb") as f:
        return f.read()


def read_text(*path):
    with open(os.path.join(*path), encoding="utf-8") as f:
        return f.read()


def write_file(path, data):
    """Writes bytes, or a string as UTF-8."""
    with open(path, "wb") as f:
        f.write(data.encode() if isinstance(data, str) else data)
