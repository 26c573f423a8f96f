#!/bin/bash
# build.sh PACKAGES OUT: builds the bootable image from the Kalpis packages for Debian 13 in the
# folder PACKAGES (docs/develop/building.md). `make image` starts it. It writes these files to OUT:
#
#   kalpis-VERSION-amd64.img.gz     the image
#   kalpis-VERSION-amd64.sha256     its checksum
#   kalpis-VERSION-amd64.packages   each package and version in it, and their source packages
#   kalpis-VERSION-amd64.sources/   with SOURCES=1: those source packages
#
# The same packages give the same bytes. It needs root for chroot, but no loop device.
set -euo pipefail
umask 022
export LC_ALL=C.UTF-8 TZ=UTC
here=$(dirname "$(realpath "$0")")
top=$here/../..
SOURCE_DATE_EPOCH=$(dpkg-parsechangelog -l "$top/debian/changelog" -S Timestamp)
export SOURCE_DATE_EPOCH
version=$(dpkg-parsechangelog -l "$top/debian/changelog" -S Version)
name=kalpis-$version-amd64

inside() {
	"$top/.ci/bare.sh" in "$work/root" SOURCE_DATE_EPOCH="$SOURCE_DATE_EPOCH" INITRD=No "$@"
}

sources_list() {   # deb or deb-src
	local fixes
	echo "$1 $("$top/.ci/bare.sh" place Debian) trixie main non-free-firmware"
	fixes=$("$top/.ci/bare.sh" place Debian-Security)
	[ -z "$fixes" ] || echo "$1 $fixes trixie-security main non-free-firmware"
}

# The packages' scripts inherit the environment, and Python's variables would change what they write.
install_debian() {
	sources_list deb | env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=$LC_ALL TZ=$TZ INITRD=No \
		SOURCE_DATE_EPOCH="$SOURCE_DATE_EPOCH" \
		mmdebstrap --mode=root --variant=apt --architectures=amd64 \
		--include="$(sed 's/#.*//' "$here/packages" | xargs)" --skip=cleanup/apt/lists \
		--dpkgopt=force-unsafe-io trixie "$work/root" -
}

install_kalpis() {
	cp -t "$work/root/tmp" \
		"$packages"/kalpis-{common,kiosk,kiosk-console,node,trustee,observer,try,join}_*+deb13_*.deb
	inside sh -c 'apt-get install -y -q --no-install-recommends /tmp/*.deb \
		fonts-noto-cjk fonts-noto-color-emoji'
}

# A signed boot loader or kernel names the source of its unsigned original in Built-Using.
list_packages() {
	inside dpkg-query -W \
		-f '${Package}\t${Version}\t${source:Package} (= ${source:Version}), ${Built-Using}\n' |
		sed -E 's/, $//; s/ \(= ([^)]*)\)/=\1/g; s/,//g' >"$out/$name.packages"
}

download_sources() {
	sources_list deb-src >>"$work/root/etc/apt/sources.list"
	cut -f3 "$out/$name.packages" | tr ' ' '\n' | grep -v '^kalpis=' | sort -u |
		inside sh -ec 'apt-get update -q && mkdir /tmp/sources && cd /tmp/sources &&
			xargs apt-get source -q --download-only --only-source'
	rm -rf "$out/$name.sources" && mv "$work/root/tmp/sources" "$out/$name.sources"
}

configure() {
	cp -r "$here/root/." "$work/root"
	install -D -t "$work/root/usr/lib/kalpis/menu" "$here"/menu/{*.py,keyboards,places}
	echo "$version" >"$work/root/usr/lib/kalpis/version"
	inside python3 - <"$here/dead_keys.py" >"$work/root/tmp/dead_keys"
	inside sh -c 'python3 - /usr/share/consolefonts/Uni2-TerminusBold[23]?x??.psf.gz' \
		<"$here/console_fonts.py"
	inside bash -c "$(cat "$here/configure.sh")"
}

