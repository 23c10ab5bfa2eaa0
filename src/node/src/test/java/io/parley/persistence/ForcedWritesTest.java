package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a commit does to the files before it returns, as the JVM's flight recorder sees it. */
class ForcedWritesTest {
  private static final String WRITE = "jdk.FileWrite";
  private static final String FORCE = "jdk.FileForce";

  @TempDir private Path folder;

  @Test
  void aCommitIsForcedToDiskOnceIfTheSettingAsksForIt() throws IOException {
    try (Database database = Database.h2(folder)) {
      // The record, its frame, and its number in the header.
      assertEquals(List.of(WRITE, WRITE, WRITE), accesses(database.store()));
      assertEquals(List.of(WRITE, WRITE, WRITE, FORCE), accesses(database.forcingStore()));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aForcedCommitDoesNotChangeTheSizeOfTheFile() throws IOException {
    try (Database database = Database.h2(folder)) {
      Replica replica =
          Replica.open(
              "a", database.forcingStore(), 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
      Set<Long> sizes = new HashSet<>();
      for (int i = 0; i < 100; i++) {
        Replicas.write(replica, batch -> batch.append("text/plain", new byte[4000]));
        sizes.add(Files.size(folder.resolve("parley.redo")));
      }
      assertEquals(2, sizes.size(), "it grows once: " + sizes);
      var before = replica.state();
      database.crash();
      replica.reload();
      assertEquals(before, replica.state());
    }
  }

  private List<String> accesses(JpaStore store) throws IOException {
    Replica replica = Replica.open("a", store, 1, Duration.ofSeconds(60), new SplittableRandom(1));
    WriteBatch batch = replica.begin(0);
    batch.append("text/plain", new byte[200]);
    Path recorded = folder.resolve("recorded.jfr");
    try (Recording recording = new Recording()) {
      recording.enable(WRITE).withoutThreshold();
      recording.enable(FORCE).withoutThreshold();
      // Java 25 records a write at a position only if reads are enabled too. No read takes this
      // long.
      recording.enable("jdk.FileRead").withThreshold(Duration.ofDays(1));
      recording.start();
      store.write(batch.changes());
      recording.stop();
      recording.dump(recorded);
    }
    store.end();
    return RecordingFile.readAllEvents(recorded).stream()
        .filter(event -> String.valueOf(event.getString("path")).startsWith(folder.toString()))
        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
        .map(event -> event.getEventType().getName())
        .toList();
  }
}
