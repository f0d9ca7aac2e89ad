"""Decodes the body, path, query and headers of a request, and compresses responses."""
