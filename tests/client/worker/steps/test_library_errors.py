"""Handlers of real libraries' errors take the same branch in a replay, and the journal gets none of their secrets."""

from collections.abc import Callable, Iterator
from typing import Any

import httpx
import httpx2
import pydantic
import pytest
import requests
import sqlalchemy
import stripe
from django.conf import settings
from django.core.exceptions import ValidationError
from django.test import override_settings
from django.utils.functional import lazystr
from simpul import AsyncSimpul, RunningJob
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.client.worker.steps.ledger import HOUR_S, pass_hours, stored_journal
from tests.harness.network.scripted_server import Request, ScriptedServer, json_response

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
SECRET = "hunter4242"
Fail = Callable[[str], object]


def decline(_: Request) -> bytes:
    error = {"type": "card_error", "code": "card_declined", "decline_code": "lost_card", "message": "Declined."}
    intent = {"id": "pi_1", "object": "payment_intent", "client_secret": SECRET, "description": SECRET}
    return json_response({"error": error | {"payment_intent": intent}}, f"Set-Cookie: id={SECRET}", status=402)


@pytest.fixture(scope="module")
def provider() -> Iterator[str]:
    with ScriptedServer(decline) as server:
        yield server.url


def post_with(library: Any, url_of: Callable[[str], str] = str) -> Fail:
    options = {"headers": {"Authorization": f"Bearer {SECRET}"}, "json": {"card": SECRET}}

    def post(url: str) -> None:
        with requests.Session() if library is requests else library.Client(trust_env=False) as client:
            client.post(url_of(url), **options).raise_for_status()

    return post


def with_credentials(url: str) -> str:
    return f"{url.replace('://', f'://ada:{SECRET}@')}/pay?order=7&api_key={SECRET}"


def charge(url: str) -> None:
    client = stripe.StripeClient(f"sk_test_{SECRET}", base_addresses={"api": url}, max_network_retries=0)
    client.v1.payment_intents.create({"amount": 1, "currency": "eur", "description": SECRET})


def raising(make: Callable[[], Exception]) -> Fail:
    def fail(_: str) -> None:
        raise make()

    return fail


def too_short() -> ValidationError:
    return ValidationError(lazystr('It\'s below "%(limit)d".'), "short", {"limit": 12, "value": SECRET})


class Login(pydantic.BaseModel):
    pin: int


def insert_twice(_: str) -> None:
    with sqlalchemy.create_engine("sqlite://", poolclass=sqlalchemy.NullPool).begin() as connection:
        connection.execute(sqlalchemy.text("create table users (token text unique)"))
        for _try in range(2):
            connection.execute(sqlalchemy.text("insert into users values (:token)"), {"token": SECRET})


def status_of(error: Any) -> object:
    return error.response and (error.response.is_client_error, error.response.is_server_error, error.response.is_error)


CASES: dict[str, tuple[Fail, type[Exception], Callable[[Any], object]]] = {
    "httpx": (post_with(httpx), httpx.HTTPStatusError, status_of),
    "httpx with credentials in the URL": (post_with(httpx, with_credentials), httpx.HTTPStatusError, status_of),
    "httpx2": (post_with(httpx2), httpx2.HTTPStatusError, status_of),
    "requests": (post_with(requests), requests.HTTPError, lambda error: (error.response.ok, bool(error.response))),
    "requests with credentials in the URL": (
        post_with(requests, with_credentials),
        requests.HTTPError,
        lambda error: (error.response.status_code, "order=7" in str(error)),
    ),
    "stripe": (
        charge,
        stripe.CardError,
        lambda error: (error.code, error.http_status, error.user_message, error.error.decline_code),
    ),
    "django": (raising(too_short), ValidationError, lambda error: (error.messages, error.code)),
    "django with a lazy message": (
        raising(lambda: ValidationError(lazystr("Sold out."))),
        ValidationError,
        lambda error: (error.messages, list(error), str(error.message)),
    ),
    "django with fields": (
        raising(lambda: ValidationError({"password": too_short(), "sku": ["Unknown.", "Too long."]})),
        ValidationError,
        lambda error: (error.messages, error.message_dict),
    ),
    "pydantic": (
        lambda _: Login.model_validate({"pin": SECRET}),
        pydantic.ValidationError,
        lambda error: (error.title, [(found["type"], found["loc"]) for found in error.errors()]),
    ),
    "sqlalchemy": (
        insert_twice,
        sqlalchemy.exc.IntegrityError,
        lambda error: ("UNIQUE" in str(error), error.orig.sqlite_errorname),
    ),
}


@pytest.fixture(autouse=True)
def django_without_translations() -> Iterator[None]:
    if not settings.configured:
        settings.configure()
    with override_settings(USE_I18N=False):
        yield


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("case", CASES)
def test_handler_sees_the_same_in_a_replay_and_no_secret_is_stored(
    sp: SimpulFixture, asp: AsyncSimpul, provider: str, case: str, *, is_async: bool
) -> None:
    fail, kind, examine = CASES[case]
    seen = []

    def body(job: RunningJob) -> None:
        try:
            job.step("charge", fail, provider)
        except kind as error:
            seen.append(examine(error))
        job.sleep("rest", HOUR_S)

    async def async_body(job: RunningJob) -> None:
        try:
            await job.astep("charge", fail, provider)
        except kind as error:
            seen.append(examine(error))
        await job.asleep("rest", HOUR_S)

    job = start(sp, async_body, asp) if is_async else start(sp, body)
    sp.drain()
    stored = stored_journal(job)
    assert "charge (failure 1)" in stored
    assert "builtins:Exception" in stored
    assert SECRET not in stored
    pass_hours(sp)
    assert (seen, job.status().state) == ([seen[0], seen[0]], "done")


def test_property_that_needs_the_response_body_makes_the_job_wait(sp: SimpulFixture, provider: str) -> None:
    def body(job: RunningJob) -> None:
        try:
            job.step("charge", post_with(httpx), provider)
        except httpx.HTTPStatusError as error:
            job.step("refund" if "lost_card" in error.response.text else "ship", int)
        job.sleep("rest", HOUR_S)

    job = start(sp, body)
    pass_hours(sp)
    status = job.status()
    assert (status.state, "ship" in status.steps) == ("delayed", False)
    assert "replayed without error.response.text" in str(status.error)
