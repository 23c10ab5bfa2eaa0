package io.parley.node.revert;

import io.parley.node.state.BatchService;
import io.parley.node.state.CellService;
import io.parley.node.state.CounterService;
import io.parley.node.state.ElementService;
import io.parley.node.state.RegisterService;

/** The services through which a revert reads and writes, so that all their rules apply to it. */
public record ValueServices(
    CellService cells,
    CounterService counters,
    RegisterService registers,
    ElementService elements,
    BatchService batches) {}
