# Tests. Each tests/unit/LAYER/test_*.c is one cmocka program, linked with that layer and those
# below it, so a test of crypto/ cannot use common/. Tests link the production objects; the code is
# not compiled a second time.

TEST_CRYPTO := $(wildcard tests/unit/crypto/test_*.c)
TEST_COMMON := $(wildcard tests/unit/base/test_*.c tests/unit/common/test_*.c \
                          tests/unit/count/test_*.c tests/unit/attacks/test_*.c)
TEST_NET    := $(wildcard tests/unit/net/test_*.c)
TEST_SERVER := $(wildcard tests/unit/server/test_*.c tests/unit/join/test_*.c)
TEST_CLIENT := $(wildcard tests/unit/client/test_*.c)
test_bin = $(patsubst %.c,$(BUILD)/%,$(1))
TESTS := $(call test_bin,$(TEST_CRYPTO) $(TEST_COMMON) $(TEST_NET) $(TEST_SERVER) $(TEST_CLIENT))

# Tests of whole programs: executables that print cmocka's lines or end with "N passed, N failed".
# They find the programs in $BUILD.
TEST_SCRIPTS := $(filter-out %.cc,$(wildcard tests/*/test_*))

# What `make test` runs beside the unit tests: one script for each subject. test_kills has dead
# nodes, test_console a browser, and test_outputs_of_releases the stored elections.
SHORT_SCRIPTS := $(addprefix tests/,belenios/test_belenios_made_here binaries/test_entry_point \
	chain/test_late_trustee compat/test_outputs_of_releases console/test_console \
	counting/test_ranked_count desk/test_desk e2e/test_kills install/test_server_proxy \
	join/test_join_one_computer kiosk/test_kiosk_screen mail/test_server_mail meetings/test_meeting \
	online/test_online_orders partners/test_partners recovery/test_server_restore \
	results/test_results scrutineer/test_false_page server/test_api_election \
	sign_in/test_sign_in_github trustees/test_terminal_users verifiers/test_vectors web/test_gateway)

# These wait for real timeouts, so they start first and other tests run meanwhile.
LONGEST := $(call test_bin,$(TEST_NET))

# Long tests, for make test-full.
TEST_FULL := $(wildcard tests/*/full_*)

# Helper programs for the test scripts.
E2E_AIDS := $(patsubst %.c,$(BUILD)/%,$(wildcard tests/belenios/*.c tests/e2e/*.c tests/counting/*.c))

# The programs for end-to-end tests: the same objects, but with a low Argon2id cost for key files,
# because an election unlocks about fifty. `make install` never copies them.
CHEAP := $(patsubst $(BUILD)/%,$(BUILD)/cheap/%,$(PROGRAMS))

# The sources that need a missing optional library.
LEFT_OUT_SRC := $(if $(filter kalpis-signin,$(LEFT_OUT)),tally-server/hosted/signin/% %/fuzz_sign_in.c) \
                $(if $(filter kalpis-bounce,$(LEFT_OUT)),tally-server/hosted/bounces/% %/fuzz_bounce.c) \
                $(if $(filter voter-voice,$(LEFT_OUT)),%/unplugged.c)

# Fuzz targets, each built as a test that replays seeds and as a fuzzer (tests/fuzz/fuzz.mk).
FUZZ_SRC := $(filter-out $(LEFT_OUT_SRC),$(wildcard tests/fuzz/fuzz_*.c))
REPLAYS  := $(patsubst %.c,$(BUILD)/%,$(FUZZ_SRC))
FUZZERS  := $(patsubst tests/fuzz/%.c,$(BUILD)/libfuzzer/%,$(FUZZ_SRC))

# Code under test that lives in a program rather than in an archive.
SERVER_PARTS := $(call obj,$(filter-out %/main.c $(SUPERVISOR_SRC) $(CONSOLE_SRC) $(LEFT_OUT_SRC), \
                $(wildcard tally-server/*/*.c tally-server/*/*/*.c)) $(HOST_SRC))
