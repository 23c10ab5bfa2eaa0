package io.parley.persistence.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedoReplayTest {
  private static final byte[] SECRET = {1};
  private static final int SECTOR = 512;

  @TempDir private Path folder;
  private Path path;
  private RedoFiles files;
  private final List<Integer> read = new ArrayList<>();

  @BeforeEach
  void write() throws IOException {
    path = folder.resolve("parley.redo");
    files = new RedoFiles(path, false);
    files.begin(SECRET, 0);
    for (int number = 1; number <= 3; number++) {
      files.append(number, new byte[number]);
    }
  }

  @AfterEach
  void close() {
    files.close();
  }

  private RedoReplay replay(long after) throws IOException {
    read.clear();
    RedoReplay replay = new RedoReplay(SECRET, after, record -> read.add(record.length));
    files.read(replay);
    return replay;
  }

  private RedoReplay replay(byte[] content) throws IOException {
    Files.delete(path);
    Files.write(path, content);
    return replay(0);
  }

  /** The same records in the format of 71668e5. */
  private byte[] unmarked() throws IOException {
    ByteBuffer marked = ByteBuffer.wrap(Files.readAllBytes(path));
    ByteBuffer old = ByteBuffer.allocate(marked.limit());
    old.put(marked.array(), 0, RedoFile.HEADER_BYTES).put(6, (byte) '1');
    int at = RedoFile.HEADER_BYTES;
    for (int i = 0; i < 3; i++) {
      at += RedoFile.padding(at);
      int length = RedoFile.FRAME_BYTES + marked.getInt(at);
      old.put(marked.array(), at, length);
      at += length;
    }
    return Arrays.copyOf(old.array(), old.position());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noFlippedBitLosesARecordSilently(boolean old) throws IOException {
    byte[] whole = old ? unmarked() : Files.readAllBytes(path);
    assertEquals(Optional.empty(), replay(whole).damage());
    for (int bit = 0; bit < 8 * whole.length; bit++) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << (bit % 8));
      RedoReplay replay = replay(flipped);
      int expected =
          replay.damage().isPresent() ? read.size() : replay.torn() ? Math.max(2, read.size()) : 3;
      assertEquals(List.of(1, 2, 3).subList(0, expected), read, "bit " + bit);
    }
  }

  @Test
  void everyTruncationAndZeroedTailIsDamageUnlessItHitsOnlyTheLastAppend() throws IOException {
    int lastFrame = (int) Files.size(path) - RedoFile.FRAME_BYTES;
    files.append(4, new byte[4]);
    byte[] whole = Files.readAllBytes(path);
    for (int length = 0; length <= whole.length - RedoFile.FRAME_BYTES; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      // Zeros from the header's note on look like a first append of an earlier release.
      boolean noteKept = length < RedoFile.HEADER_BYTES - 4 || length >= RedoFile.FIRST_FRAME;
      for (byte[] content : noteKept ? List.of(cut, Arrays.copyOf(cut, 4096)) : List.of(cut)) {
        RedoReplay replay = replay(content);
        boolean damaged = replay.damage().isPresent();
        assertTrue(
            damaged ? length < lastFrame : replay.torn() && read.size() >= 3, "at " + length);
      }
    }
  }

  @Test
  void theLossOfTheEndOfALongFileIsDamage() throws IOException {
    for (int number = 4; number < 200; number++) {
      files.append(number, new byte[200]);
    }
    byte[] whole = Files.readAllBytes(path);
    assertTrue(replay(Arrays.copyOf(whole, whole.length - 5000)).damage().isPresent());
  }

  /** Each sector that the append has changed is on the disk or not, in every combination. */
  @ParameterizedTest
  @ValueSource(ints = {1, 292, 1500})
  void aPowerCutDuringAnAppendIsNoDamage(int length) throws IOException {
    byte[] before = Files.readAllBytes(path);
    files.append(4, new byte[length]);
    byte[] after = Files.readAllBytes(path);
    int sectors = (after.length + SECTOR - 1) / SECTOR;
    for (int written = 0; written < 1 << sectors; written++) {
      byte[] content = Arrays.copyOf(before, sectors * SECTOR);
      for (int at = 0; at < after.length; at++) {
        content[at] = (written >> (at / SECTOR) & 1) == 1 ? after[at] : content[at];
      }
      // The file's size may be older too.
      for (int size : List.of(before.length, content.length)) {
        assertEquals(Optional.empty(), replay(Arrays.copyOf(content, size)).damage());
        assertEquals(List.of(1, 2, 3, length).subList(0, Math.max(3, read.size())), read);
      }
    }
  }

  @Test
  void aTornRecordOfTheEarlierFormatIsNoDamage() throws IOException {
    byte[] whole = unmarked();
    for (int missing = 1; missing < 30; missing++) {
      RedoReplay replay = replay(Arrays.copyOf(whole, whole.length - missing));
      assertEquals(Optional.empty(), replay.damage());
      assertTrue(replay.torn());
      assertEquals(List.of(1, 2), read);
    }
  }

  @Test
  void damageToARecordThatTheDatabaseHasCostsNoLaterOne() throws IOException {
    byte[] content = Files.readAllBytes(path);
    content[64] ^= 1;
    replay(content);
    assertEquals(List.of(), read);
    assertTrue(replay(1).damage().isPresent());
    assertEquals(List.of(2, 3), read);
  }

  @Test
  void theLossOfEitherFileOfARotationIsNoticed() throws IOException {
    files.turn();
    assertTrue(replay(0).ended());
    assertEquals(Optional.empty(), replay(0).damage());
    Path aside = Files.move(path, folder.resolve("aside"));
    assertFalse(replay(0).ended());
    Files.move(aside, path);
    files.dropOlder();
    assertTrue(replay(2).damage().isPresent());
    assertEquals(Optional.empty(), replay(3).damage());
  }
}
