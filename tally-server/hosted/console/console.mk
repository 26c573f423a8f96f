# kalpis-console: the server's HTTP front.  It has no store and no keys.
CONSOLE_SRC := $(addprefix tally-server/hosted/console/,main.c forward.c) $(HTTPD_SRC)
$(eval $(call program,kalpis-console,$(CONSOLE_SRC),$(OFFLINE_AR),-lmicrohttpd -ljansson -pthread $(SIGNER_LIBS)))

# The assembler includes the page, which -MMD does not see.
$(call obj,tally-server/hosted/console/main.c): \
	$(addprefix tally-server/hosted/console/web/built/,console.html catalogues.txt)
