// Reads the numbers and durations that people type. A text that could mean two values is refused.

const UNIT_MS = [[/^(ms|millis(ec(ond)?s?)?)$/, 1], [/^s(ecs?|econds?)?$/, 1000], [/^m(ins?|inutes?)?$/, 60_000], [/^h(rs?|ours?)?$/, 3_600_000], [/^d(ays?)?$/, 86_400_000]];
const IN_THOUSANDS = /^[1-9]\d{0,2}([\s_,])\d{3}(\1\d{3})*$/;
const DECIMAL = /^\d*[.,]?\d+$/;
const AMOUNT_AND_UNIT = /([^a-z]+)([a-z]+)/gi;
const ROUNDING_ERROR_MAX = 1e-4;

/** NaN for anything else. */
function wholeNumberOf(text) {
  return /^\d+$/.test(text) || IN_THOUSANDS.test(text) ? Number(text.replace(/\D/g, "")) : NaN;
}

/** A comma may be the decimal mark. So "1,500" could be 1.5 or 1500, and is NaN. */
function amountOf(text) {
  if (!DECIMAL.test(text)) return wholeNumberOf(text);
  return IN_THOUSANDS.test(text) ? NaN : Number(text.replace(",", "."));
}

/** "M" could be minutes or months, and is NaN like an unknown unit. */
const sizeOf = (unit) => (unit === "M" ? NaN : (UNIT_MS.find(([spelling]) => spelling.test(unit.toLowerCase()))?.[1] ?? NaN));

/** A number alone is milliseconds. Otherwise each amount needs a unit, the largest first. */
function millisecondsOf(text) {
  const parts = [...text.matchAll(AMOUNT_AND_UNIT)];
  if (parts.map(([part]) => part).join("") !== text) return wholeNumberOf(text);
  let totalMs = 0;
  let previousSize = Infinity;
  for (const [, amount, unit] of parts) {
    const size = sizeOf(unit);
    if (!(size < previousSize)) return NaN;
    totalMs += size * (size === 1 ? wholeNumberOf(amount.trim()) : amountOf(amount.trim()));
    previousSize = size;
  }
  return Math.abs(totalMs - Math.round(totalMs)) < ROUNDING_ERROR_MAX ? Math.round(totalMs) : NaN;
}

/** The value of a numeric setting. An empty text is null, which resets it. */
export function numberOf(name, text) {
  if (!text) return null;
  const isDuration = name.endsWith("_ms");
  const value = isDuration ? millisecondsOf(text) : wholeNumberOf(text);
  if (!Number.isNaN(value)) return value;
  const expected = isDuration ? "a duration such as 500 ms, 1.5 s, 1500 s, 1 h 30 min or 7 d" : "a whole number";
  throw new Error(`${name}: ${text} is not ${expected}.`);
}
