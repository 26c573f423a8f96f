"""Checks the built site. MkDocs 1.4 checks neither anchors nor links in raw HTML."""
import os
from collections.abc import Iterator
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit


class Page(HTMLParser):
    def __init__(self, path: Path) -> None:
        super().__init__()
        self.anchors = {""}
        self.links: set[tuple[str, str]] = set()
        self.feed(path.read_text())

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.anchors.add(value)
            elif value and name in ("href", "src"):
                self.links.add((tag, value))


def broken_links(site: Path) -> Iterator[str]:
    """Describes each missing file or anchor, and each resource from another site."""
    pages = {os.path.normpath(path): Page(path) for path in sorted(site.rglob("*.html"))}
    for path, page in pages.items():
        for tag, link in sorted(page.links):
            url = urlsplit(link)
            target = os.path.normpath(f"{path}/../{unquote(url.path)}") if url.path else path
            if url.scheme or url.netloc:
                if tag != "a":
                    yield f"{path}: loads {link} from another site"
            elif not os.path.isfile(target) or \
                    target in pages and unquote(url.fragment) not in pages[target].anchors:
                yield f"{path}: broken link to {link}"
