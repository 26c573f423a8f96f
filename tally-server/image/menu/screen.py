"""
screen.py: chooses the console's fonts from the screen's pixels and its size. Without graphics
drivers, Linux cannot ask the screen for its size, so that is a setting.
"""
import math
import os

import system
from dialogue import ROOT

# The heights of the fonts that console_fonts.py makes, in pixels. Each is half as wide.
HEIGHTS = sorted({height * factor for height in (20, 22, 24, 28, 32) for factor in (1, 2, 3, 4)})
CAPITAL = 0.63   # of a font's height
WANTED_MM = 5.0
STEP = 1.2       # from one of a voter's text sizes to the next
KIOSK_FONTS = f"{ROOT}/etc/kalpis/console-fonts"   # voter-client/kiosk/full/font_console.c


def pixels() -> tuple[int, int]:
    width, height = (system.read("/sys/class/graphics/fb0/virtual_size") or "1024,768").split(",")
    return int(width), int(height)


def fitting(columns: int, rows: int) -> list[int]:
    width, height = pixels()
    return [h for h in HEIGHTS if columns * h // 2 <= width and rows * h <= height] or HEIGHTS[:1]


def capital_mm(height: int, inches: float) -> float:
    return CAPITAL * height * 25.4 * inches / math.hypot(*pixels())


def kiosk_heights(inches: float) -> list[int]:
    """A voter's four text sizes. The second is the usual one, and leaves the 80 columns and 24 rows
    of the kiosk's full layout. The kiosk needs at least 40 and 12."""
    def nearest(heights: list[int], wanted: float) -> int:
        return min(heights, key=lambda h: abs(h - wanted))

    def larger(height: int) -> int:
        return nearest([h for h in fitting(40, 12) if h > height] or [height], height * STEP)
    usual = nearest(fitting(80, 24), WANTED_MM / capital_mm(1, inches))
    return [nearest(HEIGHTS, usual / STEP), usual, larger(usual), larger(larger(usual))]


def font(height: int) -> str:
    return f"/usr/share/consolefonts/Uni2-TerminusBold{height}x{height // 2}.psf.gz"


def set_font(height: int) -> None:
    system.run("setfont", "-C", "/dev/tty1", font(height))


def set_menu_font() -> None:
    """The largest that leaves room for the organiser's screens."""
    set_font(fitting(90, 30)[-1])


def choose_kiosk_fonts(inches: float) -> None:
    os.makedirs(KIOSK_FONTS, exist_ok=True)
    for number, height in enumerate(kiosk_heights(inches), 1):
        if os.path.lexists(link := f"{KIOSK_FONTS}/{number}.psf.gz"):
            os.remove(link)
        os.symlink(font(height), link)
