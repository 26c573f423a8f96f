# Translation catalogues, one LANGUAGE.po per language (docs/develop/how-to.md).

WORDS_PO := $(wildcard common/words/*.po)
WORDS_IN := share/kalpis/C/LC_MESSAGES
WORDS_MO := $(patsubst common/words/%.po,$(BUILD)/$(WORDS_IN)/%.mo,$(WORDS_PO))
WORDS_POT := $(BUILD)/words.pot

# The sources whose error messages are translated, because officials, poll workers and observers
# read them. A running node's log stays in English.
WORDS_FAULTS := $(sort $(wildcard $(addsuffix /*.c,common/define common/desk common/desk/review common/prompt common/office common/table \
	common/transport/* common/member common/view tally-server/officer tally-server/officer/* tally-server/hosted/election tally-server/hosted/election/* \
	tally-server/hosted/election/*/* \
	tally-server/hosted/supervisor tally-server/hosted/supervisor/* tally-server/trustee voter-client/kiosk \
	tally-server/start tally-server/join tally-server/join/* tally-server/try voter-client/watch voter-client/kiosk/remote \
	voter-client/observer/count voter-client/observer/hand_count common/desk/statement \
	voter-client/observer voter-client/observer/belenios voter-client/observer/sighting))) \
	$(addprefix common/,base/cli.c base/fault.c base/file.c base/filetype.c base/file_version.c audit/audit.c \
	base/scratch.c http/fetch.c \
	audit/audit_explain.c audit/audit_report.c audit/succession/succession.c \
	http/https.c http/url.c ledger/report.c paper/pdf.c \
	print/result.c rules/failure.c rules/judge_text.c \
	rules/state.c) \
	$(addprefix tally-server/node/command/,cmd_export.c cmd_joined.c cmd_keygen.c cmd_status.c cmd_stick.c \
	cmd_submit.c own.c guided_address.c guided_start.c guided_submit.c) \
	$(addprefix voter-client/observer/,follow/tell.c serve/main.c)

# xgettext options for the TypeScript of vote.html and trustee.html.
WORDS_SCRIPT := --language=JavaScript --from-code=UTF-8 --add-location=file --width=100 --keyword \
	--keyword=say --keyword=count:1,2

all test-build: $(WORDS_MO)
test-build: $(WORDS_POT)

$(BUILD)/$(WORDS_IN)/%.mo: common/words/%.po common/words/compile.sh | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(call step,words,$<)
	$(Q)common/words/compile.sh $< $@.new && mv $@.new $@

# The template: every English text that the sources mark for translation.
.PHONY: $(WORDS_POT) words
$(WORDS_POT): | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(Q)find crypto common voter-client tally-server -name '*.[ch]' | LC_ALL=C sort | xgettext \
		--files-from=- --output=$@ --force-po --from-code=UTF-8 --language=C --add-comments=Translators: \
		--add-location=file --width=100 --package-name=Kalpis --keyword --keyword=WORDS \
		--keyword=words_in:2 --keyword=words_count:2,3 \
		--keyword=notices_add:3 --keyword=notices_warn:3 \
		--keyword=talk_say:2 --keyword=talk_ask:2 --keyword=talk_choose:3 --keyword=talk_word \
		--keyword=keyring_open:2 --keyword=usb_mount_wait:4 --keyword=answer_word:2 --keyword=answer_menu:3 \
		--keyword=viewer_show:1 --keyword=meeting_note:2 --keyword=chair_say:2 --keyword=chair_refuse:2 \
		--keyword=in_words:2 --flag=words_in:2:pass-c-format \
		--flag=words_count:2:pass-c-format --flag=words_count:3:pass-c-format
	$(Q)xgettext --output=$@ --join-existing --from-code=UTF-8 --language=C --add-location=file \
		--width=100 --keyword --keyword=FAULT_TEXT --keyword=fault_word --keyword=fault_set:3 \
		--keyword=fault_why:2 --keyword=fault_next:2 --keyword=findings_note:2 --keyword=findings_mistake:4 \
		--keyword=mistake:3 --keyword=form_mistake:2 --keyword=misuse:2 --keyword=jnode_refuse:3 \
		--keyword=ballot_file_refuse:4 --keyword=ballot_file_note:2 \
		--keyword=cli_say --keyword=show_indented --keyword=ask_yes $(WORDS_FAULTS)
	$(Q)xgettext --output=$@ --join-existing $(WORDS_SCRIPT) $(WEB_TS) $(TRUSTEE_TS) $(SCRUTINEER_TS)
	$(Q)xgettext --output=$@ --join-existing --from-code=UTF-8 --add-location=file --width=100 \
		$(sort $(wildcard tally-server/image/menu/*.py))
	$(Q)xgettext --output=$@ --join-existing --add-location=file --width=100 $(CONSOLE_OUT)/own.pot
	$(Q)sed -i '/^"POT-Creation-Date/d' $@

words: $(WORDS_POT)   ## add new texts to the catalogues; ADD=it starts one for Italian
	$(Q)[ -z "$(ADD)" ] || [ -e common/words/$(ADD).po ] || { msginit --no-translator -l $(ADD) \
		-i $(WORDS_POT) -o common/words/$(ADD).po && \
		sed -i -e '1,/^#$$/d' -e 's/charset=ASCII/charset=UTF-8/' -e 's/PACKAGE VERSION/Kalpis/' \
			-e "s/YEAR-MO-DA HO:MI+ZONE/$$(date +%F) 00:00+0000/" common/words/$(ADD).po; }
	$(Q)for po in common/words/*.po; do msgmerge --quiet --update --backup=none \
		--no-fuzzy-matching --width=100 --no-location $$po $(WORDS_POT) && \
		msgattrib --no-obsolete --no-location --width=100 -o $$po $$po && \
		echo "$$po: $$(msgfmt --statistics -o /dev/null $$po 2>&1)" || exit 1; done
