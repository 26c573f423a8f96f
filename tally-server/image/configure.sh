#!/bin/bash
# configure.sh: runs inside the image's root folder, and turns that Debian into the locked system.
set -euo pipefail
modules=$(echo /usr/lib/modules/*)

# The laptop's own disks are out of reach without their drivers. Those of graphics and cameras are
# not used, but I2C keyboards and USB headsets need some of their modules.
remove_drivers() {
	local unused='^kernel/drivers/(gpu|media)/'
	cd "$modules"
	find kernel -type f | grep -E "$unused" |
		grep -vxFf <(grep -vE "$unused" modules.dep | tr -s ': ' '\n') | xargs rm
	cd kernel/drivers
	rm -rf ata nvme ufs memstick message md mtd nvdimm firewire target infiniband mmc/host \
		mmc/core/mmc_block.* misc/cardreader xen
	find block scsi -type f ! -name 'loop.*' ! -name 'scsi_mod.*' ! -name 'scsi_common.*' \
		! -name 'sd_mod.*' -delete
	cd /
	depmod "${modules##*/}"
}

# The kernel acts on some keys by itself. In these keymaps, such keys do nothing. The number pad
# always types digits, because many laptops do not show whether Num Lock is on.
compile_keymaps() {
	local digits=(zero one two three four five six seven eight nine) pad=
	local actions='Boot|SAK|KeyboardSignal|Break|Scroll_(Lock|Forward|Backward)|Show_[A-Za-z]+'
	actions+='|(Incr|Decr|Last|Spawn)_Console|Console_[0-9]+'
	for n in {0..9}; do pad+="s/\\bKP_$n\\b/${digits[n]}/g; "; done
	pad+='s/\bKP_Period\b/period/g; s/\bKP_Comma\b/comma/g'
	mkdir -p /usr/lib/kalpis/keymaps
	while read -r name _; do
		ckbcomp -compact -model pc105 -layout "${name%:*}" -variant "$(cut -sd: -f2 <<<"$name")" |
			sed -E "s/\\b($actions)\\b/VoidSymbol/g; $pad" |
			cat - /tmp/dead_keys >"/usr/lib/kalpis/keymaps/$name.map"
	done </usr/lib/kalpis/menu/keyboards
}

remove_drivers
compile_keymaps
for locale in en_GB de_DE es_ES fr_FR; do localedef -i $locale -f UTF-8 $locale.UTF-8; done
useradd --uid 1000 --user-group --groups audio,lp,dialout --home-dir /drive/home \
	--shell /usr/sbin/nologin official
mkdir -p /drive
py3compile /usr/lib/kalpis/menu

systemctl enable kalpis-menu kalpis-log
systemctl mask getty.target getty@.service serial-getty@.service console-getty.service \
	debug-shell.service emergency.service rescue.service \
	sleep.target suspend.target hibernate.target hybrid-sleep.target swap.target timers.target \
	console-setup.service keyboard-setup.service e2scrub_reap.service grub-common.service \
	alsa-restore.service alsa-state.service \
	NetworkManager-wait-online.service
rm -f /usr/bin/login /usr/bin/su /usr/sbin/{agetty,getty,sulogin} \
	/usr/lib/udev/rules.d/90-console-setup.rules

mkinitramfs -o /boot/initrd "${modules##*/}"

# Nothing may depend on the computer that builds the image.
rm -rf /etc/resolv.conf /etc/apt/sources.list /var/lib/apt/lists/* \
	/var/cache/{apt,debconf,ldconfig}/* /var/lib/dbus/machine-id /var/log/* /tmp/*
: >/etc/machine-id
touch /etc/.updated /var/.updated
