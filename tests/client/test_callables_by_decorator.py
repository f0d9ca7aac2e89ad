"""Each kind of callable under real decorators, as a task and as a cached function."""

import sys
from datetime import date
from functools import partial

import backoff
import pytest
import tenacity
import wrapt
from simpul.common.exceptions.misfit_errors import is_marked_as_misfit

from tests.client.either_client import done, for_client, run_next_job

pytestmark = pytest.mark.filterwarnings("ignore:.*iscoroutinefunction:DeprecationWarning:backoff")
DECORATORS = {
    "none": lambda function: function,
    "backoff": backoff.on_exception(backoff.expo, OSError),
    "tenacity": tenacity.retry(retry=tenacity.retry_if_exception_type(OSError)),
    "wrapt": wrapt.decorator(lambda wrapped, instance, args, kwargs: wrapped(*args, **kwargs)),
}
each_decorator = pytest.mark.parametrize("decorator", DECORATORS.values(), ids=DECORATORS)


def callables(client, decorator, calls):
    """Each takes `day`."""

    def decorated(function):
        return decorator(for_client(client, function))

    def compute(month: int, day: int = 1) -> date:
        calls.append(day)
        return date(2031, month, day)

    def function(day: int = 1) -> date:
        return compute(5, day)

    def method(self, day: int = 1) -> date:
        return compute(5, day)

    class Calendar:
        __call__ = of_object = decorated(method)
        of_class = classmethod(decorated(method))

    return {
        "function": decorated(function),
        "method": Calendar().of_object,
        "class method": Calendar.of_class,
        "callable object": Calendar(),
        "partial": partial(decorated(compute), 5),
        "partial of a method": partial(Calendar().of_object),
        "partial of a callable object": partial(Calendar()),
    }


async def assert_caches_by_day(function, calls, *class_argument):
    calls.clear()
    assert [await done(function(day)) for day in (1, 2, 2)] == [date(2031, 5, day) for day in (1, 2, 2)]
    assert await done(function.invalidate(*class_argument, 2)) == 1
    assert await done(function.invalidate(*class_argument, day=2)) == 0
    assert await done(function.invalidate(*class_argument)) == 1
    assert calls == [1, 2]


@pytest.mark.slow
@each_decorator
async def test_callable_works_as_task_and_as_cached_function(client, name, decorator, caplog, subtests):
    calls, topic = [], name()
    for label, function in callables(client, decorator, calls).items():
        with subtests.test(label):
            cached = client.cached(name() + ":{day}", ttl=600)(function)
            await assert_caches_by_day(cached, calls)
            for inner in (function, cached, partial(cached)):
                job = await done(client.task(topic, name=name(), keep=600)(inner).enqueue(day=3))
                await run_next_job(client)
                assert await done(job.result(wait=0)) == date(2031, 5, 3)
    assert not caplog.messages


@each_decorator
async def test_cached_method_invalidates_the_call_with_the_same_arguments(client, name, decorator, caplog, subtests):
    def cached(key, ignore=(), inner=lambda function: function):
        outer = client.cached(f"{name()}:{key}", ttl=600, ignore=ignore)
        return lambda function: outer(inner(decorator(for_client(client, function))))

    def compute(day: int = 1) -> date:
        calls.append(day)
        return date(2031, 5, day)

    class Shop:
        @cached("{self.region}:{day}")
        def method(self, day: int = 1) -> date:
            return compute(day)

        @classmethod
        @cached("{day}", ["cls"])
        def shared(cls, day: int = 1) -> date:
            return compute(day)

        @classmethod
        @cached("{cls.region}:{day}")
        def by_class(cls, day: int = 1) -> date:
            return compute(day)

        static = staticmethod(cached("{day}")(compute))
        static_inside = cached("{day}", inner=staticmethod)(compute)

    class Outlet(Shop):
        region = "north"

    calls, Outlet.bound = [], Outlet().method
    for attribute in ("method", "shared", "by_class", "static", "static_inside", "bound"):
        with subtests.test(attribute):
            await assert_caches_by_day(getattr(Outlet(), attribute), calls)
    if sys.version_info >= (3, 13):
        for class_argument in (Shop, Outlet(), None):
            await assert_caches_by_day(Shop.shared, calls, class_argument)
    assert not caplog.messages


@pytest.mark.parametrize("binding", [classmethod, lambda task: task])
async def test_task_whose_first_argument_would_become_self_is_refused(client, name, binding):
    class Shop:
        @binding
        @client.task(name())
        @partial(for_client, client)
        def restock(self, amount: int = 1) -> None: ...

    with pytest.raises(TypeError, match="bound method") as refusal:
        Shop().restock.call(2)
    assert is_marked_as_misfit(refusal.value)


class Models:
    def restock(self, amount: int = 1) -> None: ...

    @staticmethod
    def train(cls) -> None: ...  # noqa: PLW0211

    @staticmethod
    def rate(self) -> None: ...  # noqa: PLW0211

    @classmethod
    def load(cls, amount: int = 1) -> None: ...


def test_bound_and_static_methods_are_tasks_whatever_their_parameters_are_named(sp, name):
    class Local:
        @staticmethod
        @sp.task(name())
        def train(cls) -> None: ...  # noqa: PLW0211

    tasks = [sp.task(name())(method) for method in (Models().restock, Models.train, Models.rate, Models.load)]
    assert [task.call(2).args for task in (*tasks, Local.train)] == [[2]] * 5


def test_task_whose_first_argument_would_become_cls_is_refused(sp, name):
    with pytest.raises(TypeError, match="would become `cls`"):
        sp.task(name())(Models.load.__func__).call(2)


@pytest.mark.parametrize("attribute", [lambda self, _: type(self)(), lambda _, name: {}[name]], ids=["any", "raises"])
def test_get_or_put_accepts_a_callable_with_dynamic_attributes(sp, name, attribute):
    remote_method = type("RemoteMethod", (), {"__getattr__": attribute, "__call__": lambda _: 1})
    assert sp.get_or_put(name(), remote_method()) == 1
