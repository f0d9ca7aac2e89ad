"""A node's record of leases, so that locks keep one holder when Redis loses data.

Lock operations write this memory. The reports of a node and the leader's quarantine read it, so it lies below both.
"""
