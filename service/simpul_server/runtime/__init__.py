"""What a node needs from its process and machine: clocks, tasks, time slicing, logs and child processes."""
