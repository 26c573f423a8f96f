#!/bin/bash
# flatten.sh FOLDER: prepares the files of `make release` for a site that takes no folders, and no
# file of 2 GB. Each folder becomes NAME.tar.00, NAME.tar.01, ..., which `cat NAME.tar.* | tar -x`
# unpacks.
set -euo pipefail
export LC_ALL=C
shopt -s nullglob
for path in "$1"/*/; do
	name=$(basename "$path")
	tar -c -C "$1" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner "$name" |
		split -d -b 1900M - "$1/$name.tar."
	rm -r "$path"
done
"$(dirname "$0")/checksums.sh" "$1"
