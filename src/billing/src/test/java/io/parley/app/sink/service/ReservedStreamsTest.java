package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.local.LocalNetwork;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.stream.StatementStreams;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReservedStreamsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'*.v' | sale",
        "'**' | sale",
        "'_statements.v' | line",
        "'**','_statements.*' | sale line"
      })
  void aSinkDeliversOnlyGenuineStatementsThatItNames(
      String patterns, String expected, @TempDir Path secrets) {
    LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    Receiver receiver = new Receiver();
    SinkNode a = new SinkNode("a", network, secrets, receiver, null);
    network.settle();
    a.put(
        "hook",
        "{'streams':[%s],'webhook':{'url':'%s/a','secret':'hook'}}"
            .formatted(patterns, SinkNode.URL));
    append(a, "shop.v", "sale", "bob");
    append(a, "_statements.v", "line", StatementStreams.WRITER);
    append(a, "_statements.v", "forged", "bob");
    SinkNode.run(network, 3, List.of(a));
    assertEquals(
        List.of(expected.split(" ")),
        receiver.accepted.stream().map(one -> one.getString("key")).toList());
  }

  private static void append(SinkNode at, String stream, String key, String writer) {
    NewEntry entry =
        new NewEntry(
            stream,
            "application/json",
            "{}".getBytes(UTF_8),
            new EntryAttributes(key, null, writer));
    at.node.local.write(batch -> batch.append(entry));
  }
}
