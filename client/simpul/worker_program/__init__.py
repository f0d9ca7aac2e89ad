"""`simpul worker`: finds the tasks and workers of a program, and runs them here or in child processes."""
