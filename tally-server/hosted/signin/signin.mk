# kalpis-signin: the sign-in front, and the workers that talk to identity providers.
SIGNIN_SRC := $(filter-out %/main.c,$(wildcard tally-server/hosted/signin/*.c)) \
	tally-server/hosted/console/forward.c $(HTTPD_SRC) \
	$(addprefix tally-server/hosted/election/base/,dir.c format.c html.c json.c) \
	$(addprefix tally-server/hosted/election/accounts/,code_store.c github_account.c identifier.c)
SIGNIN_LIBS := -lcjose -lcrypto -lmicrohttpd -ljansson -pthread $(SIGNER_LIBS)
$(eval $(call program,kalpis-signin,tally-server/hosted/signin/main.c $(SIGNIN_SRC),$(OFFLINE_AR),$(SIGNIN_LIBS)))

$(BUILD)/tests/fuzz/fuzz_sign_in $(BUILD)/libfuzzer/fuzz_sign_in: ALL_LIBS += -lcjose -lcrypto
