"""How `simpul lock` runs its command: the hold, the command's processes and the terminal."""
