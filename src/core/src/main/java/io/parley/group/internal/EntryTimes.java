package io.parley.group.internal;

import io.parley.replica.EntryRef;
import java.util.Optional;

/** Finds the timestamps of entries, on the writer's thread. */
@FunctionalInterface
public interface EntryTimes {
  /** Empty if the entry cannot be read. */
  Optional<Long> of(EntryRef ref);
}
