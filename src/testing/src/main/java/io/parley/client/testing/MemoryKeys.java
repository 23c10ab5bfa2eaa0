package io.parley.client.testing;

import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.StoredKeys;
import io.parley.replica.Changes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The table of idempotency keys, in memory. */
final class MemoryKeys implements StoredKeys {
  private final Map<String, IdempotentAnswer> byKey = new HashMap<>();

  void committed(Changes changes) {
    changes.attached(IdempotentAnswer.class).forEach(one -> byKey.put(one.key(), one));
  }

  void forgetBefore(long micros) {
    byKey.values().removeIf(one -> one.createdMicros() < micros);
  }

  @Override
  public Optional<IdempotentAnswer> find(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  @Override
  public long count() {
    return byKey.size();
  }
}
