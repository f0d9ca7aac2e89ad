"""Brings the hosts that `simpul init` of an earlier release has set up to the state of today's hosts."""
