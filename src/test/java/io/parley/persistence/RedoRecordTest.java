package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedoRecordTest {
  @Test
  void anEntryOfTheFirstFormIsReadAndSurvivesTheCurrentOne() throws IOException {
    Origin origin = new Origin("a", 1);
    Entry entry = new Entry(new Stamp(origin, 4, 5), 3, "a/b", new byte[16], new byte[] {7});
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(1);
    out.writeUTF(origin.toString());
    out.writeInt(0); // origins
    out.writeInt(1); // entries
    out.writeUTF(origin.toString());
    out.writeLong(entry.version());
    out.writeLong(entry.timestamp());
    out.writeLong(entry.sequence());
    out.writeUTF(entry.mediaType());
    for (byte[] field : List.of(entry.salt(), entry.payload())) {
      out.writeInt(field.length);
      out.write(field);
    }
    out.write(new byte[5 * Integer.BYTES]); // five empty lists

    var commit = RedoRecord.read(bytes.toByteArray(), null);

    assertEquals(List.of(entry), commit.changes().entries());
    assertEquals(commit, RedoRecord.read(RedoRecord.of(commit, CommittedState.UNKNOWN), null));
  }
}
