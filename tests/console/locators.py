"""Finds the parts of the console that appear on several pages."""

from playwright.sync_api import Locator, Page


def event(page: Page, subject: str) -> Locator:
    return page.get_by_role("region", name="History").get_by_role("listitem").filter(has_text=subject)


def stuck(page: Page, name: str) -> Locator:
    return page.locator(".stuck li").filter(has_text=name)
