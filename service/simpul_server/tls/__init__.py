"""Certificates, and the TLS protocol layer."""
