package io.parley.client.internal.operation;

import java.util.Objects;

/** What a write demands of the values that its register, member or key has. */
public sealed interface Condition {
  Condition NONE = new None();
  Condition ABSENT = new Absent();

  record None() implements Condition {}

  /** There must be no value. */
  record Absent() implements Condition {}

  /** The values must be those that were read with this stamp or version. */
  record Unchanged(String version) implements Condition {
    public Unchanged {
      Objects.requireNonNull(version, "version");
    }
  }

  /** The write replaces only the values that were read with this version, and leaves others. */
  record Replacing(String version) implements Condition {
    public Replacing {
      Objects.requireNonNull(version, "version");
    }
  }
}
