"""A meeting's chair, members and network."""
