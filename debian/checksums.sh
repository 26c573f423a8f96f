#!/bin/bash
# checksums.sh FOLDER: writes SHA256SUMS for every file in FOLDER. With APT_KEY, that GnuPG key signs
# it as SHA256SUMS.asc, so that the signature also covers the files that APT never sees.
set -euo pipefail
cd "$1"
rm -f SHA256SUMS SHA256SUMS.asc
[ -z "${APT_KEY:-}" ] || gpg --export --armor "$APT_KEY" >kalpis.asc
sums=$(find -- * -type f -print0 | xargs -0 sha256sum)
echo "$sums" >SHA256SUMS
[ -z "${APT_KEY:-}" ] || gpg --batch -u "$APT_KEY" --armor --detach-sign SHA256SUMS
