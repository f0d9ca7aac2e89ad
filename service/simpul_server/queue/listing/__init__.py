"""Lists of topics, with their counts, rates and history."""
