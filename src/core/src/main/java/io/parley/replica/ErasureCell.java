package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.Provenance.Scope;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import io.parley.replica.internal.retention.ErasureTimes;
import io.parley.replica.internal.stream.Patterns;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated record of an erasure, for which every node drops the bodies of entries. It erases
 * either one entry, or all earlier entries with a key. It stays for ever, because such entries may
 * still arrive from a node that was cut off.
 *
 * <p>Suppose that the key {@code ann} is erased on Monday, and gets a new entry on Tuesday. The
 * record may be written again on Wednesday, under a new stamp. It then keeps Monday's time in
 * {@code original}, so that Tuesday's entry stays. That happens in two cases:
 *
 * <ul>
 *   <li>Monday's record is on the side of a fork that is given up ({@link #copy}).
 *   <li>Monday's record is imported from a file into a cluster that forbids erasure in the stream
 *       {@code audit}. The import replaces it with a <b>narrowed</b> record, which has that stream
 *       in {@code except} ({@link #sparing}).
 * </ul>
 *
 * <p>Use {@link #covers} to decide about an entry. Use {@link #coversHeader} to find candidates
 * before their bodies are read, and {@link #coversKeyAt} if the key is already known to match.
 *
 * @param by the administrator
 * @param target the entry's {@link Entry#digest}, or the {@link #hashOf hash of the key}
 * @param stream limits a key to one stream
 * @param except the streams and patterns that forbade erasure, ascending
 * @param entry the erased entry; null if a key is erased
 * @param original the time of the erasure's first record, if this one was written again; else 0
 * @param narrowed whether it replaces an imported record that would reach locked streams
 * @param scope null in an ordinary erasure. Otherwise the record concerns only what is left outside
 *     the log of the entries that were copied from one site, such as a table's rows, and it covers
 *     no entry of the log
 */
public record ErasureCell(
    Stamp stamp,
    String reason,
    @Nullable String by,
    Hash target,
    @Nullable String stream,
    List<String> except,
    @Nullable EntryRef entry,
    long original,
    boolean narrowed,
    @Nullable Scope scope)
    implements NamedCell {

  /** The most spared streams. This many of the longest names still fit a message. */
  private static final int MAX_EXCEPT = 1800;

  public static final CellKind<ErasureCell> KIND =
      new CellKind<>(
          17,
          ErasureCell.class,
          false,
          (stamp, in) ->
              new ErasureCell(
                  stamp,
                  in.name(),
                  in.text(),
                  in.hash(),
                  in.text(),
                  in.texts(ErasureCell.MAX_EXCEPT),
                  in.flag() ? EntryRef.read(in) : null,
                  in.natural(),
                  in.flag(),
                  readScope(in)));

  static final KindBehavior<ErasureCell> BEHAVIOR =
      new RetentionBehavior<>(KIND, "erasure") {
        @Override
        void committed(ErasureCell cell, Removals removals) {
          removals.add(cell);
        }

        @Override
        void onlyThere(ErasureCell theirs, PeerRemovals removals) {
          removals.erased(theirs);
        }

        @Override
        void staged(ErasureCell cell, WriteSet writeSet) {
          writeSet.erasures().erase(cell);
          // The wider record may have erased bodies that this one spares, and a peer may have them.
          if (cell.narrowed && writeSet.replacesStored(cell)) {
            writeSet.erasures().verifyBodiesAgain();
          }
        }

        @Override
        NamedCell copy(ErasureCell cell, Stamp stamp) {
          return cell.copy(stamp);
        }

        @Override
        boolean keepsOriginal() {
          return true;
        }
      };

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ErasureCell {
    Checks.text("reason", reason, Absence.MAX_REASON_CHARS);
    EntryAttributes.check("by", by);
    Checks.atLeast("original", original, 0);
    if (scope != null) {
      EntryAttributes.check("site", scope.site());
      Checks.atLeast("time", Math.min(scope.time(), Math.min(scope.from(), scope.to())), 0);
    }
    if (stream != null) {
      StreamPattern.requireName(stream);
    }
    except = Records.ascending("streams that forbid erasure", except, one -> one, MAX_EXCEPT);
    except.forEach(StreamPattern::new);
  }

  /** A record without a scope. */
  public ErasureCell(
      Stamp stamp,
      String reason,
      @Nullable String by,
      Hash target,
      @Nullable String stream,
      List<String> except,
      @Nullable EntryRef entry,
      long original,
      boolean narrowed) {
    this(stamp, reason, by, target, stream, except, entry, original, narrowed, null);
  }

  /** A record that replaces none. */
  public ErasureCell(
      Stamp stamp,
      String reason,
      @Nullable String by,
      Hash target,
      @Nullable String stream,
      List<String> except,
      @Nullable EntryRef entry,
      long original) {
    this(stamp, reason, by, target, stream, except, entry, original, false);
  }

  /** The first record of an erasure. */
  public ErasureCell(
      Stamp stamp,
      String reason,
      @Nullable String by,
      Hash target,
      @Nullable String stream,
      List<String> except,
      @Nullable EntryRef entry) {
    this(stamp, reason, by, target, stream, except, entry, 0);
  }

  private static @Nullable Scope readScope(FieldReader in) {
    String site = in.text();
    return site == null
        ? null
        : new Scope(site, in.flag(), in.natural(), in.natural(), in.natural());
  }

  /**
   * The same erasure under a new stamp. It erases no entries which were written since. A narrowed
   * record keeps the time of the record that it replaces, which would otherwise come back from a
   * peer and erase in the spared streams.
   */
  ErasureCell copy(Stamp at) {
    return new ErasureCell(
        at, reason, by, target, stream, except, entry, identifyingTime(), narrowed, scope);
  }

  /** A record that replaces this one, and leaves further streams alone. */
  public ErasureCell sparing(Collection<String> streams, Stamp at) {
    List<String> more =
        Stream.concat(except.stream(), streams.stream()).distinct().sorted().toList();
    return new ErasureCell(
        at, reason, by, target, stream, more, entry, identifyingTime(), true, scope);
  }

  private long identifyingTime() {
    return ErasureTimes.identifying(narrowed, original, time());
  }

  /**
   * The time before which a key's entries are erased. It is that of the erasure's first record, but
   * never later than this record's timestamp. That matters after <b>restamping</b>, which lowers
   * the timestamps from a clock that ran ahead: the record would otherwise erase entries of the
   * future.
   */
  private long time() {
    return original == 0 ? timestamp() : Math.min(original, timestamp());
  }

  /**
   * Whether this record may be why an entry has no body. The key went with the body, so all that is
   * left to compare is the reason and time that {@link #absence} gave the entry.
   *
   * <p>A later time fits too. If a clock ran ahead, an entry may say that it was erased at 11:00,
   * and the record may have been restamped to 10:00 since.
   */
  private boolean mayHaveCaused(@Nullable Absence claimed) {
    return claimed != null
        && claimed.cause() == Absence.Cause.ERASED
        && reason.equals(claimed.reason())
        && claimed.time() >= time();
  }

  /** The SHA-256 of a key's UTF-8. */
  public static Hash hashOf(String key) {
    return Hash.sha256(key.getBytes(StandardCharsets.UTF_8));
  }

  /** The entry's ref, or the key's partition: what a header can be looked up by. */
  @Override
  public String name() {
    return entry == null ? nameOf(partition()) : entry.toString();
  }

  /** The name of the erasures of keys in a partition. */
  public static String nameOf(int partition) {
    return "key/" + partition;
  }

  int partition() {
    return EntryAttributes.partition(target);
  }

  /**
   * Whether it erases an entry. An entry without a body no longer has its key, but only the key's
   * partition. It counts as covered if its absence fits this record.
   */
  public boolean covers(Entry candidate) {
    String key = candidate.attributes().key();
    return coversHeader(candidate)
        && (entry != null
            || (key == null ? mayHaveCaused(candidate.absence()) : hashOf(key).equals(target)));
  }

  /**
   * Whether it erases an entry, as far as the header tells. The result is exact for the erasure of
   * one entry. For that of a key, it is also true for the other keys of the same partition.
   */
  public boolean coversHeader(Entry candidate) {
    if (entry != null) {
      return mayEraseIn(candidate.stream())
          && entry.equals(EntryRef.of(candidate))
          && target.equals(candidate.digest());
    }
    return candidate.header().partition() == partition()
        && coversKeyAt(candidate.stream(), candidate.timestamp());
  }

  /**
   * For the erasure of a key, whether it covers that key's entry with this stream and timestamp.
   */
  public boolean coversKeyAt(String name, long written) {
    return mayEraseIn(name) && written < time() && (stream == null || stream.equals(name));
  }

  /** Whether it may erase in a stream. A record with a scope erases nothing in the log. */
  private boolean mayEraseIn(String name) {
    return scope == null && !Patterns.anyCovers(except, name);
  }

  /** What its entries get in place of their bodies. */
  public Absence absence() {
    return new Absence(Absence.Cause.ERASED, time(), reason);
  }

  @Override
  public boolean confidential() {
    return true;
  }

  @Override
  public CellKind<ErasureCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(reason).text(by).hash(target).text(stream).texts(except).flag(entry != null);
    if (entry != null) {
      entry.write(to);
    }
    // The weight counts every field that is written, so unused later fields are left out.
    if (original > 0 || narrowed || scope != null) {
      to.number(original).flag(narrowed);
    }
    if (scope != null) {
      to.text(scope.site()).flag(scope.ofEntry());
      to.number(scope.time()).number(scope.from()).number(scope.to());
    }
  }

  /** Only a narrowed record replaces another: one of the same erasure that spares fewer streams. */
  @Override
  public boolean replaces(NamedCell other) {
    ErasureCell rival = (ErasureCell) other;
    return narrowed
        && identifyingTime() == rival.identifyingTime()
        && target.equals(rival.target)
        && Objects.equals(stream, rival.stream)
        && Objects.equals(entry, rival.entry)
        && Objects.equals(scope, rival.scope)
        && except.size() > rival.except.size()
        && except.containsAll(rival.except);
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
