package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.crdt.Origin;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryTest {
  private static final Stamp STAMP = new Stamp(new Origin("a", 1), 1, 5);
  private final Entry entry = new Entry(STAMP, 0, "a/b", new byte[16], new byte[] {7});

  @Test
  void withoutItsBodyItKeepsItsLeafButIsNotReplicated() {
    Entry bare = new Entry(STAMP, entry.header(), null);

    assertEquals(entry.leaf(), bare.leaf());
    assertNotEquals(entry, bare);
    assertThrows(IllegalStateException.class, bare::payload);
    assertThrows(
        IllegalArgumentException.class, () -> new Delta(STAMP.origin(), 0, 1, List.of(bare), null));
  }

  @Test
  void anotherBodyIsRefused() {
    EntryBody changed = new EntryBody(new byte[16], new byte[] {8});
    EntryBody shifted =
        new EntryBody(new byte[0], new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 7});

    assertEquals(entry.digest(), shifted.digest());
    for (EntryBody body : List.of(changed, shifted)) {
      assertThrows(IllegalArgumentException.class, () -> new Entry(STAMP, entry.header(), body));
    }
  }

  @Test
  void aHeaderIsReadBackAndAnUnknownFieldIsNotDropped() {
    byte[] longer = EntryHeader.required(0, "a/b", 1, entry.digest()).flag(true).toByteArray();

    assertEquals(entry.header(), EntryHeader.decode(entry.header().encode()));
    assertArrayEquals(Entry.canonical(STAMP, 0, "a/b", 1, entry.digest()), entry.canonical());
    assertThrows(IllegalArgumentException.class, () -> EntryHeader.decode(longer));
  }

  @Test
  void aHeaderMustHaveThePartitionAndIdentityOfItsBody() {
    Entry keyed =
        new NewEntry("s", "a/b", new byte[1], new EntryAttributes("k", Identity.of("i"), null))
            .at(STAMP, 0, new byte[16]);
    EntryHeader right = keyed.header();

    assertEquals(keyed, new Entry(STAMP, EntryHeader.decode(right.encode()), keyed.body()));
    for (EntryHeader wrong :
        List.of(
            new EntryHeader(
                0, "a/b", 1, right.digest(), "s", right.partition() ^ 1, right.identity()),
            new EntryHeader(0, "a/b", 1, right.digest(), "s", right.partition(), null),
            new EntryHeader(
                0, "a/b", 1, right.digest(), "t", right.partition(), right.identity()))) {
      assertThrows(IllegalArgumentException.class, () -> new Entry(STAMP, wrong, keyed.body()));
    }
  }
}
