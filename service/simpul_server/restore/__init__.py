"""Replaces the data of the Redis servers that Simpul installs, on hosts, in Compose and in the Helm chart.

`driver` has the steps, and `volume` changes the files of one server. `hosts`, `compose` and `pods` only stop servers,
start them, and run commands. The scripts in docker/ run this package from a checkout, with the operator's Python. So
it imports only the standard library, and runs on Python 3.9.
"""
