"""Redis for simulated runs: a real Valkey whose clock, identity and faults the simulator controls."""
