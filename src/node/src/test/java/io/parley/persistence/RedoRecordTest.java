package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedoRecordTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void anEarlierFormIsReadAndSurvivesTheCurrentOne(int form) throws IOException {
    Origin origin = new Origin("a", 1);
    Entry entry = new Entry(new Stamp(origin, 4, 5), 3, "a/b", new byte[16], new byte[] {7});
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(form);
    out.writeUTF(origin.toString());
    out.writeInt(1); // origins
    out.writeUTF(origin.toString());
    out.writeLong(4);
    out.writeLong(5);
    write(out, Frontier.EMPTY.encode(), SetHash.empty().encode());
    out.write(new byte[2 * Long.BYTES]); // usage
    out.writeInt(1); // entries
    out.writeUTF(origin.toString());
    out.writeLong(entry.version());
    out.writeLong(entry.timestamp());
    if (form == 1) {
      out.writeLong(entry.sequence());
      out.writeUTF(entry.mediaType());
    } else {
      write(out, entry.header().encode());
    }
    write(out, entry.salt(), entry.payload());
    out.write(new byte[(form == 3 ? 6 : 5) * Integer.BYTES]); // empty lists

    var commit = RedoRecord.read(bytes.toByteArray(), null);

    assertEquals(List.of(entry), commit.changes().entries());
    assertEquals(
        commit,
        RedoRecord.read(
            RedoRecord.of(commit, CommittedState.UNKNOWN, new ByteArrayOutputStream()), null));
  }

  private static void write(DataOutputStream out, byte[]... fields) throws IOException {
    for (byte[] field : fields) {
      out.writeInt(field.length);
      out.write(field);
    }
  }
}
