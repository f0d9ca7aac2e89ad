"""Helps the client to run inside any program: with its event loop, threads, random numbers and processes."""
