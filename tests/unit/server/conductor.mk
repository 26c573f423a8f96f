# test_conductor runs real nodes, trustees and kiosks, which it takes from build/cheap/.
$(BUILD)/tests/unit/server/test_conductor: TEST_AR := -Wl,--wrap=sibling_path $(LIBTEST) \
	$(LIBSERVER) $(LIBPAPER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
$(BUILD)/tests/unit/server/test_conductor: | $(addprefix $(BUILD)/cheap/,tally-server tally-signer \
	tally-trustee voter-client)
