package io.parley.client.testing;

import static io.parley.client.AppendOptions.DEFAULT;
import static io.parley.client.testing.ClientContract.next;
import static io.parley.client.testing.ClientContract.refused;
import static io.parley.client.testing.ClientContract.texts;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Appended;
import io.parley.client.AtomicBatch;
import io.parley.client.CursorStore;
import io.parley.client.Entry;
import io.parley.client.EntryIdentity;
import io.parley.client.EventLog;
import io.parley.client.LogConsumer;
import io.parley.client.LogView;
import io.parley.client.Outbox;
import io.parley.client.Parley;
import io.parley.client.SourceStatus;
import io.parley.client.StreamSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The part of the contract about streams, keys and identities. */
public interface StreamsContract extends ClientContract {
  /** Who the clients are logged in as. */
  Optional<String> user();

  @Test
  default void entriesAreSelectedByStreamKeyAndTime() {
    String key = "Jürgen +/%&=€";
    EventLog berlin = client("n1").stream(name("orders.berlin"));
    Appended a = berlin.append("a", TEXT, DEFAULT.withKey(key).withId(key));
    client("n1").stream(name("refunds")).append("b", TEXT, DEFAULT.withKey(key));
    Appended c = client("n1").stream(name("orders.rome")).append("c", TEXT);
    Appended d = berlin.append("d", TEXT);
    awaitReplication();

    Parley reader = client("n2");
    LogView all = reader.streams(name("**"));
    LogView orders = reader.streams(name("orders.*"));
    assertEquals(List.of("a", "d"), consume(berlin, ""));
    assertEquals(List.of("a", "c", "d"), consume(orders, ""));
    assertEquals(List.of("b", "c"), consume(reader.streams(name("refunds"), name("*.rome")), ""));
    assertEquals(List.of("a", "b"), consume(all.ofKey(key), ""));
    assertEquals(List.of("c"), consume(all.from(c.timestamp()).to(d.timestamp()), ""));
    assertEquals(3, orders.lag("").entries());
    assertEquals(List.of("b"), texts(all.ofKey(key).latest(1)));

    EventLog.Page newest = orders.listBackwards("", 2);
    EventLog.Page oldest = orders.listBackwards(newest.next(), 2);
    assertEquals(List.of("d", "c"), texts(newest));
    assertEquals(List.of("a"), texts(oldest));
    assertTrue(newest.more());
    assertFalse(oldest.more());
    assertEquals(List.of("d"), texts(orders.list(orders.list("", 2).next(), 2)));

    for (Entry entry : List.of(oldest.entries().get(0), reader.log().entry(a).orElseThrow())) {
      assertEquals(name("orders.berlin"), entry.stream());
      assertEquals(Optional.of(key), entry.key());
      assertEquals(Optional.of(key), entry.identity().flatMap(EntryIdentity::id));
      assertEquals(user(), entry.writer());
    }
    assertEquals(
        List.of(
            new StreamSummary(name("orders.berlin"), 2, 2, a.timestamp(), d.timestamp(), 0, 0),
            new StreamSummary(name("orders.rome"), 1, 1, c.timestamp(), c.timestamp(), 0, 0)),
        reader.listStreams(name("orders.*")));
  }

  @Test
  default void aProducerResumesAtAnotherNode() {
    String source = name("till/ü 1");
    EventLog here = client("n1").stream(name("sales"));
    EventLog there = client("n2").stream(name("sales"));
    assertEquals(new SourceStatus(0, List.of()), client("n2").source(source));
    Appended first = here.append("4", TEXT, DEFAULT.withSource(source, 4));
    here.append("1", TEXT, DEFAULT.withSource(source, 1));
    awaitReplication();

    assertEquals(
        new SourceStatus(1, List.of(new SourceStatus.Gap(2, 3))), client("n2").source(source));
    assertEquals(client("n2").source(source), client("n2").source(source, name("sales")));
    Appended again = there.append("4", TEXT, DEFAULT.withSource(source, 4));
    assertEquals(first, again);
    assertFalse(first.duplicate());
    assertTrue(again.duplicate());
    refused("merge-conflict", () -> there.append("other", TEXT, DEFAULT.withSource(source, 4)));
    assertEquals(
        new EntryIdentity(Optional.empty(), Optional.of(source), 1),
        there.latest(1).entries().get(0).identity().orElseThrow());
  }

