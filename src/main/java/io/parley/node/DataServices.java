package io.parley.node;

import io.parley.node.config.Settings;
import io.parley.node.state.BatchService;
import io.parley.node.state.CellService;
import io.parley.node.state.CounterService;
import io.parley.node.state.EventLog;
import io.parley.node.state.RegisterService;

/** The services that a batch may write through, on a server or in the in-memory cluster. */
public record DataServices(
    Settings settings,
    EventLog log,
    CellService cells,
    CounterService counters,
    RegisterService registers,
    BatchService batches) {}
