package io.parley.kafka;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Saves this build's {@link KafkaSample} in {@code target/released}. It is a tool, in no shard. */
class KafkaRecorder extends KafkaSample {
  private static final String VIEW =
      """
      {"streams": "usage", "time": "/time", "period": "month", "fields": {"model": "/model"},
       "computed": {"cost": "n * 1"}, "values": {"n": {"sum": "cost"}}}
      """;

  @Test
  void record() throws Exception {
    startServers();
    TOPICS.forEach(topic -> createTopic(topic, 2));
    // The program stops if the hash of a view changes, so a later view is recorded too.
    Files.writeString(folder.resolve("later.json"), VIEW.replace("n * 1", "n + 0"));
    String more = "parley.id=/id\nparley.repeats=3650d\nparley.view.2026-02=later.json\n";
    Pipeline kept = new Pipeline(KEPT, true, VIEW, more);
    Pipeline moved = new Pipeline(MOVED, true, VIEW, more);
    List<Pipeline> rollUps = List.of(kept, moved);
    List<Pipeline> all = List.of(kept, moved, new Pipeline(RAW, false, VIEW, ""));

    for (Pipeline one : all) {
      sendUnreadable(one.settings.topics.get(0), Batch.COMMITTED);
      one.start();
    }
    deliver(Batch.COMMITTED, all);
    Map<String, Map<TopicPartition, OffsetAndMetadata>> committed = new HashMap<>();
    for (Pipeline one : all) {
      String group = one.settings.senderGroup();
      committed.put(
          group, admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get());
    }
    deliver(Batch.UNCOMMITTED, all);
    all.get(2).stop();

    // The node's data is saved as it is now, as if it were down from here on.
    node.stop();
    node.run("cp -Rp data saved");
    node.start();
    deliver(Batch.UNSENT, rollUps);
    for (Pipeline one : rollUps) {
      one.stop();
      // No flush is due within a hundred years.
      one.start("parley.flush=36500d");
    }
    sendToAll(Batch.OPEN);
    String counted = "events: " + BATCH_EVENTS * (Batch.OPEN.digit() + 1);
    for (Pipeline one : rollUps) {
      eventually(counted, () -> assertHas(counted, one.command("status")));
      one.stop();
      assertEquals(totalsUpTo(Batch.UNSENT), one.totals(), one.name);
    }
    sendToAll(Batch.UNREAD);
    for (String topic : TOPICS) {
      sendUnreadable(topic, Batch.UNREAD);
    }
    // This is what a crash between an append and its commit leaves.
    for (var group : committed.entrySet()) {
      admin.alterConsumerGroupOffsets(group.getKey(), group.getValue()).all().get();
    }
    node.stop();
    broker.kill();
    pack(moved);
  }

  private static void sendToAll(Batch batch) throws Exception {
    for (String topic : TOPICS) {
      send(topic, batch, 0);
    }
  }

  private static void deliver(Batch batch, List<Pipeline> running) throws Exception {
    sendToAll(batch);
    for (Pipeline one : running) {
      one.await();
      assertEquals(totalsUpTo(batch), one.totals(), one.name);
    }
  }

  /** Leaves out the logs, and the large files that a start makes anew. */
  private static void pack(Pipeline withoutStores) throws Exception {
    node.run(
        """
        rm -r data; mv saved data
        rm -r data/n1/server data/n1/log data/*.jsa parley-kafka/*/copy-1/"$1"
        find broker/data parley-kafka -name '*.index' -delete -o -name '*.timeindex' -delete -o -name 'LOG*' -delete
        tar -czf "$2" data broker/data parley-kafka *.properties *.json *.token
        """,
        withoutStores.name,
        Files.createDirectories(Path.of("target/released")).resolve(ARCHIVE).toAbsolutePath());
  }
}
