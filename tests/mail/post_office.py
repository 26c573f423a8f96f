"""
post_office.py: a private Postfix and Dovecot on loopback. It needs root.

Postfix keeps mail for imap.example in Dovecot's mailbox, gives that for pipe.example to a command,
and relays the rest to a test's mail server. Installing it would replace the machine's own mail
server, so Debian's package is only unpacked.
"""
import glob
import os
import pathlib
import shutil
import socket
import subprocess

from testlib import wait_for, write_file
import ports
from testlib.servers.server_users import SERVER_USER, WEB_GROUP, give

PASSWORD = 'pass "word" #1'
MAIN = """compatibility_level = 3.6
myhostname = relay.example
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
mynetworks = 127.0.0.1
mydestination =
alias_maps =
local_recipient_maps =
relayhost = [127.0.0.1]:{relay}
smtp_dns_support_level = disabled
smtpd_peername_lookup = no
mail_owner = daemon
setgid_group = mail
queue_directory = {at}/queue
data_directory = {at}/data
meta_directory = {at}
daemon_directory = {at}/usr/lib/postfix/sbin
shlib_directory = {at}/usr/lib/postfix
import_environment = MAIL_CONFIG LD_LIBRARY_PATH
maillog_file = /dev/stdout
queue_run_delay = 2s
minimal_backoff_time = 2s
maximal_backoff_time = 2s
delay_warning_time = 1s
transport_maps = inline:{{pipe.example=kalpis}}
virtual_mailbox_domains = imap.example
virtual_mailbox_base = {at}
virtual_mailbox_maps = static:Maildir/
virtual_uid_maps = static:{uid}
virtual_gid_maps = static:{gid}
"""
MASTER = """127.0.0.1:{smtp} inet n - n - - smtpd
cleanup unix n - n - 0 cleanup
qmgr unix n - n 2 1 qmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
smtp unix - - n - 2 smtp
retry unix - - n - - error
scache unix - - n - 1 scache
virtual unix - n n - - virtual
postlog unix-dgram n - n - 1 postlogd
kalpis unix - n n - 1 pipe flags=R user=nobody argv={command}
"""
DOVECOT = """base_dir = {at}/dovecot
state_dir = {at}/dovecot
log_path = {at}/dovecot.log
protocols = imap
listen = 127.0.0.1
ssl_cert = <{certificate}
ssl_key = <{at}/key.pem
mail_location = maildir:{at}/Maildir
passdb {{
  driver = passwd-file
  args = {at}/users
}}
userdb {{
  driver = static
  args = uid={uid} gid={gid} home={at}/Maildir
}}
service imap-login {{
  inet_listener imap {{
    port = {imap}
  }}
  inet_listener imaps {{
    port = 0
  }}
}}
"""
QUEUES = "incoming active deferred bounce defer trace corrupt hold private public".split()


class PostOffice:
    def __init__(self, at):
        self.at, self.processes, self.smtp = at, [], ports.free_base()
        self.imap, self.certificate = self.smtp + 1, f"{at}/certificate.pem"
        self.maildir = pathlib.Path(at, "Maildir")
        for name in ["data", *(f"queue/{queue}" for queue in QUEUES)]:
            os.makedirs(f"{at}/{name}")
            shutil.chown(f"{at}/{name}", "daemon")
        for name in "queue/pid", "Maildir/new", "Maildir/cur", "Maildir/tmp":
            os.makedirs(f"{at}/{name}")
        give(self.maildir, group=WEB_GROUP)
        self.run("apt-get", "download", "postfix")
        self.run("dpkg", "-x", *glob.glob(f"{at}/*.deb"), at)
        self.run(*"openssl req -x509 -newkey ed25519 -nodes -subj /CN=localhost -keyout key.pem "
                 "-addext subjectAltName=DNS:localhost -out".split(), self.certificate)

    def run(self, *words):
        subprocess.run(words, cwd=self.at, check=True, capture_output=True, timeout=600)

    def start(self, relay, command=()):
        """Without a command for bounces, Postfix runs alone."""
        at = self.at
        write_file(f"{at}/users", "returns:{PLAIN}" + PASSWORD + "\n")
        for name, text in ("main.cf", MAIN), ("master.cf", MASTER), ("dovecot.conf", DOVECOT):
            write_file(f"{at}/{name}", text.format(relay=relay, command=" ".join(command),
                                                   uid=SERVER_USER, gid=WEB_GROUP, **vars(self)))
        servers = {self.smtp: [f"{at}/usr/lib/postfix/sbin/master", "-c", at, "-s"]}
        if command:
            servers[self.imap] = ["/usr/sbin/dovecot", "-F", "-c", f"{at}/dovecot.conf"]
        for port, words in servers.items():
            with open(f"{at}/log", "ab") as log:
                self.processes.append(subprocess.Popen(
                    words, stdout=log, stderr=log, start_new_session=True,
                    env={"LD_LIBRARY_PATH": f"{at}/usr/lib/postfix"}))
            wait_for(f"port {port}", lambda: not socket.create_connection(("127.0.0.1", port))
                     .close(), 60, 0.5, (ConnectionError,))

    def deposit(self, name, message):
        (self.maildir / "tmp" / name).write_bytes(message)
        (self.maildir / "tmp" / name).rename(self.maildir / "new" / name)

    def contents(self):
        """The names of the messages. One that has a flag, such as "seen", keeps its suffix."""
        return {name.removesuffix(":2,") for folder in ("new", "cur")
                for name in os.listdir(self.maildir / folder)}

    def stop(self):
        for process in self.processes:
            process.terminate()
            process.wait(60)
