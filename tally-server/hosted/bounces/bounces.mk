# kalpis-bounce: classifies one returned mail. It is the only program that parses MIME.
BOUNCE_SRC := $(wildcard tally-server/hosted/bounces/*.c) tally-server/hosted/election/mail/bounce.c
MIME_LIBS := -lgmime-3.0 -lgobject-2.0 -lglib-2.0
$(eval $(call program,kalpis-bounce,$(BOUNCE_SRC),$(OFFLINE_AR),$(MIME_LIBS) $(SIGNER_LIBS)))

$(BUILD)/tests/fuzz/fuzz_bounce $(BUILD)/libfuzzer/fuzz_bounce: ALL_LIBS += $(MIME_LIBS)
