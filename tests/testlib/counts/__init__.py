"""Drawn contests and elections, with their plain counts."""
