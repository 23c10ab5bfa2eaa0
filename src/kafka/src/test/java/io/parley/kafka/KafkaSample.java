package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * What a release's {@code kafka.tar.gz} holds: the folders of a broker, a node and the program,
 * with three applications that were stopped in the middle of their work. Each has a topic of its
 * own with the same events. Those must stay as they are, because the recordings have them.
 */
abstract class KafkaSample extends KafkaFixture {
  static final String ARCHIVE = "kafka.tar.gz";

  /** The topic of an application that rolls up, and has its local stores. */
  static final String KEPT = "kept";

  /** The topic of one that must restore them from the changelogs. */
  static final String MOVED = "moved";

  /** The topic of one that copies, and numbers the records by their offsets. */
  static final String RAW = "raw";

  static final List<String> TOPICS = List.of(KEPT, MOVED, RAW);
  static final int BATCH_EVENTS = 8;

  /** Each batch has a digit of its own in a key's total, which thus shows what went wrong. */
  enum Batch {
    /** Parley has it, and the sender has committed its offsets. */
    COMMITTED,
    /** Parley has it, but the sender has not committed, and so sends it again. */
    UNCOMMITTED,
    /** Its roll-ups are in their topic, but not in Parley. */
    UNSENT,
    /** Its sums are only in a store. */
    OPEN,
    /** It is only in the input. */
    UNREAD,
    /** It arrives after the upgrade. */
    NEW;

    /** Its place in a key's total, counted from the right and from 0. */
    int digit() {
      return List.of(values()).indexOf(this);
    }
  }

  /** The recorded topics and offsets must not expire, however old they are. */
  static void startServers() throws Exception {
    var lasting = Map.of("log.retention.ms", "-1", "offsets.retention.minutes", "50000000");
    startServers(new LocalBroker(folder.resolve("broker"), lasting));
  }

  /** Sends four events for each of two keys, from the given partition on in turn. */
  static void send(String topic, Batch batch, int partition) throws Exception {
    for (int i = 0; i < BATCH_EVENTS; i++) {
      // A store has short ids as they are, and long ones as hashes.
      String id = (i % 3 == 0 ? "an-id-that-is-hashed-" : "") + batch.digit() + "-" + i;
      String time = i % 4 < 2 ? "2026-01-31T23:30:00Z" : "2026-02-01T00:30:00Z";
      String json =
          "{\"id\":\"%s\",\"time\":\"%s\",\"model\":\"m%s\",\"n\":1%s}"
              .formatted(id, time, i % 2, "0".repeat(batch.digit()));
      send(topic, (partition + i) % 2, i < 4 ? "acme" : "zeta", json);
    }
  }

  static void sendUnreadable(String topic, Batch batch) throws Exception {
    send(topic, 0, "acme", batch.name());
  }

  private static void send(String topic, int partition, String key, String value) throws Exception {
    producer
        .send(new ProducerRecord<>(topic, partition, key.getBytes(UTF_8), value.getBytes(UTF_8)))
        .get();
  }

  /** The totals once each batch up to this one has counted exactly once. */
  static String totalsUpTo(Batch last) {
    return "acme,%1$s\nzeta,%1$s".formatted("4".repeat(last.digit() + 1));
  }
}
