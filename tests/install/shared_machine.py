"""
shared_machine.py: a booted Debian on which nginx or Apache already serves another site. Kalpis's
packages are in /root/packages, and a wildcard certificate is where certbot would put it.
"""
import http.client
import os
import subprocess
import threading

from testlib import Server, write_file
from testlib.releases.bare_debian import LANDLOCK, Debian, install_clock, isolate, packages
from testlib.servers.proxies import (DOMAIN, OTHER_SITE, VISITOR, VOTER, connect_from,
                                     make_certificates)

LIVE = f"/etc/letsencrypt/live/{DOMAIN}"
NGINX_SITE = f"""server {{
    listen 443 ssl;
    ssl_certificate {LIVE}/fullchain.pem;
    ssl_certificate_key {LIVE}/privkey.pem;
    root /var/www/html;
}}
"""


class Watcher(threading.Thread):
    """Requests the other site five times a second, except while somebody holds `pause`."""

    def __init__(self, urls, authority):
        super().__init__(daemon=True)
        self.urls, self.authority, self.answers, self.failures = urls, authority, 0, []
        self.pause, self.done = threading.Lock(), threading.Event()

    def visit(self, url):
        try:
            connection = connect_from(VISITOR, url, self.authority)
            connection.request("GET", "/")
            page = connection.getresponse().read()
            connection.close()
        except (OSError, http.client.HTTPException) as error:
            page = error
        self.answers += page == b"the club"
        self.failures += [] if page == b"the club" else [f"{url}: {page!r:.100}"]

    def run(self):
        while not self.done.wait(0.2):
            with self.pause:
                for url in self.urls:
                    self.visit(url)


class SharedMachine(Server):
    """unit: nginx, whose site has HTTPS, or apache2, which has none yet."""
    has_own_users = False   # the packages have their own

    def __init__(self, folder, unit):
        self.unit, self.debian = unit, Debian(os.path.join(folder, "debian"))
        self.certificates = self.debian.path(LIVE[1:])
        self.authority = self.certificates + "/root.crt"
        self.make_debian(self.debian)
        isolate(self.debian.path("etc/hosts"))
        super().__init__(folder)
        self.console = f"https://console.{DOMAIN}"
        self.inner_home, self.recovery_key = "/var/lib/kalpis-server", ""
        self.home = self.debian.path(self.inner_home[1:])
        self.route = {"NODE_EXTRA_CA_CERTS": self.authority, "TLS_FROM": VOTER}
        self.boot()
        schemes = ["http", "https"] if unit == "nginx" else ["http"]
        self.watcher = Watcher([f"{scheme}://{OTHER_SITE}/" for scheme in schemes], self.authority)
        self.watcher.start()

    def make_debian(self, d):
        """Kalpis's dependencies are only downloaded, for later without a network."""
        d.make()
        d.copy_packages(packages(), ("common", "trustee", "node", "gateway", "observer", "server"),
                        "root/packages")
        make_certificates(self.certificates)
        d.write("etc/apt/apt.conf.d/lean", 'APT::Install-Recommends "false";\n')
        d.prepare(f"apt-get install -y {self.unit} sudo ca-certificates && "
                  f"cp {LIVE}/root.crt /usr/local/share/ca-certificates && update-ca-certificates "
                  "&& apt-get install -y -d /root/packages/*.deb && rm /usr/sbin/policy-rc.d")
        d.write("var/www/html/index.html", "the club")
        if self.unit == "nginx":
            d.write("etc/nginx/sites-enabled/www", NGINX_SITE)
        install_clock(d)

    def install(self):
        os.mkdir(self.path("bin"))
        write_file(self.debian.path("usr/lib/clock"), bytes(8))
        os.symlink(self.debian.path("usr/lib/clock"), self.path("bin", "clock"))

    def boot(self):
        self.debian.boot(LANDLOCK)

    def reboot(self):
        with self.watcher.pause:
            self.debian.cut_power()
            self.boot()

    def connect(self, url):
        return connect_from(VOTER, url, self.authority)

    def type(self, command):
        """Returns the exit code, and the output on one line."""
        p = subprocess.run(self.debian.command("bash", "-c", f"cd /root/packages && {command}"),
                           input="y\n", capture_output=True, text=True, timeout=1800, check=False)
        return p.returncode, " ".join((p.stdout + p.stderr).split())

    def attempt(self, words):
        return self.type(f"echo {self.recovery_key} | kalpis server {words}")

    def halt(self):
        self.debian.run("systemctl stop kalpis-server")

    def start(self):
        self.debian.run("systemctl start kalpis-server")

    def stop(self):
        self.watcher.done.set()
        self.watcher.join()
        self.debian.cut_power()
        self.mailbox.stop()
