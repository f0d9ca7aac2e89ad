"""An API of Django REST framework with the guide's throttles. It sends itself the requests on its standard input."""

import json
import sys
from typing import Any

import django

django.setup()

from django.contrib.auth.models import User  # noqa: E402
from django.test import override_settings  # noqa: E402
from django.urls import path  # noqa: E402
from rest_framework.response import Response  # noqa: E402
from rest_framework.test import APIClient  # noqa: E402
from rest_framework.throttling import UserRateThrottle  # noqa: E402
from rest_framework.views import APIView  # noqa: E402
from shop.throttles import ScopedThrottle, UserThrottle  # noqa: E402


class View(APIView):
    def get(self, request: object, throttle_scope: str | None = None) -> Response:
        return Response()


class ScopedView(View):
    throttle_classes = (ScopedThrottle,)

    @property
    def throttle_scope(self) -> str | None:
        return self.kwargs.get("throttle_scope")


class DailyThrottle(UserThrottle):
    scope = "daily"


urlpatterns = [
    path("", View.as_view()),
    path("unscoped", ScopedView.as_view()),
    path("scoped/<throttle_scope>", ScopedView.as_view()),
    path("two-rates", View.as_view(throttle_classes=[UserThrottle, DailyThrottle])),
    path("built-in", View.as_view(throttle_classes=[UserRateThrottle])),
]


def get(path: str, user: object, meta: dict[str, str], settings: dict[str, Any]) -> dict[str, Any]:
    client = APIClient(raise_request_exception=False)
    if user is not None:
        client.force_authenticate(User(pk=user))
    with override_settings(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["testserver"], DEBUG=False, **settings):
        response = client.get(path, **meta)
    error = response.exc_info and response.exc_info[1]
    return {
        "status": response.status_code,
        "retry_after": response.get("Retry-After"),
        "error": error and getattr(error, "code", repr(error)),
    }


for line in sys.stdin:
    print(json.dumps(get(**json.loads(line))), flush=True)
