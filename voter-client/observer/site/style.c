/*
 * style.c: embeds style.css and wall.css in the program.
 *
 * It uses the assembler's .incbin, because standard C does not guarantee string literals this long.
 */

__asm__(".pushsection .rodata\n"
        ".global site_style\n"
        "site_style:\n"
        ".incbin \"voter-client/observer/site/style.css\"\n"
        ".byte 0\n"
        ".global site_wall_style\n"
        "site_wall_style:\n"
        ".incbin \"voter-client/observer/site/wall.css\"\n"
        ".byte 0\n"
        ".popsection\n");
