"""A number or a duration in the forms for settings and limits has the right value, or is refused."""

from playwright.sync_api import Page

REFUSED = "refused"
DURATIONS = {
    "0,500 s": 500,
    "1,5 min": 90_000,
    ".5 s": 500,
    "1.1 h": 3_960_000,
    "1h30m": 5_400_000,
    "2 Days 3 hours": 183_600_000,
    "1 300 s": 1_300_000,
    "60,000": 60_000,
    "1,000,000 ms": 1_000_000,
    "0": 0,
    **dict.fromkeys(
        ("1 30 s", "1,500 s", "1h30", "1.2.3 s", "5 s 5 s", "0.4 ms", "1.500", "1 M", "-1 s", "s"), REFUSED
    ),
}
COUNTS = {
    "1 000": 1000,
    "1\u202f000": 1000,
    "1,000": 1000,
    "1_000_000": 1_000_000,
    **dict.fromkeys(("1 30", "0,500", "1,5", "1.000", "10 00", "1e3", "5 s"), REFUSED),
}
READ_ALL = """async ([name, texts]) => {
  const { numberOf } = await import(new URL("setting-values.js", document.querySelector("script[type=module]").src));
  return texts.map((text) => {
    try {
      return numberOf(name, text);
    } catch (error) {
      return error.message.startsWith(`${name}: ${text} `) ? "refused" : error.message;
    }
  });
}"""


def test_durations_and_counts_are_read_correctly_or_refused(page: Page) -> None:
    for name, expected in (("visibility_ms", DURATIONS), ("key_rate", COUNTS)):
        assert dict(zip(expected, page.evaluate(READ_ALL, [name, list(expected)]), strict=True)) == expected
