"""Parks consumers, and decodes the messages that wake them."""

from tests.lua.runner import SESSION, Runner

CHANNEL = f"simpul:test:wake:{SESSION}"


def woken(messages: list[bytes]) -> list[int]:
    return [int(message.rpartition(b":")[2]) for message in messages]


def park(run: Runner, *numbers: int, session: str = SESSION) -> None:
    for number in numbers:
        assert run.park(number, session=session) == []
