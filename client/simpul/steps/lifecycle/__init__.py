"""The states of one run and of its delivery, and the calls that the run has in progress."""
