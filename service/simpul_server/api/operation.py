"""The decorators that declare the operations of the API.

Each operation has one file with its request and response types, its errors, an example, and the function that performs
it. The routes, the OpenAPI document and the reference are generated from these declarations.
"""

import importlib
import inspect
import pkgutil
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import KW_ONLY, dataclass, field
from functools import cached_property, partial
from typing import Any, Literal, NamedTuple, TypeVar, get_args, get_type_hints

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import MemoryClass
from simpul_server.api.response_guarantees import READ, SHOWN, Guarantee
from simpul_server.api.scope import Needs
from simpul_server.errors import SimpulError

Services = Mapping[type, Any]
"""The services that the functions of one node use, by type."""
Perform = Callable[[Any, Caller], Awaitable[Any]]
"""Performs an operation, given the request and its caller."""
UpkeepLane = Literal["renewals", "locks", "deliveries"]
"""A class of requests with its own connections in a client: renewals of leases, other changes to holds, or other
changes to deliveries."""
Function = TypeVar("Function", bound=Callable[..., Awaitable[Any]])


class Example(NamedTuple):
    """A request with a possible reply."""

    request: Mapping[str, Any]
    response: msgspec.Struct


class NoFields(msgspec.Struct):
    """The request has no fields."""


@dataclass(eq=False, kw_only=True)
class Declared:
    """The base class of the decorators. It takes the request and response types from the function's annotations.

    The function's parameters are the services that it uses, then the request if it has fields, and then the caller if
    it is needed. The first paragraph of its docstring becomes the summary in the OpenAPI document.
    """

    needs: Needs
    """The permissions that the client's API key must have."""
    package: str = field(init=False)
    summary: str = field(init=False)
    request: type[msgspec.Struct] = field(init=False)
    replies: tuple[type[msgspec.Struct], ...] = field(init=False)
    function: Callable[..., Any] = field(init=False)

    def __call__(self, function: Function) -> Function:
        self.function = function
        self.package = ".".join(function.__module__.split(".")[:2])
        self.summary = (inspect.getdoc(function) or "").partition("\n\n")[0].replace("\n", " ")
        self.request = next((kind for kind in self._parameters if issubclass(kind, msgspec.Struct)), NoFields)
        reply = get_type_hints(function)["return"]
        self.replies = get_args(reply) or (reply,)
        _declared.append(self)
        return function

    @cached_property
    def _parameters(self) -> list[type]:
        hints = get_type_hints(self.function)
        return [hints[name] for name in inspect.signature(self.function).parameters]

    def bind(self, services: Services) -> Perform:
        """Bind the function to one node's services, so that it takes only a request and a caller."""
        kinds = self._parameters
        perform = partial(self.function, *(services[kind] for kind in kinds if kind not in (self.request, Caller)))
        if self.request is NoFields:
            return (lambda _, caller: perform(caller)) if Caller in kinds else lambda *_: perform()
        return perform if Caller in kinds else lambda request, _: perform(request)


_declared: list[Declared] = []


@dataclass(eq=False)
class Variant(Declared):
    """A second request form of an operation, such as an acquire with `resources` instead of `resource`."""

    path: str
    _: KW_ONLY
    field: str
    instead_of: str
    examples: tuple[Example, ...] = ()


@dataclass(eq=False)
class CombinedForm(Declared):
    """A request form that carries several concurrent calls of an operation.

    Only Simpul's own clients send it, and only while a node offers it, so the OpenAPI document leaves it out.
    """

    path: str
    _: KW_ONLY
    field: str
    """The first field of the request, which lists the calls."""
    is_offered: Callable[[Any], bool]
    """Whether clients should send this form now, given the first service of the function."""

    def bind_offer(self, services: Services) -> Callable[[], bool]:
        return partial(self.is_offered, services[self._parameters[0]])


