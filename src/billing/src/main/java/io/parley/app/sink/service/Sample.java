package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.sink.Message;
import io.parley.crdt.Origin;
import io.parley.json.DefinitionJson;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.Stamp;

/** The entry with which a sink is tested. No log has its origin. */
final class Sample {
  private static final String STREAM = "parley.test";

  private Sample() {}

  static Message of(String sink, String node, long time) {
    byte[] payload =
        DefinitionJson.object()
            .add("test", true)
            .add("sink", sink)
            .add("node", node)
            .build()
            .toString()
            .getBytes(UTF_8);
    EntryBody body = new EntryBody(new byte[Entry.SALT_BYTES], payload);
    EntryHeader header =
        new EntryHeader(
            0,
            "application/json",
            payload.length,
            body.digest(),
            STREAM,
            EntryHeader.NO_PARTITION,
            null);
    return new Message(
        new Entry(new Stamp(new Origin("test", time), 1, time), header, body), false);
  }
}
