# A test named test_supervisor_* can call the supervisor's modules, and defines the time of day.
LIBSUPERVISOR := $(BUILD)/lib/libksupervisor.a
$(LIBSUPERVISOR): $(call obj,$(filter-out %/main.c,$(SUPERVISOR_SRC)))
TEST_SUPERVISOR := $(call test_bin,$(wildcard tests/unit/server/test_supervisor_*.c))
$(TEST_SUPERVISOR): $(LIBSUPERVISOR)
$(TEST_SUPERVISOR): TEST_AR := -Wl,--wrap=clock_unix_s,--wrap=clock_unix_min $(LIBTEST) \
	$(LIBSUPERVISOR) $(LIBSERVER) $(LIBPAPER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
