package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.crdt.VersionVector;
import io.parley.gossip.ForkWorld.Node;
import io.parley.merkle.Hash;
import io.parley.replica.CellKinds;
import io.parley.replica.Delta;
import io.parley.replica.Replicas;
import io.parley.replica.UserCell;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Users reach two nodes without their passwords, from a site that is cut off. */
class RedactedUsersTest {
  private ForkWorld world;
  private Node site;
  private Node importer;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("users.seeds", 30));
  }

  private void start(long seed) {
    world = new ForkWorld(seed, 3);
    site = world.nodes.get(0);
    importer = world.nodes.get(1);
    world.isolate(site);
  }

  private static void put(Node node, String name, @Nullable String hash) {
    node.write(batch -> batch.write(stamp -> new UserCell(stamp, name, hash, List.of())));
  }

  private static List<UserCell> users(Node node) {
    return node.disk.store.all(UserCell.KIND);
  }

  private void carry() {
    importer.write(batch -> Replicas.applyRedacted(batch, site.disk.store, site.gossip.state()));
  }

  private void repair() {
    world.nodes.forEach(node -> node.survive(node.repairs::tick));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyNodeEndsWithTheLatestPasswords(long seed) {
    start(seed);
    for (int i = 0; i < 20; i++) {
      put(site, "u" + i, "first" + i);
    }
    carry();
    world.awaitEqual(world.nodes);
    assertEquals(20, users(world.nodes.get(2)).stream().filter(UserCell::isRedacted).count());

    Map<String, UserCell> latest = new TreeMap<>();
    users(site).forEach(user -> latest.put(user.name(), user));
    world.faulty = true;
    for (int step = 0; step < 150; step++) {
      Node node = world.nodes.get(world.random.nextInt(3));
      String name = "u" + world.random.nextInt(20);
      String hash = world.random.nextInt(4) == 0 ? null : "hash" + step;
      switch (world.random.nextInt(20)) {
        case 0 -> node.crash();
        case 1 -> world.isolate(site);
        case 2 -> world.isolate();
        case 3, 4 -> importer.survive(this::carry);
        case 5, 6, 7, 8, 9 -> {
          if (node.gossip.writable()) {
            node.survive(() -> put(node, name, hash));
          }
        }
        default -> {}
      }
      users(node)
          .forEach(
              user ->
                  latest.merge(user.name(), user, (old, next) -> next.replaces(old) ? next : old));
      repair();
      world.tick();
    }
    world.isolate();
    Set<UserCell> want = Set.copyOf(latest.values());
    assertFalse(want.stream().anyMatch(UserCell::isRedacted));
    world.await(
        "fetching passwords",
        () -> {
          repair();
          return world.nodes.stream().allMatch(node -> Set.copyOf(users(node)).equals(want));
        });
    world.faulty = false;
    world.awaitEqual(world.nodes);
    for (Node node : world.nodes) {
      long marksOfStarts =
          CellKinds.ALL.stream()
              .filter(kind -> kind.type().getSimpleName().equals("StartCell"))
              .flatMap(kind -> node.disk.store.all(kind).stream())
              .mapToLong(cell -> cell.usage().bytes())
              .sum();
      assertEquals(
          want.stream().mapToLong(UserCell::weight).sum() + marksOfStarts,
          node.disk.store.load().origins().stream().mapToLong(of -> of.usage().bytes()).sum());
    }
  }

  @Test
  void aCopyThatDiffersOrComesAfterARemovalIsIgnored() {
    start(1);
    put(site, "ann", "secret");
    carry();
    UserCell ann = users(site).get(0);
    assertFalse(
        new String(ann.redacted().content(), StandardCharsets.ISO_8859_1).contains("secret"));
    offer(new UserCell(ann.stamp(), "ann", "another", List.of()));
    offer(new UserCell(ann.stamp(), "ann", "secret", List.of("parley-admin")));
    assertEquals(List.of(ann.redacted()), users(importer));
    put(importer, "ann", null);
    offer(ann);
    assertEquals(List.of(false), users(importer).stream().map(UserCell::live).toList());
  }

  private void offer(UserCell copy) {
    Delta delta = new Delta(copy.origin(), 0, copy.version(), List.of(copy), null);
    for (int i = 0; i < 20; i++) {
      importer.repairs.receive(
          new RepairMessage.Cells(copy.origin(), delta, VersionVector.EMPTY, Hash.sha256()));
      importer.repairs.tick();
    }
  }
}
