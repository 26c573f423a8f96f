# The consensus simulator (tests/sim) runs the production consensus code and logs on a virtual
# clock.
#
# A run injects these faults (docs/develop/simulation.md):
#
# - Network: up to 60% loss; duplicated, reordered and very late messages; partitions into up to
#   three groups, in one or both directions; congestion; uplinks of 20 to 100 Mbit/s.
# - Clocks: errors of up to 5 s; drift of up to 1%; all processes down for 15 minutes or more.
# - Crashes: before, during and after each write, sync, signature and message; also of all nodes.
# - Disks: power cuts that truncate unsynced data at any byte or leave zeros; full disks; syncs that
#   fail or are slow, up to twice the delta of the timers, at some nodes or at all.
# - Lost state: lost logs, a flipped bit in synced data, or a restored older disk or copy.
#
# Slow links or disks, and Twins with seven nodes, get more time to recover (`patience` in sim.c).
# In one mode, only the Byzantine nodes and a bare quorum recover. tests/sim/corpus holds runs that
# once exposed a bug, and sim-mutants allows 5,000 seeds for each mutant.
#
# sim-ablation shows that of twelve recovery mechanisms, only status messages and logged
# certificates are indispensable by themselves. Four pairs are too: retransmission with the
# standstill procedure, and the empty block after skipped views with join-leader, announce or
# late-notarize.
SEEDS ?= 5000
SEED  ?= 1

LIBSIM := $(BUILD)/lib/libksim.a
$(LIBSIM): $(call obj,$(filter-out tests/sim/main.c,$(wildcard tests/sim/*.c)))

# The logs' system calls, and signing, are redirected to tests/sim/wrap.c.
SIM_WRAP := $(call obj,tests/sim/wrap.c)

# The consensus unit tests use the simulator's library.
$(filter $(UNIT_BIN)/server/test_consensus%,$(TESTS)): $(SIM_WRAP) $(LIBSIM)
SIM_AR := $(SIM_WRAP) $(LIBSIM) $(LIBTEST) $(LIBSERVER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
SIM_LIBS := $(NET_LIBS) $(COMMON_LIBS) $(CRYPTO_LIBS)
# The consensus fuzzer uses it too.
ALL_AR := $(LIBSIM) $(ALL_AR)

$(BUILD)/tests/sim/sim: $(BUILD)/obj/tests/sim/main.o $(SIM_AR)
	@mkdir -p $(@D)
	$(if $(V),,@echo "  link  $@")
	$(Q)$(CC) $(LDFLAGS_ALL) -o $@ $(LINKED) $(SIM_LIBS)

# Failing seeds are appended to a file, with the commit.
SIM_COMMIT = $$(git describe --always --dirty 2>/dev/null || echo unknown)
SIM_KEEP   = -c $(SIM_COMMIT) -k $(BUILD)/sim-failures
SIM_NICE  ?=

.PHONY: sim sim-real sim-real-run sim-twins sim-nightly sim-same sim-mutants sim-ablation
sim: $(BUILD)/tests/sim/sim   ## simulate consensus under random faults: SEEDS runs from SEED on, and the stored failures
	$(Q)$< -f tests/sim/corpus
	$(Q)$< -s $(SEED) -n $(SEEDS) -j $(JOBS) $(SIM_KEEP)

sim-real:   ## 500 such runs with real signatures, under AddressSanitizer and UBSan
	$(Q)+$(SUBMAKE) BUILD=$(BUILD)/asan SAN=1 OPT="-O1 -g" sim-real-run

sim-real-run: $(BUILD)/tests/sim/sim
	$(Q)$< -f tests/sim/corpus
	$(Q)$< -e -s $(SEED) -n 500 -j $(JOBS) $(SIM_KEEP)

# After an interruption it resumes. Remove build/sim-nightly to start again.
sim-nightly: $(BUILD)/tests/sim/sim   ## half a million seeds and all Twins scenarios; resumes after an interruption
	@mkdir -p $(BUILD)/sim-nightly
	$(Q)$(SIM_NICE) $< -f tests/sim/corpus
	$(Q)$(SIM_NICE) $< -T 3 -s 0 -n 262144 -j $(JOBS) $(SIM_KEEP) -r $(BUILD)/sim-nightly/twins-all
	$(Q)$(SIM_NICE) $< -R 4 -n 100000 -j $(JOBS) $(SIM_KEEP) -r $(BUILD)/sim-nightly/twins-4
	$(Q)$(SIM_NICE) $< -R 7 -n 100000 -j $(JOBS) $(SIM_KEEP) -r $(BUILD)/sim-nightly/twins-7
	$(Q)$(SIM_NICE) $< -s 1 -n 500000 -j $(JOBS) $(SIM_KEEP) -r $(BUILD)/sim-nightly/random

# Each run uses one process, so that its output is in order. Set CLANG where the compiler has only a
# versioned name, such as clang-14.
CLANG ?= clang
sim-same: $(BUILD)/tests/sim/sim | $(BUILD)/.has-test   ## the digests of 100 runs: twice, at -O0 and -O3, by gcc and clang
	$(Q)+$(SUBMAKE) BUILD=$(BUILD)/O0 OPT=-O0 FORT= CFLAGS=-Wno-error $(BUILD)/O0/tests/sim/sim
	$(Q)+$(SUBMAKE) BUILD=$(BUILD)/O3 OPT=-O3 $(BUILD)/O3/tests/sim/sim
	$(Q)+$(SUBMAKE) BUILD=$(BUILD)/clang CC="$(CLANG)" $(BUILD)/clang/tests/sim/sim
	$(Q)$< -d -q -s $(SEED) -n 100 > $(BUILD)/sim-digests
	$(Q)for other in $(BUILD) $(BUILD)/O0 $(BUILD)/O3 $(BUILD)/clang; do \
		$$other/tests/sim/sim -d -q -s $(SEED) -n 100 | cmp - $(BUILD)/sim-digests || exit 1; done
	@echo "100 runs: the same, again, at -O0 and -O3, by gcc and clang"

MUTATE = python3 tests/sim/mutants.py --cc "$(CC)" --cflags "$(CPPFLAGS_ALL) $(CFLAGS_ALL)" \
	--ldflags "$(LDFLAGS_ALL)" --main $(BUILD)/obj/tests/sim/main.o --ar "$(call wraps,$(SIM_AR)) $(SIM_AR)" \
	--libs "$(SIM_LIBS)" --build $(BUILD) --jobs $(JOBS) $(if $(ONLY),--only $(ONLY))

sim-mutants: $(BUILD)/tests/sim/sim | $(BUILD)/.has-test   ## mutation tests: disable each rule of consensus and its logs, and expect the simulator to notice
	$(Q)$(MUTATE)

sim-ablation: $(BUILD)/tests/sim/sim | $(BUILD)/.has-test   ## disable the retransmission and recovery mechanisms, singly and in pairs
	$(Q)$(MUTATE) --ablation
