"""Text for terminals, shells and the journal of systemd."""
