"""Browsers, and the people who use the pages in them."""
