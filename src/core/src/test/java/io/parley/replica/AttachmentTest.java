package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AttachmentTest {
  private record Note(String key, int value) implements Attachment {}

  private record Mark(String key) implements Attachment {}

  private final Replica replica = Replicas.open("a");
  private final WriteBatch batch = replica.begin(Replicas.NOW);

  @Test
  void anAttachmentAloneIsCommittedButNotPushed() {
    batch.attach(new Mark("k"));
    assertFalse(batch.isEmpty());
    assertEquals(List.of(new Mark("k")), batch.changes().attachments());
    assertTrue(batch.written().isEmpty());
  }

  @Test
  void eachClassHasItsOwnKeys() {
    batch.attach(new Note("k", 1));
    batch.attach(new Mark("k"));
    batch.attach(new Note("k", 2));
    assertEquals(Map.of("k", new Note("k", 2)), batch.attached(Note.class));
    assertEquals(List.of(new Mark("k")), batch.changes().attached(Mark.class));
  }

  @Test
  void aFailedGroupRollsBackOnlyItsOwnAttachments() {
    batch.attach(new Note("k", 1));
    Runnable failing =
        () -> {
          batch.attach(new Note("k", 2));
          batch.attach(new Mark("other"));
          throw new IllegalStateException("refused");
        };
    assertThrows(IllegalStateException.class, () -> batch.together(failing));
    assertEquals(List.of(new Note("k", 1)), batch.changes().attachments());
  }

  @Test
  void anAbandonedBatchLeavesNothingForTheNext() {
    batch.attach(new Mark("k"));
    assertEquals(Map.of(), replica.begin(Replicas.NOW).attached(Mark.class));
  }
}
