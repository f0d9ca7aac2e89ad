"""What `simpul lock` and `simpul queue work` share to run a command: its arguments, its start and its processes."""
