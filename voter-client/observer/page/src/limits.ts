/**
 * The limits of formats.md 2, named as in common/base/limits.h and manifest_day.c.
 * tests/binaries/test_documents checks that the values agree.
 */
export const TRUSTEES = 13;
export const LANGUAGES = 8;
export const LANGUAGE_BYTES = 8;
export const TEXT_BYTES = 512;
export const CONTESTS = 64;
export const OPTIONS = 128;
export const CHOICES = 240;
export const STYLES = 256;
export const UNITS = 256;
export const STYLE_CONTESTS = 64;
export const EACH_MAX = 1_000_000;
export const BALLOT_CIPHERTEXTS = 1024;
export const BALLOT_BITS = 2048;
export const BALLOT_CONSTRAINTS = 1024;
export const VOTERS = 1_000_000;
export const ROLL_CHUNK = 4096;
export const MIX_LIST = 4096;
export const WEIGHT = 1_000_000;
export const VOTER_BALLOTS = 100;
export const KIOSKS = 1024;
export const TESTS_PER_KIOSK = 10_000;
export const WAITING = 4096;
export const DKG_MINUTES = 43_200;
export const BATCH_WAIT_MS = 60_000;
export const AGGREGATES = 16_384;
export const TX_BYTES = 1 << 20;
export const MANIFEST_BYTES = (1 << 20) - 1;
export const BLOCK_BYTES = 1 << 20;
export const BLOCK_ITEMS = 4096;
export const REPORT_TEXT = 512;
export const COMPLAINTS = 16;
export const INCIDENTS = 64;
export const EVIDENCE_BY = 32;
export const EVIDENCE_OF = 4;
export const FINISH_MINUTES_MAX = 1440;
export const ARCHIVE_DAYS_MAX = 36_500;
export const CARD_CHANGES_MAX = 10_000;
export const DECIMALS_MAX = 6;
export const EACH_MAX_2 = 100;
export const DKG_MINUTES_MIN = 60;
export const LONG_TEXT_BYTES = 32_000;
export const CHANGES = 4096;
