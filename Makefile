# Kalpis.  `make help` lists the targets.
#
# Variables: CC (gcc or clang), BUILD (output folder), PREFIX, DESTDIR, V=1 (show commands), JOBS
# (parallel jobs), SAN=1 (AddressSanitizer and UBSan), OPT (optimisation flags), WERROR=1 (warnings
# are errors). Reading this file needs no build tool or library, so `make deps` works on a bare
# system.

ifneq ($(shell uname -s),Linux)
$(info Kalpis needs Linux. On macOS or Windows:)
$(info - to build and try it, open this folder in its development container (.devcontainer/);)
$(info - to verify an election, run: python3 tests/reference/verify ARCHIVE --fingerprint DIGITS)
$(error See docs/develop/building.md)
endif

BUILD  ?= build
PREFIX ?= /usr/local
OPT    ?= -O2 -g1
WERROR ?= $(if $(filter true,$(CI)),1)
V      ?=
Q      := $(if $(V),,@)
ARCH   := $(shell uname -m)

MAKE_LETTERS := $(firstword -$(MAKEFLAGS))
DRY_RUN := $(findstring n,$(MAKE_LETTERS))$(findstring q,$(MAKE_LETTERS))

# No built-in rule is used, and trying them on every header takes more than a second.
MAKEFLAGS += --no-builtin-rules

ifeq ($(origin CC),default)
CC := gcc
endif

# Language standard and warnings.
CSTD  := -std=c17 -D_GNU_SOURCE
WARN  := -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wvla -Wstrict-prototypes \
         -Wmissing-prototypes -Wundef -Wswitch-enum $(if $(filter 1,$(WERROR)),-Werror)
# Enumeration constants have type int in C, but newer versions of clang apply C++'s rules to them.
WARN  += $(if $(findstring clang,$(CC)),-Wno-enum-float-conversion -Wno-enum-enum-conversion)
HARD  := -fPIE -fstack-protector-strong -fno-common -fstack-clash-protection
HARD  += $(if $(filter x86_64,$(ARCH)),-fcf-protection)
HARD  += $(if $(filter aarch64,$(ARCH)),-mbranch-protection=standard)
FORT  := -U_FORTIFY_SOURCE $(if $(filter -O0,$(OPT)),,-D_FORTIFY_SOURCE=2)
LHARD := -pie -Wl,-z,relro,-z,now,-z,noexecstack,--as-needed
# The verification cache tells builds apart by this hash (common/audit/cache.c).
LHARD += -Wl,--build-id=sha1
ifdef SAN
SANF  := -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
FORT  := -U_FORTIFY_SOURCE
endif
ifdef FUZZ
SANF  += -fsanitize=fuzzer-no-link
endif

# $(call once,NAME,VALUE): the definition of a variable that is computed when it is first used.
once = $(eval $(1) := $$(2))$(2)
# Libraries are located when the first recipe needs them, which is after they have been installed.
PKG_CONFIG ?= pkg-config
ask_deps = $(shell CC='$(CC)' CPPFLAGS='$(CPPFLAGS)' PKG_CONFIG='$(PKG_CONFIG)' \
           PKG_CONFIG_PATH='$(PKG_CONFIG_PATH)' .ci/deps.sh $(1))
HEADER_DIRS  = $(call once,HEADER_DIRS,$(call ask_deps,cppflags))
LIBRARY_DIRS = $(call once,LIBRARY_DIRS,$(call ask_deps,ldflags))
CPPFLAGS_ALL = -I. $(HEADER_DIRS) $(CPPFLAGS)
CFLAGS_ALL  := $(CSTD) $(WARN) $(OPT) $(FORT) $(HARD) $(SANF) $(CFLAGS)
LDFLAGS_ALL  = $(LHARD) $(SANF) $(LDFLAGS) $(LIBRARY_DIRS)

include .ci/progress.mk

# Builds use JOBS cores, by default all. A target that also runs programs builds with $(SUBMAKE), so
# that only the build is parallel.
JOBS ?= $(shell nproc 2>/dev/null || echo 1)
SUBMAKE = $(MAKE) --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j$(JOBS))
BUILDS_ALONE := all hall install test-build test-unit screens
# -j on the command line overrides this. -j in the environment's MAKEFLAGS is visible only to a
# shell at this point.
ifeq ($(MAKELEVEL)$(filter-out $(BUILDS_ALONE),$(MAKECMDGOALS))$(filter -j% j%,$(shell echo "$$MAKEFLAGS")),0)
MAKEFLAGS += -j$(JOBS)
endif

