# The complete source list of kalpis-verify, which verifies an election's archive. Nothing else is
# linked (docs/check/audit.md).
CORE_SRC := $(wildcard voter-client/core/*.c) $(filter-out %/doubt.c,$(wildcard common/count/*.c))
CORE_SRC += $(patsubst %,common/rules/%.c, \
            accuse chain check check_amend check_ballot election election_view genesis index \
            journal judge judge_state mixing rules_card_changes rules_ceremony rules_deadlines \
            rules_format1 rules_hall rules_incident_reports rules_mixing rules_notices \
            rules_paper_ballots rules_result rules_roll_changes rules_rounds rules_single_round \
            rules_voting state tally)
CORE_SRC += $(patsubst %,common/wire/%.c, \
            address promise)
CORE_SRC += $(patsubst %,common/audit/%.c, \
            audit audit_attachments audit_report certificate_batch certified hall \
            present result result_count result_posts result_query result_ranked result_rules \
            succession/result_run_off result_table view)
CORE_SRC += $(patsubst %,common/base/%.c, \
            alloc fault reader writer)
CORE_SRC += $(patsubst %,common/ledger/%.c, \
            amend archive block certificate checkpoint evidence evidence_check receipt report \
            statement transaction)
CORE_SRC += $(patsubst %,common/define/%.c, \
            arena card credential derived_keys jnode manifest manifest_allocation manifest_details \
            manifest_ballots manifest_belenios manifest_card_changes manifest_cards \
            manifest_claims manifest_day manifest_gateways manifest_hall manifest_keys \
            manifest_load manifest_outcome manifest_ranked manifest_reopen \
            manifest_run_off manifest_slate roll roll_change)
CORE_SRC += $(patsubst %,common/ballot/%.c, \
            ballot ballotsetup facts slip)
CORE_SRC += $(patsubst %,crypto/proof/%.c, \
            ballotlayout ballotproof ballotproof_bases dleq pok schnorr sigma)
CORE_SRC += $(patsubst %,common/text/%.c, \
            base32 hex text unicode unicode_table wordlist wordlist_english)
CORE_SRC += common/office/poster_words.c
CORE_SRC += $(patsubst %,crypto/%.c, \
            base64 hash init mem merkle rng sign signable status transcript)
CORE_SRC += $(patsubst %,crypto/ceremony/%.c, \
            dkg dkg_complaint dkg_result threshold)
CORE_SRC += $(patsubst %,crypto/mix/%.c, \
            mix mix_verify)
CORE_SRC += $(patsubst %,crypto/group/%.c, \
            elgamal group group_decaf group_terms shamir)
CORE_SRC += $(patsubst %,crypto/group/fast/%.c, \
            fast_edwards fast_points fast_power fast_scalar)

# One section per function, so that the linker drops unused functions and their dependencies.
CORE := $(BUILD)/kalpis-verify
$(BUILD)/obj/core/%.o: %.c | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(call step,cc,$<)
	$(Q)$(CC) $(CPPFLAGS_ALL) $(CFLAGS_ALL) -ffunction-sections -fdata-sections -MMD -MP -c -o $@ $<

CORE_STATIC := $(CORE)-linux-$(ARCH)
$(CORE_STATIC): LHARD := $(patsubst -pie,-static-pie,$(LHARD)) -s
$(CORE) $(CORE_STATIC): $(CORE_SRC:%.c=$(BUILD)/obj/core/%.o)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) -Wl,--gc-sections -o $@ $^ -ljansson -ldecaf -lsodium

$(CORE).pyz: tests/reference/single_file.py $(wildcard tests/reference/verify/*.py tests/reference/verify/*/*.py)
	@mkdir -p $(@D)
	$(Q)python3 -B $< $@

.PHONY: core verifiers
verifiers:   ## build the verifiers that need no installation: a static kalpis-verify, and kalpis-verify.pyz
	$(Q).ci/deps.sh install core release
	$(Q)+$(SUBMAKE) $(CORE_STATIC) $(CORE).pyz

core: $(CORE)   ## build the minimal verifier, and count its lines
	$(Q)wc -l $(CORE_SRC) $(wildcard $(CORE_SRC:.c=.h)) | \
		awk '$$2 == "total" { all = $$1; next } \
			{ sub("/[^/]*$$", "/", $$2); lines[$$2] += $$1 } \
			END { for (room in lines) print lines[room], room; print all, "in all" }' | sort -rn