@dataclass(eq=False)
class Operation(Declared):
    """One POST operation of the API."""

    guarantee: Guarantee
    """What the caller may rely on after a successful response."""
    _: KW_ONLY
    name: str
    """The name of the method in generated clients."""
    memory: MemoryClass
    """What happens to a request when Redis runs short of memory."""
    path: str = ""
    """The path. By default, it consists of the names of the folder and of the function, with hyphens."""
    errors: tuple[type[SimpulError], ...] = ()
    refusal: Mapping[str, Any] = field(default_factory=dict)
    """Extra fields of a 409 or 412, such as granted: false, for callers that read the body instead of the status."""
    payload_field: str = "body"
    """The request field that holds arbitrary JSON. The error for a body that is nested too deeply names it."""
    examples: tuple[Example, ...] = ()
    takes_condition: bool = False
    """Whether If-Match and If-None-Match can replace `if_version`."""
    null_means_unset: tuple[str, ...] = ()
    """The fields that take any JSON, but in which a null is no value."""
    removal_targets: tuple[str, ...] = ()
    """The fields that select what the operation removes. A request is refused if its query, which a POST ignores, names
    another target than its body. An ack or a release needs none, because it ends only what its caller holds.

    Do not list `key`: gateways append their API key under that name."""
    audited_fields: tuple[str, ...] = ()
    """A request that sets one of these fields is recorded in the audit log, although it needs no admin scope."""
    dry_run_field: str = ""
    """The field that asks for a dry run. A request is refused if only its query asks for one."""
    has_fixed_outcome_ttl: bool = False
    """Whether the outcome is kept for the full time, whatever the header Simpul-Request-Id-Ttl-Ms says. Set this if a
    late duplicate could grant or end a hold again."""
    is_idempotent: bool = False
    """Whether a retry changes nothing further, even if it arrives late. Read-only operations need not set this."""
    upkeep_lane: UpkeepLane | None = None
    """Set this if the operation renews or ends a hold or a delivery. It is then exempt from the tenant's quota of
    requests, and clients send it in this lane, where it does not wait behind ordinary requests."""
    success_pattern: str = ""
    """A regular expression, valid in Python and JavaScript, that is found in the body of every successful response.
    Clients use it to recognize a gateway's notice with status 200. Without one, they apply a general rule."""
    proxy_rule: Literal["closed", "may_be_closed"] | None = None
    """Set this if an operation on locks, queues or caches is for operators. Clients then do not retry it when a proxy
    refuses its path. The manual's proxy refuses only the `closed` paths, because programs need the others too."""
    variant: Variant | None = None
    """The second request form. It is tried only if the body does not fit `request`, so the usual form stays fast."""
    combined_form: CombinedForm | None = None
    """The form for several calls in one request, which is accepted only with the header `Simpul-Combine`."""

    def __call__(self, function: Function) -> Function:
        super().__call__(function)
        self.path = self.path or f"/{self.package.partition('.')[2]}/{function.__name__.replace('_', '-')}"
        return function

    @property
    def ignores_request_id(self) -> bool:
        """Whether a `request_id` is accepted although the request has no such field, because a repeat is harmless."""
        is_harmless = self.is_idempotent or self.guarantee in (READ, SHOWN)
        return is_harmless and "request_id" not in self.request.__struct_fields__

    @property
    def requests(self) -> tuple[type[msgspec.Struct], ...]:
        """The request types of all forms."""
        return (self.request, self.variant.request) if self.variant else (self.request,)


operation, variant_of, combined_form_of = Operation, Variant, CombinedForm
"""The decorators."""
Kind = TypeVar("Kind", bound=Declared)


def declared_in(package: str, kind: type[Kind]) -> list[Kind]:
    """The operations or reads of a package. Each file declares its own when it is imported."""
    root = importlib.import_module(package)
    for module in pkgutil.walk_packages(root.__path__, f"{package}."):
        importlib.import_module(module.name)
    return [declared for declared in _declared if declared.package == package and isinstance(declared, kind)]


def operations_in(package: str) -> tuple[Operation, ...]:
    """All operations in the files of a package."""
    by_path = {declared.path: declared for declared in declared_in(package, Operation)}
    for variant in declared_in(package, Variant):
        declared = by_path[variant.path]
        if declared.variant is None:
            declared.variant, declared.replies = variant, (*declared.replies, *variant.replies)
    for form in declared_in(package, CombinedForm):
        by_path[form.path].combined_form = form
    return tuple(declared for _, declared in sorted(by_path.items()))