  @Test
  default void copiesFromBothSidesOfASplitAreConsumedOnce() {
    EventLog here = client("n1").stream(name("orders"));
    EventLog there = client("n2").stream(name("orders"));
    String start = there.end();
    EventLog.Page during;
    try {
      split();
      here.append("a", TEXT, DEFAULT.withId("same"));
      assertFalse(there.append("a", TEXT, DEFAULT.withId("same")).duplicate());
      during = there.read(start, 10);
      here.append("b", TEXT, DEFAULT.withId("disputed"));
      there.append("c", TEXT, DEFAULT.withId("disputed"));
    } finally {
      heal();
    }
    assertEquals(List.of("a"), texts(during));
    assertEquals(List.of("b", "c"), consume(here, during.next()).stream().sorted().toList());
    assertEquals(
        Map.of("a", false, "b", true, "c", true),
        here.read(start, 10).entries().stream()
            .collect(Collectors.toMap(entry -> entry.as(TEXT), Entry::conflict)));
    assertEquals(4, here.list("", 10).entries().size());
  }

  @Test
  default void aBatchSkipsItsDuplicatesAndFailsWholeOnAConflict() {
    Parley parley = client("n1");
    EventLog orders = parley.stream(name("orders"));
    AtomicBatch batch =
        parley
            .batch()
            .append(orders, "once", TEXT, DEFAULT.withId("1"))
            .append(orders, "each", TEXT)
            .add(parley.counter(name("commits")), 1);
    batch.commit();
    assertEquals(
        List.of(true, false), batch.commit().entries().stream().map(Appended::duplicate).toList());
    refused("merge-conflict", batch.append(orders, "other", TEXT, DEFAULT.withId("1"))::commit);
    assertEquals(List.of("once", "each", "each"), consume(orders, ""));
    assertEquals(2, parley.counter(name("commits")).value().intValue());
  }

  @Test
  default void plainAppendsGetIdentitiesOfTheirOwn() {
    Parley parley = client("n1");
    String start = parley.log().end();
    parley.log().append("a", TEXT);
    parley.batch().append("a", TEXT).append("a", TEXT).commit();
    assertEquals(
        3,
        parley.stream("default").read(start, 10).entries().stream()
            .map(entry -> entry.identity().orElseThrow())
            .distinct()
            .count());
  }

  @Test
  default void anOutboxFeedsTheConsumerOfAStream() throws Exception {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:" + name("streams") + ";OPTIMIZE_REUSE_RESULTS=0");
    EventLog orders = client("n1").stream(name("orders"));
    orders.append("first", TEXT, DEFAULT.withId("taken"));
    BlockingQueue<Entry> consumed = new LinkedBlockingQueue<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    try (var connection = database.getConnection();
        var statement = connection.createStatement()) {
      try (Outbox outbox = orders.outbox(database);
          LogConsumer consumer =
              client("n2").stream(name("orders"))
                  .ofKey("ann")
                  .consumer(CursorStore.inMemory(), consumed::addAll)) {
        threads.execute(outbox);
        threads.execute(consumer);
        outbox.append("conflicting", TEXT, DEFAULT.withId("taken"));
        outbox.append("of bob", TEXT, DEFAULT.withKey("bob"));
        outbox.append("of ann", TEXT, DEFAULT.withKey("ann"));
        assertEquals("of ann", next(consumed).as(TEXT));
        eventually(
            "only the conflicting row stays",
            () -> {
              try (var rows = statement.executeQuery("SELECT refused FROM parley_outbox")) {
                return rows.next() && rows.getString(1) != null && !rows.next();
              }
            },
            Boolean.TRUE::equals);
        eventually("no lag", consumer::lag, lag -> lag.entries() == 0);
      } finally {
        threads.shutdown();
      }
      assertTrue(threads.awaitTermination(1, TimeUnit.MINUTES));
    }
  }

  @Test
  default void badStreamsAndOptionsAreNamed() {
    Parley parley = client("n1");
    Map.<String, Executable>of(
            "stream: got \"orders.*\"", () -> parley.stream("orders.*"),
            "stream: got \"**.rome\"", () -> parley.streams("**.rome"),
            "key:", () -> parley.log().ofKey(""),
            "id:", () -> DEFAULT.withId("\ud800"),
            "sequence:", () -> DEFAULT.withSource("till", 0),
            "identity:", () -> DEFAULT.withId("1").withSource("till", 1),
            "options:", () -> parley.batch().append(parley.log(), "a", TEXT, DEFAULT.atLeastOnce()))
        .forEach(
            (start, call) ->
                assertTrue(
                    assertThrows(IllegalArgumentException.class, call)
                        .getMessage()
                        .startsWith(start),
                    start));
    refused(
        "invalid-request", () -> parley.log().from(Instant.now()).to(Instant.EPOCH).read("", 1));
  }

  /** Reads the feed to its end, one entry at a time. */
  static List<String> consume(LogView view, String cursor) {
    EventLog.Page page = view.read(cursor, 1);
    List<String> all = new ArrayList<>(texts(page));
    while (page.more()) {
      page = view.read(page.next(), 1);
      all.addAll(texts(page));
    }
    return all;
  }
}
