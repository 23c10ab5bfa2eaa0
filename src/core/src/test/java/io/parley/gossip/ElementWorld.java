package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link RetentionWorld} whose nodes also change sets and maps. Some callers name values that
 * they have read earlier, at any node.
 */
@NullMarked
final class ElementWorld extends RetentionWorld {
  static final List<String> ELEMENTS_REACHED =
      List.of(
          "rivals kept",
          "rivals of one origin kept",
          "survived a removal",
          "alone",
          "rival reported",
          "purged",
          "reconciled away",
          "disks set back");

  private final ExpectedElements expected = new ExpectedElements(world);
  private final RivalChecker rivals = new RivalChecker(world, this::hasLostDisk);
  private final Map<CellKey, List<ElementCell>> read = new HashMap<>();

  /** With few keys writes conflict, and with many an early write decides the result. */
  private final int keys = any(List.of(1, 3, 10));

  private boolean diskLost;

  ElementWorld(long seed) {
    super(seed);
  }

  private boolean hasLostDisk() {
    return diskLost;
  }

  @Override
  void onlyLeft(VersionVector left) {
    diskLost = true;
    super.onlyLeft(left);
  }

  /** The rules of a merge show in small runs too, and more of those fit into the same time. */
  @Override
  boolean isSmall(long seed) {
    return seed % 20 != 0;
  }

  @Override
  SimulatedWorld.Outcome run() {
    world.after(1, this::change);
    return super.run();
  }

  private void change() {
    if (world.network().healed()) {
      return;
    }
    CellKind<ElementCell> kind = any(List.of(ElementCell.SET, ElementCell.MAP));
    String name = ElementCell.nameOf("cart", "key" + random.nextInt(keys));
    for (int callers = 1 + random.nextInt(2); callers > 0; callers--) {
      SimulatedNode node = any(world.nodes());
      if (node.up()) {
        node.ask(new Change(node, kind, name));
      }
    }
    world.after(random.nextInt(300_000), this::change);
  }

  @Override
  void finish() {
    super.finish();
    world.nodes().forEach(expected::check);
  }

  private final class Change implements Request {
    private final SimulatedNode node;
    private final CellKind<ElementCell> kind;
    private final String name;
    private Optional<ElementCell> written = Optional.empty();

    Change(SimulatedNode node, CellKind<ElementCell> kind, String name) {
      this.node = node;
      this.kind = kind;
      this.name = name;
    }

    @Override
    public void run(WriteBatch batch, History history, List<History.Write> staged) {
      CellKey key = new CellKey(kind, name);
      List<ElementCell> named = random.nextInt(3) == 0 ? arrived(batch, key) : null;
      try {
        written = write(batch, value -> named == null || named.contains(value));
        written.ifPresent(cell -> expected.staged(cell, named));
        if (random.nextInt(3) == 0) {
          read.put(key, Elements.values(batch.named(kind, name), batch.now()));
        }
      } finally {
        RetentionWorkload.record(batch, history, staged);
      }
    }

    /** A node refuses a version that it has yet to receive, so the caller names only the others. */
    private List<ElementCell> arrived(WriteBatch batch, CellKey key) {
      return read.getOrDefault(key, List.of()).stream()
          .filter(value -> value.version() <= batch.version(value.origin()))
          .toList();
    }

    private Optional<ElementCell> write(WriteBatch batch, Predicate<ElementCell> replaced) {
      if (random.nextInt(3) == 0) {
        return Elements.remove(batch, kind, name, replaced);
      }
      long expires = random.nextInt(5) == 0 ? batch.now() + random.nextInt(2_000_000) : 0;
      byte[] value = new byte[world.scenario().bigPayloads() ? 200_000 : 1];
      return Optional.of(
          kind.equals(ElementCell.SET)
              ? Elements.add(batch, name, expires, replaced)
              : Elements.put(batch, name, "text/plain", value, expires, replaced));
    }

    @Override
    public void answered() {
      written.filter(ElementCell::live).ifPresent(cell -> rivals.await(node, cell));
    }
  }
}
