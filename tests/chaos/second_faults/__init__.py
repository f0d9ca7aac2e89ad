"""Failovers of real Redis servers with a second fault at one of their stages, judged by what the clients report."""
