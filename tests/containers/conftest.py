"""The options of `make pods-test`."""

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--kube-context", help="the context in KUBECONFIG whose cluster the test may use")
    parser.addoption("--image", help="NAME:TAG of this checkout's image")
    parser.addoption("--previous-image", help="NAME:TAG of the last release's image")
    parser.addoption("--drain", action="store_true", help="also drain a machine, which evicts pods of all namespaces")