CLIENT_PARTS := $(call obj,$(filter-out %/main.c voter-client/core/% voter-client/web/%, \
                $(wildcard voter-client/*/*.c voter-client/*/*/*.c)) $(HTTPD_SRC))
# Install cmocka and valgrind before a test that needs them is compiled. The demos need neither.
$(call obj,$(filter-out %/cheap_seal.c %/quick_start.c %/verify_once.c %/truncation.c \
           %/old_formats.c, \
           $(wildcard tests/*/*.c tests/*/*/*.c tests/*/*/*/*.c))): \
	| $(BUILD)/.has-server+unit
$(call obj,$(wildcard tests/ct/*.c)): | $(BUILD)/.has-ct

# cmocka passes each test a state argument, which few use.
$(BUILD)/obj/tests/unit/%.o: CFLAGS_ALL += -Wno-unused-parameter

# Optimising a test's own code takes longer than it saves, except in the arithmetic of crypto/.
ifeq ($(SAN)$(filter-out file,$(origin OPT)),)
$(call obj,$(TEST_COMMON) $(TEST_NET) $(TEST_SERVER) $(TEST_CLIENT)): \
	CFLAGS_ALL += -O0 -g0 -U_FORTIFY_SOURCE
endif

# Debug data makes the test programs several times larger and slower to link, so they have it only
# under a sanitizer, or when OPT is given. Without it, gold links them in half the time.
GOLD := $(if $(shell command -v ld.gold),-fuse-ld=gold)
TEST_LDFLAGS := $(if $(SAN)$(filter-out file,$(origin OPT)),,-Xlinker --strip-debug $(GOLD))

# Makes the unit tests and the programs in build/cheap/ abort when snprintf truncates a text.
TRUNCATION := $(call obj,tests/testlib/truncation.c)

# Helpers shared by the unit tests.
TEST_LIB := $(call obj,$(wildcard tests/unit/lib/*.c) tests/testlib/old_formats.c)

# The objects go into static libraries, so that a test links only what it uses.
LIBSERVER := $(BUILD)/lib/libkserver.a
LIBCLIENT := $(BUILD)/lib/libkclient.a
LIBTEST   := $(BUILD)/lib/libktest.a
$(LIBSERVER): $(SERVER_PARTS)
$(LIBCLIENT): $(CLIENT_PARTS)
$(LIBTEST): $(TEST_LIB)
ALL_AR   := $(LIBTEST) $(LIBSERVER) $(LIBCLIENT) $(LIBPAPER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
ALL_LIBS := $(NET_LIBS) $(COMMON_LIBS) $(TABLE_LIBS) $(KIOSK_LIBS) $(PAPER_LIBS) $(CRYPTO_LIBS) \
            -ledit -lcurl -lmicrohttpd -lm

# $(call wraps,FILES): linker options that redirect calls of NAME to __wrap_NAME, for each such
# function that the objects among FILES define.
wraps = $(if $(filter %.o,$(1)),$$(nm -g $(filter %.o,$(1)) | sed -n 's/.* T __wrap_/-Xlinker --wrap=/p'))
# In a recipe: the objects among its prerequisites, with those options, and then its archives.
LINK_ORDER = $(LIBSIM) $(LIBTEST) $(LIBSUPERVISOR) $(LIBHOST) $(LIBOFFICER) $(LIBSERVER) \
             $(LIBCLIENT) $(LIBPAPER) $(ONLINE_AR)
LINKED = $(call wraps,$^) $(filter %.o,$^) $(filter $^,$(LINK_ORDER))

$(call test_bin,$(TEST_CRYPTO)): $(LIBTEST) $(LIBCRYPTO)
$(call test_bin,$(TEST_COMMON)): $(LIBTEST) $(LIBPAPER) $(LIBCOMMON) $(LIBCRYPTO)
$(call test_bin,$(TEST_NET)):    $(LIBTEST) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
$(call test_bin,$(TEST_SERVER)): $(LIBTEST) $(LIBSERVER) $(LIBPAPER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
$(call test_bin,$(TEST_CLIENT)): $(LIBTEST) $(LIBCLIENT) $(LIBPAPER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)

# What single tests link beyond their layer. The first two need the production Argon2id cost.
UNIT_BIN := $(BUILD)/tests/unit
CLUSTER := $(call obj,$(wildcard tests/unit/client/cluster/*.c))
LIBSUPERVISOR := $(BUILD)/lib/libksupervisor.a
$(LIBSUPERVISOR): $(call obj,$(filter-out %/main.c,$(SUPERVISOR_SRC)))
$(UNIT_BIN)/crypto/test_seal_cost: $(call obj,crypto/seal_cost.c crypto/seal_floor.c) $(LIBCOMMON)
$(UNIT_BIN)/common/test_keyfile_kept: $(call obj,crypto/seal_floor.c)
$(UNIT_BIN)/crypto/test_verify_once: $(call obj,tests/testlib/verify_once.c)
$(UNIT_BIN)/client/test_day_end: $(CLUSTER) $(LIBSERVER)
$(UNIT_BIN)/server/test_carried: $(LIBHOST) $(LIBOFFICER)
$(UNIT_BIN)/server/test_durability: $(call obj,$(wildcard tests/unit/server/outpost/*.c))
$(UNIT_BIN)/server/test_meeting_walk: $(call obj,$(wildcard tests/unit/server/meeting_sim/*.c))
$(filter $(UNIT_BIN)/server/test_supervisor_%,$(TESTS)): $(LIBSUPERVISOR)
$(UNIT_BIN)/server/test_conductor: | $(addprefix $(BUILD)/cheap/,tally-server tally-signer \
	tally-trustee voter-client)
include $(wildcard tests/unit/*/*.mk)

# Libraries for LD_PRELOAD that replace a process's clock, ports, sound card or key derivation, or
# test its confinement.
LATE := $(patsubst tests/e2e/late/%.c,$(BUILD)/tests/e2e/%.so, \
        $(filter-out $(LEFT_OUT_SRC),$(wildcard tests/e2e/late/*.c)))
$(LATE): $(BUILD)/tests/e2e/%.so: tests/e2e/late/%.c | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(CPPFLAGS_ALL) $(CFLAGS_ALL) -fPIC -shared -o $@ $<
$(BUILD)/tests/e2e/key_probe.so: common/base/broker.c

# Python loads this (tests/testlib/curve.py), so it is built without sanitizers.
CURVE := $(BUILD)/tests/curve.so
$(CURVE): tests/testlib/curve.c | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(CPPFLAGS_ALL) $(CSTD) $(WARN) -O2 -fPIC -shared -o $@ $< $(LIBRARY_DIRS) -lgmp

# The tests start these programs some 15,000 times, and loading libraries is much of a short run.
# So they link the larger ones statically, without libzmq's GSSAPI mechanism, which Kalpis never
# selects. Jansson stays dynamic, because cjose must use the same copy. STATIC_LIBS= links them like
# the production programs, as benchmarks and sanitizers need.
ifneq ($(SAN)$(filter bench%,$(MAKECMDGOALS)),)
export STATIC_LIBS :=
endif
# The list below suits Debian's libzmq, so other systems link dynamically. So may the demos, because
# only the tests' packages bring in libstdc++.a.
DEBIAN_ARCHIVES := $(filter /usr/% /lib/%,$(shell for l in stdc++ protokit; do \
                   $(CC) -print-file-name=lib$$l.a; done 2>/dev/null))
STATIC_LIBS ?= $(if $(word 2,$(DEBIAN_ARCHIVES)),-lzmq -lsqlite3 -linih -lunistring -ldecaf -lgmp -lexpat)
GSSAPI := GSS_C_NT_HOSTBASED_SERVICE GSS_C_NT_USER_NAME $(addprefix gss_,accept_sec_context \
          acquire_cred delete_sec_context display_name import_name init_sec_context release_buffer \
          release_cred release_name unwrap wrap)
NEEDED_BY-lzmq := $(patsubst %,-l:lib%.a,pgm norm protokit stdc++) -static-libgcc -lbsd -lm \
                  $(GSSAPI:%=-Wl,--defsym=%=0)
NEEDED_BY-lsqlite3 := -lm
static = $(foreach l,$(1),$(if $(filter $(l),$(STATIC_LIBS)),$(l:-l%=-l:lib%.a) $(NEEDED_BY$(l)),$(l)))
# With STATIC_LIBS, they also start without relocation and self-tests, and can share verdicts on signatures.
QUICK_START := $(if $(STATIC_LIBS),$(call obj,$(addprefix tests/testlib/,quick_start.c verify_once.c)))
CHEAP_LDFLAGS = $(if $(QUICK_START),$(filter-out -pie,$(LDFLAGS_ALL)) -no-pie -z lazy,$(LDFLAGS_ALL))

# A stamp that has the programs linked again when that choice changes.
LINKAGE := $(BUILD)/.linked-$(if $(STATIC_LIBS),static,dynamic)
$(LINKAGE):
	@mkdir -p $(@D) && rm -f $(@D)/.linked-* && touch $@

define cheap
$(BUILD)/cheap/$(1): $(BUILD)/obj/tests/unit/lib/cheap_seal.o $(QUICK_START) $(TRUNCATION) \
                     $(PARTS_$(1)) $(LINKAGE)
	@mkdir -p $$(@D)
	$$(call step,link,$$@)
	$$(Q)$$(CC) $$(CHEAP_LDFLAGS) -o $$@ $$(LINKED) $(call static,$(LIBS_$(1)))
endef
$(foreach p,$(PROGRAMS),$(eval $(call cheap,$(notdir $(p)))))
$(BUILD)/cheap/tally-officer: $(call obj,tests/testlib/old_formats.c)

# The helper programs are linked in the same way.
$(E2E_AIDS): $(BUILD)/tests/%: $(BUILD)/obj/tests/%.o $(LIBTEST) $(LIBSERVER) $(ONLINE_AR) \
                               $(QUICK_START) $(LINKAGE)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(CHEAP_LDFLAGS) $(TEST_LDFLAGS) -o $@ $(LINKED) $(call static,$(ONLINE_LIBS)) -lcmocka

# A Byzantine node: the production node, with wrappers that alter its messages. It is built in the
# same folder as a tally-signer, which it starts.
ADVERSARY := $(BUILD)/cheap/adversary
$(ADVERSARY): $(call obj,$(wildcard tests/adversary/*.c)) $(LIBTEST) $(LIBSERVER) $(ONLINE_AR)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) -o $@ $(LINKED) $(ONLINE_LIBS)

# A kiosk that shows one choice and encrypts another.
LYING_KIOSK := $(BUILD)/cheap/lying-kiosk
$(LYING_KIOSK): $(call obj,tests/adversary/kiosk/swap.c tests/unit/lib/cheap_seal.c) $(PARTS_voter-client)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) -o $@ $(LINKED) $(LIBS_voter-client)

CASE_FILTER := $(BUILD)/obj/tests/unit/lib/case_filter.o
$(TESTS): $(BUILD)/tests/%: $(BUILD)/obj/tests/%.o $(CASE_FILTER) $(TRUNCATION) | $(WORDS_MO)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) $(TEST_LDFLAGS) -o $@ $(LINKED) $(ALL_LIBS) -lcmocka

.PHONY: test test-all test-build test-full test-quick test-rest test-unit asan asan-election
SCRIPT_AIDS := $(E2E_AIDS) $(LATE) $(CURVE) $(CHEAP) $(ADVERSARY) $(LYING_KIOSK) $(CORE)
test-build: $(TESTS) $(REPLAYS) $(SCRIPT_AIDS)

test-unit: $(TESTS) $(REPLAYS)   ## build and run the unit tests and the replay of the fuzzers' seeds
	$(Q)BUILD=$(BUILD) tests/run $(TESTS) $(REPLAYS)

# $(call chosen,PROGRAMS,PREFIX): those that ONLY names, or all.  A name may lack its prefix, and
# may begin with folders: mix, test_mix and verifiers/test_mix.
chosen = $(if $(ONLY),$(foreach n,$(ONLY),$(or $(filter $(n) %/$(n) %/$(2)$(n),$(1)), \
         $(error no test is named $(n); see the files $(2)* in the folders of tests/))),$(1))
# $(call needed_by,PROGRAMS): what they need built.  A script gets everything except the unit tests
# that it does not name.
needed_by = $(if $(ONLY),$(filter $(BUILD)/%,$(1)) $(call needed_by_scripts, \
            $(filter-out $(BUILD)/%,$(1))),all test-build $(PAGE_BUILT))
needed_by_scripts = $(if $(strip $(1)),all $(SCRIPT_AIDS) $(PAGE_BUILT) $(filter $(addprefix %/, \
                    $(shell grep -ohE '(test|fuzz)_[a-z0-9_]+' $(1))),$(TESTS) $(REPLAYS)) \
                    $(if $(filter %/test_words,$(1)),$(WORDS_POT)) $(if $(filter tests/ct/%,$(1)),$(CT)))
# Unset ONLY and MAKEFLAGS: some tests read ONLY themselves, and some start make.
RUN_TESTS := env -u ONLY -u SUITE_PART -u MAKEFLAGS BUILD=$(BUILD) tests/run

TEST_ALL = $(LONGEST) $(filter-out $(LONGEST),$(TEST_SCRIPTS) $(TESTS)) $(REPLAYS)
TEST_SHORT = $(filter-out $(filter-out $(SHORT_SCRIPTS),$(TEST_SCRIPTS)),$(TEST_ALL))
TEST_REST = $(filter-out $(TEST_SHORT),$(TEST_ALL))
TEST_CHOSEN = $(call chosen,$(TEST_$(if $(ONLY),ALL,$(SUITE_PART))),test_)

test: SUITE_PART := SHORT
test-all: SUITE_PART := ALL
test-rest: SUITE_PART := REST
test:   ## the unit tests, and one end-to-end test of each subject; ONLY="online mix" selects any programs, and CASE=NAME one case
test-all:   ## the whole suite: make test and make test-rest
test-rest:   ## the end-to-end tests that make test leaves out
test test-all test-rest:
	$(Q).ci/deps.sh install build $(if $(ONLY)$(filter-out test,$@),test,short)
	$(Q)$(GET_BELENIOS_2)
	$(Q)+$(MAKE) --no-print-directory test-chosen SUITE_PART=$(SUITE_PART)

# A new make chooses the tests, because it sees the optional libraries that were just installed.
.PHONY: test-chosen
test-chosen:
	$(if $(LEFT_OUT),@echo "These are not tested for lack of an optional library: $(LEFT_OUT)")
	$(Q)+$(SUBMAKE) $(call needed_by,$(TEST_CHOSEN))
	$(Q)$(RUN_TESTS) $(TEST_CHOSEN)

test-quick:   ## before each commit: the unit tests, and one election from end to end
	$(Q).ci/deps.sh install core server fonts unit demo
	$(Q)+$(SUBMAKE) $(if $(V),,-s) $(TESTS) $(DEMO_DEPS) $(CURVE)
	$(Q)$(RUN_TESTS) $(LONGEST) tests/e2e/test_election_one_option $(filter-out $(LONGEST),$(TESTS))

# $(call unpacked_belenios,FOLDER): write a script that starts the belenios-tool unpacked there.
define unpacked_belenios
	$(Q)printf '#!/bin/sh\nexec "%s" --library-path "%s" "%s" "$$@"\n' \
		"$$(find $(1) -type f -name 'ld-linux-*.so.?')" \
		"$(1)/lib/$(ARCH)-linux-gnu:$(1)/usr/lib/$(ARCH)-linux-gnu" $(1)/usr/bin/belenios-tool >$@
	$(Q)chmod +x $@
endef

# The tests need belenios-tool 2.0.  Debian 13 has 3.0, so there tests/run uses that of Debian 12.
DEBIAN_12 := $(abspath $(BUILD))/debian-12
BELENIOS_2 := $(BUILD)/belenios-2/belenios-tool
GET_BELENIOS_2 = belenios-tool --version | grep -q '^2\.' || $(SUBMAKE) $(BELENIOS_2)
$(BELENIOS_2): .ci/unpack.sh
	$(Q)mkdir -p $(@D) && .ci/unpack.sh bookworm $(DEBIAN_12) belenios-tool
	$(call unpacked_belenios,$(DEBIAN_12))

# Debian 13's belenios-tool and the libraries of its nodes, for full_belenios_newer and
# full_other_libraries.
DEBIAN_13 := $(abspath $(BUILD))/debian-13
DEBIAN_13_LIBS := $(DEBIAN_13)/usr/lib/$(ARCH)-linux-gnu
$(BUILD)/belenios-tool-3: .ci/unpack.sh
	$(Q).ci/unpack.sh trixie $(DEBIAN_13) belenios-tool libzmq5 libsqlite3-0 libjansson4 libinih1 \
		libunistring5 libdecaf0 libgmp10 libsodium23
	$(call unpacked_belenios,$(DEBIAN_13))

FULL_CHOSEN = $(filter-out $(addprefix %/full_,$(WITHOUT)),$(call chosen,$(TEST_FULL) $(TEST_ALL),full_))

test-full: export BELENIOS_TOOL_3 ?= $(abspath $(BUILD))/belenios-tool-3
test-full: export OTHER_LIBS ?= $(DEBIAN_13_LIBS)
test-full: export TEST_TIMEOUT ?= 14400
test-full: export BARE_CACHE ?= $(abspath $(BUILD))/full
test-full:   ## all tests at full effort, resuming the last run; takes MINUTES=20, ONLY="crash demo" or WITHOUT="bare"
	$(Q).ci/deps.sh install build test page remote try deb emulate cross full site
	$(Q)$(GET_BELENIOS_2)
	$(Q)+$(SUBMAKE) all test-build $(PAGE_BUILT) $(OIDC_TOOLS) $(BUILD)/belenios-tool-3
	$(Q)SEED=$${SEED:-new} EFFORT=$${EFFORT:-1} SHOW_OUTPUT=1 $(RUN_TESTS)-full $(FULL_CHOSEN)

ceremony-mutants mixing-mutants policy-mutants day-mutants outcome-mutants: export EFFORT ?= 1

.PHONY: ceremony-mutants
ceremony-mutants: $(BUILD)/tests/unit/common/test_ceremonies   ## mutation tests: disable each rule of the key ceremony, and expect a scenario to fail
	$(Q)python3 tests/unit/ceremony_mutants.py --cc "$(CC)" --cflags "$(CPPFLAGS_ALL) $(CFLAGS_ALL)" \
		--ldflags "$(LDFLAGS_ALL)" --main $(BUILD)/obj/tests/unit/common/test_ceremonies.o \
		--ar "$(LIBTEST) $(LIBPAPER) $(LIBCOMMON) $(LIBCRYPTO)" --libs "$(ALL_LIBS) -lcmocka" \
		--build $(BUILD)

.PHONY: mixing-mutants
mixing-mutants: $(BUILD)/tests/unit/common/test_mixing_turns   ## disable each safeguard of mixing turns and spare keys: the search must notice
	$(Q)TRUSTEES=4 python3 tests/unit/mixing_mutants.py --cc "$(CC)" \
		--cflags "$(CPPFLAGS_ALL) $(CFLAGS_ALL)" \
		--ldflags "$(LDFLAGS_ALL)" --main $(BUILD)/obj/tests/unit/common/test_mixing_turns.o \
		--ar "$(LIBTEST) $(LIBPAPER) $(LIBCOMMON) $(LIBCRYPTO)" --libs "$(ALL_LIBS) -lcmocka" \
		--build $(BUILD)

.PHONY: policy-mutants
policy-mutants: $(BUILD)/tests/unit/common/test_auto_policy   ## mutation tests: remove each clause of the automatic trustee's policy, and expect a test to fail
	$(Q)$< >/dev/null 2>&1
	$(Q)python3 tests/unit/policy_mutants.py --cc "$(CC)" --cflags "$(CPPFLAGS_ALL) $(CFLAGS_ALL) -O0" \
		--ldflags "$(LDFLAGS_ALL)" --main $(BUILD)/obj/tests/unit/common/test_auto_policy.o \
		--ar "$(LIBTEST) $(LIBPAPER) $(LIBCOMMON) $(LIBCRYPTO)" --libs "$(ALL_LIBS) -lcmocka" \
		--build $(BUILD)

.PHONY: day-mutants
day-mutants: $(BUILD)/tests/unit/client/test_day_end   ## mutation tests: disable each safeguard against lost ballots, and expect a simulated day to fail
	$(Q)WORLDS=400 python3 tests/unit/day_mutants.py --cc "$(CC)" \
		--cflags "$(CPPFLAGS_ALL) $(CFLAGS_ALL)" --ldflags "$(LDFLAGS_ALL)" \
		--main $(BUILD)/obj/tests/unit/client/test_day_end.o \
		--ar "$(call wraps,$(CLUSTER)) $(CLUSTER) $(filter-out $(LIBSIM),$(ALL_AR))" \
		--libs "$(ALL_LIBS) -lcmocka" --build $(BUILD)

.PHONY: carried-mutants
carried-mutants: $(WORDS_MO) $(call obj,tests/unit/server/test_carried.c) $(LIBTEST) $(LIBHOST) $(LIBOFFICER) \
                 $(LIBPAPER) $(OFFLINE_AR)
carried-mutants:   ## mutation tests: let a restore drop each carried file, and expect a test to fail
	$(Q)python3 tests/unit/carried_mutants.py $(CC) $(CPPFLAGS_ALL) $(CFLAGS_ALL) $(LDFLAGS_ALL) \
		-- $(LINKED) $(ALL_LIBS) -lcmocka

.PHONY: checks-mutants
checks-mutants: $(WORDS_MO) $(CHEAP) $(CURVE) $(LATE) \
                $(addprefix $(UNIT_BIN)/join/,test_transport_checks test_officer_review)
checks-mutants:   ## mutation tests: remove each check that a transport makes, and expect a scenario to fail
	$(Q)env -u MAKEFLAGS BUILD=$(BUILD) python3 tests/desk/checks_mutants.py $(CC) $(CPPFLAGS_ALL) \
		$(CFLAGS_ALL)

.PHONY: outcome-mutants
OUTCOME_TESTED := $(addprefix $(BUILD)/tests/,e2e/outcome e2e/elect e2e/ranked e2e/mix \
	unit/crypto/test_mix_wide unit/count/test_count_rules) \
	$(addprefix $(BUILD)/page/,core.mjs whole.wasm)
outcome-mutants: $(OUTCOME_TESTED)   ## remove each outcome and ranking rule in turn: a test must fail
	$(Q)python3 tests/counting/outcome_mutants.py --cc "$(CC)" --cflags "$(CPPFLAGS_ALL) $(CFLAGS_ALL)" \
		--ldflags "$(LDFLAGS_ALL)" --ar "$(LIBTEST) $(LIBSERVER) $(ONLINE_AR)" \
		--libs "$(ONLINE_LIBS) -lcmocka" --build $(BUILD)

# The tests that compare their screens with tests/screens/.
APPROVED := $(addprefix $(BUILD)/tests/unit/client/,test_draw test_staff test_palette \
	test_ranking test_ranking_many test_contest_details test_remote_vote)
.PHONY: screens
screens: $(APPROVED)   ## after changing a screen: regenerate tests/screens/, then review the difference
	$(Q)for t in $(APPROVED); do \
		WRITE_SCREENS=1 $$t >$(BUILD)/screens.txt 2>&1 || { cat $(BUILD)/screens.txt; exit 1; }; done
	$(Q)git status --short tests/screens || :

# Interoperability with belenios-tool (docs/check/belenios.md).
.PHONY: test-belenios
BELENIOS_TESTS := $(filter %belenios %belenios_decode %belenios_record %belenios_encode \
                           %belenios_limits %belenios_lex %belenios_vectors %belenios_answer \
                           %belenios_ceremony %template %dialect %dialect_record \
                           %dialect_trustees %dialect_tally %orproof %decimal %power \
                           %row32,$(TESTS)) \
                  $(filter %fuzz_belenios %fuzz_belenios_datum %fuzz_ceremony %fuzz_template, \
                           $(REPLAYS))
test-belenios:   ## each of Kalpis and belenios-tool verifies the other's elections and rejects invalid ones
	$(Q).ci/deps.sh install build test
	$(Q)$(GET_BELENIOS_2)
	$(Q)+$(SUBMAKE) all $(CHEAP) $(BUILD)/tests/belenios/belmake $(BUILD)/tests/belenios/belchain \
		$(BELENIOS_TESTS)
	$(Q)BUILD=$(BUILD) tests/run $(filter tests/belenios/test_belenios%,$(TEST_SCRIPTS)) $(BELENIOS_TESTS)

# Sanitizers cause false warnings in GCC. Line numbers are all the debug data that reports need.
SANITIZED := BUILD=$(BUILD)/asan SAN=1 WERROR=0 OPT="-O1 -g1"
KNOWN_LEAKS := suppressions=$(abspath tests/unit/lib/fontconfig.supp):print_suppressions=0
asan: export LSAN_OPTIONS := $(KNOWN_LEAKS)
asan:   ## the unit tests under AddressSanitizer and UBSan
	$(Q)+$(SUBMAKE) $(SANITIZED) test-unit

# Each process writes its sanitizer reports to a file in this folder.
ASAN_SAYS := $(abspath $(BUILD))/asan/says

asan-election:   ## whole elections, every process under AddressSanitizer and UBSan
	$(Q).ci/deps.sh install build test
	$(Q)+$(SUBMAKE) $(SANITIZED) all test-build
	$(Q)rm -f $(ASAN_SAYS).*
	$(Q)BUILD=$(BUILD)/asan ASAN_OPTIONS=log_path=$(ASAN_SAYS) UBSAN_OPTIONS=log_path=$(ASAN_SAYS) \
		tests/run tests/e2e/test_election_one_option tests/kiosk/test_kiosk tests/chain/test_crash
	$(Q)! cat $(ASAN_SAYS).* 2>/dev/null
