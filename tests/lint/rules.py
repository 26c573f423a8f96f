"""
rules.py: the tables that lint.py enforces (docs/architecture.md).

Data only.  A path ending in "/" names a folder and all below it.  The longest prefix wins.
"""

# The folders of the product, and where else C is written.
PRODUCT = ["crypto/", "common/", "tally-server/", "voter-client/"]
HOSTED = "tally-server/hosted/"
TREES = PRODUCT + ["tests/", "docs/site/"]
SKIP = ["tests/lint/cases/", "build/", ".git/", HOSTED + "console/web/generated/"]

# Scripts and makefiles, by pattern.
SCRIPTS = ["Makefile", ".ci/*", "tests/*.mk", "tests/*/*.mk", "common/words/*.mk",
           "common/*/*.sh", "debian/rules", "debian/*.sh",
           "tests/run", "tests/*/*.py", "tests/testlib/*/*.py", "tests/*/*.sh", "tests/*/run",
           "tests/*/test_*", "tests/*/full_*", "tests/belenios/*", "tests/binaries/*", "tests/e2e/*",
           "tests/compat/*", "tests/compat/drivers/*", "tests/compat/makers/*", "tests/model/*.pml",
           "tests/bench/nodes", "tests/bench/peer"]

# The staircase: who may reach whom.  "-" takes away again.

def steps(floor, names, below=()):
    """Rooms of one floor that stand on each other: each reaches itself and those named before it."""
    return {f"{floor}{name}/": [*below, *(f"{floor}{n}/" for n in names[:i + 1])]
            for i, name in enumerate(names)}

COMMON_LAYERS = ["text", "base", "table", "words", "wire", "ledger", "belenios", "count", "define",
                 "ballot", "rules", "audit", "explain", "office"]
UP_TO_PROMPTS = ["crypto/", *(f"common/{name}/" for name in COMMON_LAYERS), "common/prompt/"]
ALL_COMMON = ["crypto/", "common/"]
OFF_NET = ["crypto/", "common/", "-common/net/"]
TEST_AIDS = ["tests/unit/lib/", "tests/vectors/"]
HOST = HOSTED + "election/"
HOST_LAYERS = ["system", "mail", "accounts", "backup", "partners", "online", "api", "orders",
               "meeting"]
HOST_ALL = OFF_NET + [HOST, "tally-server/officer/"]
HOST_BASE = HOST_ALL + [f"-{HOST}{name}/" for name in HOST_LAYERS]
ONLINE_LAYERS = ["mail", "members", "paper", "joint", "setup", "nominations", "service"]
# struct online contains a struct outbox, so online.h needs that one header.
ONLINE_BASE = HOST_ALL + [HOST + "online/mail/outbox.h"] + [
    f"-{HOST}{name}/" for name in HOST_LAYERS[HOST_LAYERS.index("online") + 1:] +
    [f"online/{name}" for name in ONLINE_LAYERS + ["terminal"]]]
