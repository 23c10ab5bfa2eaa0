package io.parley.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * Warns a consumer whose work another one does too, with a cursor in another database. The nodes
 * know no consumers, so the first one writes its database's id into a register, and all compare
 * that with their own. One thread checks, and any thread may ask for the warnings.
 */
@NullMarked
final class ConsumerClaim {
  private static final System.Logger LOG = System.getLogger(LogConsumer.class.getName());

  /** Two nodes may each accept a claim, and the loser learns that only from a later check. */
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final int MAX_NAME_CHARS = 100;
  private static final int FORBIDDEN = 403;

  private final String consumer;
  private final Supplier<String> database;
  private final Register<String> claim;
  private volatile List<String> warnings = List.of();
  private long nextCheck = System.nanoTime();
  private boolean forbidden;

  /** {@code database} gives the id of the database that has the consumer's cursor. */
  ConsumerClaim(LogView log, String consumer, Supplier<String> database) {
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

  /** It never fails, because the consumer works without it. */
  void check() {
    try {
      String own = database.get();
      List<String> found = firstDatabase(own).equals(own) ? List.of() : List.of(warning());
      if (!found.equals(warnings)) {
        found.forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
      }
      warnings = found;
    } catch (RuntimeException e) {
      forbidden = e instanceof RefusedException refusal && refusal.status() == FORBIDDEN;
      LOG.log(
          System.Logger.Level.INFO,
          "The consumer \"{0}\" cannot tell whether another database has its cursor too. That takes the register {1}: {2}",
          consumer,
          claim.name(),
          e.getMessage());
    }
  }

  private String firstDatabase(String own) {
    return claim.get().map(Stored::value).orElseGet(() -> claim(own));
  }

  private String claim(String own) {
    try {
      claim.create(own);
      return own;
    } catch (RefusedException e) {
      if (!ElementLines.hasFailedCondition(e)) {
        throw e;
      }
      return claim.get().map(Stored::value).orElse(own);
    }
  }

  private String warning() {
    return ("The consumer \"%s\" has run with another database too, so each entry is handled once in each."
            + " To share the work, give the servers one database, or use a processor."
            + " If the other database is no longer in use, delete the register %s")
        .formatted(consumer, claim.name());
  }
}
