"""`simpul host`: routine jobs that run as root on a host of `simpul init`."""
