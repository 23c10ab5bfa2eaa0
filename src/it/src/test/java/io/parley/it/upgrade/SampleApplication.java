package io.parley.it.upgrade;

import io.parley.client.AppendOptions;
import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.Outbox;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.State;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Stores what the Java client encodes itself: a processor's states and a row of the outbox. The
 * recorder runs it with the released client, and the tests continue with today's.
 */
@NullMarked
final class SampleApplication {
  static final int PARTITIONS = 2;
  static final State<Long> COUNTS = State.of("counts", Codec.longs());

  private SampleApplication() {}

  /** Takes a node's URL, the administrator's password file and the URL of a new H2 database. */
  public static void main(String[] args) throws IOException {
    String password = Files.readString(Path.of(args[1])).strip();
    try (Parley parley = Parley.at(URI.create(args[0])).login("admin", password).connect();
        Outbox outbox = outbox(parley, args[2])) {
      countOrders(parley, entry -> {});
      outbox.append("a refund", Codec.text(), AppendOptions.DEFAULT.withKey("tea"));
    }
  }

  /** Counts the orders of each key, until the group has caught up. */
  static void countOrders(Parley parley, Consumer<Entry> handled) {
    try (Processor processor =
        parley
            .processor("billing")
            .streams("orders.*")
            .partitions(PARTITIONS)
            .states(COUNTS)
            .start(
                (entry, partition) -> {
                  partition.state(COUNTS).merge(entry.key().orElseThrow(), 1L, Long::sum);
                  handled.accept(entry);
                })) {
      processor.awaitCaughtUp(Duration.ofMinutes(Eventually.DEADLINE_MINUTES));
    }
  }

  static Outbox outbox(Parley parley, String url) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL(url);
    return parley.stream("refunds").outbox(database);
  }
}
