#!/bin/bash
# bare.sh: a Debian in a folder, with nothing in it but what packages ask for.  Needs root.
#
# bare.sh new RELEASE FOLDER        make one, from where apt of this machine has its packages
# bare.sh in FOLDER COMMAND...      run a command there; what it starts and mounts ends with it
# bare.sh alone FOLDER COMMAND...   the same, and it reaches no network but a loopback of its own
# bare.sh place LABEL               print where apt has Debian or Debian-Security from
#
# With BARE_CACHE=FOLDER, `new` copies FOLDER/bare-RELEASE, which it makes the first time.
set -eu

action=${1:?new, in or alone} && shift
if [ "$(id -u)" != 0 ]; then
	echo "A Debian in a folder can only be made by root.  Next: the same command with sudo" >&2
	exit 77
fi

# Debian's own sources of apt.  Security updates have a place of theirs.
place() {   # label
	apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' "Label: $1" | head -n 1
}

new() {   # release, folder
	local from fixes
	if [ -n "${BARE_CACHE:-}" ]; then
		mkdir -p "$BARE_CACHE"
		flock -o "$BARE_CACHE/bare-$1.lock" sh -c '[ -d "$2" ] || BARE_CACHE= "$0" new "$1" "$2"' \
			"$0" "$1" "$BARE_CACHE/bare-$1"
		rm -rf "$2.new" && cp -a "$BARE_CACHE/bare-$1" "$2.new" && mv "$2.new" "$2"
		return
	fi
	from=$(place Debian) fixes=$(place Debian-Security)
	if [ -z "$from" ]; then
		echo "apt does not say where Debian's packages are.  Next: apt-get update" >&2
		exit 69
	fi
	rm -rf "$2.new"
	debootstrap --variant=minbase "$1" "$2.new" "$from"
	[ -z "$fixes" ] || echo "deb $fixes $1-security main" >>"$2.new/etc/apt/sources.list"
	printf '#!/bin/sh\nexit 101\n' >"$2.new/usr/sbin/policy-rc.d"   # packages start no services here
	echo '127.0.0.1 localhost' >"$2.new/etc/hosts"   # debootstrap leaves this to the installer
	chmod 755 "$2.new" "$2.new/usr/sbin/policy-rc.d"
	mv "$2.new" "$2"
}

# The shell stays process 1, because make in that role spins forever when it is told to stop.
# The folder becomes a mount point, because otherwise `unshare --mount` fails inside it.
inside() {   # folder, command...
	unshare --mount --pid --ipc --fork --kill-child sh -c 'mount --rbind "$0" "$0" &&
		mount -t proc proc "$0/proc" &&
		mount --rbind /dev "$0/dev" && chroot "$0" "$@"; exit' "$1" env -i HOME=/root LC_ALL=C.UTF-8 \
		PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive "${@:2}"
}

case $action in
new)   new "$@" ;;
place) place "$@" ;;
in)    inside "$@" ;;
alone) export -f inside && unshare --net bash -c 'ip link set lo up && inside "$@"' inside "$@" ;;
*)     echo "new, in or alone" >&2 && exit 2 ;;
esac
