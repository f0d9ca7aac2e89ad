"""Publishing messages to a topic and its subscriptions."""