STAIRCASE = {
    "crypto/": ["crypto/", "-crypto/proof/", "-crypto/belenios/", "-crypto/ceremony/",
                "-crypto/mix/"],
    "crypto/group/": ["crypto/", "-crypto/proof/", "-crypto/belenios/", "-crypto/ceremony/",
                      "-crypto/mix/"],
    "crypto/proof/": ["crypto/", "-crypto/belenios/", "-crypto/ceremony/", "-crypto/mix/"],
    "crypto/belenios/": ["crypto/", "-crypto/ceremony/", "-crypto/mix/"],
    "crypto/ceremony/": ["crypto/", "-crypto/mix/"],
    "crypto/mix/": ["crypto/", "-crypto/proof/", "-crypto/belenios/", "-crypto/ceremony/"],
    "common/": OFF_NET + ["-common/paper/", "-common/print/"],
    **steps("common/", COMMON_LAYERS, ["crypto/"]),
    "common/prompt/": UP_TO_PROMPTS + ["common/desk/talk.h"],
    "common/desk/": UP_TO_PROMPTS + ["common/desk/", "common/transport/usb/"],
    **steps("common/transport/", ["usb", "network"], UP_TO_PROMPTS + ["common/desk/"]),
    "common/member/": UP_TO_PROMPTS + ["common/desk/", "common/transport/", "common/member/"],
    "common/paper/": ["crypto/", "common/text/", "common/base/", "common/words/", "common/design/",
                      "common/paper/"],
    "common/print/": OFF_NET,
    "common/http/": ["crypto/", "common/text/", "common/base/", "common/http/"],
    "common/net/": ALL_COMMON,
    "tally-server/": ALL_COMMON + ["tally-server/"],
    "tally-server/log/": ["crypto/", "common/text/", "common/base/", "tally-server/log/"],
    "tally-server/engine/": OFF_NET + ["-common/base/clock.h", "tally-server/consensus/",
                                       "tally-server/log/", "tally-server/engine/"],
    "tally-server/node/": ALL_COMMON + ["tally-server/", "-tally-server/node/command/",
                                        "-tally-server/consensus/", "tally-server/consensus/app.h",
                                        "-tally-server/engine/", "tally-server/engine/engine.h"],
    "tally-server/node/main.c": ALL_COMMON + ["tally-server/"],
    "tally-server/node/chain/": OFF_NET + ["tally-server/consensus/app.h",
                                           "tally-server/node/chain/"],
    "tally-server/node/command/": ALL_COMMON + ["tally-server/"],
    "tally-server/consensus/": OFF_NET + ["-common/base/file.h", "-common/base/clock.h",
                                          "-common/base/log.h", "tally-server/consensus/"],
    "tally-server/trustee/": OFF_NET + ["tally-server/trustee/"],
    "tally-server/officer/": OFF_NET + ["tally-server/officer/"],
    HOST: HOST_BASE,
    **{f"{HOST}{name}/": HOST_ALL + [f"-{HOST}{above}/" for above in HOST_LAYERS[i + 1:]]
       for i, name in enumerate(HOST_LAYERS)},
    HOST + "hosted.": [HOST + "mail/"] + HOST_BASE,
    HOST + "base/": OFF_NET + [HOST + "base/", HOST + "state/names.h"],
    HOST + "state/": [HOST + "system/tools.h"] + HOST_BASE,
    **steps(HOST + "meeting/", ["logic", "agenda", "documents", "round", "actions"],
            HOST_ALL + [f"-{HOST}{name}/" for name in ("online", "api", "meeting")]),
    HOST + "meeting/terminal/": HOST_ALL + [f"-{HOST}meeting/web/"],
    HOST + "meeting/web/": HOST_ALL + [f"-{HOST}meeting/terminal/"],
    HOST + "online/": ONLINE_BASE,
    **{f"{HOST}online/{name}/": [f"{HOST}online/{below}/" for below in ONLINE_LAYERS[:i + 1]] +
       ONLINE_BASE for i, name in enumerate(ONLINE_LAYERS)},
    HOST + "online/terminal/": HOST_ALL + [f"-{HOST}meeting/"],
    HOST + "cmd_api.c": HOST_ALL,
    HOST + "main.c": HOST_ALL,
    HOSTED + "supervisor/": ALL_COMMON + ["tally-server/", f"-{HOST}online/", f"-{HOST}api/",
                                          f"-{HOST}meeting/"],
    HOSTED + "console/": OFF_NET + [HOSTED + "console/"],
    HOSTED + "bounces/": OFF_NET + [HOSTED + "bounces/", HOST + "mail/bounce.h"],
    "tally-server/join/": ALL_COMMON + ["tally-server/join/"],
    "tally-server/start/": OFF_NET + ["tally-server/start/"],
    "tally-server/try/": HOST_BASE + ["tally-server/try/"],
    "voter-client/": ALL_COMMON + ["voter-client/"],
    **steps("voter-client/kiosk/", ["session", "screen"], OFF_NET),
    **{f"voter-client/kiosk/{face}/": OFF_NET + [f"voter-client/kiosk/{room}/"
                                                 for room in ("session", "screen", face)]
       for face in ("full", "voice")},
    "voter-client/kiosk/plain/": OFF_NET + [f"voter-client/kiosk/{room}/"
                                            for room in ("session", "screen", "voice", "plain")],
    "voter-client/kiosk/printer/": OFF_NET + ["voter-client/kiosk/printer/"],
    "voter-client/kiosk/printer/driver/": OFF_NET + ["common/paper/",
                                                     "voter-client/kiosk/printer/driver/"],
    "voter-client/kiosk/voice/speaker/": OFF_NET + ["voter-client/kiosk/voice/speaker/"],
    "voter-client/kiosk/booth/": ALL_COMMON + ["voter-client/kiosk/", "-voter-client/kiosk/full/",
                                               "-voter-client/kiosk/plain/"],
    "voter-client/gateway/": ALL_COMMON + ["voter-client/gateway/", "voter-client/kiosk/",
                                           "voter-client/observer/serve/listener.h"],
    "voter-client/observer/": OFF_NET + ["voter-client/observer/"],
    "voter-client/observer/serve/": OFF_NET + ["voter-client/observer/serve/"],
    "voter-client/observer/follow/": ALL_COMMON + ["voter-client/observer/"],
    "tests/unit/crypto/": ["crypto/"] + TEST_AIDS,
    "tests/unit/base/": OFF_NET + TEST_AIDS,
    "tests/unit/common/": OFF_NET + TEST_AIDS,
    "tests/unit/count/": OFF_NET + TEST_AIDS,
    "tests/unit/attacks/": OFF_NET + TEST_AIDS,
    "tests/unit/net/": ALL_COMMON + TEST_AIDS,
    "tests/unit/join/": ALL_COMMON + ["tally-server/"] + TEST_AIDS,
    "tests/unit/server/": ALL_COMMON + ["tally-server/", "tests/sim/", "tests/model/",
                                          "tests/unit/server/"] + TEST_AIDS,
    "tests/unit/client/": ALL_COMMON + ["voter-client/", "tests/unit/client/"] + TEST_AIDS,
    "tests/unit/client/cluster/": ALL_COMMON + ["tally-server/", "tests/unit/client/"] + TEST_AIDS,
}

