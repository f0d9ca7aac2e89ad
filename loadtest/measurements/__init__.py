"""One module for each measurement of `make bench`. Its `measure(stage)` yields the tables."""
