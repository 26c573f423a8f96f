#!/bin/sh
# format.sh [COMMIT]: formats new C files, and the lines that differ from COMMIT (default: HEAD).
set -eu
since=$(git rev-parse --verify "${1:-HEAD}")
set -- '*.[ch]' ':(exclude,attr:linguist-generated)' ':(exclude)tests/lint/cases'
git ls-files -z --others --exclude-standard -- "$@" | xargs -0 -r clang-format -i
git diff --name-only --diff-filter=AM "$since" -- "$@" | while read -r file; do
	git diff --no-color --no-ext-diff -U0 "$since" -- "$file" | awk '/^@@/ {
		count = split($3, range, ",") == 1 ? 1 : range[2]
		if (count > 0) print "--lines=" range[1] + 0 ":" range[1] + count - 1
	}' | xargs -r clang-format -i "$file"
done
