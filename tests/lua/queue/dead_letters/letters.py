"""Creates dead letters and reads their ids."""

from tests.lua.runner import Message, Runner

SENT = b'{"dead-reason":"bad"}'


def bury(run: Runner, *messages: Message | str) -> None:
    run.publish(*messages)
    for delivery in run.consume(len(messages)):
        run.hand_back(delivery.receipt, reason="bad")


def ids(letters: list[tuple[bytes, ...]]) -> list[str]:
    return [letter[0].decode() for letter in letters]
