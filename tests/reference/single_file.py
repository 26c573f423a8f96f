"""
single_file.py OUT: packs the Python verifier into a zip application. Unlike the zipapp module, it
gives the same bytes for the same sources.
"""
import sys
from pathlib import Path
from zipfile import ZipFile, ZipInfo

PACKAGE = Path(__file__).resolve().parent / "verify"
MAIN = "import sys\nfrom kalpis_verify.command import run\nsys.exit(run())\n"


def pack(out: Path) -> None:
    out.write_text("#!/usr/bin/env python3\n")
    with ZipFile(out, "a") as archive:
        archive.writestr(ZipInfo("__main__.py"), MAIN)
        archive.writestr(ZipInfo("LICENSE"), (PACKAGE.parents[2] / "LICENSE").read_bytes())
        for path in sorted(PACKAGE.rglob("*.py")):
            name = f"kalpis_verify/{path.relative_to(PACKAGE).as_posix()}"
            archive.writestr(ZipInfo(name), path.read_bytes())
    out.chmod(0o755)


if __name__ == "__main__":
    pack(Path(sys.argv[1]))
