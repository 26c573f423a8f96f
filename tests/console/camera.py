"""
camera.py: saves pictures of pages, mails and PDFs, and checks each page with axe-core.
"""
import base64
import io
import itertools
import os
import subprocess

from PIL import Image

from testlib import read_text
from testlib.browsers.accessibility import AXE, WEB

SIZES = {"phone": (375, 667), "laptop": (1280, 800)}
# A screen gets one of these pairs, so it is seen on both devices and in both schemes.
VIEWS = [("phone-light", "laptop-dark"), ("phone-dark", "laptop-light")]
GAP, BACKDROP = 16, "#8a949e"


def side_by_side(images, backdrop=BACKDROP, across=4):
    width, height = (max(sizes) + GAP for sizes in zip(*(image.size for image in images)))
    columns, rows = min(across, len(images)), -(-len(images) // across)
    sheet = Image.new("RGB", (columns * width + GAP, rows * height + GAP), backdrop)
    for i, image in enumerate(images):
        sheet.paste(image, (GAP + i % across * width, GAP + i // across * height))
    return sheet


def pdf_pages(pdf, count, dpi):
    pages = subprocess.check_output(["pdftoppm", "-png", "-r", str(dpi), "-l", str(count), "-"],
                                    input=pdf).split(b"\x89PNG\r\n")[1:]
    return [Image.open(io.BytesIO(b"\x89PNG\r\n" + page)) for page in pages]


class Camera:
    """`faults` collects what is wrong with the pages.  `variant` is part of each file's name."""

    def __init__(self, browser, folder):
        self.browser, self.folder, self.variant, self.faults = browser, folder, "", []
        self.views, self.numbers = itertools.cycle(VIEWS), itertools.count(1)
        self.axe = read_text(WEB, "node_modules/axe-core/axe.min.js")
        browser.say("Emulation.setUserAgentOverride", acceptLanguage="en-GB",
                    userAgent=browser.run("navigator.userAgent"))
        os.makedirs(folder, exist_ok=True)

    def save(self, image, name):
        image.save(os.path.join(self.folder, f"{next(self.numbers):02}-{name}-{self.variant}.png"),
                   compress_level=1)

    def show(self, view, height=None, scale=1):
        device, scheme = view.split("-")
        self.browser.display(SIZES[device][0], scheme, height or SIZES[device][1], scale)
        self.browser.run("document.querySelector('h1')?.focus(); scrollTo(0, 0)")

    def window(self):
        shot = self.browser.say("Page.captureScreenshot", optimizeForSpeed=True)
        return Image.open(io.BytesIO(base64.b64decode(shot["data"]))).convert("RGB")

    def whole_page(self, view):
        """On a phone: the first screen as it is, and beside it what scrolling reveals."""
        first = self.window()
        height = self.browser.run("document.documentElement.scrollHeight")
        if height <= first.height:
            return first
        self.show(view, height)
        page = self.window()
        if view.startswith("laptop"):
            return page
        return side_by_side([first, *(page.crop((0, y, page.width, min(y + first.height, height)))
                                      for y in range(first.height, height, first.height))])

    def page(self, name, *views, ignored=()):
        for i, view in enumerate(views or next(self.views)):
            self.show(view)
            if self.browser.run("document.documentElement.scrollWidth > innerWidth"):
                self.faults.append(f"{name}, {view}: wider than the window")
            self.save(self.whole_page(view), f"{name}-{view}")
            if i == 0:
                self.browser.inject(self.axe)
                self.faults += [f"{name}, {view}: {fault}" for fault in self.browser.run(AXE)
                                if not fault.startswith(ignored)]

    def pdf(self, name, pdf):
        self.save(side_by_side(pdf_pages(pdf, 3, 80)), f"{name}-pdf")
