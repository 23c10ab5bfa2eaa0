package io.parley.node.product;

import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.node.view.MemoryViews;
import io.parley.replica.LocalRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a node keeps when it crashes. */
record Disk(
    MemoryStore store, MemoryViews views, MemoryHeadStore heads, Map<String, String> records) {

  Disk {
    store.afterCommit(
        changes -> {
          views.committed(changes);
          changes.attached(LocalRecord.class).forEach(one -> records.put(one.key(), one.text()));
        });
  }

  static Disk empty() {
    return new Disk(new MemoryStore(), new MemoryViews(), new MemoryHeadStore(), new HashMap<>());
  }

  Disk copy() {
    MemoryHeadStore signed = new MemoryHeadStore();
    heads.load().logs().forEach((origin, log) -> signed.save(List.of(log), true));
    signed.saveKeys(heads.load().keys());
    return new Disk(store.copy(), views.copy(), signed, new HashMap<>(records));
  }

  Optional<String> record(String key) {
    return Optional.ofNullable(records.get(key));
  }
}
