package io.parley.node.state;

import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKind;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.EntryRef;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes <b>elements</b>, which are the members of sets and the entries of maps. An
 * element can have several values, because a write replaces only those that it has seen. A caller
 * can name the values to replace by an {@link ElementVersion} from an earlier read. Thread-safe.
 */
public final class ElementService {
  /**
   * The limit on concurrent values of one element. A write that names an old version leaves the
   * newer values in place, so they could pile up. Concurrent writes at other nodes can still exceed
   * this.
   */
  static final int MAX_VALUES = 16;

  /** The estimated bytes that a queued write holds in memory, besides its value. */
  private static final int WEIGHT = 400;

  /**
   * Which element a write changes, and on what terms.
   *
   * @param name as {@link ElementCell#nameOf} makes it
   * @param replaces the values to replace; if empty, all that this node has
   */
  public record Target(
      CellKind<ElementCell> kind,
      String name,
      Optional<ElementVersion> replaces,
      Precondition precondition) {
    /** Names the element in a message. */
    public String label() {
      return ElementService.label(kind, name);
    }

    private boolean replaces(ElementCell value) {
      return replaces.isEmpty() || replaces.get().names(value);
    }
  }

  /**
   * The outcome of a write.
   *
   * @param values how many values the element has at this node afterwards
   * @param droppedExpiry when the first of the replaced values would have expired, if the new one
   *     never does; otherwise 0
   */
  public record Written(ElementCell cell, int values, long droppedExpiry) {}

  /**
   * The outcome of a removal.
   *
   * @param removed how many values are gone
   * @param values how many are left at this node
   */
  public record Removed(int removed, int values) {}

  private final Writes writer;
  private final Store store;
  private final StorageLimits limits;
  private final LongSupplier time;

  /** Values expire by {@code time}, the node's time in microseconds. */
  public ElementService(Writes writer, Store store, StorageLimits limits, LongSupplier time) {
    this.writer = writer;
    this.store = store;
    this.limits = limits;
    this.time = time;
  }

  /** Names an element in a message. */
  public static String label(CellKind<?> kind, String name) {
    return (kind.equals(ElementCell.SET)
            ? "member \"%s\" of set \"%s\""
            : "key \"%s\" of map \"%s\"")
        .formatted(ElementCell.keyOf(name), ElementCell.collectionOf(name));
  }

  public Element read(CellKind<ElementCell> kind, String name) {
    return shown(store.named(kind, name));
  }

  /** What {@link #read} makes of stored cells. */
  public Element shown(List<ElementCell> cells) {
    return Element.of(cells, time.getAsLong());
  }

  /**
   * Whether a write of an element has had no rival that this node knows of; see {@link
   * Elements#isAlone}.
   *
   * @param stamp the text of an {@link ElementVersion} that names just that write
   */
  public boolean isAlone(CellKind<ElementCell> kind, String name, String stamp) {
    EntryRef write = ElementVersion.parse(stamp).orElseThrow().writes().iterator().next();
    return Elements.isAlone(write, store.named(kind, name));
  }

  /**
   * Adds a member or writes a value. It fails with {@link PreconditionFailedException} or {@link
   * LimitReachedException}.
   *
   * @param value null for a member of a set
   */
  public Write<Written> writing(Target target, @Nullable Value value, Expiry expiry) {
    int size = value == null ? 0 : value.bytes().length;
    return new Write<>(
        batch -> {
          List<ElementCell> values = present(batch, target).values();
          int kept = 0;
          long replacedBytes = 0;
          for (ElementCell one : values) {
            kept += target.replaces(one) ? 0 : 1;
            replacedBytes += target.replaces(one) ? Objects.requireNonNull(one.value()).length : 0;
          }
          if (kept >= MAX_VALUES) {
            throw new MergeConflictException(
                "The %s has %d values that this write does not replace. Read it again, and write with that version."
                    .formatted(target.label(), kept));
          }
          limits.requireForValue(batch, kept == values.size(), size - replacedBytes);
          long expires = expiry.time(batch.now());
          ElementCell cell = write(batch, target.name(), value, expires, target::replaces);
          return new Written(
              cell,
              kept + (cell.hasValue(batch.now()) ? 1 : 0),
              expires == 0 ? firstReplacedExpiry(target, values) : 0);
        },
        size + WEIGHT);
  }

  private static long firstReplacedExpiry(Target target, List<ElementCell> values) {
    return values.stream()
        .filter(one -> one.expires() > 0 && target.replaces(one))
        .mapToLong(ElementCell::expires)
        .min()
        .orElse(0);
  }

  private static ElementCell write(
      WriteBatch batch,
      String name,
      @Nullable Value value,
      long expires,
      Predicate<ElementCell> replaced) {
    return value == null
        ? Elements.add(batch, name, expires, replaced)
        : Elements.put(batch, name, value.mediaType(), value.bytes(), expires, replaced);
  }

  /**
   * Writes each value of an element again, with another expiry. It works at the limits, and writes
   * nothing if there are none.
   *
   * @return how many values it has renewed
   */
  public Write<Integer> renewing(CellKind<ElementCell> kind, String name, Expiry expiry) {
    return new Write<>(
        batch -> {
          List<ElementCell> values = Elements.values(batch.named(kind, name), batch.now());
          // The oldest goes first, so that the latest stays the latest.
          for (ElementCell old : values.reversed()) {
            String mediaType = old.mediaType();
            write(
                batch,
                name,
                mediaType == null
                    ? null
                    : new Value(mediaType, Objects.requireNonNull(old.value())),
                expiry.time(batch.now()),
                old::equals);
          }
          return values.size();
        },
        WEIGHT);
  }

  /** Removes values. It works at the limits, and writes nothing if there are none. */
  public Write<Removed> removing(Target target) {
    return new Write<>(
        batch -> {
          List<ElementCell> values = present(batch, target).values();
          int removed = (int) values.stream().filter(target::replaces).count();
          Elements.remove(batch, target.kind(), target.name(), target::replaces);
          return new Removed(removed, values.size() - removed);
        },
        WEIGHT);
  }

  /**
   * Reads the element for a write. Throws if the named version has not arrived, or if the
   * precondition fails.
   */
  private Element present(WriteBatch batch, Target target) {
    target.replaces().ifPresent(version -> requireArrived(batch, target, version));
    Element present = Element.of(batch.named(target.kind(), target.name()), batch.now());
    if (!target.precondition().equals(Precondition.NONE)) {
      target
          .precondition()
          .check(
              target.label(),
              "version",
              present.isAbsent() ? Optional.empty() : Optional.of(present.version()));
    }
    return present;
  }

  /**
   * Refuses a write that names a value which has yet to arrive, because that value would survive
   * the write that was meant to replace it. A value that no node has any more is not waited for.
   */
  private void requireArrived(WriteBatch batch, Target target, ElementVersion version) {
    for (EntryRef write : version.writes()) {
      long here = batch.version(write.origin());
      if (here < write.version()
          && !writer.lostWrites().isLost(write.origin(), here, write.version())) {
        throw new ReplicationException(
            "This node has not yet received that version of the %s. Try again, or at the node that gave it."
                .formatted(target.label()));
      }
    }
  }
}
