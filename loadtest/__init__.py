"""`make bench` and the locust file. README.md in this folder says how to run them."""
