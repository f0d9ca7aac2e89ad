"""The network between nodes: authenticated connections and the wire format."""
