"""The options of `make pods-test` and `make compose-test`."""

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--kube-context", help="the context in KUBECONFIG whose cluster the test may use")
    parser.addoption("--image", help="NAME:TAG of this checkout's image")
    parser.addoption("--previous-image", help="NAME:TAG of the last release's image")
    parser.addoption("--sentinel-image", help="NAME:TAG of the image of 0.18.0, whose chart has Sentinel")
    parser.addoption("--oldest-image", help="NAME:TAG of the image of 0.16.0, whose scripts the leader replaces")
    parser.addoption(
        "--newer-redis-image", help="NAME:TAG of an image for the Redis servers, with a later major version"
    )
    parser.addoption("--limited-storage-class", help="a storage class whose smallest volume is full within 2 GiB")
    parser.addoption("--drain", action="store_true", help="also drain a machine, which evicts pods of all namespaces")
