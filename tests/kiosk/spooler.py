"""
A real CUPS server with a fake printer backend, which reports a paper state and saves each job.

All of it is on loopback and in one folder; a CUPS of this machine is left alone.
"""
import atexit
import glob
import os
import shutil
import socket
import subprocess

from testlib import read_text, wait_for, write_file
from ports import free_base

# CUPS runs this for each job. Like a network backend, it first reports the printer's state, which
# it reads from the file "state".
BACKEND = """#!/bin/sh
set -u
dir={folder}/printer
[ $# -gt 0 ] || exit 0
echo "STATE: +connecting-to-device" >&2
sleep 0.4
paper=$(cat "$dir/state")
echo "STATE: -media-empty-error,media-jam-error,connecting-to-device" >&2
case $paper in
*-warning | *-report)
  echo "STATE: +$paper" >&2
  sleep 0.8
  echo "STATE: -$paper" >&2
  paper=none
esac
while [ "$paper" != none ]; do
  echo "STATE: +$paper" >&2
  sleep 0.2
  paper=$(cat "$dir/state")
done
cat "${{6:--}}" >"$dir/paper-$1.part"
mv "$dir/paper-$1.part" "$dir/paper-$1.pdf"
"""
PPD = """*PPD-Adobe: "4.3"
*FormatVersion: "4.3"
*FileVersion: "1.0"
*LanguageVersion: English
*LanguageEncoding: ISOLatin1
*PCFileName: "SLIPS.PPD"
*Manufacturer: "Kalpis"
*Product: "(Slips)"
*PSVersion: "(3010.000) 0"
*ModelName: "Slips"
*ShortNickName: "Slips"
*NickName: "Slips"
*cupsFilter: "application/pdf 0 -"
*OpenUI *PageSize: PickOne
*DefaultPageSize: A5
*PageSize A5/A5: ""
*CloseUI: *PageSize
*OpenUI *PageRegion: PickOne
*DefaultPageRegion: A5
*PageRegion A5/A5: ""
*CloseUI: *PageRegion
*DefaultImageableArea: A5
*ImageableArea A5: "0 0 420 595"
*DefaultPaperDimension: A5
*PaperDimension A5: "420 595"
"""
FILES = """ServerRoot {folder}/etc
DataDir {data}
ServerBin {folder}/bin
CacheDir {folder}/cache
StateDir {folder}/run
RequestRoot {folder}/spool
TempDir {folder}/spool/tmp
AccessLog {folder}/log/access
ErrorLog {folder}/log/error
PageLog {folder}/log/page
SystemGroup root
"""
SOCKETS = "Listen localhost:631\nListen /run/cups/cups.sock\n"
PRINTERS = """<DefaultPrinter slips>
Info slips
DeviceURI paper:/out
State Idle
Accepting Yes
Shared No
ErrorPolicy retry-current-job
</DefaultPrinter>
<Printer guarded>
Info wants a password
DeviceURI paper:/out
State Idle
Accepting Yes
Shared No
OpPolicy authenticated
</Printer>
"""
PROGRAM, PARTS, DATA = "/usr/sbin/cupsd", "/usr/lib/cups", "/usr/share/cups"
PATIENCE = 30


def is_installed():
    return os.path.exists(PROGRAM)


class Spooler:
    def __init__(self, folder, settings=""):
        self.folder, self.port = folder, free_base()
        os.chmod(folder, 0o755)
        for name in ("etc/ppd", "bin/backend", "cache", "run", "spool/tmp", "log", "printer"):
            os.makedirs(os.path.join(folder, name))
        os.chmod(os.path.join(folder, "printer"), 0o777)    # CUPS runs backends as another user
        for part in ("daemon", "notifier"):
            shutil.copytree(os.path.join(PARTS, part), os.path.join(folder, "bin", part))
        os.makedirs(os.path.join(folder, "bin/filter"))
        for name, text, mode in (("bin/backend/paper", BACKEND, 0o755), ("etc/files", FILES, 0o640),
                                 ("etc/printers.conf", PRINTERS, 0o600)):
            self.write(name, text.format(folder=folder, data=DATA), mode)
        # Debian's default configuration, with our port.
        conf = read_text(DATA, "cupsd.conf.default")
        assert SOCKETS in conf
        conf = conf.replace(SOCKETS, f"Listen 127.0.0.1:{self.port}\n")
        self.write("etc/conf", conf.replace("Browsing Yes", "Browsing No") + settings, 0o640)
        for name in ("slips", "guarded"):
            self.write(f"etc/ppd/{name}.ppd", PPD, 0o640)
        self.set("none")
        self.server = subprocess.Popen([PROGRAM, "-f", "-c", os.path.join(folder, "etc/conf"),
                                        "-s", os.path.join(folder, "etc/files")])
        atexit.register(self.server.kill)      # also if the test fails
        self.env = dict(os.environ, CUPS_SERVER=f"127.0.0.1:{self.port}")
        self.wait(self.answers)

    def write(self, name, text, mode):
        path = os.path.join(self.folder, name)
        write_file(path, text)
        os.chmod(path, mode)

    def answers(self):
        with socket.socket() as s:
            return s.connect_ex(("127.0.0.1", self.port)) == 0

    def wait(self, condition):
        wait_for(lambda: "cupsd:\n" + read_text(self.folder, "log/error")[-4000:], condition,
                 PATIENCE, 0.05)

    def set(self, reason):
        """Sets the printer-state reason, such as "none" or "media-empty-error"."""
        self.write("printer/state.new", reason, 0o644)
        os.rename(os.path.join(self.folder, "printer/state.new"),
                  os.path.join(self.folder, "printer/state"))

    def papers(self):
        return sorted(glob.glob(os.path.join(self.folder, "printer/paper-*.pdf")))

    def kept(self):
        """The documents left in the spool folder."""
        return glob.glob(os.path.join(self.folder, "spool/d*"))

    def end(self):
        self.server.terminate()
        self.server.wait(PATIENCE)
