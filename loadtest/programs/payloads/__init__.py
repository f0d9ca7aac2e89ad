"""The programs of loadtest/measurements/payloads.py. Each is the caller and the worker for the URL in its argument."""
