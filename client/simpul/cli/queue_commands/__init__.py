"""The subcommands of `simpul queue` that inspect and repair a topic, and what all its subcommands share."""
