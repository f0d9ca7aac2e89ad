"""The near cache: a node's copies of values, and the bound on their staleness."""
