package io.parley.client.internal.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** When a written value disappears, by the node's clock. */
public sealed interface Expiry {
  Expiry NEVER = new Never();

  record Never() implements Expiry {}

  record After(Duration time) implements Expiry {
    public After {
      if (!Objects.requireNonNull(time, "time").isPositive()) {
        throw new IllegalArgumentException("time: got " + time + ", want more than 0");
      }
    }
  }

  record At(Instant time) implements Expiry {
    public At {
      Objects.requireNonNull(time, "time");
    }
  }
}
