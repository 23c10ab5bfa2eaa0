package io.parley.replica.internal;

import io.parley.merkle.Hash;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and writes, within one batch, who has created each stream and consumer group. */
public interface Owners {

  Optional<Owner> of(String subject);

  /** By subject. */
  Map<String, Owner> all();

  /** Stages a record in place of the subject's present one. */
  void put(String subject, @Nullable Hash user, long generation);
}
