"""Forms of valid Lua 5.1, and the ways in which people lay them out and editors save them."""

import re
from collections.abc import Callable
from typing import NamedTuple


class Form(NamedTuple):
    script: str
    """Statements that end with `return`. They can call `More.twice` and whatever `module` defines."""
    module: str = ""


_RARE = """
local function far(n)
  return n + 100
end
local function near(n)
  return n + 1
end
function More.pick(n)
  if n == 1 then -- rare
    if n > 0 then
      n = far(n)
    end

    return near(n)
  elseif n == 2 then -- rare
    return far(n)
  else
    n = far(near(n))
  end
  return near(n)
end
"""
_BRANCHES = """
local function classify(n) return n % 3 end
local n, seen = 1, {}
if classify(n) == 0 then
  seen[1] = More.twice(1)
elseif classify(n) == 1 and
  More.twice(n) == 2 then
  if n > 5 then
    seen[1] = More.twice(2)
  else seen[1] = More.twice(3)
  end
else
  seen[1] = More.twice(4)
end
if n == 1 then
  n = More.thrice(n)
end seen[2] = More.thrice(n)
return seen
"""

FORMS = {
    "long string": Form("return { [[OK]], [[KEYS.thing More.twice]], [==[a]]b]=]\"c'\\n]==], #[[]] }"),
    "long string of several lines": Form("if More.twice(1) then\n  return [[\nend\n\n-- a\n  \n\tb]] .. 1\nend"),
    "long string in a module": Form("return More.text()", "function More.text()\n  return [=[a\n-- b\nend\n]=]\nend"),
    "long string as an argument": Form("return { string.upper[[a]], ({ a = 1 })[ [[a]] ] }"),
    "escapes": Form('return { "a\\\nb", \'\\\'"\', "\\\\", "\\"--[[", "\\065\\0\\a", \'[[\' }'),
    "keywords in texts": Form("local s = 'end) then' -- if ( function \"\nreturn s .. \"do {\" .. More.twice(1)"),
    "separators that are no line breaks": Form(
        "if More.text() then\n  return { More.text(), 'a\x0cb\u2028c\x85d' } -- e\u2028f\nend",
        "function More.text()\n  return 'é\x1c\u2029ü'\nend",
    ),
    "block comment": Form("--[[\nlocal a = More.twice(1)\n]]\nreturn More.twice(2) --[=[ ]] \n MISSING ]=] + 1"),
    "block comment in a module": Form(
        "return More.one()",
        "--[[\nfunction More.one() return 0 end\n--]]\nfunction More.one()\n  --[[ a ]] return 1 --[[\n+ 1 --]]\nend",
    ),
    "disabled block comment": Form("local n = 1\n---[[\nn = More.twice(n)\n--]]\nreturn n"),
    "branches": Form(_BRANCHES, "function More.thrice(n) return 3 * n end"),
    "loops": Form(
        "local n = 1\nfor i = 1, 2 do n = More.twice(n) end\nwhile n < 9 do n = More.twice(n) end\n"
        "repeat local m = More.twice(n); n = m until More.twice(m) > 99\ndo n = n + 1 end\n"
        "for _, v in ipairs { 1 } do n = n + v; break end\nreturn n"
    ),
    "continued expression": Form("local n = 1 +\nMore.twice(2)\n* 3\nlocal m =\nnot\nn\nor\nMore.twice(n)\nreturn m"),
    "semicolons": Form(
        "local a = 1; local b = More.twice(a);\n(function() b = b + More.one end)();\nreturn { OK; b; };",
        "More.one = 1; local function unused() end;",
    ),
    "functions as values": Form(
        "return More.sum(1, 2)", "local count = function(...) return select('#', ...) end\n"
        "More.sum = function(a, b) return a + b + count(a, b) end"
    ),
    "numbers": Form(
        "return { More.hex, More.big, More.half * 4, More.whole, More.low ^ 2, 1 -More.low,\n"
        "More.hex..'', ''..More.half }",
        "More.hex, More.big = 0xFF, 1e3\nMore.half = .5\nMore.whole = 5.\nMore.low = -3",
    ),
    "texts as constants": Form(
        "return { More.a:upper(), More.b, More.c, OK:upper(), 'a'..OK }",
        "More.a, More.b = 'a, \"b\"', [[c\nd]]\nMore.c = '--'",
    ),
    "names of the header": Form("return { KEYS['thing'], ARGV[\"label\"]:upper(), KEYS.box.lid, FIRST.item..'' }"),
    "fields that resemble names of the header": Form(
        "local myKEYS = { ['end'] = 1 }\nlocal t = { ARGV = myKEYS }\n"
        "return { myKEYS['end'], t.ARGV['end'], KEYS['end'] or 2 }"
    ),
    "statements that begin with a constant": Form(
        "local n = 0\nlocal function count() n = n + 1 end\nlocal f = count\n"
        "More.text:gsub('.', f)\nOK:gsub('.', f)\nreturn n",
        "More.text = 'abc'",
    ),
    "fields in capitals": Form("local t = { GET = 1, OK = 2, KEYS = { a = 3 } }\nreturn t.GET + t.OK + t.KEYS.a"),
    "field of redis in capitals": Form("return redis.LOG_WARNING"),
    "keys with the names of constants": Form(
        "return More.keyed()",
        "local one = 1\nfunction More.keyed()\n  local t = { one, two = one; one = 2 }\n"
        "  t.one = t.one + t[one]\n  return { t.one, t.two }\nend",
    ),
    "rare branches": Form("return { More.pick(1), More.pick(2), More.pick(3) }", _RARE),
    "functions that call each other": Form(
        "return { More.even(4), More.even(3) }",
        "function More.even(n) return n == 0 and 1 or More.odd(n - 1) end\n"
        "function More.odd(n)\n  if n > 0 then -- rare\n    return More.even(n - 1)\n  end\n  return 0\nend",
    ),
    "local with the name of a global": Form(
        "local type = 'list'\nreturn { type, More.kind(1), More.rare_kind(1) }",
        "local function of(value) return type(value) end\nfunction More.kind(value) return of(value) end\n"
        "local function text(value) return tostring(value) end\n"
        "function More.rare_kind(tostring)\n  if tostring then -- rare\n    return text(2)\n  end\nend",
    ),
    "global that is read before a local hides it": Form(
        "local before, type_ = type(1), 2\nlocal type = type('')\nlocal server = { type = type, [type] = 1 }\n"
        "return { before, type_, server.type, server.string, More.kind(true) }",
        "function More.kind(value) return type(value) end",
    ),
    "local with the name of a private function": Form(
        "return More.sum(1)",
        "local function step() return 10 end\nlocal function far() return step() end\nfunction More.sum (step)\n"
        "  step = step + 1\n  if step then -- rare\n    return step + far()\n  end\nend",
    ),
    "private function with the name of an exported one": Form(
        "return More.one()", "function More.one() return 1 end\n  local function one() return 2 end"
    ),
    "local with the name of a constant": Form(
        "return More.sum(5)",
        "local step = 1\nlocal function far() return step end\nfunction More.sum(step)\n"
        "  if step then -- rare\n    return step + far()\n  end\nend",
    ),
    "variable of a module": Form(
        "if More.twice(1) then\n  More.count()\nend\nreturn { More.count(), More.total }",
        "local calls, step = 0, 2\nMore.total = 10\nfunction More.count()\n"
        "  calls, More.total = calls + 1, More.total + step\n  return calls\nend",
    ),
    "function that a module replaces": Form(
        "if More.twice(1) then\n  More.swap(1)\nend\nreturn { More.get(), More.swap() }",
        "local function inner() return 1 end\nlocal function outer()\n  if inner then -- rare\n    return inner()\n"
        "  end\nend\nfunction More.get() return outer() end\nfunction More.swap(is_first)\n"
        "  if is_first then -- rare\n    inner = function() return 2 end\n  else\n    outer = inner\n  end\n"
        "  return outer()\nend",
    ),
    "function that a script replaces": Form(
        "if ARGV.label then\n  local plain = More.one\n  More.one = function() return plain() + 1 end\nend\n"
        "return More.get()",
        "function More.one() return 1 end\nfunction More.get() return More.one() end",
    ),
    "function that a script defines again": Form(
        "if ARGV.label then\n  function More.one() return 2 end\nend\nreturn More.one()",
        "function More.one() return 1 end",
    ),
    "assignment beside a complex target": Form(
        "local t = { 1 }\nlocal function get() return t end\n"
        "if ARGV.label then\n  More.low, get(1).x, t[t[1]] = 2, 3, 4\nend\nreturn { More.low, t.x, t[1] }",
        "More.low = 1",
    ),
    "function statement that replaces a constant": Form(
        "return More.get()", "local hook = 0\nfunction More.get()\n  function hook() return 3 end\n  return hook()\nend"
    ),
    "table of a module": Form(
        "local log = { 'mine' }\nif ARGV.label then\n  More.add()\nend\nreturn { More.add(), log[1], More.sizes[2] }",
        "local log, MAX = {}, 2 + 3\nMore.sizes = { 1, MAX }\nlocal function Next() return #log + 1 end\n"
        "function More.add()\n  log[Next()] = 1\n  return #log\nend",
    ),
    "module as a table": Form(
        "local n = 0\nfor _ in pairs(More) do n = n + 1 end\nreturn { n, More['twice'](1), More:get() }",
        "function More:get() return self.twice(2) end",
    ),
    "statements of a module": Form(
        "return { More.first(), More.second(), More.twice(1) }",
        "  local n = 1\nfunction More.first() return n end\n  local n = 2\nfunction More.second() return n end\n"
        "do\n  local plain = More.twice\n  function More.twice(m) return plain(m) + 1 end\nend",
    ),
    "module that returns early": Form("return More.n", "More.n = 1\nif More.n then\n  return { n = 5 }\nend"),
    "constant that is defined twice": Form(
        "return { More.first(), More.second() }",
        "local n = 1\nfunction More.first() return n end\nlocal n = 2\nfunction More.second() return n end",
    ),
    "difference with as many numbers as names": Form("return { More.a, More.b or 0 }", "More.a, More.b = 10 - 3"),
    "difference after another value": Form(
        "return More.get()", "local a, b, c = 1, 0x10 -.5e1\nfunction More.get() return { a, b, c or 0 } end"
    ),
    "difference of a text and a number": Form("return { More.a, More.b or 0 }", "More.a, More.b = '10' - 3;"),
    "local that wraps its global": Form(
        "return More.show(1)",
        "local tostring = function(value) return '<' .. tostring(value) .. '>' end\n"
        "function More.show(value) return tostring(value) end",
    ),
    "local that wraps its global through an earlier function": Form(
        "return More.parse('f')",
        "local function hexadecimal(text) return tonumber(text, 16) end\n"
        "local function tonumber(text) return hexadecimal(text) + 1 end\n"
        "function More.parse(text) return tonumber(text) end",
    ),
    "local that reads a library of its name": Form(
        "return More.larger(1, 2)",
        "local math = function(name) return math[name] end\nfunction More.larger(a, b) return math('max')(a, b) end",
    ),
    "function below a use of its global": Form(
        "return { More.before(), More.after() }",
        "function More.before() return type(1) end\nlocal function type() return 'mine' end\n"
        "function More.after() return type(1) end",
    ),
    "constant below a use of its global": Form(
        "return { More.before(), More.after() }",
        "function More.before() return math.max(1, 2) end\nlocal count, math = 1, 'mine'\n"
        "function More.after() return math .. count end",
    ),
    "constant below a use of the version of Lua": Form(
        "return More.version()", "function More.version() return _VERSION end\nlocal _VERSION = 'mine'"
    ),
}  # fmt: skip

