"""pictures.py: drawn logos and portraits, saved as phones and designers save them."""
import hashlib
import io
import struct

from PIL import Image, ImageDraw

PLACE, COLOUR = "Mill Lane", "#2e9e6b"
ORIENTATION, GPS = 0x0112, 0x8825
PALETTES = [("#cfe3f0", "#e8b998", "#5a3825", "#8c2f39"),
            ("#f0e2c8", "#8d5a3b", "#1c1512", "#25506e"),
            ("#d9ead3", "#f1cfb2", "#b9b9b9", "#4a4063")]


def saved(image, kind, **how):
    image.save(file := io.BytesIO(), kind, **how)
    return file.getvalue()


def opened(data):
    return Image.open(io.BytesIO(data))


def portrait(number):
    wall, skin, hair, coat = PALETTES[number % len(PALETTES)]
    draw = ImageDraw.Draw(image := Image.new("RGB", (600, 800), wall))
    draw.ellipse((40, 490, 560, 1100), coat)
    draw.ellipse((150, 120, 450, 400 + 15 * number), hair)
    draw.ellipse((175, 190, 425, 500), skin)
    for x in 245, 335:
        draw.ellipse((x, 310, x + 20, 330), "#222")
    draw.arc((250, 360, 350, 430), 20, 160, "#522", 7)
    return image


def from_phone(image, orientation, kind="JPEG"):
    exif = Image.Exif()
    exif[ORIENTATION], exif[GPS] = orientation, {1: "N", 2: (52.0, 24.0, 1.0), 18: PLACE}
    return saved(image, kind, exif=exif.tobytes())


def photograph(number):
    """Stored on its side, with its location."""
    return from_phone(portrait(number).rotate(90, expand=True), 6)


def logo(ink=COLOUR):
    draw = ImageDraw.Draw(image := Image.new("RGBA", (600, 400)))
    for x, y in (30, 130), (220, 30), (410, 130):
        draw.polygon([(x, 370), (x, y + 80), (x + 80, y), (x + 160, y + 80), (x + 160, 370)], ink)
    return saved(image, "PNG")


def illustrate(election, draft):
    """Uploads a logo, and a photograph of every candidate, and names them in the draft."""
    options = [o for q in draft["questions"] if q["kind"] == "people" for o in q["options"]]
    for number, option in enumerate(options):
        option["picture"] = election.put("/files/photograph", photograph(number))["sha256"]
    return {**draft, "logo": election.put("/files/logo", logo())["sha256"], "colour": COLOUR}


def split(bundle):
    """The files in an answer to GET /photographs."""
    files, rest = [], io.BytesIO(bundle)
    while length := rest.read(4):
        files.append(rest.read(*struct.unpack(">I", length)))
    return files


def joined(files):
    return b"".join(struct.pack(">I", len(file)) + file for file in files)


def sha256(data):
    return hashlib.sha256(data).hexdigest()
