"""The module that the page leaves to its reader. The ledger records every call, also a repeated one."""

import json
from typing import Annotated

from fastapi import Cookie


async def current_user(user: Annotated[str, Cookie()]) -> str:
    return user


async def refund(user: str, order: int, cents: int, key: str) -> str:
    with open("ledger.jsonl", "a") as ledger:
        print(json.dumps([user, order, cents, key]), file=ledger)
    return f"refunded {order}"