# The doors: (what the compiler reports of a system header, who may reach it).
DOORS = [
    ("gmp", r"/gmp(-[^/]*)?\.h$", ["crypto/group/*.c", "tests/testlib/curve.c"]),
    ("decaf", r"/decaf(/|\.h$)", ["crypto/group/*.c"]),
    ("sodium", r"/sodium(/[^/]+)?\.h$", ["crypto/*.c", "crypto/belenios/belenios_credential.c",
                                            "tests/unit/crypto/test_*_differential.c",
                                            "tests/unit/crypto/test_sign_fault.c",
                                            "tests/e2e/late/derive_once.c"]),
    ("zmq", r"/zmq(_utils)?\.h$", ["common/net/", "tests/unit/net/"]),
    ("sqlite", r"/sqlite3(ext)?\.h$", ["common/ledger/store_db.c",
                                           HOSTED + "supervisor/store.c",
                                           "tests/unit/common/test_store_guards.c"]),
    ("ncurses", r"/(n?curses|panel|term|menu|form)\.h$", ["voter-client/kiosk/full/tty.c",
                                                          "common/view/canvas.c"]),
    ("libedit", r"/histedit\.h$", [HOST + "meeting/terminal/terminal.c"]),
    ("curl", r"/curl/", [HOST + "mail/smtp*.c", "common/http/https.c",
                         "common/http/libcurl.[ch]", HOSTED + "supervisor/bounces/imap.c"]),
    ("espeak", r"/espeak-ng/", ["voter-client/kiosk/voice/speaker/speech.c"]),
    ("alsa", r"/alsa/", ["voter-client/kiosk/voice/speaker/card.c",
                         "voter-client/kiosk/voice/speaker/jack.c",
                         "tests/e2e/late/unplugged.c"]),
    ("sound files", r"/(sndfile|sonic)\.h$", ["voter-client/kiosk/voice/speaker/clip.c"]),
    ("jansson", r"/jansson\.h$", [HOST, HOSTED + "supervisor/",
                                  HOSTED + "signin/",
                                  "tests/fuzz/fuzz_elekto.c", "tests/web/meeting_views.c",
                                  "tally-server/start/trustee_link.c", "tally-server/try/setup.c",
                                  "tally-server/join/screen/status_json.c",
                                  "common/member/next_ballot.c",
                                  "tests/fuzz/fuzz_sign_in.c", "tests/fuzz/fuzz_server.c",
                                  "tests/unit/server/test_supervisor_*.c",
                                  "tests/unit/server/test_carried.c",
                                  HOSTED + "console/", "common/http/envelope.[ch]",
                                  "common/define/jnode.c", "common/define/jnode.h",
                                  "common/define/card.c", "common/define/definition.c",
                                  "common/define/manifest_*.c",
                                  "common/define/manifest_load.h", "common/define/refusal.c",
                                  "common/define/names.c", "common/define/defaults.c",
                                  "common/define/minimum.c", "tests/testlib/old_formats.c",
                                  "tally-server/officer/import/template.c",
                                  "common/define/plan.c", "tally-server/officer/import/ballotdef.c",
                                  "voter-client/observer/json.c",
                                  "voter-client/observer/count/recount_json.c",
                                  "voter-client/observer/json_result.c",
                                  "voter-client/observer/follow/tell.c", "tests/e2e/scripted.c",
                                  "voter-client/observer/belenios/json_belenios.c",
                                  "voter-client/observer/table_nist.c",
                                  "voter-client/observer/follow/series.c",
                                  "tests/e2e/mix.c", "tests/e2e/outcome.c", "tests/e2e/ranked.c",
                                  "tests/e2e/elect.c", "tests/e2e/vectors.c",
                                  "tests/counting/slate.c",
                                  "tests/unit/crypto/test_sign_rule.c",
                                  "tests/unit/count/test_doubt.c"]),
    ("fribidi", r"/fribidi(/|\.h$)", ["common/view/bidi_line.c", "common/paper/pdf*.c"]),
    ("fontconfig", r"/fontconfig/", ["voter-client/kiosk/full/font_desktop.c",
                                     "common/paper/font_cache.c"]),
    ("gettext", r"/libintl\.h$", []),   # it depends on the locale: use common/words/words.h
    ("inih", r"/ini\.h$", ["common/base/conf.c"]),
    ("unistring", r"/uni(str|norm|width|type|conv|ctype|case|grbrk|lbrk|wbrk|name)\.h$",
     ["common/text/text_layout.c", "common/text/text_ascii.c", "common/text/fold.c",
      "common/text/clean.c", "tests/unit/base/test_unicode*.c"]),
    ("qrencode", r"/qrencode\.h$", ["common/paper/qr.c"]),
    ("zip", r"/zip(conf)?\.h$", ["common/table/zip.c"]),
    ("ICU", r"/unicode/", ["tally-server/officer/papers/collation.c"]),
    ("jpeg", r"/jpeglib\.h$", [HOST + "pictures/codec_jpeg.c"]),
    ("exif", r"/libexif/", [HOST + "pictures/exif.c"]),
    ("yaml", r"/yaml\.h$", [HOST + "accounts/elekto.c"]),
    ("expat", r"/expat(_external)?\.h$", ["common/table/xml.c"]),
    ("pango", r"/(pango|cairo|harfbuzz|glib-2\.0)/",
     ["common/paper/pdf_impl.h", "common/paper/pdf_libraries.h", "common/paper/pdf*.c",
      "voter-client/kiosk/printer/driver/strip.c", HOSTED + "bounces/excerpt.c",
      "tally-server/officer/mail/mime.c"]),
    ("gmime", r"/gmime/", [HOSTED + "bounces/excerpt.c", "tally-server/officer/mail/mime.c"]),
    ("cups", r"/cups/", ["voter-client/kiosk/printer/driver/queue.c"]),
    ("microhttpd", r"/microhttpd\.h$", ["voter-client/observer/serve/server.c",
                                        "voter-client/gateway/http.[ch]", "common/http/peers.[ch]",
                                        "voter-client/gateway/serve.c",
                                        "tests/unit/client/test_gateway.c",
                                        HOSTED + "console/", HOSTED + "signin/"]),
    ("cjose", r"/(cjose|openssl)/", [HOSTED + "signin/", "tests/fuzz/fuzz_sign_in.c"]),
    ("seccomp", r"/seccomp\.h$", ["common/base/sandbox_calls.c"]),
    ("landlock", r"/landlock\.h$", ["common/base/sandbox_folders.c"]),
]

