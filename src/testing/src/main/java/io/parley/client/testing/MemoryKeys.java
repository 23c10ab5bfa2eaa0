package io.parley.client.testing;

import io.parley.persistence.AnswerUsage;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.StoredKeys;
import io.parley.replica.Changes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The table of idempotency keys and lanes, in memory. */
final class MemoryKeys implements StoredKeys {
  private final Map<String, IdempotentAnswer> byKey = new HashMap<>();

  private volatile AnswerUsage usage = AnswerUsage.NONE;

  void committed(Changes changes) {
    for (IdempotentAnswer answer : changes.attached(IdempotentAnswer.class)) {
      Optional.ofNullable(byKey.put(answer.key(), answer)).ifPresent(old -> add(old, -1));
      add(answer, 1);
    }
  }

  void forgetBefore(long micros) {
    for (IdempotentAnswer old :
        byKey.values().stream().filter(one -> one.createdMicros() < micros).toList()) {
      byKey.remove(old.key());
      add(old, -1);
    }
  }

  private void add(IdempotentAnswer answer, int sign) {
    AnswerUsage before = usage;
    usage = before.plus(answer.key(), sign, sign * answer.storedBytes());
  }

  @Override
  public Optional<IdempotentAnswer> find(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  @Override
  public AnswerUsage usage() {
    return usage;
  }
}
