"""The officials, devices and papers of an election at polling places."""
