"""The simulated system: time, machines, disks and the network, with nodes and Redis on them."""
