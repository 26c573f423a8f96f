# Benchmarks (docs/develop/bench.md). They print measurements and assert nothing.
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

# The parts of `make bench`: scripts in tests/bench/, and the programs bench_*.c.
BENCH_PARTS := waits meeting_laptop meeting meeting_trustees meek watch joined slow_drive \
               public_page joined_size page vote_page trustee_page nodes gateway vote_client join \
               $(notdir $(BENCHES))

# Build output goes to stderr, so that stdout has only key=value lines.
bench:   ## measure waits and costs; PARTS="waits bench_mix" selects, and SIZES replaces a script's sizes
	$(Q).ci/deps.sh install build test >&2
	$(Q)+$(SUBMAKE) all bench-build $(WEB_BUILT) >&2
	$(Q)for part in $(or $(PARTS),$(BENCH_PARTS)); do case $$part in \
		bench_*) $(BUILD)/tests/bench/$$part ;; *) BUILD=$(BUILD) tests/bench/$$part $(SIZES) ;; \
	esac || exit; done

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

.PHONY: bench-online
bench-online:   ## only the time and memory of an online election's server, for 600 and 6,000 members
	$(Q).ci/deps.sh install build test remote >&2
	$(Q)+$(SUBMAKE) $(CHEAP) $(addprefix $(BUILD)/tests/e2e/,cast phones shifted.so) >&2
	$(Q)BUILD=$(BUILD) tests/bench/online

PEERS := $(BUILD)/peers/target/release/libpeers.so
$(PEERS): $(wildcard tests/bench/peers/*)
	$(Q)mkdir -p $(BUILD)/peers && cp $^ $(BUILD)/peers
	$(Q)cd $(BUILD)/peers && RUSTFLAGS="-C target-cpu=native" cargo build --release >&2

# PEER names another library to compare with (tests/bench/unit.h).
.PHONY: bench-peer bench-peer-rust
bench-peer: bench-peer-rust   ## compare with elastic-elgamal and curve25519-dalek, if cargo is installed, and belenios-tool
	$(Q)+$(SUBMAKE) $(BUILD)/voter-observer $(BUILD)/tests/e2e/crowd >&2
	$(Q)BUILD=$(BUILD) tests/bench/peer

bench-peer-rust:
	$(Q).ci/deps.sh install build test >&2
	$(Q)if ! command -v cargo >/dev/null; then echo "peer_rust=not-measured needs=cargo"; exit; fi; \
	$(SUBMAKE) $(PEERS) $(BENCHES) >&2 && for name in election group mix; do \
		PEER=$(or $(PEER),$(PEERS)) $(BUILD)/tests/bench/bench_$$name || exit; done