# Link lines: what a program must not be linked with.
SCREEN = ["ncurses", "ncursesw", "panel", "panelw"]
OFFLINE = ["knet", "zmq"] + SCREEN
PRINT = ["pangocairo-1.0", "pango-1.0", "cairo", "gobject-2.0", "glib-2.0"]
LINKS = {
    "voter-observer": OFFLINE + ["microhttpd"],
    "voter-page": OFFLINE + PRINT + ["sqlite3", "jansson", "inih"],
    "kalpis": OFFLINE + PRINT,
    "tally-trustee": OFFLINE + PRINT,
    "tally-officer": OFFLINE,
    "kalpis-host": OFFLINE,
    "kalpis-console": OFFLINE + PRINT + ["sqlite3", "curl"],
    "kalpis-signin": OFFLINE + PRINT + ["sqlite3"],
    "kalpis-bounce": OFFLINE + ["sqlite3", "curl"],
    "kalpis-server": OFFLINE + ["microhttpd"],
    "voter-voice": OFFLINE + PRINT + ["sqlite3", "jansson", "inih"],
    "voter-printer": SCREEN + ["knet", "zmq", "sqlite3", "jansson", "inih"],
    "voter-client": ["espeak-ng", "asound", "sndfile", "sonic", "cups", "cairo"],
    "tally-server": SCREEN + PRINT,
    "tally-signer": OFFLINE + PRINT + ["sqlite3", "jansson", "inih"],
    "kalpis-join": PRINT,
    "voter-follow": SCREEN + PRINT,
    "voter-watch": PRINT,
    "kalpis-try": ["knet", "zmq"] + PRINT,
    "voter-gateway": SCREEN + PRINT,
}

