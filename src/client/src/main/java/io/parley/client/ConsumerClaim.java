package io.parley.client;

import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.LogFilter;
import io.parley.client.internal.http.Calls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * Detects that the same {@link LogConsumer} also runs with its cursor in another database, so that
 * every entry is handled twice, and warns of that. Nodes do not track consumers. So the first
 * consumer <b>claims</b> the work by writing its database's {@link Mark} into a register, and all
 * compare that with their own mark.
 *
 * <p>A copy of a database has the same id, so the mark also has a version. A consumer that starts
 * raises the version in the database, and only then in the register. Servers that share a database
 * therefore never find a higher version in the register, whereas one of two copies does. The step
 * is random, so that copies which start at the same time differ too.
 *
 * <p>One thread checks, and any thread may ask for the warnings.
 */
@NullMarked
final class ConsumerClaim {
  /** What tells a database from others, and from its copies. */
  record Mark(String id, long version) {
    /** Whether this database has, or has had, the mark with this {@link #text}. */
    boolean covers(String claimed) {
      String[] parts = claimed.split(" ", -1);
      return parts.length == 2
          && parts[0].equals(id)
          && parts[1].matches("[0-9]{1,18}")
          && Long.parseLong(parts[1]) <= version;
    }

    String text() {
      return id + " " + version;
    }
  }

  private static final System.Logger LOG = System.getLogger(LogConsumer.class.getName());

  /**
   * The time between checks. One check is not enough, because two nodes may each accept a claim,
   * and the loser learns that only later.
   */
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final int MAX_NAME_CHARS = 100;
  private static final int MAX_STEP = 1_000_000;

  private final String consumer;
  private final IntFunction<Mark> database;
  private final Register<String> claim;
  private volatile List<String> warnings = List.of();
  private long nextCheck = System.nanoTime();

  /** Whether the user lacks the rights for the register, which ends the regular checks. */
  private boolean forbidden;

  /** Whether this consumer has raised the version, which it does once after it starts. */
  private boolean hasRaisedVersion;

  /** {@code database} adds a step to the version of the cursor's database, and returns its mark. */
  ConsumerClaim(LogView log, String consumer, IntFunction<Mark> database) {
    this.consumer = consumer;
    this.database = database;
    this.claim =
        new Register<>(log.nodes, registerName(consumer, log.filter), Codec.text())
            .withLevel(ReplicationLevel.ONE);
  }

  /** Consumers of one name that read different entries do different work. */
  private static String registerName(String consumer, LogFilter filter) {
    List<String> patterns = filter.patterns().stream().distinct().sorted().toList();
    String selection = new LogFilter(patterns, filter.key(), filter.from(), filter.to()).addTo("");
    CRC32 checksum = new CRC32();
    checksum.update((consumer + "\n" + selection).getBytes(StandardCharsets.UTF_8));
    String readable = consumer.replaceAll("[^\\w.-]", "_");
    return "parley.consumers.%s.%08x"
        .formatted(
            readable.substring(0, Math.min(readable.length(), MAX_NAME_CHARS)),
            checksum.getValue());
  }

  List<String> warnings() {
    return warnings;
  }

  void checkIfDue() {
    if (!forbidden && System.nanoTime() - nextCheck >= 0) {
      nextCheck = System.nanoTime() + INTERVAL.toNanos();
      check();
    }
  }

  /**
   * Compares the marks, and updates the warnings. It throws nothing, because the consumer works
   * without this check.
   */
  void check() {
    try {
      warn(holdsClaim() ? List.of() : List.of(warning()));
    } catch (RuntimeException e) {
      forbidden = e instanceof RefusedException refusal && refusal.status() == Calls.FORBIDDEN;
      String unknown =
          "The consumer \"%s\" cannot tell whether it runs with another database too"
              .formatted(consumer);
      if (forbidden) {
        warn(
            List.of(
                "%s. Let its user read and write the register %s, and restart it"
                    .formatted(unknown, claim.name())));
      } else {
        LOG.log(System.Logger.Level.INFO, "{0}, and will try again: {1}", unknown, e.getMessage());
      }
    }
  }

  private void warn(List<String> found) {
    if (!found.equals(warnings)) {
      found.forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
    }
    warnings = found;
  }

  private boolean holdsClaim() {
    // Read the register before the database. Otherwise another server with the same database could
    // raise both in between, and the register would seem to be ahead. A step of 0 only reads.
    Optional<String> claimed = claim.get().map(Stored::value);
    Mark own = database.apply(0);
    if (claimed.isPresent() && !own.covers(claimed.get())) {
      return false;
    }
    if (!hasRaisedVersion) {
      own = database.apply(ThreadLocalRandom.current().nextInt(1, MAX_STEP));
      hasRaisedVersion = true;
    }
    if (claimed.isEmpty()) {
      return create(own);
    }
    if (!claimed.get().equals(own.text())) {
      claim.put(own.text());
    }
    return true;
  }

  /**
   * Makes the first claim. If another consumer was faster, returns whether it has the same
   * database.
   */
  private boolean create(Mark own) {
    try {
      claim.create(own.text());
      return true;
    } catch (RefusedException e) {
      if (!ElementLines.hasFailedCondition(e)) {
        throw e;
      }
      return claim.get().map(first -> database.apply(0).covers(first.value())).orElse(true);
    }
  }

  private String warning() {
    return ("The consumer \"%s\" has run with another database too, or with a copy of this one, so each entry is handled once in each."
            + " To share the work, give the servers one database, or use a processor."
            + " If the other database is no longer in use, as after a restore, delete the register %s")
        .formatted(consumer, claim.name());
  }
}
