"""Whether a Redis can lose acknowledged writes: the rule, the survey that feeds it, and its two uses in a node."""
