"""drivers: the people and scripts that make the stored elections, and continue them."""