_TOKEN = re.compile(
    r"""(?:--)?\[(=*)\[.*?\]\1\] | --[^\n]*\n | "(?:[^"\\]|\\.)*" | '(?:[^'\\]|\\.)*'
    | \.\.\.? | \.?\d[\w.]* | \w+ | [=~<>]= | \S""",
    re.VERBOSE | re.DOTALL,
)


def tokens_of(code: str) -> list[str]:
    return [token[0] for token in _TOKEN.finditer(code)]


def _separated_by(gap: str) -> Callable[[str], str]:
    # Lua 5.1 refuses a line break before the parenthesis of a call.
    return lambda code: "".join((" " if token == "(" else gap) + token for token in tokens_of(code))


def _without_spaces(code: str) -> str:
    packed = ""
    for token in tokens_of(code):
        would_merge = re.fullmatch(r"\w\w|\d\.|\.[\w.]|--|\[\[", packed[-1:] + token[0])
        packed += f" {token}" if would_merge else token
    return packed


LAYOUTS: dict[str, Callable[[str], str]] = {
    "as written": lambda code: code,
    "no indentation": lambda code: re.sub(r"(?m)^ +", "", code),
    "tabs": lambda code: re.sub(r"(?m)^", "\t", code).replace("  ", "\t"),
    "falling indentation": lambda code: re.sub(r"(?m)^ *", lambda spaces: " " * (6 - len(spaces[0])), code),
    "one line": _separated_by(" "),
    "no spaces": _without_spaces,
    "a line for each token": _separated_by("\n"),
    "form feeds": _separated_by("\f"),
    "block comments": _separated_by(" --[[ end\n( ]]"),
    "line comments": _separated_by(" -- ' end\n"),
}

ENCODINGS: dict[str, Callable[[str], bytes]] = {
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "CR": lambda text: text.replace("\n", "\r").encode(),
    "no final line break": lambda text: text.rstrip("\n").encode(),
    "trailing spaces": lambda text: re.sub(r"(?<!\\)\n", " \t\n", text).encode(),
}
