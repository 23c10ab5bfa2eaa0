package io.parley.replica;

import io.parley.crdt.Origin;
import org.jspecify.annotations.Nullable;

/**
 * The {@link KindBehavior} of the members of sets and the entries of maps: how an {@link
 * ElementCell} expires, and how it is written again when a fork is resolved.
 */
final class ElementBehavior extends KindBehavior<ElementCell> {
  static final ElementBehavior SET = new ElementBehavior(ElementCell.SET, "set");
  static final ElementBehavior MAP = new ElementBehavior(ElementCell.MAP, "map");

  private ElementBehavior(CellKind<ElementCell> kind, String label) {
    super(kind, label);
  }

  @Override
  public boolean isPlainValue() {
    return true;
  }

  @Override
  public String subject(ElementCell cell) {
    return ElementCell.collectionOf(cell.name()) + "/" + ElementCell.keyOf(cell.name());
  }

  @Override
  public long expires(ElementCell cell) {
    return cell.live() ? cell.expires() : 0;
  }

  @Override
  void expire(ElementCell cell, WriteBatch batch) {
    Elements.expire(batch, cell);
  }

  /**
   * Writes a value again when its side of a fork is given up. If that side has two concurrent
   * values for a key, both must survive. In one {@link ElementCell lane}, the second copy would
   * replace the first, so each copy gets a lane of its own.
   */
  @Override
  NamedCell copy(ElementCell cell, Stamp stamp) {
    return replacing(cell, stamp, cell.mediaType(), cell.value(), cell.expires());
  }

  @Override
  void deleteAgain(ElementCell cell, Origin forked, WriteBatch batch) {
    batch.write(stamp -> replacing(cell, stamp, null, null, 0));
  }

  /**
   * A write that replaces exactly this cell and what that has seen. Its lane is its negated
   * timestamp, which no other write of the origin has, because ordinary lanes are never negative.
   */
  private static ElementCell replacing(
      ElementCell cell, Stamp stamp, @Nullable String type, byte @Nullable [] value, long expires) {
    return new ElementCell(
        cell.kind(), stamp, cell.name(), -stamp.timestamp(), cell.clock(), type, value, expires);
  }
}
