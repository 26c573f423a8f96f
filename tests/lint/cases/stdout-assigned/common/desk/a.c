/* a.c: a case of the lint. */
void a(void)
{
	stdout = stderr;
}
