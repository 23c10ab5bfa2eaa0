package io.parley.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.replica.Replicas;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangeRecordsTest {
  private static int recordsOfAUser(int protocolOfPeer) {
    WriteBatch batch =
        Replicas.open("n1")
            .begin(1, version -> version > protocolOfPeer ? Optional.of("n2") : Optional.empty());
    batch.write(stamp -> new UserCell(stamp, "ann", "hash", List.of()));
    ChangeRecords records = new ChangeRecords(DefinitionConflict.USER, "ann");
    records.write(batch);
    return records.read(batch::named).size();
  }

  @Test
  void aUserGetsNoRecordThatAPeerCouldNotRead() {
    assertEquals(0, recordsOfAUser(15));
    assertEquals(1, recordsOfAUser(16));
  }
}
