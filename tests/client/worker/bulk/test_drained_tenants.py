"""`drain` groups the messages of a bulk call by a hook's header, as a worker does."""

from contextlib import nullcontext

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_drain_groups_a_list_by_the_header_that_a_hook_reads(sp):
    topic, tenants, calls = sp.topic("rows"), [], []
    sp.around_job(lambda job: nullcontext(tenants.append(job.headers.get("tenant", "nobody"))))
    topic.bulk_worker()(lambda messages: calls.append([message.data for message in messages]))
    for index, tenant in enumerate("aba"):
        topic.publish(index, headers={"tenant": tenant})
    sp.drain()
    assert (tenants, calls) == (["a", "b"], [[0, 2], [1]])
