package io.parley.api.local;

import io.parley.api.data.CounterExpiries;
import io.parley.api.data.DataType;
import io.parley.api.data.ElementType;
import io.parley.api.data.WatchQuery;
import io.parley.api.stream.CellEvents;
import io.parley.api.tlog.LogEntries;
import io.parley.api.tlog.ReceiptRequest;
import io.parley.api.tlog.SignedLogs;
import io.parley.checkpoint.Checkpoints;
import io.parley.crdt.VersionVector;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.group.EventChanges;
import io.parley.node.group.PartitionStates;
import io.parley.persistence.query.LogSieve;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.EntryFilter;
import io.parley.retention.CleanerStatus;
import java.util.function.Predicate;

/** What the {@link Routes} need of a node, whose data may be in memory or in a database. */
public interface RouteNode extends NodeStatus {
  DataServices data();

  CleanerStatus cleanerStatus();

  /** Tells what corrections have changed. */
  EventChanges eventChanges();

  CounterExpiries counterExpiries();

  /** As {@link DataType#list}. */
  NamedPage<DataType.Item> items(DataType<?> type, String prefix, String after, int max);

  /** As {@link ElementType.Count}. */
  long count(ElementType type, String prefix, Predicate<String> wanted);

  /** The events of a watch that has seen nothing yet. */
  CellEvents watch(WatchQuery query);

  /** Lists the selected entries in the order of the log, or in the reverse order. */
  LogSieve.Source list(EntryFilter filter, boolean descending);

  /** Counts the selected entries after a cursor, with every copy of an identity. */
  long countAfter(VersionVector cursor, EntryFilter filter);

  LogEntries entries();

  SignedLogs signedLogs();

  /** Waits until a receipt has the signatures that it can get within its time. */
  void awaitSignatures(ReceiptRequest receipt);

  CheckpointService checkpoints();

  /** Stores a state, and submits it to a checkpoint. */
  Checkpoints.Submitted submitState(
      String checkpoint, String owner, long logicalTime, byte[] state);

  byte[] submittedState(String checkpoint, String owner);

  PartitionStates partitionStates();

  /** The names of {@link #items}. */
  default NamedPage<String> names(DataType<?> type, String prefix, String after, int max) {
    return items(type, prefix, after, max).map(DataType.Item::name);
  }
}
