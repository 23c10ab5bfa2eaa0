package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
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
      assertEquals(List.of(WRITE), accesses(database.store()));
      assertEquals(List.of(WRITE, FORCE), accesses(database.forcingStore()));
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
