/*
 * boot.S: a boot sector that enters 64-bit mode, enables SIMD registers and calls a program.
 *
 * The BIOS loads it at 0x7c00. It loads the following sectors at 0x10000, and identity-maps 1 GB.
 * The assembler is given STATE, the value of XCR0: 0xe7 enables x87, SSE, AVX and AVX-512.
 */
	.set PROGRAM, 0x10000
	.set TABLES, 0x1000
	.set PIECE, 64                  /* sectors that are read at once */
	.set PIECES, 15

	.code16
	.globl start
start:
	ljmp $0, $segments
segments:
	cli
	xorw %ax, %ax
	movw %ax, %ds
	movw %ax, %es
	movw %ax, %ss
	movw $0x7c00, %sp
	movw $PIECES, %cx
read:
	pushw %cx
	movw $request, %si
	movb $0x42, %ah                 /* BIOS extended read; dl still names the boot disk */
	int $0x13
	popw %cx
	addl $PIECE, sector
	addw $PIECE * 512 / 16, segment
	loop read

	/* Page tables for 512 pages of 2 MB. Flags: 3 is present and writable, 0x80 a large page. */
	movw $TABLES, %di
	movw $0x3000 / 4, %cx
	xorl %eax, %eax
	rep stosl
	movl $TABLES + 0x1003, TABLES
	movl $TABLES + 0x2003, TABLES + 0x1000
	movw $TABLES + 0x2000, %di
	movl $0x83, %eax
	movw $512, %cx
pages:
	movl %eax, (%di)
	addl $0x200000, %eax
	addw $8, %di
	loop pages

	movl $0x40620, %eax             /* PAE, OSFXSR, OSXMMEXCPT, OSXSAVE */
	movl %eax, %cr4
	movl $TABLES, %eax
	movl %eax, %cr3
	movl $0xc0000080, %ecx          /* EFER: long mode */
	rdmsr
	orl $0x100, %eax
	wrmsr
	lgdt descriptor
	movl $0x80000013, %eax          /* paging, protection; no emulation of the FPU */
	movl %eax, %cr0
	ljmp $8, $long

	.code64
long:
	movw $16, %ax
	movw %ax, %ds
	movw %ax, %es
	movw %ax, %ss
	movl $0x400000, %esp
	xorl %ecx, %ecx
	movl $STATE, %eax               /* XCR0: the registers that the OS saves */
	xorl %edx, %edx
	xsetbv
	movl $PROGRAM, %eax
	call *%rax
stop:
	hlt
	jmp stop

	.balign 8
table:                              /* the GDT: null, code and data segments */
	.quad 0, 0x00af9a000000ffff, 0x00cf92000000ffff
descriptor:
	.word 23
	.long table
request:                            /* the BIOS's disk address packet */
	.word 16, PIECE, 0
segment:
	.word PROGRAM / 16
sector:
	.quad 1

	.org 510
	.word 0xaa55
