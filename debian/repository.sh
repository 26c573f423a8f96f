#!/bin/bash
# repository.sh FOLDER: indexes the packages in FOLDER as a flat APT repository, with one subfolder
# for each Debian release. APT_KEY names the GnuPG key that signs it. The index has the date of the
# newest entry in debian/changelog, so that two builds give the same bytes.
set -euo pipefail
date=$(date -uRd "$(dpkg-parsechangelog -l "$(dirname "$0")/changelog" -S Date)")
cd "$1"

# The packages for all releases share the folder; their versions end in +deb12 and so on.
packages=$(dpkg-scanpackages --multiversion . 2>/dev/null)
for number in $(sed -n 's/^Version: .*+deb//p' <<<"$packages" | sort -u); do
	index=debian$number
	mkdir -p "$index"
	awk -v RS= -v ORS='\n\n' "/\nVersion: [^\n]*[+]deb$number\n/" <<<"$packages" >"$index/Packages"
	cat >"$index/Release" <<-END
		Origin: Kalpis
		Codename: $index/
		Date: $date
		SHA256:
		 $(sha256sum <"$index/Packages" | cut -c1-64) $(wc -c <"$index/Packages") Packages
	END
	[ -z "${APT_KEY:-}" ] ||
		gpg --batch --yes -u "$APT_KEY" --clearsign -o "$index/InRelease" "$index/Release"
done
[ -n "${index:-}" ] || { echo "There are no packages in $1. Next: make deb" >&2; exit 66; }
[ -z "${APT_KEY:-}" ] || gpg --export --armor "$APT_KEY" >kalpis.asc
