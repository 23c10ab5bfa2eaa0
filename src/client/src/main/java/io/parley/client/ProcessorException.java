package io.parley.client;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A processor or one of its partitions cannot go on. The stored checkpoints stay.
 *
 * @since 1.0.0
 */
public final class ProcessorException extends ParleyException {
  private static final long serialVersionUID = 1;
  private static final int ALL = -1;

  private final int partition;

  ProcessorException(String group, String problem, @Nullable Throwable cause) {
    super("Processor of group \"%s\": %s".formatted(group, problem), cause);
    this.partition = ALL;
  }

  ProcessorException(String group, int partition, String problem, @Nullable Throwable cause) {
    super("Partition %d of group \"%s\": %s".formatted(partition, group, problem), cause);
    this.partition = partition;
  }

  /** The partition; empty if the problem concerns the whole processor. */
  public OptionalInt partition() {
    return partition == ALL ? OptionalInt.empty() : OptionalInt.of(partition);
  }
}
