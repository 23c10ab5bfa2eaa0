package io.parley.api.stream;

import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Optional;

/** A kind of named item that can be watched. Thread-safe. */
public interface Watchable {
  /** The kind of cell that changes these items. */
  CellKind<?> kind();

  /** At most {@code max} names that begin with {@code prefix} and follow {@code after}. */
  NamedPage<String> names(String prefix, String after, int max);

  /** The names of the items that change with every log entry. */
  List<String> ofTheLog();

  /** The item with these cells as JSON without line breaks; empty if it does not exist. */
  Optional<String> json(String name, List<? extends NamedCell> cells, ReplicaState state);
}
