"""Payloads that scripts must store byte for byte."""

import random

PAYLOADS = {
    "empty array": b"[]",
    "empty object": b"{}",
    "twenty digits": b"12345678901234567890",
    "small exponent": b"1.0000000000000000000001e-7",
    "NUL and other bytes": b"\x00\xff\xfe\r\n\t \x00",
    "every byte": bytes(range(256)),
    "random": random.Random(1).randbytes(4_096),
    "nothing": b"",
    "starts with digits and a space": b"1700000000000 1",
}
