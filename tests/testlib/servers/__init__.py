"""A Kalpis server, its partners, and the people who use them."""
