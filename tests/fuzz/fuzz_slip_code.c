/*
 * fuzz_slip_code.c: fuzzes the parser of a voter's slip, as QR code text or as a file. Accepted
 * input must survive being written and read again.
 */
#include "common/ballot/slip_code.h"
#include "tests/unit/lib/must.h"

#include <stdint.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	struct slip_code code, again;
	char text[SLIP_CODE_TEXT];

	if (slip_code_read(&code, (const char *)data, len) != ST_OK)
		return 0;
	slip_code_write(text, &code, "https://vote.example.org/");
	must(slip_code_read(&again, text, strlen(text)) == ST_OK);
	must(again.is_fate == code.is_fate && again.fate == code.fate);
	must(memcmp(again.top.tracker, code.top.tracker, sizeof(code.top.tracker)) == 0);
	must(again.top.kiosk == code.top.kiosk && again.top.sequence == code.top.sequence);
	must(memcmp(again.signature, code.signature, sizeof(code.signature)) == 0);
	return 0;
}
