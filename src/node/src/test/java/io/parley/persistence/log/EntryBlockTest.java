package io.parley.persistence.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntrySummary;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntryBlockTest {
  private static final Origin A = new Origin("a", 1);
  private static final Absence ERASED = new Absence(Absence.Cause.ERASED, 7, "Kündigung");

  private final Random random = new Random(1);

  private byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private static Stamp stamp(long sequence) {
    return new Stamp(A, 3 * sequence + 1, 1_800_000_000_000_000L + sequence * sequence);
  }

  private Entry event(long sequence) {
    String id = new UUID(random.nextLong(), random.nextLong()).toString();
    String json =
        "{\"specversion\":\"1.0\",\"type\":\"request\",\"source\":\"gateway\",\"id\":\"%s\",\"data\":{\"tokens\":%d}}"
            .formatted(id, random.nextInt(9999));
    var attributes = new EntryAttributes("k" + random.nextInt(9), Identity.of(id), "ann");
    return new NewEntry("usage", "application/json", json.getBytes(UTF_8), attributes)
        .at(stamp(sequence), sequence, randomBytes(Entry.SALT_BYTES));
  }

  private Entry anyEntry(long sequence) {
    return switch (random.nextInt(4)) {
      case 0 -> event(sequence).without(ERASED);
      case 1 ->
          new Entry(stamp(sequence), sequence, "a/b", new byte[0], new byte[random.nextInt(3)]);
      case 2 ->
          new Entry(
              stamp(sequence),
              sequence,
              "c/d",
              randomBytes(Entry.SALT_BYTES),
              randomBytes(random.nextInt(EntryBlock.MAX_PAYLOAD_BYTES + 1)));
      default -> event(sequence);
    };
  }

  private static BlockRow pack(List<Entry> entries) {
    return EntryBlock.pack(entries.stream().map(entry -> new EntryRow(1, entry)).toList());
  }

  private static List<EntryRow> unpack(BlockRow block, int wanted) {
    return EntryBlock.unpack(block.id, block.headers, block.bodies, wanted);
  }

  @Test
  void anyPartOfAnyBlockComesBackWithOrWithoutPayloads() {
    for (int trial = 0; trial < 200; trial++) {
      int present = trial % 2 == 0 ? EntryBlock.ALL : random.nextInt() | 4;
      int wanted = random.nextInt() | (trial % 3 == 0 ? EntryBlock.ALL : 0);
      List<Entry> entries =
          IntStream.range(64, 96)
              .filter(at -> (present & EntryBlock.bit(at)) != 0)
              .mapToObj(this::anyEntry)
              .toList();
      List<EntrySummary> expected =
          entries.stream()
              .filter(one -> (wanted & EntryBlock.bit(one.sequence())) != 0)
              .map(EntrySummary::of)
              .toList();
      BlockRow block = pack(entries);
      // An entry refuses a body that does not match its digest.
      assertEquals(
          expected,
          unpack(block, wanted).stream()
              .map(row -> EntrySummary.of(row.unchecked(A).orElseThrow()))
              .toList());
      assertEquals(
          expected,
          EntryBlock.unpack(block.id, block.headers, null, wanted).stream()
              .map(row -> row.summary(A).orElseThrow())
              .toList());
    }
  }

  @Test
  void repetitivePayloadsShrinkAndRandomOnesDoNotGrow() {
    List<Entry> events = IntStream.range(0, 32).mapToObj(this::event).toList();
    int payloads = events.stream().mapToInt(one -> one.payload().length).sum();
    assertTrue(pack(events).bodies.length < payloads / 4);
    Entry noise = new Entry(stamp(0), 0, "a/b", new byte[0], randomBytes(4000));
    assertEquals(BlockColumn.TEXT_AT + 4000, pack(List.of(noise)).bodies.length);
  }

  @Test
  void aFlippedBitNeverGivesAnotherEntryNorMovesBytesToOne() {
    List<Entry> entries = new ArrayList<>(IntStream.range(0, 6).mapToObj(this::event).toList());
    entries.set(2, entries.get(2).without(ERASED));
    BlockRow block = pack(entries);
    for (int bit = 0; bit < 8 * block.headers.length; bit++) {
      flip(block.headers, bit);
      assertEquals(List.of(), unpack(block, EntryBlock.ALL));
      flip(block.headers, bit);
    }
    for (int bit = 0; bit < 8 * block.bodies.length; bit++) {
      flip(block.bodies, bit);
      List<EntryRow> rewritten =
          unpack(EntryBlock.pack(unpack(block, EntryBlock.ALL)), EntryBlock.ALL);
      assertEquals(
          entries.stream().map(Entry::leaf).toList(),
          rewritten.stream().map(row -> row.leaf(A)).toList());
      for (EntryRow row : rewritten) {
        row.unchecked(A)
            .ifPresentOrElse(
                entry -> assertEquals(entries.get((int) row.sequence()), entry),
                () -> assertArrayEquals(new byte[row.sizeBytes], row.payload));
      }
      if (bit >= 8 * (block.bodies.length - 1)) {
        assertTrue(rewritten.get(4).unchecked(A).isPresent(), "before the damage");
      }
      flip(block.bodies, bit);
    }
  }

  private static void flip(byte[] bytes, int bit) {
    bytes[bit / 8] ^= (byte) (1 << (bit % 8));
  }
}
