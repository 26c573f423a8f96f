/* a.c: a case of the lint. */
void a(void)
{
	opt.yes = true;
}
