"""built_image.py: builds the image of the current code, once for all jobs. Needs root."""
import glob
import os
import subprocess
import sys

from testlib import ROOT
from testlib.once import KEPT, current_code, once
from testlib.releases.bare_debian import packages


def build(folder):
    """From the same packages each time. Returns the image's path."""
    subprocess.run([f"{ROOT}/tally-server/image/build.sh", packages(release="trixie"), folder],
                   check=True, stdout=sys.stderr)
    return find(folder)


def find(folder):
    return os.path.abspath(*glob.glob(f"{folder}/*.img.gz"))


def image():
    """IMAGE=FOLDER supplies it."""
    return find(os.environ.get("IMAGE") or once(f"{KEPT}/image-{current_code()}", build))