# --- libraries -------------------------------------------------------------------------------
# One static library per layer. Each program's link line below limits the layers that it can use.
CRYPTO_SRC := $(wildcard crypto/*.c crypto/*/*.c crypto/*/*/*.c)
NET_SRC    := $(wildcard common/net/*.c)
PAPER_SRC  := $(wildcard common/paper/*.c common/print/*.c)
# Only the HTTP servers link this, so the other programs build without libmicrohttpd.
HTTPD_SRC  := common/http/peers.c
COMMON_SRC := $(filter-out $(NET_SRC) $(PAPER_SRC) $(HTTPD_SRC),$(wildcard common/*/*.c common/*/*/*.c))
obj = $(patsubst %.c,$(BUILD)/obj/%.o,$(1))

LIBCRYPTO := $(BUILD)/lib/libkcrypto.a
LIBCOMMON := $(BUILD)/lib/libkcommon.a
LIBNET    := $(BUILD)/lib/libknet.a
LIBPAPER  := $(BUILD)/lib/libkpaper.a

CRYPTO_LIBS := -ldecaf -lgmp -lsodium
COMMON_LIBS := -lsqlite3 -ljansson -linih -lidn2 -lunistring
# Spreadsheet parsing: only for the programs that read forms and member lists.
TABLE_LIBS  := -lexpat
NET_LIBS    := -lzmq
QR_LIBS     := -lqrencode
PAPER_LIBS  := $(QR_LIBS) -lpangocairo-1.0 -lpango-1.0 -lcairo -lgobject-2.0 -lglib-2.0
# Systems split ncurses differently. The default is for a Debian that has yet to install it.
CURSES_LIBS := $(shell $(PKG_CONFIG) --libs-only-l ncursesw 2>/dev/null || echo -lncursesw -ltinfo)
KIOSK_LIBS  := $(CURSES_LIBS) -lfribidi -lfontconfig

.PHONY: all hall clean help install
.DEFAULT_GOAL := all

# --- programs --------------------------------------------------------------------------------
# Link lines are part of the security design, and tests/lint checks them. A program is left out if
# an optional library that it needs is missing.
ifeq ($(origin LEFT_OUT),undefined)
NOT_FOUND := $(subst :, ,$(call ask_deps,left-out))
LEFT_OUT  := $(sort $(filter kalpis-% voter-%,$(NOT_FOUND)))
endif

# $(call program,NAME,sources,archives,libraries)
define program
ifeq ($(filter $(1),$(LEFT_OUT)),)
PROGRAMS += $(BUILD)/$(1)
PARTS_$(1) := $(call obj,$(2)) $(3)
LIBS_$(1) := $(4)
$(BUILD)/$(1): $(call obj,$(2)) $(3)
	@mkdir -p $$(@D)
	$$(call step,link,$$@)
	$$(Q)$$(CC) $$(LDFLAGS_ALL) -o $$@ $(call obj,$(2)) $(3) $(4)
endif
endef

# Offline programs do not link libzmq.
OFFLINE_AR   := $(LIBCOMMON) $(LIBCRYPTO)
OFFLINE_LIBS := $(COMMON_LIBS) $(CRYPTO_LIBS)
# The signer links neither SQLite nor Jansson.
SIGNER_LIBS  := -lunistring $(CRYPTO_LIBS)
# Networked programs.
ONLINE_AR    := $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
ONLINE_LIBS  := $(NET_LIBS) $(COMMON_LIBS) $(CRYPTO_LIBS)
# Programs with $(LIBPAPER) show QR codes ($(QR_LIBS)). Pango, cairo, libcurl, libzip and libedit are
# loaded on demand (common/base/library.h); only the printer driver links $(PAPER_LIBS).