# The files of the EFI partition. Shim's fallback program is left out, because it would add a boot
# entry to the laptop's firmware. Shim refuses to start without mmx64.efi if another Linux has left a
# request for a key.
collect_files() {
	local root=$work/root efi=$work/efi
	install -D "$root/usr/lib/shim/shimx64.efi.signed" "$efi/EFI/BOOT/BOOTX64.EFI"
	install "$root/usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed" "$efi/EFI/BOOT/grubx64.efi"
	install "$root/usr/lib/shim/mmx64.efi.signed" "$efi/EFI/BOOT/mmx64.efi"
	install -D "$root"/boot/vmlinuz-* "$efi/kalpis/vmlinuz"
	install "$root/boot/initrd" "$out/$name.packages" "$efi/kalpis"
	mksquashfs "$root" "$efi/kalpis/root.squashfs" -noappend -quiet -no-progress -no-xattrs \
		-comp zstd -Xcompression-level 9 -b 512K -wildcards \
		-e 'boot/*' 'dev/*' 'run/*' usr/lib/grub usr/lib/shim usr/share/man usr/share/i18n
	mkdir "$efi/EFI/debian"
	sed "s/@VERSION@/$version/; s/@ROOT_HASH@/$(b2sum -l 256 <"$efi/kalpis/root.squashfs" | cut -c-64)/" \
		"$here/grub.cfg" >"$efi/EFI/debian/grub.cfg"
	find "$efi" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
}

# Windows moves the backup partition table to the end of a drive, and then damages the first one
# unless first-lba is 34.
write_image() {
	local image=$work/image mib id=4b616c70-6973-4000-8000-00000000000
	mib=$(($(du -sm --apparent-size "$work/efi" | cut -f1) + 16))
	truncate -s $((mib + 2))M "$image"
	sfdisk --quiet --no-tell-kernel "$image" <<-END
		label: gpt
		label-id: ${id}0
		first-lba: 34
		start=1MiB, size=${mib}MiB, type=uefi, uuid=${id}1, name=Kalpis
	END
	as --32 -o "$work/no_bios.o" "$here/no_bios.s"
	objcopy -O binary -j .text "$work/no_bios.o" "$work/no_bios"
	dd if="$work/no_bios" of="$image" conv=notrunc status=none
	mkfs.fat -F 32 -s 8 -n KALPIS --invariant --offset 2048 -h 2048 "$image" $((mib * 1024)) \
		2>&1 | sed '/^mkfs.fat [0-9]/d; /block count mismatch/d'
	(cd "$work/efi" && find -- * | sort) | while read -r path; do
		if [ -d "$work/efi/$path" ]; then
			mmd -i "$image@@1M" "::$path"
		else
			mcopy -m -i "$image@@1M" "$work/efi/$path" "::$path"
		fi
	done
	gzip -1n <"$image" >"$out/$name.img.gz"
	(cd "$out" && sha256sum "$name.img.gz" >"$name.sha256")
}

# Runs a step with its output in the log, of which a failure shows the end.
step() {   # what it does, function
	echo "  [$((done += 1)) of $steps] $1"
	"$2" >"$work/log" 2>&1
}

finish() {
	local code=$?
	[ $code = 0 ] || { tail -n 30 "$work/log" && echo "The image was not built."; } >&3
	rm -rf --one-file-system "$work"
}

if [ "$(id -u)" != 0 ]; then
	echo "Only root can build the image. Next: the same command with sudo" >&2
	exit 77
fi
packages=${1:?the folder with the packages} out=${2:?the folder for the image}
mkdir -p "$out" && work=$(realpath "$(mktemp -d "$out/work.XXXXXX")")
exec 3>&2
trap finish EXIT
done=0 steps=6
[ -z "${SOURCES:-}" ] || steps=7
step "installing Debian 13, for some minutes" install_debian
step "installing Kalpis" install_kalpis
step "listing the packages" list_packages
[ -z "${SOURCES:-}" ] || step "downloading their sources" download_sources
step "locking the system" configure
step "compressing it" collect_files
step "writing the image" write_image
echo "The image is $out/$name.img.gz"
echo "Its SHA-256 is $(cut -c-64 "$out/$name.sha256")"
echo "Next: write it onto a USB drive, and choose \"Test this laptop\" (docs/run/drive.md)."
