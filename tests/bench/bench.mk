# Benchmarks (docs/develop/bench.md). They print measurements and assert nothing. tests/bench/peer
# needs belenios-tool.
WAITS   := $(BUILD)/tests/bench/bench_waits
BENCHES := $(filter-out $(WAITS),$(patsubst %.c,$(BUILD)/%,$(wildcard tests/bench/bench_*.c)))
PROBE   := $(BUILD)/tests/bench/probe
UNIT    := $(BUILD)/obj/tests/bench/unit.o
# Instrumented builds of the node and its signer, which count disk operations and network messages.
COUNTED := $(addprefix $(BUILD)/tests/bench/,tally-server tally-signer)
COUNT   := $(addprefix $(BUILD)/obj/tests/bench/,count.o count_logs.o)

$(WAITS): MORE := $(LIBPAPER) $(LIBNET)
$(WAITS): $(LIBPAPER) $(LIBNET)
$(BENCHES) $(PROBE) $(WAITS): $(BUILD)/tests/bench/%: $(BUILD)/obj/tests/bench/%.o $(UNIT) $(LIBTEST) $(LIBSERVER) $(LIBCOMMON) $(LIBCRYPTO)
	@mkdir -p $(@D)
	$(if $(V),,@echo "  link  $@")
	$(Q)$(CC) $(LDFLAGS_ALL) -o $@ $< $(UNIT) $(LIBTEST) $(LIBSERVER) $(MORE) $(LIBCOMMON) $(LIBCRYPTO) $(COMMON_LIBS) $(if $(MORE),$(NET_LIBS) $(PAPER_LIBS)) $(CRYPTO_LIBS) -lcmocka

$(BUILD)/tests/bench/tally-server: $(BUILD)/obj/tests/bench/count_messages.o
$(COUNTED): $(BUILD)/tests/bench/%: $(COUNT) $(BUILD)/obj/tests/unit/lib/cheap_seal.o
	@mkdir -p $(@D)
	$(if $(V),,@echo "  link  $@")
	$(Q)$(CC) $(LDFLAGS_ALL) -o $@ $(LINKED) $(LIBS_$*)
$(BUILD)/tests/bench/tally-server: $(PARTS_tally-server)
$(BUILD)/tests/bench/tally-signer: $(PARTS_tally-signer)

.PHONY: bench bench-build
bench-build: $(BENCHES) $(WAITS) $(PROBE) $(COUNTED) $(CHEAP) $(BUILD)/tests/e2e/cast \
             $(BUILD)/tests/e2e/phones $(BUILD)/tests/e2e/crowd $(BUILD)/tests/e2e/mix $(PAGE_BUILT) \
             $(BUILD)/tests/e2e/lengthen $(BUILD)/tests/e2e/late.so $(BUILD)/tests/e2e/shifted.so \
             $(BUILD)/tests/e2e/drive.so

# Build output goes to stderr, so that stdout has only key=value lines.
bench:   ## print the cost of operations, in units of one point decompression
	$(Q).ci/deps.sh install build test >&2
	$(Q)+$(SUBMAKE) all bench-build >&2
	$(Q)BUILD=$(BUILD) tests/bench/waits
	$(Q)BUILD=$(BUILD) tests/bench/meeting_laptop 25
	$(Q)BUILD=$(BUILD) tests/bench/meeting
	$(Q)BUILD=$(BUILD) tests/bench/meeting_trustees
	$(Q)$(BUILD)/tests/bench/bench_election
	$(Q)BUILD=$(BUILD) tests/bench/meek
	$(Q)BUILD=$(BUILD) tests/bench/watch
	$(Q)BUILD=$(BUILD) tests/bench/joined
	$(Q)BUILD=$(BUILD) tests/bench/slow_drive
	$(Q)BUILD=$(BUILD) tests/bench/public_page
	$(Q)BUILD=$(BUILD) tests/bench/joined_size
	$(Q)BUILD=$(BUILD) tests/bench/page
	$(Q)BUILD=$(BUILD) tests/bench/vote_page
	$(Q)BUILD=$(BUILD) tests/bench/trustee_page
	$(Q)BUILD=$(BUILD) tests/bench/nodes
	$(Q)BUILD=$(BUILD) tests/bench/gateway
	$(Q)BUILD=$(BUILD) tests/bench/vote_client
	$(Q).ci/deps.sh install remote >&2 && BUILD=$(BUILD) tests/bench/online
	$(Q)PATH="$$PATH:$${HOME:-/root}/go/bin"; ! command -v cometbft >/dev/null || \
		ENGINE=cometbft BUILD=$(BUILD) tests/bench/nodes
	$(Q)for b in $(filter-out %/bench_election,$(BENCHES)); do $$b || exit 1; done

.PHONY: bench-scale
bench-scale:   ## hold an election of BALLOTS voters, by default a million, and measure each step
	$(Q).ci/deps.sh install build test core release >&2
	$(Q)+$(SUBMAKE) $(CHEAP) $(BUILD)/tests/e2e/cast $(BUILD)/voter-observer $(CORE_STATIC) >&2
	$(Q)BUILD=$(BUILD) tests/bench/scale $(BALLOTS)

.PHONY: bench-against
bench-against:   ## compare speeds with release 0.8.0, or with AGAINST=COMMIT
	$(Q).ci/deps.sh install build test $(SERVER_GROUPS) >&2
	$(Q)+$(SUBMAKE) server-deps $(CHEAP) $(addprefix $(BUILD)/tests/e2e/,cast phones) >&2
	$(Q)BUILD=$(BUILD) tests/bench/against $(AGAINST)

.PHONY: bench-gateway
bench-gateway:   ## only the gateway's figures: receipts, ballots a second, memory
	$(Q).ci/deps.sh install build test >&2
	$(Q)+$(SUBMAKE) $(CHEAP) $(BUILD)/tests/e2e/cast $(BUILD)/tests/e2e/phones >&2
	$(Q)BUILD=$(BUILD) tests/bench/gateway

.PHONY: bench-online
bench-online:   ## only the time and memory of an online election's server, for 600 and 6,000 members
	$(Q).ci/deps.sh install build test remote >&2
	$(Q)+$(SUBMAKE) $(CHEAP) $(addprefix $(BUILD)/tests/e2e/,cast phones shifted.so) >&2
	$(Q)BUILD=$(BUILD) tests/bench/online

.PHONY: bench-meeting-trustees
bench-meeting-trustees:   ## only a meeting's round with its trustees on slow phones
	$(Q).ci/deps.sh install build test >&2
	$(Q)+$(SUBMAKE) $(CHEAP) $(WEB_BUILT) >&2
	$(Q)BUILD=$(BUILD) tests/bench/meeting_trustees

.PHONY: bench-peer
bench-peer:   ## verify one Belenios election with voter-observer and belenios-tool
	$(Q).ci/deps.sh install build test >&2
	$(Q)+$(SUBMAKE) $(BUILD)/voter-observer $(BUILD)/tests/e2e/crowd >&2
	$(Q)BUILD=$(BUILD) tests/bench/peer
