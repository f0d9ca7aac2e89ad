"""The view of the page on Django, with a transaction around each request and concurrent writers, on PostgreSQL."""

import sys

import pytest
from simpul.testing.server import server

from tests.django.guide_project import VIEWS, create_project, run
from tests.harness.databases.postgres import postgres_server
from tests.harness.support import START_MOST_S

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

SETTINGS = """
ALLOWED_HOSTS = ["testserver"]
DATABASES["default"] = {
    "ENGINE": "django.db.backends.postgresql",
    "NAME": "postgres",
    "USER": "postgres",
    "HOST": "127.0.0.1",
    "PORT": os.environ["DATABASE_PORT"],
    "ATOMIC_REQUESTS": True,
}
"""
INCREMENT = """
from django.db import connection

def increment():
    with connection.cursor() as cursor:
        cursor.execute("SELECT paid FROM orders")
        cursor.execute("UPDATE orders SET paid = %s", [cursor.fetchone()[0] + 1])
"""
URLS = """
from django.urls import path
from shop.views import pay

urlpatterns = [path("pay/<int:order>", pay), path("nested/<int:order>", lambda request, order: pay(request, order))]
"""
REQUESTS = """
from concurrent.futures import ThreadPoolExecutor
import django
django.setup()
from django.db import connection
from django.test import Client

with connection.cursor() as cursor:
    cursor.execute("CREATE TABLE orders AS SELECT 0 AS paid")
    with ThreadPoolExecutor(10) as pool:
        print("statuses:", set(pool.map(lambda _: Client().post("/pay/17").status_code, range(100))))
    try:
        Client().post("/nested/17")
    except RuntimeError as error:
        print("refused:", error)
    cursor.execute("SELECT paid FROM orders")
    print("paid:", *cursor.fetchone())
"""


def test_view_keeps_all_increments_with_atomic_requests_and_refuses_a_nested_use(tmp_path, tmp_path_factory):
    project = create_project(tmp_path, SETTINGS)
    views = VIEWS.replace("...", "increment()").replace("wait=2", f"wait={START_MOST_S}")
    (project / "shop/views.py").write_text(views + INCREMENT)
    (project / "shop/urls.py").write_text(URLS)
    with server(tmp_path_factory.mktemp("node")) as url, postgres_server() as port:
        variables = {"SIMPUL_URL": url, "DATABASE_PORT": str(port), "DJANGO_SETTINGS_MODULE": "shop.settings"}
        output = run(project, sys.executable, "-c", REQUESTS, **variables)
    assert "statuses: {200}\n" in output
    assert "paid: 100\n" in output
    assert "refused: A durable atomic block cannot be nested" in output
