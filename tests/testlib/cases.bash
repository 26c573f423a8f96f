# cases.bash: runs and counts a shell script's test cases, and prints the lines that tests/run reads.
# The script sets $scratch to a temporary folder.
passed=0 failed=0 skipped=0

pass() { passed=$((passed + 1)); echo "[       OK ] $1"; }
fail() { failed=$((failed + 1)); echo "[  FAILED  ] $1"; }
skip() { skipped=$((skipped + 1)); echo "[  SKIPPED ] $1"; }

# verdict NAME STATUS: a case that passes if this exit status is 0. Returns the status.
verdict() {
	if [ "$2" -eq 0 ]; then pass "$1"; else fail "$1"; fi
	return "$2"
}

# holds NAME COMMAND...: a case that passes if the command succeeds. Output goes to $scratch/output.
holds() {
	if "${@:2}" >"$scratch/output" 2>&1; then pass "$1"; else fail "$1"; tail -n 200 "$scratch/output"; fi
}

# exits CODE NAME COMMAND...: a case that expects this exit code. Output goes to $scratch/answer.
exits() {
	local got=0
	"${@:3}" >"$scratch/answer" 2>&1 || got=$?
	verdict "$2" $((got != $1)) || { echo "exit $got instead of $1:"; cat "$scratch/answer"; }
}

# within SECONDS COMMAND...: repeats the command until it succeeds, with growing pauses.
within() {
	local deadline=$((SECONDS + $1)) tenths=1
	until "${@:2}"; do
		[ "$SECONDS" -lt "$deadline" ] || return 1
		sleep "0.$tenths"
		[ "$tenths" -eq 5 ] || tenths=$((tenths + 1))
	done
}

# Prints the totals, and fails if a case did.
finish() {
	echo "$passed passed, $failed failed$([ "$skipped" -eq 0 ] || echo ", $skipped skipped")"
	[ "$failed" -eq 0 ]
}
