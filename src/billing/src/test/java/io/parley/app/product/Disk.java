package io.parley.app.product;

import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.replica.LocalRecord;
import io.parley.segment.MemoryPages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a node keeps when it crashes. */
record Disk(
    MemoryStore store,
    MemoryPages views,
    MemoryHeadStore heads,
    Map<String, String> records,
    Map<String, Long> marks) {
  private static final String RESTORED = "simulated-restore";

  Disk {
    store.afterCommit(
        changes ->
            changes.attached(LocalRecord.class).forEach(one -> records.put(one.key(), one.text())));
  }

  static Disk empty() {
    return new Disk(
        new MemoryStore(),
        new MemoryPages(),
        new MemoryHeadStore(),
        new HashMap<>(),
        new HashMap<>());
  }

  Disk copy() {
    MemoryHeadStore signed = new MemoryHeadStore();
    heads.load().logs().forEach((origin, log) -> signed.save(List.of(log), true));
    signed.saveKeys(heads.load().keys());
    return new Disk(
        store.copy(), views.copy(), signed, new HashMap<>(records), new HashMap<>(marks));
  }

  Disk withoutIndexes() {
    Disk copy = copy();
    return new Disk(copy.store, new MemoryPages(), copy.heads, copy.records, copy.marks);
  }

  /** A copy that knows that it has come from a backup. */
  Disk restored(long time) {
    Disk copy = copy();
    copy.records.put(RESTORED, Long.toString(time));
    return copy;
  }

  /** The time of its latest restore, or 0. */
  long restored() {
    return record(RESTORED).map(Long::parseLong).orElse(0L);
  }

  Optional<String> record(String key) {
    return Optional.ofNullable(records.get(key));
  }
}