PROGRAMS :=
$(eval $(call program,voter-client,voter-client/kiosk/main.c $(filter-out voter-client/kiosk/main.c,$(wildcard voter-client/kiosk/*.c voter-client/kiosk/*/*.c)),$(LIBPAPER) $(ONLINE_AR),$(ONLINE_LIBS) $(KIOSK_LIBS) $(QR_LIBS)))
$(eval $(call program,voter-observer,voter-client/observer/main.c $(filter-out voter-client/observer/main.c,$(wildcard $(addprefix voter-client/observer/,*.c belenios/*.c count/*.c hand_count/*.c sighting/*.c site/*.c))),$(LIBPAPER) $(OFFLINE_AR),$(OFFLINE_LIBS) $(TABLE_LIBS) $(QR_LIBS)))
$(eval $(call program,voter-follow,voter-client/observer/follow/main.c $(filter-out voter-client/observer/follow/main.c,$(wildcard $(addprefix voter-client/observer/,follow/*.c sighting/*.c site/*.c))),$(LIBPAPER) $(ONLINE_AR),$(ONLINE_LIBS) $(QR_LIBS)))
# Serves the public page. It is a separate program so that voter-observer needs no network access.
$(eval $(call program,voter-page,$(addprefix voter-client/observer/serve/,main.c listener.c server.c) $(HTTPD_SRC),$(OFFLINE_AR),-lmicrohttpd $(SIGNER_LIBS)))
include voter-client/gateway/gateway.mk
# The kiosk's audio. It is a separate process so that the sound libraries cannot reach a key.
VOICE_LIBS := -lespeak-ng -lasound -lsndfile -lsonic
$(eval $(call program,voter-voice,voter-client/kiosk/voice/speaker/main.c $(filter-out %/main.c,$(wildcard voter-client/kiosk/voice/speaker/*.c)),$(OFFLINE_AR),$(VOICE_LIBS) $(SIGNER_LIBS)))
# The kiosk's printer driver, a separate process for the same reason.
$(eval $(call program,voter-printer,voter-client/kiosk/printer/driver/main.c $(filter-out %/main.c,$(wildcard voter-client/kiosk/printer/driver/*.c)),$(LIBPAPER) $(OFFLINE_AR),$(PAPER_LIBS) -lcups $(SIGNER_LIBS)))
# The write-ahead log and the record of known elections, shared by the node and the signer.
LOG_SRC := $(wildcard tally-server/log/*.c)
# Consensus, and the engines that carry out its decisions.
ORDER_SRC := $(wildcard tally-server/consensus/*.c tally-server/engine/*.c tally-server/engine/*/*.c)
# The signer's client side, linked into the node, and its server side, which holds the key.
SIGNER_NODE := tally-server/signer/remote.c tally-server/signer/talk.c
SIGNER_KEY  := $(addprefix tally-server/signer/,serve.c vote_log.c signer.c view_votes.c talk.c) $(LOG_SRC)
$(eval $(call program,tally-server,tally-server/node/main.c $(filter-out tally-server/node/main.c,$(wildcard tally-server/node/*.c tally-server/node/*/*.c)) $(LOG_SRC) $(ORDER_SRC) $(SIGNER_NODE),$(ONLINE_AR),$(ONLINE_LIBS)))
$(eval $(call program,tally-signer,tally-server/signer/main.c $(SIGNER_KEY),$(OFFLINE_AR),$(SIGNER_LIBS)))
$(eval $(call program,tally-trustee,tally-server/trustee/main.c $(filter-out tally-server/trustee/main.c,$(wildcard tally-server/trustee/*.c)),$(OFFLINE_AR),$(OFFLINE_LIBS)))
$(eval $(call program,tally-officer,tally-server/officer/main.c $(filter-out tally-server/officer/main.c,$(wildcard tally-server/officer/*.c tally-server/officer/*/*.c)),$(LIBPAPER) $(OFFLINE_AR),$(OFFLINE_LIBS) $(TABLE_LIBS) $(QR_LIBS)))
# Meetings and online elections.  It reads voter lists and prints cards with the officer's code.
HOST_SRC := $(filter-out %/main.c,$(wildcard tally-server/hosted/election/*.c tally-server/hosted/election/*/*.c \
            tally-server/hosted/election/*/*/*.c))
LIBHOST := $(BUILD)/lib/libkhost.a
$(LIBHOST): $(call obj,$(HOST_SRC))
LIBOFFICER := $(BUILD)/lib/libkofficer.a
$(LIBOFFICER): $(call obj,$(filter-out %/main.c,$(wildcard tally-server/officer/*.c tally-server/officer/*/*.c)))
$(eval $(call program,kalpis-host,tally-server/hosted/election/main.c,$(LIBHOST) $(LIBOFFICER) $(LIBPAPER) $(OFFLINE_AR),$(OFFLINE_LIBS) $(TABLE_LIBS) $(QR_LIBS)))
# The server: its supervisor, HTTP front, sign-in and bounces.
include $(wildcard $(addprefix tally-server/hosted/,supervisor/*.mk console/*.mk signin/*.mk bounces/*.mk))
# The entry point: it starts the other programs, and downloads for those that stay offline.
START := tally-server/start
$(eval $(call program,kalpis,$(START)/main.c $(filter-out %/main.c,$(wildcard $(START)/*.c)),$(OFFLINE_AR),$(OFFLINE_LIBS)))

# --- Debian packages -------------------------------------------------------------------------
# .ci/deps.sh lists each package with the reason for it.
.PHONY: deps
deps:   ## install the Debian packages that are missing, saying what and why
	$(Q)YES=1 .ci/deps.sh install build test

# Installs groups of packages, joined by "+". Targets that need them depend on this stamp file.
$(BUILD)/.has-%: .ci/deps.sh
	@mkdir -p $(@D)
	$(Q).ci/deps.sh install $(subst +, ,$*)
	$(Q).ci/deps.sh probe $(subst +, ,$*)
	@touch $@

# These goals ask once, before parallel jobs start, of which only one could read the answer. Make
# updates an included file first and then starts again, so it sees newly installed libraries.
GOALS := $(or $(MAKECMDGOALS),all)
FIRST_STAMP := $(BUILD)/.has-build$(if $(filter test-build test-unit screens,$(GOALS)),+unit+ct+demo)
ifeq ($(DRY_RUN)$(filter-out $(BUILDS_ALONE),$(GOALS)),)
include $(FIRST_STAMP)
endif
$(BUILDS_ALONE): | $(FIRST_STAMP)

export PATH := $(PATH):$(abspath $(BUILD))/tools
.PHONY: api-schema cometbft format
api-schema: | $(BUILD)/.has-test   ## after changing a request in openapi.yaml: generate api_schema.c again
	$(Q).ci/api_schema.py

cometbft:   ## build CometBFT, the optional consensus engine, into build/tools; needs Go
	$(Q).ci/cometbft.sh "$(abspath $(BUILD))/tools"

format:   ## format the lines of C that changed since the last commit, or since SINCE=COMMIT
	$(Q).ci/deps.sh install format
	$(Q).ci/format.sh $(SINCE)

# --- translations and component rules --------------------------------------------------------
include tally-server/hosted/election/online/online.mk
include common/words/words.mk
include voter-client/core/core.mk
include voter-client/watch/watch.mk
include tally-server/join/join.mk

# --- web pages, tests, lint and demos --------------------------------------------------------
include voter-client/observer/page/page.mk
include voter-client/web/web.mk
include voter-client/scrutineer/scrutineer.mk
include tally-server/trustee/web/web.mk
include $(wildcard tally-server/hosted/console/web/*.mk)
include tests/tests.mk
include tests/web/web.mk
include tests/lifecycle/lifecycle.mk
include tests/sim/sim.mk
include tests/model/model.mk
include tests/fuzz/fuzz.mk
include tests/bench/bench.mk
include tests/ct/ct.mk
include tests/demo/demo.mk
include tests/lint/lint.mk
include docs/site/site.mk

# --- build and installation rules ------------------------------------------------------------

COMPLETE_IN := share/bash-completion/completions
COMPLETIONS := $(PROGRAMS:$(BUILD)/%=$(BUILD)/$(COMPLETE_IN)/%)

all: $(PROGRAMS) $(COMPLETIONS)   ## build every program (the default)
	$(if $(NOT_FOUND),@echo "Left out: $(LEFT_OUT). Not found: $(filter-out $(LEFT_OUT),$(NOT_FOUND)).")

HALL := kalpis kalpis-join tally-server tally-signer tally-trustee tally-officer voter-client \
        voter-voice voter-printer voter-gateway voter-observer voter-follow voter-page voter-watch \
        kalpis-verify
hall: $(filter $(HALL:%=$(BUILD)/%),$(PROGRAMS)) $(WORDS_MO)   ## build what an election in a hall needs, without the hosted service

$(BUILD)/obj/%.o: %.c | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(call step,cc,$<)
	$(Q)$(CC) $(CPPFLAGS_ALL) $(CFLAGS_ALL) -MMD -MP -c -o $@ $<
$(call obj,$(HOST_SRC) $(CONSOLE_SRC) $(wildcard voter-client/gateway/*.c \
           voter-client/observer/serve/*.c tally-server/hosted/signin/*.c)): | $(BUILD)/.has-server

# The assembler embeds the style sheet and the script, which -MMD does not detect.
$(BUILD)/obj/common/design/design.o: $(wildcard common/design/*.css)
$(BUILD)/obj/voter-client/observer/site/style.o: voter-client/observer/site/style.css \
                                                  voter-client/observer/site/wall.css
$(BUILD)/obj/voter-client/observer/site/script.o: $(PAGE_SCRIPT)

$(LIBCRYPTO): $(call obj,$(CRYPTO_SRC))
$(LIBCOMMON): $(call obj,$(COMMON_SRC))
$(LIBNET): $(call obj,$(NET_SRC))
$(LIBPAPER): $(call obj,$(PAPER_SRC))
$(BUILD)/lib/%.a: | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(call step,ar,$@)
	$(Q)rm -f $@ && $(AR) rcs $@ $(filter %.o,$^)

clean:   ## remove what was built
	rm -rf $(BUILD)

MAN := $(wildcard docs/man/*.1 docs/man/*.5 docs/man/*.8)

$(BUILD)/$(COMPLETE_IN)/%: $(BUILD)/% common/base/completion.sh
	@mkdir -p $(@D)
	$(Q)common/base/completion.sh $< >$@.new && mv $@.new $@

# `kalpis --help` runs the programs that it forwards to.
$(BUILD)/$(COMPLETE_IN)/kalpis: $(PROGRAMS)

install: all   ## copy programs, translations and manual pages to PREFIX (/usr/local), under DESTDIR if set
	install -d "$(DESTDIR)$(PREFIX)/bin"
	$(foreach p,$(PROGRAMS),install -m 0755 $(p) "$(DESTDIR)$(PREFIX)/bin/" &&) true
	$(foreach w,$(WORDS_MO),install -D -m 0644 $(w) \
		"$(DESTDIR)$(PREFIX)/$(WORDS_IN)/$(notdir $(w))" &&) true
	$(foreach m,$(MAN),install -D -m 0644 $(m) \
		"$(DESTDIR)$(PREFIX)/share/man/man$(subst .,,$(suffix $(m)))/$(notdir $(m))" &&) true
	$(foreach c,$(COMPLETIONS),install -D -m 0644 $(c) \
		"$(DESTDIR)$(PREFIX)/$(COMPLETE_IN)/$(notdir $(c))" &&) true
	install -D -m 0644 $(START)/kalpis.desktop \
		"$(DESTDIR)$(PREFIX)/share/applications/kalpis.desktop"
	install -D -m 0644 $(START)/kalpis.svg \
		"$(DESTDIR)$(PREFIX)/share/icons/hicolor/scalable/apps/kalpis.svg"

# $(call machine,FOLDER): install the system configuration files from FOLDER/etc into /etc.
define machine
	$(Q)for f in $$(cd $(1) && find etc -type f | LC_ALL=C sort); do \
		install -d "$(DESTDIR)/$${f%/*}" && \
		sed 's|/usr/local|$(PREFIX)|' $(1)/$$f >"$(DESTDIR)/$$f" && \
		chmod 0644 "$(DESTDIR)/$$f" && echo "  /$$f" || exit 1; done
endef
.PHONY: install-kiosk install-node install-observer

install-node:   ## after `make install`: add the systemd service of a trustee's node
	$(call machine,tally-server/machine)
	@echo "Next: systemd-sysusers && systemd-tmpfiles --create, put node.ini and what it names into"
	@echo "  /var/lib/kalpis, then systemctl enable --now kalpis-node"

install-observer:   ## after `make install`: add the systemd service that monitors an election's nodes
	$(call machine,voter-client/observer/machine)
	@echo "Next: systemd-sysusers && systemd-tmpfiles --create, put manifest.json and fingerprint into"
	@echo "  /var/lib/kalpis-observer, then systemctl enable --now kalpis-observer"

# Runs the kiosk on the first virtual console and disables the others.
install-kiosk:   ## after `make install`: start the kiosk on this machine's console, and block access to a shell
	$(call machine,voter-client/kiosk/machine)
	$(Q)ln -sfn /dev/null "$(DESTDIR)/etc/systemd/system/ctrl-alt-del.target"
	@echo "Next: put kiosk.ini into /var/lib/kiosk, then"
	@echo "  systemd-sysusers && systemd-tmpfiles --create && systemctl enable kalpis-kiosk && reboot"

# Packages are built from a copy of the tree, because dpkg-buildpackage leaves files beside the
# source. With RELEASE they are built in a chroot of that Debian release, which is kept for reuse.
DEB  := $(BUILD)/deb$(RELEASE:%=-%)
BARE := $(BUILD)/debian-$(RELEASE)
.PHONY: deb deb-here deb-there
deb:   ## build packages for this Debian: build/deb/*.deb; RELEASE=trixie: for that one, as root
	$(Q).ci/deps.sh install $(if $(RELEASE),bare,build deb)
	$(Q)rm -rf $(DEB) && mkdir -p $(DEB)/source
	$(Q)tar -c --exclude=./build --exclude=./$(BUILD) --exclude-vcs --exclude=node_modules \
		--exclude=__pycache__ . | tar -x -C $(DEB)/source
	$(Q)$(MAKE) --no-print-directory $(if $(RELEASE),deb-there,deb-here)
	$(Q)debian/repository.sh $(DEB) && ls $(DEB)/*.deb

deb-here:
	@echo "  dpkg-buildpackage, for some minutes; what it says is in $(DEB)/log"
	$(Q)cd $(DEB)/source && env -u MAKEFLAGS -u MFLAGS -u MAKELEVEL CC="$(CC)" \
		DEB_BUILD_OPTIONS="parallel=$(JOBS) noautodbgsym $$DEB_BUILD_OPTIONS" \
		dpkg-buildpackage --build=binary --no-sign >../log 2>&1 || { tail -n 30 ../log; exit 1; }
	$(Q)rm -r $(DEB)/source

deb-there: IN := $(notdir $(DEB))
deb-there: LOGGED := >$(DEB).log 2>&1 || { tail -n 40 $(DEB).log; exit 1; }
deb-there:
	@echo "  building the packages in a Debian $(RELEASE), for some minutes; the log is $(DEB).log"
	$(Q)[ -d $(BARE) ] || .ci/bare.sh new $(RELEASE) $(BARE) $(LOGGED)
	$(Q)rm -rf $(BARE)/$(IN) && mv $(DEB)/source $(BARE)/$(IN)
	$(Q).ci/bare.sh in $(BARE) sh -c 'dpkg --configure -a; apt-get update -q && \
		apt-get install -y -q --fix-broken && apt-get install -y -q make && \
		make -C /$(IN) deb JOBS=$(JOBS)' $(LOGGED)
	$(Q)mv $(BARE)/$(IN)/build/deb/* $(DEB) && rm -r $(BARE)/$(IN)

.PHONY: image
image:   ## as root: build the bootable USB image in build/image; DEBS=FOLDER supplies packages for Debian 13
	$(Q).ci/deps.sh install image
	$(Q)[ -n "$(DEBS)" ] || $(MAKE) --no-print-directory deb RELEASE=trixie
	$(Q)tally-server/image/build.sh $(or $(DEBS),$(BUILD)/deb-trixie) $(BUILD)/image

RELEASES ?= bookworm trixie
.PHONY: release
release:   ## build this commit's release files in build/release; TAG=1 tags it, APT_KEY=ID signs its APT repository, and IMAGE=1 adds the USB image
	$(Q).ci/deps.sh install build deb release $(if $(IMAGE),image)
	$(Q)BUILD="$(BUILD)" RELEASES="$(RELEASES)" TAG="$(TAG)" IMAGE="$(IMAGE)" debian/release.sh

EVERYDAY := deps all demo-web demo test-quick test test-all lint format page words install clean
HELP := sed -n 's/^\([a-z][a-z-]*\):[^\#]*\#\# *\(.*\)/  make \1\t\2/p'

help:   ## this list
	@list=$$($(HELP) $(filter-out %.d,$(MAKEFILE_LIST)) | sort -u | expand -t 31); \
		echo "Everyday targets:"; \
		for target in $(EVERYDAY); do echo "$$list" | grep "^  make $$target "; done; \
		echo; echo "Other targets:"; \
		echo "$$list" | grep -v $(EVERYDAY:%=-e '^  make % ')

-include $(shell find $(BUILD)/obj -name '*.d' 2>/dev/null)
