#!/bin/sh
# unpack.sh RELEASE FOLDER PACKAGE...: unpack packages of another Debian release into FOLDER, with
# everything that they depend on.  It installs nothing and does not need root.
# ARCHITECTURE=arm64 takes the packages for another processor.
set -eu
release=${1:?a Debian release} folder=${2:?a folder} && shift 2
architecture=${ARCHITECTURE:-$(dpkg --print-architecture)}
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' |
	head -n 1)
if [ -z "$mirror" ]; then
	echo "apt knows no Debian mirror.  Next: apt-get update" >&2
	exit 69
fi

apt=$(mktemp -d)
trap 'rm -rf "$apt"' EXIT
chmod 755 "$apt"
mkdir -p "$apt/lists/partial" "$apt/archives/partial" "$apt/none"
: >"$apt/status"
echo "deb $mirror $release main" >"$apt/sources.list"
cat >"$apt/apt.conf" <<END
Dir::Etc::sourcelist "$apt/sources.list";
Dir::Etc::sourceparts "$apt/none";
Dir::State "$apt";
Dir::State::status "$apt/status";
Dir::Cache "$apt";
Acquire::Languages "none";
APT::Architecture "$architecture";
APT::Architectures { "$architecture"; };
END
export APT_CONFIG="$apt/apt.conf"
apt-get update -qq
apt-get install -qq --download-only --no-install-recommends "$@"

rm -rf "$folder" "$folder.new" && mkdir -p "$folder.new"
for package in "$apt"/archives/*.deb; do dpkg-deb -x "$package" "$folder.new"; done
mv "$folder.new" "$folder"
