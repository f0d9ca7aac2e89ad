"""Dead letters: creating, grouping, moving and redriving them."""
