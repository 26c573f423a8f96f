# test_carried runs the service's steps without a clock, nodes, child programs or a mail server.
CARRIED_AR := -Wl,--wrap=clock_unix_min,--wrap=nodes_offer,--wrap=conductor_refresh \
	-Wl,--wrap=program_run,--wrap=sender_give,--wrap=act_check \
	$(LIBTEST) $(LIBHOST) $(LIBOFFICER) $(LIBPAPER) $(LIBCOMMON) $(LIBCRYPTO)
$(BUILD)/tests/unit/server/test_carried: TEST_AR := $(CARRIED_AR)
$(BUILD)/tests/unit/server/test_carried: $(LIBHOST) $(LIBOFFICER)

.PHONY: carried-mutants
carried-mutants: $(BUILD)/tests/unit/server/test_carried   ## mutation tests: let a restore drop each carried file, and expect a test to fail
	$(Q)python3 tests/unit/carried_mutants.py $(CC) $(CPPFLAGS_ALL) $(CFLAGS_ALL) $(LDFLAGS_ALL) \
		-- $(BUILD)/obj/tests/unit/server/test_carried.o $(CARRIED_AR) $(ALL_LIBS) -lcmocka
