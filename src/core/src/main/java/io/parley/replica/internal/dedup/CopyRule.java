package io.parley.replica.internal.dedup;

import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.dedup.IdWindowCell.Window;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether two entries with one identity are copies of one event, or two events that use the
 * same id (I15).
 *
 * <p>A node remembers ids only for some time, its <b>window</b>, which it declares in its log
 * ({@link IdWindowCell}). The entries are copies if the earlier one is within the window of the
 * later one's writer. So every node decides alike. For example, if n1's window is a day, an entry
 * that n1 appends is a copy of one with the same id from an hour before, but not of one from last
 * week. The exception is a split: a window also includes the entries that a peer wrote after n1
 * last heard from it, however old they are. An instance caches the windows, so use it for only one
 * page or commit.
 */
public final class CopyRule {
  private static final Comparator<Stamp> ORDER =
      Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin);

  private final LogIndex index;

  /** The declarations of all of a node's incarnations, by the node's id. */
  private final Map<String, List<IdWindowCell>> declared = new HashMap<>();

  private final Map<Window, IdWindow> converted = new HashMap<>();

  public CopyRule(LogIndex index) {
    this.index = index;
  }

  /**
   * Whether the identity is a source's sequence number, which is remembered for ever. False for an
   * entry without a body, because a header does not tell a number from an id.
   */
  public static boolean isNumber(EntryAttributes attributes) {
    Identity identity = attributes.identity();
    return identity != null && identity.id() == null;
  }

  /**
   * The stamp by which an entry's age is judged. It is the entry's own, except that an entry which
   * a fork's resolution wrote again has the timestamp of its original.
   */
  public static Stamp sent(Entry entry) {
    return CopyNote.in(entry)
        .filter(note -> note.timestamp() >= 0)
        .map(note -> new Stamp(entry.origin(), entry.version(), note.timestamp()))
        .orElse(entry.stamp());
  }

  public boolean areCopies(Entry one, Entry other) {
    return isNumber(one.attributes())
        || isNumber(other.attributes())
        || areCopies(sent(one), sent(other));
  }

  /** Whether two entries with the same id are copies, judged by their {@link #sent} stamps. */
  public boolean areCopies(Stamp one, Stamp other) {
    if (ORDER.compare(one, other) > 0) {
      return areCopies(other, one);
    }
    Window window = windowOf(other);
    return window == null || window.includes(one, other.timestamp());
  }

  /** The window of an entry with a body. */
  public IdWindow windowOf(Entry entry) {
    Window window = isNumber(entry.attributes()) ? null : windowOf(entry.stamp());
    return window == null
        ? IdWindow.UNLIMITED
        : converted.computeIfAbsent(window, CopyRule::convert);
  }

  private static IdWindow convert(Window window) {
    return new IdWindow(
        window.retention(),
        window.unheard().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    IdWindowCell.Unheard::node, IdWindowCell.Unheard::since)));
  }

  /**
   * The window in force for an entry; null if the index keeps none. An older release declared no
   * window. Its entries go by their node's first declaration, and until there is one, by this
   * node's setting.
   */
  private @Nullable Window windowOf(Stamp entry) {
    IdentityIndex<Store> identities = index.identities();
    if (identities == null) {
      return null;
    }
    List<IdWindowCell> ofNode =
        declared.computeIfAbsent(
            entry.origin().node(), node -> identities.store().named(IdWindowCell.KIND, node));
    return inForce(ofNode, entry)
        .map(IdWindowCell::window)
        .orElseGet(
            () ->
                new Window(
                    ofNode.stream()
                        .min(CellMerge.ORDER)
                        .map(first -> first.window().retention())
                        .orElse(identities.policy().retention()),
                    List.of()));
  }

  /** The last declaration before an entry in its log. */
  public static Optional<IdWindowCell> inForce(List<IdWindowCell> cells, Stamp entry) {
    IdWindowCell last = null;
    for (IdWindowCell cell : cells) {
      if (cell.origin().equals(entry.origin())
          && cell.version() < entry.version()
          && (last == null || cell.version() > last.version())) {
        last = cell;
      }
    }
    return Optional.ofNullable(last);
  }
}
