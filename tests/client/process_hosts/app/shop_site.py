"""A Django site around the README's program, which the test saves as shop.py."""

import os

from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.http import HttpResponse
from django.urls import path
from shop import sp, write_report


def order_report(_request, day):
    with sp.lock("report-orders", wait=60):
        write_report.enqueue(day)
    return HttpResponse(str(os.getpid()))


urlpatterns = [path("<day>", order_report)]
settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["127.0.0.1"])
application = get_wsgi_application()
