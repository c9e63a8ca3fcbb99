# SPDX-License-Identifier: GPL-3.0-or-later
# A program that uses each allowed module, above all what imports something on demand or fills a cache. It prints the
# same on every Python. Each part between two headings also works alone.
# flake8: noqa: E402

# --- future
from __future__ import division


def use_future():
    print(1 / 2)


# --- language
class Größe:
    wert: int = 1

    def doppelt(self) -> int:
        return 2 * self.wert


class Höhe(Größe):
    def doppelt(self) -> int:
        return super().doppelt() + 1


def use_language():
    größer, ﬁrst, 节点 = Höhe().doppelt(), 2, 3
    print(größer, ﬁrst, 节点, "\N{GREEK SMALL LETTER ALPHA}", "ö".encode("ascii", "namereplace"))
    print(sorted(Größe.__annotations__), "节".encode("gbk"))
    print("ö".encode("utf-16"), "ö".encode("utf-8-sig"), b"\x80".decode("cp1252"), "ö".encode("idna"))
    print(b"\\N{DIGIT ONE}".decode("unicode_escape"), f"{1234567:n} {0.5:.1%}", pow(3, -1, 7), eval("größer + 1"))
    print(str(7 ** 4000)[-5:], int("1" * 4000) % 97, divmod(7 ** 9000, 3 ** 9000)[1] % 97, round(2.675, 2))


# --- abc
import abc


class Shape(abc.ABC):
    sides: int

    @abc.abstractmethod
    def area(self) -> int: ...


class Square(Shape):
    def area(self) -> int:
        return 4


def use_abc():
    print(Square().area(), isinstance(Square(), Shape), isinstance(1, Shape))


# --- bisect
import bisect


def use_bisect():
    items = [1, 5]
    bisect.insort(items, 3)
    print(items, bisect.bisect_left(items, 5))


# --- collections
import collections
import collections.abc

Entry = collections.namedtuple("Entry", "term command", defaults=[None])


def use_collections():
    print(collections.Counter("abbccc").most_common(2), Entry(1)._replace(term=2)._asdict())
    print(collections.UserDict(a=1).copy(), collections.ChainMap({1: 2}), collections.deque("abc", 2))
    print(list(collections.OrderedDict(a=1).copy().items()), isinstance({}, collections.abc.Mapping))


# --- contextlib
import contextlib


@contextlib.contextmanager
def bracket():
    print("(")
    yield
    print(")")


@bracket()
def inside():
    print("inside")


def use_contextlib():
    with contextlib.ExitStack() as stack, contextlib.suppress(KeyError):
        stack.enter_context(bracket())
        inside()
        raise KeyError


# --- copy
import copy


class Plain:
    term: int = 0


class Slotted:
    __slots__ = ("term",)
    term: int


def use_copy():
    slotted = Slotted()
    slotted.term = 2
    print(copy.copy(Plain()).term, copy.deepcopy([slotted])[0].term, copy.deepcopy({1: {2, 3}}))


# --- dataclasses
import dataclasses


@dataclasses.dataclass(order=True, frozen=True)
class Ballot:
    term: int
    votes: list = dataclasses.field(default_factory=list)


def use_dataclasses():
    ballot = dataclasses.replace(Ballot(1, [Ballot(0)]), term=2)
    print(ballot, dataclasses.asdict(ballot), dataclasses.astuple(ballot), ballot > Ballot(1), Ballot.__doc__[:6])
    print(dataclasses.make_dataclass("Made", ["a", ("b", int, 1)])(0), [it.name for it in dataclasses.fields(ballot)])


# --- enum
import enum


@enum.unique
class Role(enum.Enum):
    FOLLOWER = enum.auto()
    LEADER = enum.auto()

    def describe(self) -> str:
        return self.name.lower()


class Right(enum.IntFlag):
    READ = 1
    WRITE = 2


def use_enum():
    print(Role(2).describe(), Role["FOLLOWER"], len(Role), int(Right.READ | Right.WRITE), int(~Right.READ & 3))
    print(enum.Enum("Made", "A B").B.value, int(Right(8)))


# --- functools
import functools


@functools.singledispatch
def kind(value):
    return "any"


@kind.register
def _(value: int):
    return "int"


@functools.lru_cache(maxsize=None)
def fibonacci(n: int) -> int:
    return n if n < 2 else fibonacci(n - 1) + fibonacci(n - 2)


@functools.total_ordering
class Rank:
    def __lt__(self, other: object) -> bool:
        return True

    @functools.cached_property
    def value(self) -> int:
        return 7


