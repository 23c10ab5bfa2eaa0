package io.parley.node.state;

import io.parley.node.error.TooLargeException;
import io.parley.replica.NewEntry;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Overflow;

/**
 * Refuses entries that alone exceed their stream's hard limit. Retention would drop them at once,
 * together with all earlier entries of the stream.
 */
final class HardLimitCheck {
  private HardLimitCheck() {}

  /** Call it before the entry is staged. */
  static void require(WriteBatch batch, NewEntry entry) {
    batch.overflow(entry).ifPresent(over -> refuse("The entry", over, "Raise the limit"));
  }

  /** As {@link WriteBatch#together}, for writes whose entries must also fit together. */
  static void together(WriteBatch batch, Runnable writes) {
    long before = batch.version(batch.current());
    batch.together(
        () -> {
          writes.run();
          batch
              .overflowAfter(before)
              .ifPresent(over -> refuse("The batch", over, "Split it, or raise the limit"));
        });
  }

  private static void refuse(String what, Overflow over, String advice) {
    throw new TooLargeException(
        "%s has %d %s for stream \"%s\", whose hardLimit of %d %s would drop them at once. %s."
            .formatted(
                what,
                over.amount(),
                over.unit(),
                over.stream(),
                over.limit(),
                over.unit(),
                advice));
  }
}
