# verifiers.bash: what test_verifiers and full_verifiers expect of a stand-alone verifier.
. tests/testlib/cases.bash
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir "$scratch/here"

use_election() {   # archive, the file with its fingerprint
	fingerprint=$(cat "$2")
	cp "$1" "$scratch/here/good" && cp "$1" "$scratch/here/changed"
	printf oops | dd of="$scratch/here/changed" bs=1 seek=$(($(stat -c %s "$1") / 2)) conv=notrunc status=none
}

answers() {   # exit code, the start of a line, command...
	env -C "$scratch/here" "${@:3}" >"$scratch/answer" 2>&1
	local code=$?
	cat "$scratch/answer"
	[ "$code" = "$1" ] && grep -q "^$2" "$scratch/answer"
}

check_python() {   # name, command...
	holds "$1_says_yes" answers 0 YES "${@:2}" good --fingerprint "$fingerprint"
	holds "$1_says_no_to_a_changed_copy" answers 1 NO "${@:2}" changed --fingerprint "$fingerprint"
	holds "$1_has_a_code_for_a_missing_file" answers 66 "Cannot read absent" "${@:2}" absent
}
