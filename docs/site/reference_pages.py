"""Converts the manual pages and the OpenAPI description to Markdown."""
import html
import json
import re
import subprocess
from pathlib import Path
from typing import Any

import markdown
import yaml


def manual_page(source: Path) -> tuple[str, str]:
    """Returns the one-line summary and the page. Headings become Markdown, for the search."""
    text = subprocess.check_output(["mandoc", "-Thtml", "-Ofragment", source], text=True)
    text = text[text.index("<section"):text.rindex("</section>")]
    text = re.sub(r"</?section[^>]*>", "", text)

    def link(name: re.Match[str]) -> str:
        target = source.with_name(f"{name[1]}.{name[2]}")
        label = f"{name[1]}({name[2]})"
        return f'<a href="{target.name}.html">{label}</a>' if target.exists() else label

    def plain(markup: str) -> str:
        return " ".join(re.sub(r"<[^>]*>", "", markup).split())

    text = re.sub(r'<a class="Xr">([\w.-]+)\((\d)\)</a>', link, text)
    sections = re.findall(r'<h([12])[^>]* id="(.*?)">(.*?)</h\1>(.*?)(?=<h[12]|\Z)', text, re.S)
    page = f"# {source.stem}({source.suffix[1:]})\n"
    for level, anchor, title, body in sections:
        anchor = anchor.strip("_")   # Markdown would read _name_ as emphasis
        page += f"\n#{'#' * int(level)} {plain(title)} {{#{anchor}}}\n\n<div>{body}</div>\n"
    return html.unescape(plain(sections[0][3])).split(" — ", 1)[1], page


def outline(value: Any) -> str:
    """A part of the description as nested HTML lists, with a link for each $ref."""
    if isinstance(value, list):
        if any(isinstance(item, dict) for item in value):
            return "<ul>" + "".join(f"<li>{outline(item)}</li>" for item in value) + "</ul>"
        return ", ".join(map(outline, value)) or "none"
    if not isinstance(value, dict):
        return html.escape(value if isinstance(value, str) else json.dumps(value))
    summary, items = [], ""
    for key, part in value.items():
        if key == "$ref":
            kind, name = part.split("/")[2:4]
            summary.append(f'<a href="#{kind}-{name}">{name}</a>')
        elif key == "type":
            summary.append(f"<i>{outline(part)}</i>")
        elif key == "name":
            summary.append(f"<code>{outline(part)}</code>")
        elif key == "description":
            text = markdown.markdown(part, extensions=["tables"])
            summary.append(re.sub(r"\A<p>(.*?)</p>", r"\1", text, flags=re.S))
        elif key == "schema":
            summary.append(outline(part))
        elif key in ("properties", "content"):
            items += "".join(f"<li><code>{n}</code>: {outline(v)}</li>" for n, v in part.items())
        else:
            items += f"<li>{key}: {outline(part)}</li>"
    return " ".join(summary) + (f"<ul>{items}</ul>" if items else "")


def api_reference(source: Path) -> str:
    api = yaml.safe_load(source.read_text())
    parts = ["# API reference", api["info"]["description"],
             f"Paths begin with `{api['servers'][0]['url']}`. "
             f"This page is generated from [{source.name}]({source.name}).", "## Requests"]
    for path, methods in api["paths"].items():
        shared = methods.pop("parameters", [])
        for method, request in methods.items():
            del request["operationId"]
            if shared:
                request["parameters"] = shared + request.get("parameters", [])
            parts += [f"### {request.pop('summary')}", f"`{method.upper()} {path}`",
                      request.pop("description", ""), f"<div>{outline(request)}</div>"]
    for kind, components in api["components"].items():
        parts.append("## " + re.sub("(?=[A-Z])", " ", kind).capitalize())
        for name, component in components.items():
            parts += [f"### {name} {{#{kind}-{name}}}", f"<div>{outline(component)}</div>"]
    return "\n\n".join(parts)
