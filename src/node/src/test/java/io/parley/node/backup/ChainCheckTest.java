package io.parley.node.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainCheckTest {
  @TempDir Path folder;
  private Chain chain;
  private long seconds;

  @BeforeEach
  void create() throws IOException {
    chain = new Chain(folder.resolve("a-00000000-20270101T000000.000Z.full"), "");
    Files.createDirectory(chain.file(1).getParent());
  }

  private void write(long part, int bytes) throws IOException {
    chain.write(
        chain.file(part),
        part,
        zip -> {
          zip.putNextEntry(new ZipEntry("export"));
          zip.write(new byte[bytes]);
          return Instant.ofEpochSecond(part);
        },
        () -> {});
  }

  /** Changes a byte as a failing disk does, which leaves the file's time alone. */
  private void rot(long part) throws IOException {
    FileTime modified = Files.getLastModifiedTime(chain.file(part));
    try (var file = new RandomAccessFile(chain.file(part).toFile(), "rw")) {
      file.seek(file.length() - 50);
      int old = file.read();
      file.seek(file.length() - 50);
      file.write(old + 1);
    }
    Files.setLastModifiedTime(chain.file(part), modified);
  }

  /** Returns the number of steps until the check finds the part. */
  private int stepsToFind(long part, ChainCheck check) {
    long end = seconds + check.limit().toSeconds();
    int[] steps = {0};
    var found =
        assertThrows(
            ChainCheck.BrokenException.class,
            () -> {
              for (; seconds < end; seconds += ChainCheck.STEP_SECONDS) {
                steps[0]++;
                check.step();
              }
            });
    assertEquals(part, found.part);
    return steps[0];
  }

  @Test
  void aLongChainIsReadInStepsOfTheSameSize() throws IOException {
    for (int part = 0; part <= 1000; part++) {
      write(part, 10);
    }
    rot(1000);
    assertTrue(stepsToFind(1000, new ChainCheck(chain, 1000, () -> seconds)) >= 1000 / 256);
  }

  @Test
  void damageBehindAPassIsFoundByTheNext() throws IOException {
    write(0, 10);
    write(1, 20 << 20);
    ChainCheck check = new ChainCheck(chain, 1, () -> seconds);
    for (int step = 0; step < 30; step++) {
      check.step();
    }
    rot(1);
    assertTrue(stepsToFind(1, check) > 1);
  }

  @Test
  void aFileThatWasWrittenToIsVerifiedAtOnce() throws IOException {
    write(0, 10);
    write(1, 10);
    ChainCheck check = new ChainCheck(chain, 1, () -> seconds);
    check.step();
    Files.setLastModifiedTime(chain.file(0), FileTime.fromMillis(0));
    check.step();
    rot(1);
    Files.setLastModifiedTime(chain.file(1), FileTime.fromMillis(0));
    assertEquals(1, stepsToFind(1, check));
  }

  @Test
  void aCheckThatGetsNoTimeIsLate() throws IOException {
    write(0, 10);
    ChainCheck check = new ChainCheck(chain, 0, () -> seconds);
    seconds += check.limit().toSeconds() + 1;
    assertTrue(check.isLate());
    check.step();
    check.step();
    assertFalse(check.isLate());
  }

  @Test
  void aTrailerMayLieAcrossTwoPieces() throws IOException {
    write(1, 1 << 20);
    long overhead = Files.size(chain.file(1)) - (1 << 20);
    for (int beyond : new int[] {0, 1, 20, 39, 40, 41}) {
      write(1, (int) ((1 << 20) - overhead + beyond));
      for (FileReads reads :
          new FileReads[] {FileReads.cached(), FileReads.uncached(chain.file(1))}) {
        assertEquals(Instant.ofEpochSecond(1), chain.verify(chain.file(1), 1, reads, bytes -> {}));
      }
    }
  }

  @Test
  void aWriteThatFailsAtFourGibibytesNamesFat32() {
    Chain.Content tooLarge =
        zip -> {
          try (var sparse = new RandomAccessFile(chain.file(0).toFile(), "rw")) {
            sparse.setLength((1L << 32) - 1);
          }
          throw new IOException("File too large");
        };
    IOException refused =
        assertThrows(IOException.class, () -> chain.write(chain.file(0), 0, tooLarge, () -> {}));
    assertTrue(refused.getMessage().contains("FAT32"), refused::getMessage);
  }
}
