"""Jobs that set Sentry's user, tags and breadcrumbs, under the guide's recipe. reported.mjs has the same."""

import logging

import error_reports  # noqa: F401
import sentry_sdk
from kinds import TOPIC, as_handler, hang, sp
from records import record
from sentry_sdk.integrations.logging import LoggingIntegration


class Recorder(sentry_sdk.Transport):
    def capture_envelope(self, envelope):
        if event := envelope.get_event():
            crumbs = event.get("breadcrumbs", {}).get("values", [])
            record(
                "sentry",
                error=event["exception"]["values"][-1]["type"],
                user=event.get("user", {}).get("id"),
                tags=event.get("tags", {}),
                breadcrumbs=[crumb["message"] for crumb in crumbs if crumb.get("category") == "shop"],
            )


sentry_sdk.init(transport=Recorder, integrations=[LoggingIntegration(event_level=logging.ERROR)])
sentry_sdk.add_breadcrumb(category="shop", message="started")


@as_handler
def serve(user, how):
    if user:
        sentry_sdk.set_user({"id": user})
        sentry_sdk.set_tag(user, "yes")
        sentry_sdk.add_breadcrumb(category="shop", message=user)
    if how == "raises":
        raise RuntimeError
    if how == "hangs":
        yield hang()


sp.task(sp.topic(TOPIC, max_deliveries=1), name="serve")(serve)
sp.task(sp.topic(f"{TOPIC}-limited", max_deliveries=1), name="serve", time_limit=3)(serve)
