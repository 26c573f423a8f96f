/* b.c: names it with a constant; its contents may be a literal. */
int b(void)
{
	return dir_put(work(o, 1), fault, FORMAT("%s/" OPENED, folder), "yes");
}
