package io.parley.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.merkle.Hash;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.Limits;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamEntryWireTest {
  private static final Origin ORIGIN = new Origin("a", 1);
  private final WireCodec codec = new WireCodec(Limits.MIN_MESSAGE_BYTES);

  private static PushMessage push(NewEntry entry, int count, VersionVector seen) {
    List<Cell> cells = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      cells.add(entry.at(new Stamp(ORIGIN, i + 1, i + 1), i, new byte[Entry.SALT_BYTES]));
    }
    return new PushMessage(ORIGIN, new Delta(ORIGIN, 0, count, cells, null), seen);
  }

  private void assertFits(PushMessage push) throws MalformedMessageException {
    byte[] bytes = codec.encode(push);
    assertTrue(bytes.length <= push.weight() + Message.ENVELOPE_BYTES);
    assertTrue(push.weight() + Message.ENVELOPE_BYTES <= Limits.MIN_MESSAGE_BYTES);
    assertEquals(new Arrived(push), codec.decode(bytes));
  }

  @Test
  void theLongestFieldsFitTheirWeightAndTheSmallestMessage() throws MalformedMessageException {
    String stream = "s".repeat(StreamPattern.MAX_CHARS);
    String text = "😀".repeat(EntryAttributes.MAX_CHARS);
    EntryAttributes all =
        new EntryAttributes(
            text, new Identity(text, text, 0), text, Hash.sha256(new byte[0]), text);

    assertFits(
        push(
            new NewEntry(
                stream,
                "😀".repeat(Limits.MAX_MEDIA_TYPE_CHARS),
                new byte[Limits.MAX_VALUE_BYTES],
                all),
            1,
            new RandomMessages(1).vector(Limits.MAX_MESSAGE_ORIGINS)));
    assertFits(push(new NewEntry(stream, "a", new byte[0], all), 40, VersionVector.EMPTY));
    assertFits(
        push(
            new NewEntry(
                stream, "a", new byte[0], new EntryAttributes("k", Identity.of("i"), null)),
            2000,
            VersionVector.EMPTY));
  }
}
