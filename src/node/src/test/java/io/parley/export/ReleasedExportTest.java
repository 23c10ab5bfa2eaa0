package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.store.FolderStore;
import io.parley.it.upgrade.Recording;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.replica.Replicas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports the exports of releases without a server. */
@NullMarked
class ReleasedExportTest {
  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCommandLine")
  void anEmptyNodeGetsTheExportersDigest(Released release, @TempDir Path folder)
      throws IOException {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Recording recording = Recording.read(saved.earlierRecording());
    Site.World world = new Site.World(1);
    world.elapsed = recording.micros() - Replicas.NOW;
    FolderStore archive = new FolderStore(saved.archive());
    for (String key : archive.list("", "", 1000)) {
      world.archive.set(key, archive.get(key).orElseThrow().bytes());
    }
    Site site = world.site("n1");

    ImportResult result = site.merge(Files.readAllBytes(saved.export()));

    assertEquals(recording.json("/replica").getString("stateDigest"), site.digest().hex());
    assertTrue(result.states() > 0, result::toString);
    assertEquals(0, result.file().missingStates());
    assertEquals(0, result.unsignedEntries());
  }
}
