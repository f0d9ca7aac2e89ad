"""Quotas of tenants, and rate limiting of requests and refusals."""