# Programs that run on offline laptops, and the calls that they must not import.
NO_SOCKETS = ["tally-officer", "tally-trustee"]
SOCKET_CALLS = ["socket", "bind", "connect", "listen", "accept", "accept4", "sendto", "recvfrom",
                "getaddrinfo", "getifaddrs", "socketpair"]

# Calls that nobody makes, with what to do instead.
BANNED = {
    "strcpy": "snprintf or memcpy with a length", "stpcpy": "memcpy with a length",
    "strcat": "snprintf", "strncat": "snprintf", "strncpy": "memcpy with a length",
    "sprintf": "snprintf", "vsprintf": "vsnprintf", "gets": "getline",
    "atoi": "a parser that reports errors", "atol": "a parser that reports errors",
    "atoll": "a parser that reports errors", "atof": "no floating point",
    "scanf": "struct reader", "sscanf": "a parser that reports errors",
    "fscanf": "a parser that reports errors",
    "strtok": "a cursor of your own", "strtok_r": "a cursor of your own",
    "system": "subprocess_run", "popen": "subprocess_run",
    "rand": "rng_bytes", "srand": "rng_bytes",
    "random": "rng_bytes", "srandom": "rng_bytes", "rand_r": "rng_bytes", "drand48": "rng_bytes",
    "alloca": "caller-owned memory", "tmpnam": "file_write", "mktemp": "file_write",
    "tempnam": "file_write", "asctime": "strftime", "ctime": "strftime",
    "localtime": "gmtime_r", "gmtime": "gmtime_r",
}
# Only tests jump: cmocka wants <setjmp.h>.
BANNED_PRODUCT = {name: "an outcome is an enum status" for name in
                  ("setjmp", "sigsetjmp", "longjmp", "siglongjmp", "abort_handler_s")}
