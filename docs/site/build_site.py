"""
build_site.py MERMAID.tgz OUTPUT: builds the manual with MkDocs, from a temporary copy of docs/ with
the generated reference pages. Run it in the top folder. It fails on a broken link.
"""
import json
import logging
import os
import re
import shutil
import sys
import tarfile
import tempfile
from pathlib import Path

from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.exceptions import Abort

from clause_table import anchor_clauses, clause_table
from reference_pages import api_reference, manual_page
from site_links import broken_links

DOCS = Path("docs")
LINK = re.compile(r"(?<=\]\()[\w./-]+(?=[#)])")
API = DOCS / "spec/openapi.yaml"
PROTOCOL = DOCS / "spec/protocol.md"
CLAUSES = Path("tests/binaries/test_clauses")   # on the site, a link to it leads to its table
GENERATED = {API: Path("spec/openapi.md"), DOCS / "man": Path("man/index.md"),
             CLAUSES: Path("check/clauses.md")}


def site_path(source: Path) -> Path:
    if source in GENERATED:
        return GENERATED[source]
    if source.parent == DOCS / "man":
        return Path(f"man/{source.name}.md")
    return source.relative_to(DOCS) if DOCS in source.parents else "source" / source


def indent_lists(text: str) -> str:
    """Python-Markdown needs four spaces for each level of a list, and a blank line before items."""
    lines: list[str] = []
    columns: list[int] = []   # where the text of each open item begins
    is_fenced = False
    for line in text.splitlines():
        while line.strip() and columns and not line.startswith(" " * columns[-1]):
            columns.pop()
        column = columns[-1] if columns else 0
        rest, indent = line[column:], "    " * len(columns)
        is_fenced ^= rest.startswith("```")
        if not is_fenced and (marker := re.match(r"(-|\d\d?\.) ", rest)):
            columns.append(column + marker.end())
            lines.append("")
        lines.append(indent + rest)
    return "\n".join(lines)


def copy_page(source: Path, folder: Path) -> None:
    """Copies a file and all that it links to, also outside docs/."""
    copy = folder / site_path(source)
    if copy.exists() or not source.is_file():
        return
    copy.parent.mkdir(parents=True, exist_ok=True)
    if source == CLAUSES:
        copy.write_text(clause_table(source))
        return
    shutil.copyfile(source, copy)

    def relink(link: re.Match[str]) -> str:
        target = Path(os.path.normpath(source.parent / link[0]))
        copy_page(target, folder)
        return os.path.relpath(folder / site_path(target), copy.parent)

    if source.suffix == ".md":
        text = anchor_clauses(source.read_text()) if source == PROTOCOL else source.read_text()
        text = LINK.sub(relink, indent_lists(text))
        text = re.sub(r"(```\w+) .*", r"\1", text)   # words after the language are for the tests
        copy.write_text(re.sub(r'(?<=src=")[\w./-]+(?=")', relink, text))


def write_reference(folder: Path) -> None:
    (folder / "spec").mkdir()
    (folder / site_path(API)).write_text(api_reference(API))
    shutil.copy(API, folder / "spec")
    (folder / "man").mkdir()
    index = "# Manual pages\n\n"
    for source in sorted(DOCS.glob("man/*.[1-8]")):
        summary, page = manual_page(source)
        (folder / site_path(source)).write_text(page)
        index += f"- [{source.stem}]({source.name}.md): {summary}\n"
    (folder / "man/index.md").write_text(index)


def write_assets(folder: Path, mermaid: Path) -> None:
    (folder / "mermaid").mkdir(parents=True)
    shutil.copy("tally-server/start/kalpis.svg", folder)
    with tarfile.open(mermaid) as package:
        for name in ("package/dist/mermaid.min.js", "package/LICENSE"):
            member = package.extractfile(name)
            assert member
            (folder / "mermaid" / Path(name).name).write_bytes(member.read())


def navigation(index: str) -> list[dict[str, object]]:
    """One section for each heading of the index, with the pages that it links to."""
    sections = re.findall(r"^## (.*?)\n(.*?)(?=^## |\Z)", index, re.M | re.S)
    menus = {title: LINK.findall(text) for title, text in sections}
    for pages in menus.values():
        if "check/audit.md" in pages:   # the review plan, which links to the table of clauses
            pages.insert(pages.index("check/audit.md") + 1, str(site_path(CLAUSES)))
    return [{title: pages} for title, pages in {"Contents": "README.md", **menus}.items()]


def write_search_script(site: Path) -> None:
    """The index and the worker's code, for theme/main.html."""
    worker, = site.glob("assets/javascripts/workers/search*.js")
    index = json.loads((site / "search/search_index.json").read_text())
    guides = LINK.findall((DOCS / "README.md").read_text().split("## Without the console")[0])
    for section in index["docs"]:
        # Tags have the highest weight, so the main guides come before the reference.
        if re.sub(r"html(#.*)?$", "md", section["location"]) in guides:
            section["tags"] = [section["title"]]
    (site / "search/search_index.js").write_text(
        f"var __index = {json.dumps(index)}, searchWorker = {json.dumps(worker.read_text())};\n")


def main(mermaid: Path, site: Path) -> None:
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        write_reference(folder)
        write_assets(folder / "assets", mermaid)
        for page in DOCS.rglob("*.md"):
            copy_page(page, folder)
        logging.basicConfig(format="%(message)s")
        try:
            build(load_config("docs/site/mkdocs.yml", docs_dir=temporary,
                              site_dir=str(site.resolve()),
                              nav=navigation((folder / "README.md").read_text())))
        except Abort as error:
            sys.exit(str(error))
    (site / "404.html").unlink()   # its links assume that the site is at the root of a host
    write_search_script(site)
    if errors := list(broken_links(site)):
        sys.exit("\n".join(errors))
    print(f"Open {site}/index.html")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
