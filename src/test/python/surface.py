"""What the package offers to programs, in the form of the Java class `Surface`.

Each entry has a name and traits. A later version must keep both, and may add more. Traits that start with
`requires` are obligations of the caller: they may go, but an existing entry must not get a new one.
"""

import ast
import inspect
import re
import typing
from inspect import Parameter

SEPARATOR = " | "
# Programs call none of these. The last two are Python's own, from 3.14 on.
INTERNAL = {"Lease.__init__", "__del__", "__repr__", "__reduce__", "__getstate__", "__setstate__"}
INTERNAL |= {"__annotate__", "__annotate_func__"}
# Python fixes their arguments.
BLOCK_METHODS = {"__enter__", "__exit__", "__aenter__", "__aexit__"}


def read(package):
    surface = {}
    for name in package.__all__:
        value = getattr(package, name)
        entries = _class(name, value) if inspect.isclass(value) else _value(name, value)
        for entry, traits in entries:
            surface.setdefault(entry, set()).update(traits)
    return surface


def dump(surface):
    return "".join(SEPARATOR.join([name, *sorted(surface[name])]) + "\n" for name in sorted(surface))


def parse(text):
    return {name: set(traits) for name, *traits in (line.split(SEPARATOR) for line in text.splitlines())}


def breaks(release, now):
    """Describes each difference that can break a program written for the release."""
    for name, before in sorted(release.items()):
        if name not in now:
            yield f"{name}: gone"
            continue
        yield from (f"{name}: lost '{each}'" for each in sorted(before - now[name]) if not each.startswith("requires "))
        yield from (f"{name}: now {each}" for each in sorted(now[name] - before) if each.startswith("requires "))


def _class(name, cls):
    yield name, [f"is {base.__name__}" for base in cls.__mro__[1:-1] if not base.__name__.startswith("_")]
    if typing.is_typeddict(cls):
        yield from _keys(name, cls)
        return
    for owner in cls.__mro__:
        if owner.__module__.split(".")[0] != cls.__module__.split(".")[0]:
            continue
        for member, value in vars(owner).items():
            is_special = member.startswith("__") and inspect.isfunction(value)
            if (is_special or not member.startswith("_")) and not {member, f"{name}.{member}"} & INTERNAL:
                yield from _member(f"{name}.{member}", cls, member)
        for member in [*inspect.get_annotations(owner), *_assigned(owner)]:
            if not member.startswith("_"):
                yield f"{name}.{member}", ["readable", "writable"]


def _assigned(cls):
    """Returns the attributes that methods set, which `inspect` sees only on an instance."""
    nodes = (node for node in ast.walk(ast.parse(inspect.getsource(cls))) if isinstance(node, ast.Attribute))
    return [node.attr for node in nodes if isinstance(node.ctx, ast.Store) and ast.unparse(node.value) == "self"]


def _member(name, cls, member):
    value = inspect.getattr_static(cls, member)
    if isinstance(value, property):
        return [(name, ["readable", "writable"] if value.fset else ["readable"])]
    if member in BLOCK_METHODS:
        return [(name, [])]
    # Binding drops `self`.
    return _value(name, value.__get__(object()) if inspect.isfunction(value) else getattr(cls, member))


def _value(name, value):
    if not callable(value):
        yield name, ["readable"]
        return
    yield name, ["async" if inspect.iscoroutinefunction(value) else "sync"]
    for position, each in enumerate(inspect.signature(value).parameters.values()):
        stars = {Parameter.VAR_POSITIONAL: "*", Parameter.VAR_KEYWORD: "**"}.get(each.kind, "")
        argument = f"{name}({stars}{each.name})"
        yield argument, [f"position {position}"] if each.kind < Parameter.KEYWORD_ONLY else []
        if each.kind in (Parameter.POSITIONAL_OR_KEYWORD, Parameter.KEYWORD_ONLY):
            yield argument, ["keyword"]
        if each.default is not Parameter.empty:
            yield argument, [f"default {each.default!r}"]
        elif not stars:
            yield name, [f"requires {each.name}"]
        # Only type checkers import Unpack, so the annotation cannot be evaluated.
        if options := re.fullmatch(r"Unpack\[(\w+)]", str(each.annotation)):
            yield from _keys(name, inspect.unwrap(value).__globals__[options[1]])


def _keys(name, options):
    yield name, [f"requires {key}" for key in options.__required_keys__]
    for key in options.__annotations__:
        yield f"{name}({key})", ["keyword"]
