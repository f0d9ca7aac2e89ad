"""The transport: request encoding, node selection, retries and error mapping."""
