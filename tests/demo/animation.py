"""animation.py FILE: records a real run of `kalpis try` as a GIF. Only the timing is edited."""
import os
import sys
import tempfile

from PIL import Image

from testlib.screen import picture
from testlib.polls.trial import Trial

BYTES_MAX = 500_000
COLOURS = 63   # and one more, for transparency
SAMPLE_S = 0.25


class Recording(Trial):
    def __init__(self, folder):
        super().__init__(folder)
        self.frames = []   # (cells, milliseconds)

    def hold(self, milliseconds):
        self.pause(SAMPLE_S)
        self.drain(0.02)
        self.frames.append((self.cells(), milliseconds))

    def film(self, keys, until, milliseconds):
        """Keeps a frame for each new block or state, and holds the last."""
        self.press(keys.encode())
        last = None
        for _ in range(1000):
            self.pause(SAMPLE_S)
            self.drain(0.02)
            if until in (text := self.text()):
                return self.hold(milliseconds)
            if "Turnout" in text and last != (last := text.splitlines()[8:]):
                self.frames.append((self.cells(), 400))
        raise AssertionError(f"{until!r} never appears:\n{self.text()}")

    def play(self):
        self.reply(*[""] * 5)
        self.shows("Voters")
        self.hold(2000)
        self.film("\n", "Press v", 1800)
        self.enter_kiosk()
        self.choose("Ada", r"\[\S\] Ada")
        self.hold(1500)
        self.lock()
        self.hold(1200)
        self.cast()
        self.film("", "your ballot", 2000)
        self.film("s", "3 of 20", 800)
        self.film("2", "6 of 20", 1600)
        self.film("4", "STALLED", 3000)
        self.film("24", "4 of 4 nodes", 1000)
        self.film("f", "Everybody", 1000)
        self.film("c", "let Alice", 1400)
        self.film("d", "let Bob", 1200)
        self.film("d", "let Carol", 2200)
        self.film("d", "YES", 4500)
        self.finish()


def save(frames, path):
    """All frames share one palette, and unchanged pixels are transparent."""
    pictures = [picture(cells) for cells, _ in frames]
    width, height = pictures[0].size
    strip = Image.new("RGB", (width, height * len(pictures)))
    for i, image in enumerate(pictures):
        strip.paste(image, (0, i * height))
    palette = strip.quantize(COLOURS, Image.Quantize.FASTOCTREE)
    palette.putpalette(palette.getpalette()[:3 * COLOURS] + [255, 0, 255])
    images = [palette.crop((0, i * height, width, (i + 1) * height)) for i in range(len(pictures))]
    changes = [image.copy() for image in images[1:]]
    for before, image in zip(images, changes):
        same = bytes(255 * (a == b) for a, b in zip(before.tobytes(), image.tobytes()))
        image.paste(COLOURS, mask=Image.frombytes("L", image.size, same))
    images[0].save(path, save_all=True, append_images=changes, duration=[ms for _, ms in frames],
                   loop=0, transparency=COLOURS, disposal=1, optimize=False)


with tempfile.TemporaryDirectory() as scratch, Recording(scratch) as recording:
    recording.play()
save(recording.frames, sys.argv[1])
print(f"{sys.argv[1]}: {len(recording.frames)} frames, {os.path.getsize(sys.argv[1])} bytes")
sys.exit(os.path.getsize(sys.argv[1]) > BYTES_MAX)
