"""A Pydantic AI agent with the page's adapter. Its tool runs a second agent."""

import backend
from durable_agent import Durability
from pydantic_ai import Agent
from simpul import AsyncSimpul, current_job

sp = AsyncSimpul()
pricing = Agent("openai-chat:imitation", name="pricing", capabilities=[Durability()])
support = Agent("openai-chat:imitation", name="support", capabilities=[Durability()])


@support.tool_plain
async def refund(order: int) -> str:
    price = await pricing.run(f"price of {order}")
    return await backend.refund("ada", order, int(price.output), f"order {order}")


@sp.task("support", keep=3600)
async def answer(question: str) -> str:
    result = await support.run(question)
    await current_job().await_signal("reviewed")
    return result.output
