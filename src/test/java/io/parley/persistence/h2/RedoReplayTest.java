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
      int expected = replay(flipped).damage().isPresent() ? read.size() : 3;
      assertEquals(List.of(1, 2, 3).subList(0, expected), read, "bit " + bit);
    }
  }

  @Test
  void everyTruncationAndZeroedTailIsDamage() throws IOException {
    byte[] whole = Files.readAllBytes(path);
    for (int length = 0; length <= whole.length - RedoFile.FRAME_BYTES; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      assertTrue(replay(cut).damage().isPresent(), "cut at " + length);
      assertTrue(replay(Arrays.copyOf(cut, 4096)).damage().isPresent(), "zeros from " + length);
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