BANNED_PRODUCT.update(dict.fromkeys(("posix_spawn", "posix_spawnp"), "use subprocess_start"))
# One file loads libraries at run time. LINKS also applies to the file names that it is given.
LOADING = ["dlopen", "dlsym"]
LOADER_FILE = "common/base/library.c"

# Only these may reach a header of the hosted service.
HOSTED_USERS = [HOSTED, "tally-server/try/"]

# The environment variables that the product may read. Each of its own has the files that read it,
# so that none can switch a dialogue.
ENVIRONMENT = {
    **dict.fromkeys(["HOME", "PATH", "TMPDIR", "TZ", "TERM", "NO_COLOR", "DISPLAY",
                     "WAYLAND_DISPLAY", "LANG", "LANGUAGE", "LC_ALL", "LC_CTYPE", "LC_MESSAGES",
                     "LC_PAPER", "SSL_CERT_FILE", "SSL_CERT_DIR", "CURL_CA_BUNDLE", "ARGP_HELP_FMT",
                     "NOTIFY_SOCKET", "RUNTIME_DIRECTORY", "XDG_CONFIG_HOME",
                     "XDG_CURRENT_DESKTOP", "XDG_DATA_HOME", "XDG_STATE_HOME"], PRODUCT),
    **dict.fromkeys(["KALPIS_ARITHMETIC", "KALPIS_COMMAND", "KALPIS_PROGRAM"],
                    ["common/base/cli.c"]),
    "KALPIS_ADDRESS_FILTER": ["common/base/idle.c", "common/net/resolve.c"],
    "KALPIS_BOOT_TIME_MAX": ["common/base/clock.c"],
    "KALPIS_CRASH_AT": ["common/base/crash.c"],
    "KALPIS_CRASH_AT_SIGNER": ["tally-server/signer/main.c"],
    "KALPIS_FRAME": ["common/prompt/frame.c"],
    "KALPIS_HANDOVER": ["tally-server/hosted/supervisor/copies/continuity.c"],
    "KALPIS_IMAGE": ["common/prompt/platform.c"],
    "KALPIS_IN_CONTAINER": [HOST + "base/container.c"],
    "KALPIS_ISOLATE": ["common/net/isolate.c"],
    "KALPIS_KEEP_POLLS_OPEN": ["tally-server/node/result.c"],
    "KALPIS_MOVED": ["common/net/lookup.c", "common/net/resolve.c"],
    "KALPIS_ON_SERVER": ["common/base/idle.c"],
}
# Files that pass getenv a variable. Each of their literals in capitals counts as a name.
ENVIRONMENT_BY_TABLE = ["common/base/cli.c", "common/paper/pdf_size.c", "common/words/words.c",
                        "tally-server/join/service/autostart.c", "voter-client/kiosk/full/font.c"]

# Outside before.txt, the files that may assign to stdout,
STDOUT_ASSIGNED = ["common/prompt/pager.c", "common/base/plain_locale.c"]
# and the members of a program's global options that each may assign to. Pass a parameter instead.
OPT_ASSIGNED = {
    "tally-server/node/command/cmd_stick.c": ["flow"],
    "tally-server/node/command/guided_ports.c": ["config"],
    "tally-server/node/command/guided_start.c": ["config"],
    "tally-server/node/command/guided_submit.c": ["files", "wait_s"],
    "tally-server/officer/cmd_amend.c": ["wish"],
    "tally-server/officer/cmd_check_in.c": ["same_notes"],
    "tally-server/officer/cmd_new.c": ["out"],
    "tally-server/officer/cmd_voters.c": ["register_is"],
    "tally-server/officer/guided/cmd_guided.c": ["key"],
    "tally-server/officer/guided/guided_ask.c": ["for_belenios", "rehearse"],
    "tally-server/officer/guided/guided_roll.c": ["issued", "out", "voters"],
    "tally-server/trustee/cmd_joined.c": ["key"],
    "tally-server/trustee/cmd_guided.c": ["flow", "key"],
    "tally-server/trustee/cmd_tasks.c": ["archive", "manifest", "out"],
    **dict.fromkeys([f"voter-client/observer/cmd_{name}.c"
                     for name in ("card", "compare", "publish")], ["archive"]),
    "voter-client/observer/cmd_serve.c": ["out"],
    "voter-client/observer/cmd_together.c": ["archive", "fingerprint"],
}

