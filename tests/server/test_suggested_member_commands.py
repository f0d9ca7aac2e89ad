"""The commands that the cluster's status suggests quote a node's URL, whose brackets a shell would expand."""

from simpul_server.cluster import faults
from simpul_server.cluster.upgrade import Installation, activation_obstacle

URL = "https://[fd00::3]:8001"


def test_removal_of_an_unreachable_learner_quotes_its_url():
    obstacle = activation_obstacle([Installation("n3", URL, votes=False, script_set=None)])
    assert f"`simpul members remove '{URL}'`" in obstacle.action


def test_promotion_in_place_of_a_displaced_voter_quotes_its_url():
    assert f"`simpul members promote '{URL}' --in-place-of '{URL}'`" in faults._displaced_voter("n3", URL).action
