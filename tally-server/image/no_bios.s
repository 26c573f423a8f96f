# no_bios.s: the drive's first sector, which only a legacy BIOS runs. It prints a message and halts.
	.code16
	.set LOADED, 0x7c00
start:
	jmp print
	.org 0x60		# some BIOSes overwrite the fields that a FAT boot sector has here
print:
	xor %ax, %ax
	mov %ax, %ds
	cld
	sti
	mov $(LOADED + message - start), %si
next:
	lodsb
	test %al, %al
	jz halt
	mov $0x0e, %ah		# the BIOS prints the character in %al
	mov $7, %bx
	int $0x10
	jmp next
halt:
	hlt
	jmp halt

message:
	.ascii "\r\nKalpis needs UEFI, but this computer has started the drive in legacy mode.\r\n"
	.ascii "Switch off. In the boot menu, choose the drive's entry with the word UEFI.\r\n"
	.asciz "If there is none, use another laptop.\r\n"
	.org 440		# the partition table follows