def use_functools():
    print(kind(1), kind("a"), fibonacci(20), Rank() >= Rank(), Rank().value, functools.partial(max, 1)(2))
    print(functools.reduce(max, [1, 3, 2]), sorted([1, 2], key=functools.cmp_to_key(lambda a, b: b - a)))


# --- heapq
import heapq


def use_heapq():
    items = [3, 1, 2]
    heapq.heapify(items)
    print(heapq.heappop(items), heapq.nlargest(1, items), list(heapq.merge([1, 3], [2])))


# --- itertools
import itertools


def use_itertools():
    print(list(itertools.islice(itertools.cycle("ab"), 3)), [list(it) for it in itertools.tee(range(2))])
    print(list(itertools.combinations(range(3), 2)), [key for key, _ in itertools.groupby("aab")])


# --- json
import json


def use_json():
    print(json.dumps({"b": [1.5, None], "ä": True}, sort_keys=True), json.dumps([1], indent=1).split())
    print(json.loads('{"a": "\\u00e4"}'), json.loads("[1]".encode("utf-16")), json.loads(b"\xef\xbb\xbf[2]"))
    try:
        json.loads("{")
    except json.JSONDecodeError as error:
        print(error.pos)


# --- logging
import logging


def use_logging():
    logging.getLogger("node").info("%d votes", 2)


# --- math
import math


def use_math():
    print(math.ceil(math.log2(5)), math.gcd(4, 6), math.isqrt(17), math.comb(5, 2), math.factorial(5), math.inf)


# --- operator
import operator


def use_operator():
    print(max([(1, 2), (2, 1)], key=operator.itemgetter(1)), operator.attrgetter("real")(3), operator.add(1, 2))


# --- random
import random


def use_random():
    for seed in 7, "seven", b"7", 0.5:
        generator = random.Random(seed)
        items = list(range(5))
        generator.shuffle(items)
        print(items, generator.random(), generator.randint(1, 9), generator.randrange(0, 99, 3),
              generator.choice(items), generator.sample(items, 2), generator.choices(items, items, k=2),
              generator.uniform(1, 2), round(generator.expovariate(2), 9), generator.randbytes(2))


# --- re
import re

NAME = re.compile(r"(?P<word>\w+)-(\d+)", re.IGNORECASE)


def use_re():
    print(NAME.match("Höhe-12").groupdict(), NAME.sub(r"\2 \g<word>", "a-1"), re.findall(r"\N{DIGIT ONE}", "121"))
    print(re.escape("a.b"), re.split("[,;]", "a,b;c"), re.fullmatch("(?i)ſ", "S") is not None, re.I | re.M == 10)


# --- string
import string


def use_string():
    print(string.Template("$a and ${b}").substitute(a=1, b=2), string.Formatter().format("{0:>3}", 1), string.digits)
    print(string.capwords("new leader"))


# --- sys
import sys


def use_sys():
    sys.stdout.write(f"{sys.maxsize > 2 ** 30}\n")


# --- time
import time


def use_time():
    print(time.strftime("%Y-%m-%d %H:%M", time.gmtime(86400)), time.monotonic() >= 0, time.asctime(time.gmtime(0)))


# --- types
import types

LIMITS = types.SimpleNamespace(nodes=7)


def use_types():
    print(LIMITS, types.MappingProxyType({1: 2})[1], types.new_class("Made").__name__)


# --- typing
import typing

Item = typing.TypeVar("Item")


class Box(typing.Generic[Item]):
    item: typing.Optional["Box"] = None


class Pair(typing.NamedTuple):
    term: int
    leader: typing.Optional[int] = None


class Fields(typing.TypedDict):
    term: int


@typing.runtime_checkable
class Sized(typing.Protocol):
    def __len__(self) -> int: ...


def use_typing():
    print(Box[int]().item, Pair(1), Fields(term=1), isinstance([], Sized), isinstance(1, Sized), typing.cast(int, 1))
    print(typing.get_type_hints(Pair)["term"], list(typing.get_type_hints(Box)), typing.get_args(typing.Dict[int, str]))
    print(typing.NewType("Id", int)(3), typing.get_origin(typing.Pattern[str]).__name__)


# --- all of them
USES = tuple(name for name in dir() if name.startswith("use_"))


# The event log keeps only the first remarks of a step, so each part gets a step of its own.
class Node:
    position = 0

    def start(self):
        globals()[USES[self.position]]()
        self.position += 1
        if self.position < len(USES):
            self.after(0.01, self.start)
