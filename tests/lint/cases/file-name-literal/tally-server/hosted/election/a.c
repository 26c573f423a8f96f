/* a.c: names a state file with a literal. */
int a(void)
{
	return dir_put(work(o, 1), fault, FORMAT("%s/opened", folder), "yes");
}
