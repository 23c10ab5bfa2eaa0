package io.parley.kafka;

import io.parley.cli.support.CommandException;
import java.util.List;
import java.util.Optional;

/**
 * A report that nothing is being read from some partitions, with the likely cause. The instance
 * that sees it writes it into a register in Parley, because a command or another instance may have
 * settings that do not even name the topic.
 *
 * @param time when the instance saw it, in milliseconds
 */
record Stall(long time, String reason) {
  private static final String REGISTER = "stall";

  /** An instance repeats its report every ten seconds while the stall lasts. */
  private static final long VALID_MILLIS = 30_000;

  void publish(ParleyApi parley) {
    parley.store(REGISTER, this);
  }

  /** Empty if no instance has reported one lately. */
  static Optional<String> reported(ParleyApi parley, long now) {
    try {
      return parley
          .load(REGISTER, Stall.class)
          .filter(stall -> now - stall.time() < VALID_MILLIS)
          .map(Stall::reason);
    } catch (ParleyApi.UnavailableException | CommandException e) {
      return Optional.of("unknown, because Parley cannot be asked: " + e.getMessage());
    }
  }

  static String reasonFor(List<String> partitions) {
    return "nothing is being read from %s. Check that all instances have the same parley.topics, and see their logs. After a crash of a broker, look for a hanging transaction with kafka-transactions.sh find-hanging"
        .formatted(listOf(partitions));
  }

  /** Names the first ten. */
  static String listOf(List<String> partitions) {
    return String.join(", ", partitions.subList(0, Math.min(10, partitions.size())))
        + (partitions.size() > 10 ? " and others" : "");
  }
}
