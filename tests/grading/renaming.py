# SPDX-License-Identifier: GPL-3.0-or-later
"""Renames every attribute, method, message and field of a program that its task leaves free."""

import ast
import random

# What Elector provides or calls. start_election is not among these, because no shipped check calls it.
API = {"id", "peers", "ring", "next", "previous", "disk", "leader", "send", "broadcast", "after", "cancel", "start",
       "recover", "client_write", "transfer_leadership", "shutdown", "__init__"}

PRESCRIBED = {
    "chang-roberts": set(),
    "bully": {("message", "heartbeat")},
    "ring": {("message", "heartbeat")},
    "raft": {("disk", "term"), ("disk", "voted_for")},
    "raft-log": {("disk", "term"), ("disk", "voted_for"), ("disk", "log"), ("attribute", "commit_index")},
}

# Names to which Elector gives a meaning outside grading.
TEMPTING = {
    "attribute": ["voted_for", "candidate", "votes", "term", "log", "commit_index", "next_index"],
    "disk": ["voted_for", "term", "log", "votes"],
    "timer": ["start_election", "tick", "heartbeat"],
    "method": [],
    "message": ["heartbeat", "nack", "ok", "election", "vote_denied", "coordinator"],
    "field": ["term", "epoch", "granted", "ok", "success"],
}


def _is_self(node):
    return isinstance(node, ast.Name) and node.id == "self"


def _list_names(tree):
    """Returns (kind, name, syntax node, member of that node) for each use of a name. Fields are all parameters."""
    body = next(node for node in tree.body if isinstance(node, ast.ClassDef) and node.name == "Node").body
    methods = {node.name: node for node in body if isinstance(node, ast.FunctionDef)}
    messages = {name[3:] for name, node in methods.items() if name.startswith("on_") and len(node.args.args) > 1}
    fields = {argument.arg for node in methods.values() for argument in node.args.args[1:]}

    def classify(name):
        if name.startswith("on_") and name[3:] in messages:
            return "message", name[3:]
        if name in methods:
            return "timer" if len(methods[name].args.args) == 1 else "method", name
        return "attribute", name

    uses = [(*classify(name), node, "name") for name, node in methods.items()]
    uses += [(*classify(target.id), target, "id") for node in body if isinstance(node, ast.Assign)
             for target in node.targets]
    for node in ast.walk(tree):
        if isinstance(node, ast.Attribute) and _is_self(node.value):
            uses.append((*classify(node.attr), node, "attr"))
        elif isinstance(node, ast.Attribute) and getattr(node.value, "attr", None) == "disk":
            uses.append(("disk", node.attr, node, "attr"))
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and node.value.isupper():
            if node.value.lower() in messages:
                uses.append(("message", node.value.lower(), node, "value"))
        elif isinstance(node, ast.Call) and _is_self(getattr(node.func, "value", None)):
            uses += [("field", word.arg, word, "arg") for word in node.keywords if word.arg in fields]
    for node in (node for method in methods.values() for node in ast.walk(method)):
        member = {ast.arg: "arg", ast.Name: "id"}.get(type(node))
        if member is not None and getattr(node, member) in fields:
            uses.append(("field", getattr(node, member), node, member))
    return uses


def rename(assignment, source, seed, is_tempting):
    """Returns the source with neutral names, or with the tempting ones dealt out at random."""
    tree = ast.parse(source)
    rng = random.Random(seed)
    uses = [use for use in _list_names(tree) if use[:2] not in PRESCRIBED[assignment]
            and (use[0] in ("disk", "field", "message") or use[1] not in API)]
    names = sorted({use[:2] for use in uses})
    variables = {node.id for node in ast.walk(tree) if isinstance(node, ast.Name)}
    taken = PRESCRIBED[assignment] | {("field", name) for name in variables} - set(names)
    pools = {kind: [name for name in rng.sample(pool, len(pool)) if is_tempting and (kind, name) not in taken]
             for kind, pool in TEMPTING.items()}
    rng.shuffle(names)
    new = {(kind, name): pools[kind].pop() if pools[kind] else f"x{number}"
           for number, (kind, name) in enumerate(names)}
    for kind, name, node, member in uses:
        word = new[kind, name]
        setattr(node, member, word if kind != "message" else word.upper() if member == "value" else f"on_{word}")
    return ast.unparse(tree) + "\n"