# Values of enums that grow: the product asks for them in a switch, whose gaps the compiler names.
SWITCHED = r"[=!]=\s*CONTEST_[A-Z]+\b"

# Only these compare the number of a format: all others ask manifest.h for what an election has.
FORMAT_COMPARED = r"([=!]=|[<>]=?)\s*MANIFEST_FORMAT_\d\b"
FORMAT_READERS = "common/define/"

# In these folders, a file's name is a named constant. FILE_ARGUMENTS gives the positions of the
# arguments that are file names.
NAMED_STATE = [HOST, HOSTED + "supervisor/"]
FILE_ARGUMENTS = {
    **dict.fromkeys(["dir_child", "dir_path", "dir_has", "dir_number", "dir_read", "dir_list",
                     "dir_list_all", "dir_remove", "dir_empty", "json_read", "json_save"], [1]),
    **dict.fromkeys(["dir_write", "dir_put", "dir_mark", "dir_make", "draft_save"], [2]),
    "dir_get": [3], "dir_refuse": [3], "dir_rename": [2, 3], "dir_publish": [2, 4],
}
# Only this folder spells the names of an election's files, and reads those that hold its facts.
STATE = HOST + "state/"
# `kalpis online --json` may print status.json as it is.
FACT_FILES = (r"\b(dir_(has|number|get|read|changed_ns)|json_read)\([^;)]*\b"
              r"(?<!json \? )STATE_(STARTED|OPENED|ABANDONED|OVER|DELETING|STATUS_JSON)\b"
              r"|\bdir_has\([^;,]*, (IN_WORK\()?STATE_")

# Folders whose memory may hold group elements, which ask for more than calloc's alignment.
ALIGNED = ["common/belenios/", "common/define/", "common/ballot/", "common/rules/", "common/audit/",
           "common/office/", "tally-server/", "voter-client/"]
# The prover has no C library, so this header declares the functions instead of calling them.
LIBC_DECLARATIONS = "voter-client/web/prover/libc.h"

# Floors that do not allocate, and the files that must.
ALLOCATING = ["malloc", "calloc", "realloc", "reallocarray", "free", "aligned_alloc",
              "posix_memalign", "strdup", "strndup", "asprintf", "vasprintf", "sodium_malloc",
              "sodium_allocarray", "sodium_free"]
NO_ALLOCATION = {
    "crypto/": ["crypto/mem.c", "crypto/group/group_modp.c"],
    "tally-server/consensus/": [],
}

# Floors that are pure: no files, sockets or clocks.
IMPURE = ["open", "openat", "creat", "fopen", "fdopen", "read", "write", "pread", "pwrite",
          "socket", "connect", "bind", "send", "recv", "poll", "select", "printf", "fprintf",
          "puts", "fputs", "time", "clock", "clock_gettime", "gettimeofday", "sleep", "usleep",
          "nanosleep", "getenv", "fork"]
PURE = ["crypto/", "tally-server/consensus/"]

# One file reads clocks.
CLOCKS = ["time", "clock", "clock_gettime", "gettimeofday", "timespec_get", "ftime"]
CLOCK_FILE = "common/base/clock.c"

# memcmp tells where two strings differ: in crypto/ mem_is_equal, except on what is public.
MEMCMP_ALLOWED = {}

# The most files in any one folder: in the product .c and .h, and in tests/ all. Those in before.txt
# count only under tally-server/.
FOLDER_FILES = {**dict.fromkeys(PRODUCT, 50), "tally-server/": 45, "tests/": 50,
                **dict.fromkeys(["tests/fuzz/corpus/", "tests/screens/", "tests/vectors/"])}
FILE_LINES = 800
FUNCTION_LINES = 70
COLUMNS = 100
TAB = 4   # .editorconfig
