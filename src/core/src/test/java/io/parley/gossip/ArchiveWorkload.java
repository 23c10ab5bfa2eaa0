package io.parley.gossip;

import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.retention.Erasures;
import io.parley.retention.StreamPolicy;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The writes of an {@link ArchiveWorld}. A stream's retention is the same throughout a run. */
final class ArchiveWorkload {
  static final String ARCHIVED = "cold.forever";
  static final String LIMITED = "cold.limited";
  static final String EXPIRING = "expiring";
  static final String KEPT = "kept";
  private static final int LARGE_BYTES = 9_000;

  final List<String> streams;
  private final Random random;
  private final Map<String, StreamPolicy> policies = new TreeMap<>();
  private int ids;

  ArchiveWorkload(Random random, boolean byPattern) {
    this.random = random;
    streams =
        any(
            List.of(
                List.of(ARCHIVED),
                List.of(LIMITED),
                List.of(ARCHIVED, EXPIRING),
                List.of(LIMITED, EXPIRING),
                List.of(ARCHIVED, LIMITED, EXPIRING),
                List.of(ARCHIVED, LIMITED, KEPT)));
    for (String stream : streams) {
      RetentionLimits none = RetentionLimits.NONE;
      RetentionLimits kept =
          stream.equals(LIMITED)
              ? limits(10 + random.nextInt(20))
              : stream.equals(EXPIRING) ? limits(2) : none;
      boolean hard = random.nextInt(3) == 0;
      policies.put(
          stream,
          new StreamPolicy(
              byPattern ? stream.replace("cold.", "*.") : stream,
              hard ? none : kept,
              hard ? kept : none,
              true,
              stream.startsWith("cold.") ? limits(1) : none));
    }
  }

  /** About what a stream gets in this time. */
  private RetentionLimits limits(long seconds) {
    return any(
        List.of(
            new RetentionLimits(seconds * 1_000_000, 0, 0),
            new RetentionLimits(0, seconds * 25, 0),
            new RetentionLimits(0, 0, seconds * 1_500)));
  }

  /** Its retention or its hard limit. */
  RetentionLimits kept(String stream) {
    StreamPolicy policy = policies.get(stream);
    return policy.retention().equals(RetentionLimits.NONE)
        ? policy.hardLimit()
        : policy.retention();
  }

  RetentionLimits local(String stream) {
    return policies.get(stream).archive();
  }

  void setPolicies(WriteBatch batch) {

    policies.values().forEach(policy -> policy.write(batch));
  }

  /** Some entries, of one stream or mixed. */
  List<NewEntry> entries() {
    List<String> into = random.nextBoolean() ? streams : List.of(any(streams));
    return Stream.generate(() -> entry(any(into)))
        .limit(random.nextInt(4) == 0 ? 100 + random.nextInt(200) : 3)
        .toList();
  }

  private NewEntry entry(String stream) {
    byte[] payload = new byte[random.nextInt(150) == 0 ? LARGE_BYTES : random.nextInt(9)];
    random.nextBytes(payload);
    return new NewEntry(
        stream,
        "text/plain",
        payload,
        new EntryAttributes(
            random.nextBoolean() ? key() : null,
            random.nextInt(10) == 0 ? Identity.of("id" + ids++) : null,
            null));
  }

  private String key() {
    return "key" + random.nextInt(8);
  }

  void erase(WriteBatch batch, Store store, List<Entry> written) {
    List<Entry> known =
        written.stream().filter(one -> one.version() <= batch.version(one.origin())).toList();
    if (known.isEmpty() || random.nextBoolean()) {
      Erasures.key(
          batch, store, key(), random.nextBoolean() ? any(streams) : null, "request", "admin");
    } else {
      Erasures.entry(batch, any(known), "request", "admin");
    }
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
