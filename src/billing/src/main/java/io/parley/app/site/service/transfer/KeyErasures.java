package io.parley.app.site.service.transfer;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.KeyErasure;
import io.parley.crdt.VersionVector;
import io.parley.entry.Original;
import io.parley.entry.PendingSearch;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the erasures of keys that arrive over a site link into this cluster's erasure records
 * ({@link ErasureCell}). An erasure of a key covers all entries with that key, such as a
 * customer's, that were written before a time.
 */
record KeyErasures(Host host) {
  /**
   * Whether this cluster has recorded an erasure of the key up to {@code time}, by the sender's
   * clock. An ordinary record has its time by this cluster's clock, so the skew is subtracted. A
   * scoped one (see {@link ExpiredCopyErasure}) keeps the sender's time.
   */
  boolean hasErased(Source source, KeyErasure key, long time) {
    ErasureCell wanted = probe(host, key, time);
    return host.store().named(ErasureCell.KIND, wanted.name()).stream()
        .filter(one -> one.target().equals(wanted.target()))
        .filter(one -> Objects.equals(one.stream(), wanted.stream()))
        .anyMatch(
            one ->
                one.scope() == null
                    ? one.absence().time() >= time - source.skew()
                    : one.scope().site().equals(source.name()) && one.scope().time() >= time);
  }

  /**
   * The record that an erasure would have here. It covers what was written before a time. That time
   * is at least 1, because 0 would make the record use its own stamp instead.
   */
  private static ErasureCell cell(
      KeyErasure erasure,
      Stamp stamp,
      String reason,
      @Nullable String by,
      List<String> except,
      long time) {
    return new ErasureCell(
        stamp,
        reason,
        by,
        Wire.hash(erasure.getKeyHash()),
        erasure.getStream().isEmpty() ? null : erasure.getStream(),
        except,
        null,
        Math.max(1, time));
  }

  /** An erasure record that is never stored, and only tests which entries the erasure covers. */
  static ErasureCell probe(Host host, KeyErasure erasure, long time) {
    // The stamp is a dummy. Its timestamp is the greatest, so that only the given time limits it.
    Stamp last = new Stamp(host.state().current(), 1, Long.MAX_VALUE);
    return cell(erasure, last, "search", null, erasure.getExceptList(), time);
  }

  /**
   * Records headquarters' erasures of keys as this site's own, except in locked streams. Returns
   * how many entries the locks have kept.
   */
  int erase(Source source, List<KeyErasure> erasures, String reason) {
    if (erasures.isEmpty()) {
      return 0;
    }
    String by = Original.writer(source.name());
    List<String> locks =
        host.commit(
            batch -> {
              List<String> locked =
                  List.copyOf(CellKinds.locks(host.store(), batch.changes().put()).locks());
              erasures.forEach(
                  one -> stage(batch, one, reason, by, locked, one.getTime() - source.skew()));
              return locked;
            },
            0);
    return (int) covered(source, erasures, locks).count();
  }

  /** The entries of some streams that were written here before one of the sender's erasures. */
  Stream<Entry> covered(Source source, List<KeyErasure> erasures, Collection<String> patterns) {
    List<ErasureCell> probes =
        erasures.stream().map(one -> probe(host, one, one.getTime() - source.skew())).toList();
    return new Search(host)
        .withKeys(probes.stream().map(ErasureCell::target).toList(), patterns)
        .filter(entry -> probes.stream().anyMatch(one -> one.covers(entry)));
  }

  /** Adds the record of an erasure to a batch, unless an existing record covers as much. */
  private static void stage(
      WriteBatch batch,
      KeyErasure erasure,
      String reason,
      String by,
      List<String> locks,
      long time) {
    SortedSet<String> except = new TreeSet<>(erasure.getExceptList());
    except.addAll(locks);
    except.add(StatementStreams.of("**"));
    Function<Stamp, ErasureCell> record =
        stamp -> cell(erasure, stamp, reason, by, List.copyOf(except), time);
    // This record has a dummy stamp, and is only compared with the existing ones.
    ErasureCell next = record.apply(new Stamp(batch.current(), 1, 0));
    // A batch is applied more than once. An existing record is enough if it reaches at least as far
    // in time (original), and excepts no stream that this one would erase.
    boolean known =
        batch.named(ErasureCell.KIND, next.name()).stream()
            .anyMatch(
                one ->
                    one.scope() == null
                        && one.target().equals(next.target())
                        && Objects.equals(one.stream(), next.stream())
                        && one.original() >= next.original()
                        && except.containsAll(one.except()));
    if (!known) {
      batch.write(record);
      // No request has searched this site for the entries that lack the key.
      PendingSearch.add(batch, VersionVector.EMPTY);
    }
  }
}
