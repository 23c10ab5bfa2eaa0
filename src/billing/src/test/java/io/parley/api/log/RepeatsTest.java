package io.parley.api.log;

import static io.parley.api.log.RetainingNode.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.MemoryObjects;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.node.error.MergeConflictException;
import io.parley.node.state.Appended;
import io.parley.node.state.Part;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.retention.Erasures;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a repeat gets after its entry has lost its body, or is cut. */
@NullMarked
class RepeatsTest {
  private static final Identity ID = Identity.of("monday");
  private static final Identity NUMBER = Identity.of("till", 1);
  private static final String ARCHIVE = "{'archive':{'entries':1}}";

  private final ArchivingNode node = new ArchivingNode("a", new MemoryObjects());
  private final Origin origin = node.state().current();

  private static NewEntry sale(Identity identity, String key, String mediaType, String text) {
    return new NewEntry("s", mediaType, bytes(text), new EntryAttributes(key, identity, null));
  }

  private static NewEntry sale(Identity identity, String text) {
    return sale(identity, "ann", "text/plain", text);
  }

  private static NewEntry event(String meaning, String json) {
    return new NewEntry(
        "s",
        "application/cloudevents+json",
        bytes(json),
        new EntryAttributes(
            null, new Identity("7", "/shop", 0), null, Hash.sha256(bytes(meaning)), null));
  }

  private static Appended append(ArchivingNode at, NewEntry entry) {
    return at.data.log().append(List.of(entry), null).toCompletableFuture().join().get(0);
  }

  private static void assertConflict(ArchivingNode at, NewEntry entry) {
    RuntimeException e = assertThrows(RuntimeException.class, () -> append(at, entry));
    assertInstanceOf(
        MergeConflictException.class, e instanceof CompletionException ? e.getCause() : e);
  }

  private void cutBy(String policy) {
    node.append("s", 600);
    node.patch(policy, "true");
    node.run(130);
    assertEquals(512, node.store.firstSequence(origin));
  }

  private static void assertKnown(ArchivingNode at, Identity identity, Appended first) {
    assertKnown(at, identity, first, false);
  }

  private static void assertKnown(
      ArchivingNode at, Identity identity, Appended first, boolean erased) {
    assertEquals(
        new Appended(first.origin(), first.sequence(), first.timestamp(), true, erased),
        append(at, sale(identity, "tea")));
    assertConflict(at, sale(identity, "coffee"));
    assertConflict(at, sale(identity, "bob", "text/plain", "tea"));
    assertConflict(at, sale(identity, "ann", "text/csv", "tea"));
  }

  @ParameterizedTest
  @ValueSource(strings = {ARCHIVE, "{'retention':{'entries':1}}", "{'hardLimit':{'entries':1}}"})
  void identitiesOutliveTheCutAlsoAtANodeThatJoinsLater(String policy) {
    Appended id = append(node, sale(ID, "tea"));
    Appended number = append(node, sale(NUMBER, "tea"));
    append(node, event("sold", "{}"));
    cutBy(policy);
    for (ArchivingNode at : List.of(node, node.join())) {
      assertKnown(at, ID, id);
      assertKnown(at, NUMBER, number);
      assertConflict(
          at, new NewEntry("other", "text/plain", bytes("tea"), sale(NUMBER, "").attributes()));
      assertTrue(append(at, event("sold", "{ }")).duplicate());
      assertEquals(1, at.data.streams().progress("till").highWater());
    }
  }

  @Test
  void anErasedEntryIsComparedByItsHeaderAndKeepsItsNumber() {
    Appended number = append(node, sale(NUMBER, "tea"));
    node.turn(batch -> Erasures.key(batch, node.store, "ann", null, "request", "root"));
    node.run(10);
    for (ArchivingNode at : List.of(node, node.join())) {
      assertKnown(at, NUMBER, number, true);
      assertEquals(1, at.data.streams().progress("till").highWater());
    }
  }

  @Test
  void anArchivedBodyIsComparedOutsideTheWriter() {
    append(node, sale(ID, "tea"));
    append(node, event("sold", "{}"));
    cutBy(ARCHIVE);
    assertConflict(node, sale(ID, "gin"));
    assertConflict(node, event("returned", "{}"));

    List<Part<?>> lines =
        List.of(
            new Part<>(node.data.log().appending(List.of(sale(ID, "gin")), null)),
            new Part<>(node.data.log().appending(List.of(sale(NUMBER, "tea")), null)));
    node.data.batches().write(lines).toCompletableFuture().join();
    assertInstanceOf(MergeConflictException.class, lines.get(0).refusal().orElseThrow());
    assertTrue(lines.get(1).refusal().isEmpty());
    assertEquals(603, node.state().entries());
  }

  @Test
  void aRepeatIsADuplicateWhileTheArchiveIsDown() {
    append(node, sale(ID, "tea"));
    cutBy(ARCHIVE);
    node.objects.down = true;
    assertTrue(append(node, sale(ID, "tea")).duplicate());
  }

  @Test
  void anIdThatIsUsedAgainIsDeliveredByANodeThatStartsEmpty() {
    append(node, sale(ID, "tea"));
    node.skip(ArchivingNode.ID_RETENTION.plusSeconds(1));
    assertFalse(append(node, sale(ID, "tea")).duplicate());
    for (ArchivingNode at : List.of(node, node.join())) {
      assertEquals(
          2, at.data.feed().read(VersionVector.EMPTY, EntryFilter.ALL, 9).entries().size());
    }
  }

  @Test
  void aNumberStaysKnownWhenItsListIsGone() {
    append(node, sale(NUMBER, "tea"));
    cutBy("{'retention':{'entries':1}}");
    node.skip(ArchivingNode.ID_RETENTION);
    for (ArchivingNode at : List.of(node, node.join())) {
      assertEquals(
          new Appended(new Origin("unknown", 0), 0, 0, true), append(at, sale(NUMBER, "tea")));
    }
  }
}
