package io.parley.app.site.service.transfer;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.Stamp;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiPredicate;

/**
 * An in-memory index of the registers (named values) that headquarters sends to sites, with the
 * stamp and a hash of each. Both ends of a link compare sums of these hashes to see whether they
 * agree. The registers under a prefix are loaded when the prefix is first used. Thread-safe.
 */
public final class RegisterIndex {
  /** A register's winning write. */
  record Value(Stamp stamp, boolean deleted, long hash, long expires) {
    boolean isLive(long time) {
      return !deleted && (expires == 0 || expires > time);
    }
  }

  /**
   * The registers of some prefixes.
   *
   * @param hash of the live ones
   * @param writes covers all of them
   */
  record Summary(long hash, VersionVector writes) {}

  private final Host host;

  /** No prefix begins with another. */
  private final NavigableSet<String> prefixes = new ConcurrentSkipListSet<>();

  private final ChangedNames changed = new ChangedNames();
  private final NavigableMap<String, Value> values = new TreeMap<>();

  /**
   * A cache by prefix. It leaves out prefixes with expiring values, whose hash depends on the time.
   */
  private final Map<String, Summary> summaries = new HashMap<>();

  private long generation;

  public RegisterIndex(Host host) {
    this.host = host;
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    if (!prefixes.isEmpty()) {
      note(changes.put());
      note(changes.removed());
    }
  }

  private void note(List<NamedCell> cells) {
    for (NamedCell cell : cells) {
      if (cell.kind().tag() == RegisterCell.KIND.tag() && has(cell.name())) {
        changed.add(cell.name());
      }
    }
  }

  private boolean has(String name) {
    String before = prefixes.floor(name);
    return before != null && name.startsWith(before);
  }

  static long hash(String name, String mediaType, byte[] value, long expires) {
    byte[] fields = new CanonicalWriter(1).text(name).text(mediaType).number(expires).toByteArray();
    return ByteBuffer.wrap(Hash.sha256(fields, value).bytes()).getLong();
  }

  private void refresh(List<String> wanted) {
    long now = host.localIndex().generation();
    if (now != generation) {
      prefixes.clear();
      values.clear();
      summaries.clear();
      generation = now;
    }
    wanted.stream().filter(prefix -> !has(prefix)).forEach(this::load);
    changed.drain(this::read);
  }

  private void load(String prefix) {
    prefixes.add(prefix);
    // While longer prefixes are still in the set, has() can overlook a commit under the new one.
    // That does no harm, because the names are listed afterwards.
    prefixes.removeIf(other -> other.startsWith(prefix) && !other.equals(prefix));
    try {
      host.registerNames().apply(prefix).forEach(changed::add);
      below(prefix).keySet().forEach(changed::add);
    } catch (RuntimeException e) {
      prefixes.remove(prefix);
      throw e;
    }
  }

  private void read(String name) {
    RegisterCell cell = host.store().only(RegisterCell.KIND, name).orElse(null);
    summaries.keySet().removeIf(name::startsWith);
    if (cell == null) {
      values.remove(name);
      return;
    }
    String mediaType = cell.mediaType();
    byte[] value = cell.value();
    long hash =
        mediaType == null || value == null ? 0 : hash(name, mediaType, value, cell.expires());
    values.put(name, new Value(cell.stamp(), cell.deleted(), hash, cell.expires()));
  }

  /** The values whose names begin with a prefix. */
  private SortedMap<String, Value> below(String prefix) {
    return values.subMap(prefix, prefix + "\uffff\uffff");
  }

  /**
   * @param time by which values expire
   */
  synchronized Summary summary(List<String> wanted, long time) {
    refresh(wanted);
    long hash = 0;
    VersionVector writes = VersionVector.EMPTY;
    for (String prefix : wanted) {
      Summary one = summaries.get(prefix);
      one = one == null ? summarize(prefix, time) : one;
      hash += one.hash();
      writes = writes.merge(one.writes());
    }
    return new Summary(hash, writes);
  }

  private Summary summarize(String prefix, long time) {
    long hash = 0;
    boolean expiring = false;
    Map<Origin, Long> writes = new HashMap<>();
    for (Value value : below(prefix).values()) {
      hash += value.isLive(time) ? value.hash() : 0;
      expiring |= value.expires() > 0;
      writes.merge(value.stamp().origin(), value.stamp().version(), Math::max);
    }
    Summary summary = new Summary(hash, VersionVector.of(writes));
    if (!expiring) {
      summaries.put(prefix, summary);
    }
    return summary;
  }

  /** The first {@code max} selected registers after a name. The prefixes must be sorted. */
  synchronized SortedMap<String, Value> select(
      List<String> wanted, String after, BiPredicate<String, Value> selected, int max) {
    refresh(wanted);
    SortedMap<String, Value> found = new TreeMap<>();
    for (String prefix : wanted) {
      // Appending a NUL gives the first name that sorts after the given one.
      String from = after.compareTo(prefix) < 0 ? prefix : after + "\0";
      for (Map.Entry<String, Value> one : values.tailMap(from).entrySet()) {
        if (!one.getKey().startsWith(prefix) || found.size() == max) {
          break;
        }
        if (selected.test(one.getKey(), one.getValue())) {
          found.put(one.getKey(), one.getValue());
        }
      }
    }
    return found;
  }
}
