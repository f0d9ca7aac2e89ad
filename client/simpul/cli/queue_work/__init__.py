"""How `simpul queue work` runs a command for each message."""
