# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles the user's source, and evaluates it for each combination of parameters."""

from __future__ import annotations

import sys

import recorder
import surroundings
from comments import Comments
from environment import make_builtins
from hidden_state import HiddenIterator, Watch
from import_uses import computes_timeouts, find_optional_imports, find_uses, replace_uniform_timeouts
from instrument import instrument
from libraries import ALLOWED, Importer, ModuleClass
from node_api import ClientApi, Disk, NodeApi
from node_class import NodeClass, find_class
from parameters import DurationFlow, find_parameters
from plain_data import Definitions
from problems import MODULE_NAME, Problem
from source_index import SourceIndex

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

_EVALUATIONS_MAX = 16
_LOAD_BUDGET_IN_NODES = 1000


class Module:
    """The module that results from running the source with some parameters."""

    def __init__(self, program: Program, overrides: dict[str, Any]) -> None:
        self.index: SourceIndex = program.index
        self.uses: list[str] = program.uses
        self.importer = Importer(recorder.write, program.optional_imports)
        module = sys.modules[MODULE_NAME] = ModuleClass(MODULE_NAME)
        self.namespace: dict[str, Any] = vars(module)
        self.builtins = self.namespace['__builtins__'] = make_builtins(self.importer, overrides)
        self.builtins.update(program.hooks)
        # An import inside a function should not count towards the time of a step.
        for name in program.imports:
            self.importer.load(name)
        recorder.begin(_LOAD_BUDGET_IN_NODES)
        self.log_levels: dict[str, int] = {}
        surroundings.begin_loading(self.log_levels)
        exec(program.code, self.namespace)


class Evaluation(Module):
    """A module with a class Node."""

    def __init__(self, program: Program, overrides: dict[str, Any]) -> None:
        super().__init__(program, overrides)
        user_class = find_class(self.namespace, self.index)
        self.node_class: NodeClass = NodeClass(user_class, self.index, self.namespace.get('MESSAGE_IDS', {}))
        self.definitions: Definitions = Definitions(self.namespace, program.code)
        self.definitions.method_names = self.node_class.method_names
        metaclass: Any = type(user_class)
        apis = (ClientApi, NodeApi) if self.node_class.answers_client else (NodeApi,)
        self.cls: Any = metaclass('Node', (user_class, *apis), {'__module__': MODULE_NAME})
        for name in sorted(getattr(self.cls, '__abstractmethods__', ())):
            raise Problem(f'`{name}` is abstract. Define it in `Node`.', self.index.line_of_definition(name))
        try:
            self.watch = Watch(self.namespace, self.cls, self.importer.modules, (Disk, *apis))
        except HiddenIterator as problem:
            problem.line = self.index.line_of_definition(problem.name)
            raise


class Program:
    def __init__(self, index: SourceIndex) -> None:
        self.index = index
        self.comments = Comments(index)
        self.optional_imports = find_optional_imports(index)
        self.uses = find_uses(index, replace_uniform_timeouts(index))
        self.may_draw_timeouts = 'seed' in self.uses and computes_timeouts(index)
        flow = DurationFlow(index)
        self.durations = sorted(flow.literals)
        self.parameters = find_parameters(index, flow)
        names = [alias.name for node in index.nodes('Import') for alias in node.names]
        names += [node.module for node in index.nodes('ImportFrom')]
        self.imports = [name for name in names if name in ALLOWED]
        self.code = instrument(index, self.parameters)
        self.hooks: dict[str, Any] = {}  # These replace or add built-ins; see step_probe.py.
        self._evaluations: dict[str, Evaluation] = {}

    def evaluate(self, values: dict[str, Any] | None = None) -> Evaluation:
        """values has the parameters that differ from their defaults."""
        key = repr(values) if values else ''
        if key not in self._evaluations:
            if len(self._evaluations) >= _EVALUATIONS_MAX:
                self.forget()
            overrides = {parameter.name: parameter.convert(values[parameter.name])
                         for parameter in self.parameters if values and parameter.name in values}
            self._evaluations[key] = Evaluation(self, overrides)
        return self._evaluations[key]

    def forget(self) -> None:
        """Drops the evaluations, for example because a step has changed one."""
        self._evaluations.clear()
