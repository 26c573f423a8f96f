#!/bin/bash
# release.sh: what is published of this commit, in build/release: source, packages for each Debian
# in RELEASES, the stand-alone verifiers, the trustee's page and the voting page, what users find
# changed, checksums.  `make release` starts it.  The same commit gives the same bytes, wherever it is
# built; the static verifier also needs the same versions of the compiler and its libraries.  TAG=1
# tags the commit at the end; nothing is pushed. The folder is also an APT repository (repository.sh).
# IMAGE=1 adds the bootable image, with the list of its packages and their sources.
set -eu
umask 022
build=$(mkdir -p "${BUILD:-build}" && cd "${BUILD:-build}" && pwd)
out=$build/release

refuse() {   # why, next
	printf '%s\nNext: %s\n' "$1" "$2" >&2
	exit 65
}

version=$(sed -n 's/^#define KALPIS_VERSION "\(.*\)"/\1/p' common/base/version.h)
[ "$(sed -n '1s/.*(\(.*\)).*/\1/p' debian/changelog)" = "$version" ] ||
	refuse "common/base/version.h says $version, and debian/changelog another version." \
		"a paragraph of $version in debian/changelog: what users find changed"
grep -qx "version = \"$version\"" tests/reference/pyproject.toml ||
	refuse "The Python verifier's package does not have version $version." \
		"change it in tests/reference/pyproject.toml"
[ -z "$(git status --porcelain)" ] ||
	refuse "What is not committed would not be in the release." "git status"
tagged=$(git rev-parse -q --verify "v$version^{commit}" || :)
[ "${tagged:-$(git rev-parse HEAD)}" = "$(git rev-parse HEAD)" ] ||
	refuse "Version $version was released from another commit." "raise it in common/base/version.h"

here=$(. /etc/os-release && echo "$VERSION_CODENAME")
for release in $RELEASES; do
	[ "$release" = "$here" ] || [ "$(id -u)" = 0 ] ||
		refuse "Only root can make packages for $release on this Debian." \
			"the same with sudo, or make release RELEASES=$here"
done
[ -z "${IMAGE:-}" ] || [[ " $RELEASES " = *" trixie "* && $(id -u) = 0 ]] ||
	refuse "The image needs root, and the packages for Debian 13." "sudo make release IMAGE=1"
[ -z "${TAG:-}" ] || git var GIT_COMMITTER_IDENT >/dev/null
[ -z "${APT_KEY:-}" ] || gpg --list-secret-keys "$APT_KEY" >/dev/null ||
	refuse "GnuPG has no secret key $APT_KEY." "gpg --list-secret-keys"

rm -rf "$out" "$build/unpacked" && mkdir "$out" "$build/unpacked"
git -c tar.umask=0022 archive --format=tar --prefix="kalpis-$version/" HEAD |
	gzip -9n >"$out/kalpis-$version.tar.gz"
sed '/^ -- /q' debian/changelog >"$out/CHANGES"
# Packages come from the archive that is published, so nothing else can be in them.
tar -xzf "$out/kalpis-$version.tar.gz" -C "$build/unpacked"
for page in tally-server/trustee/web/built/trustee.html voter-client/web/built/vote.html \
	voter-client/scrutineer/built/scrutineer.html; do
	cp "$build/unpacked/kalpis-$version/$page" "$out"
done
make_unpacked() {
	env -u BUILD -u MAKEFLAGS -u MFLAGS -u MAKELEVEL make --no-print-directory \
		-C "$build/unpacked/kalpis-$version" "$@"
}
make_unpacked verifiers OPT=-O2
cp "$build/unpacked/kalpis-$version"/build/kalpis-verify{-linux-*,.pyz} "$out"
# The licences of the libraries in the static verifier.
tail -n +1 /usr/share/doc/lib{c6,decaf,jansson,sodium}-dev/copyright >"$out/kalpis-verify-licences.txt"
for release in $RELEASES; do
	for=() debs=deb
	[ "$release" = "$here" ] ||
		{ for=("RELEASE=$release" "BARE=$build/debian-$release") && debs=deb-$release; }
	make_unpacked deb "${for[@]}"
	mv "$build/unpacked/kalpis-$version/build/$debs"/*.deb "$out"
done
[ -z "${IMAGE:-}" ] ||
	SOURCES=1 "$build/unpacked/kalpis-$version/tally-server/image/build.sh" "$out" "$out"
rm -r "$build/unpacked"
[ -z "$RELEASES" ] || debian/repository.sh "$out"
debian/checksums.sh "$out"
[ -z "${TAG:-}" ] || [ -n "$tagged" ] || git tag -a "v$version" -m "Kalpis $version"
cat "$out/SHA256SUMS"
