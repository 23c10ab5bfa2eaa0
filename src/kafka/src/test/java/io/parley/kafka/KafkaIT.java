package io.parley.kafka;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.Program;
import io.parley.cli.support.Exit;
import io.parley.it.server.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaIT extends KafkaFixture {
  private static final String SUM = "{\"streams\":\"usage\",\"values\":{\"n\":{\"sum\":\"/n\"}}}";
  private static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";

  /** A record passes three commits on its way to Parley, and each takes a second by default. */
  private static final String QUICK = "commit.interval.ms=200\n";

  private static final int TLS = Ports.reserved();

  @BeforeAll
  static void start() throws Exception {
    String keytool =
        "\"$0/bin/keytool\" -genkeypair -keyalg EC -dname CN=broker -ext san=ip:127.0.0.1 -keystore tls.p12 -storepass sesame";
    Program.output(folder, "sh", "-c", keytool, System.getProperty("java.home"));
    int port = Ports.reserved(2);
    String listeners = "PLAINTEXT://127.0.0.1:%s,CONTROLLER://127.0.0.1:%s,SASL_SSL://127.0.0.1:%s";
    Map<String, String> more = new HashMap<>();
    more.put("listeners", listeners.formatted(port, port + 1, TLS));
    more.put("controller.quorum.voters", "1@127.0.0.1:" + (port + 1));
    String protocols = "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL";
    more.put("listener.security.protocol.map", protocols);
    more.put("auto.create.topics.enable", "false");
    more.put("sasl.enabled.mechanisms", "PLAIN");
    more.put("listener.name.sasl_ssl.plain.sasl.jaas.config", LOGIN + "user_ann=sesame;");
    more.put("ssl.keystore.location", folder + "/tls.p12");
    more.put("ssl.keystore.password", "sesame");
    startServers(new LocalBroker(folder.resolve("broker"), port, more));
  }

  private static void send(String topic, String json, String... headers) {
    byte[] value = json.replace('\'', '"').getBytes(UTF_8);
    var record = new ProducerRecord<>(topic, "acme".getBytes(UTF_8), value);
    for (String header : headers) {
      String[] pair = header.split("=", 2);
      record.headers().add(pair[0], pair[1].getBytes(UTF_8));
    }
    var _ = producer.send(record);
  }

  private List<Pipeline> bothModes(String topic, String view, String more) throws Exception {
    createTopic(topic, 1);
    return List.of(
        new Pipeline(topic, false, view, more), new Pipeline(topic, true, view, QUICK + more));
  }

  @Test
  void commitsHaveTheTotalsOfADirectLoad() throws Exception {
    String view =
        """
        {"streams": "usage", "time": "/at", "key": "/author", "zone": "Europe/Berlin", "period": "month", "fields": {"area": "/areas"},
         "values": {"commits": {"count": true}, "added": {"sum": "/added"}, "areas": {"unique": "/areas"},
                    "least": {"min": "/changed"}, "most": {"max": "/changed"}, "mean": {"avg": "/changed"}}}
        """;
    Path file = Path.of("src/test/resources/data/commits.ndjson").toAbsolutePath();
    node.run("parley append usage \"$1\"; echo \"$2\" | parley views define direct", file, view);
    String totals =
        """
        for by in '' --by=key,area; do
          parley totals $1 --window month $by --values commits,added,areas,least,most --derive "average=round($2, 6)" --csv --raw
        done
        """;
    String direct = node.run(totals, "direct", "mean");
    assertHas("2014-12", direct);
    List<Pipeline> both = bothModes("commits", view, "parley.id=/commit");
    Files.readAllLines(file).forEach(line -> send("commits", line));
    for (Pipeline one : both) {
      one.drain();
      String mean = one.settings.rollsUp() ? "mean_sum / mean_count" : "mean";
      assertEquals(direct, node.run(totals, one.name, mean), one.name);
    }
  }

  @Test
  void aCloudEventCountsOnceInEitherModeOverSaslAndTls() throws Exception {
    String tls =
        """
        bootstrap.servers=127.0.0.1:%s
        security.protocol=SASL_SSL
        sasl.mechanism=PLAIN
        sasl.jaas.config=%s username=ann password=sesame;
        ssl.truststore.location=%s/tls.p12
        ssl.truststore.password=sesame
        """;
    var both = bothModes("cloud", SUM.replace("/n", "/data/n"), tls.formatted(TLS, LOGIN, folder));
    String event =
        "{'specversion':'1.0','source':'/till','type':'sale','id':'é %1$s','datacontenttype':'application/json','data':{'n':%1$s}}";
    for (int n : List.of(1, 10)) {
      send("cloud", event.formatted(n), "content-type=application/cloudevents+json");
      String headers = "ce_specversion=1.0,ce_source=/till,ce_type=sale,ce_id=é " + 10 * n;
      send("cloud", "{'n':%s}".formatted(10 * n), headers.split(","));
    }
    send("cloud", "{}", "ce_specversion=1.0");
    for (Pipeline one : both) {
      assertEquals("acme,111", one.drain(), one.name);
      one.assertDeadLetters(Stream.of("{}"));
    }
  }

  @Test
  void aStatementCountsTheDeadLettersOfItsPeriod() throws Exception {
    String view = SUM.replace("\"values", "\"time\":\"/t\",\"period\":\"month\",\"values");
    createTopic("rejected", 1);
    Pipeline one = new Pipeline("rejected", true, view, QUICK);
    send("rejected", "{'t':'2026-01-05','n':42}");
    send("rejected", "{'t':'2026-01-05','n':'1,000'}");
    assertEquals("acme,42", one.drain());
    for (String command : List.of("totals $1", "close $1 2026-01")) {
      assertHas("cannot read", node.run("! parley " + command + " 2>&1", one.name));
    }
    node.run("parley close $1 2026-01 --partial", one.name);
    assertHas("leaves out 1 entry", node.run("parley statement $1 2026-01", one.name));
  }

  @Test
  void aPartitionThatIsAddedIsReadWithoutARestart() throws Exception {
    createTopic("grown", 1);
    Pipeline one = new Pipeline("grown", true, SUM, QUICK + "metadata.max.age.ms=1000");
    send("grown", "{'n':1}");
    KafkaProgram program = one.start();
    assertHas("events: 1", one.await());
    assertFalse(program.output().contains("there is no topic"), program.output());

    admin.createPartitions(Map.of("grown", NewPartitions.increaseTo(2))).all().get();
    byte[] value = "{\"n\":10}".getBytes(UTF_8);
    producer.send(new ProducerRecord<>("grown", 1, "acme".getBytes(UTF_8), value)).get();
    assertHas("events: 2", one.await());
    program.stop();
    assertEquals("acme,11", one.drain());
  }

  @Test
  void aKilledCopyGivesEachEntryAndDeadLetterOnce() throws Exception {
    createTopic("killed", 1);
    Pipeline copy = new Pipeline("killed", false, SUM, "max.poll.records=20");
    IntStream.range(0, 4000).forEach(i -> send("killed", i % 100 == 0 ? "{" + i : "{'n':1}"));
    KafkaProgram first = copy.start();
    eventually("a commit", copy::position, position -> position > 100);
    first.close();
    assertEquals("acme,3960", copy.drain());
    // Each dead letter has a placeholder.
    assertEquals("4000", node.run("parley tail $1 --from-beginning --raw | wc -l", copy.name));
    copy.assertDeadLetters(IntStream.range(0, 40).mapToObj(i -> "{" + 100 * i));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingIsLostOrDoubledSilently(boolean rollsUp) throws Exception {
    String topic = "changed-" + rollsUp;
    TopicPartition only = new TopicPartition(topic, 0);
    createTopic(topic, 1);
    Pipeline one = new Pipeline(topic, rollsUp, SUM, QUICK);
    send(topic, "{'n':1}");
    assertEquals("acme,1", one.drain());

    admin.alterConsumerGroupOffsets(one.name, Map.of(only, new OffsetAndMetadata(0))).all().get();
    send(topic, "{'n':10}");
    assertEquals("acme,11", one.drain());

    send(topic, "{'n':5}");
    send(topic, "{'n':100}");
    producer.flush();
    admin.deleteRecords(Map.of(only, RecordsToDelete.beforeOffset(3))).all().get();
    assertEquals("acme,111", accepted(one, "deleted the offsets 2 to 2"));

    admin.deleteTopics(List.of(topic)).all().get();
    createTopic(topic, 1);
    send(topic, "{'n':1000}");
    assertEquals("acme,1111", accepted(one, "was made again"));

    if (rollsUp) {
      admin.deleteTopics(List.of(one.name + "-open-changelog")).all().get();
      assertHas("-open-changelog is gone", one.start().expect(Exit.REFUSED.code));

      // Kafka's reset tool deletes these topics.
      List<String> internal = new ArrayList<>(admin.listTopics().names().get());
      internal.removeIf(name -> !name.matches(one.name + "-.*-(changelog|repartition)"));
      admin.deleteTopics(internal).all().get();
      send(topic, "{'n':10000}");
      assertEquals("acme,11111", accepted(one, "the application was reset"));
    }
  }

  private static String accepted(Pipeline pipeline, String change) throws Exception {
    assertHas(change, pipeline.start().expect(Exit.REFUSED.code));
    assertHas(change, pipeline.command("accept"));
    return pipeline.drain();
  }

  @Test
  void aRestoredParleyStallsTheProgramUntilItResends() throws Exception {
    List<Pipeline> both = bothModes("restored", SUM, "");
    both.get(1).drain();
    node.kill();
    node.run("cp -Rp data saved");
    node.start();
    send("restored", "{'n':1}");
    for (Pipeline one : both) {
      assertEquals("acme,1", one.drain());
    }
    node.kill();
    node.run("rm -r data; mv saved data");
    node.start();
    send("restored", "{'n':10}");
    KafkaProgram stalled = both.get(1).start();
    eventually("the advice", () -> assertHas("run the command resend", stalled.output()));
    stalled.stop();
    both.forEach(one -> one.command("resend earliest"));
    assertEquals("acme,11", both.get(1).drain());
    // The other had not run before the backup, so it finds Parley empty.
    assertEquals("acme,11", accepted(both.get(0), "Parley has no record"));
  }
}
