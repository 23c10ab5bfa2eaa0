package io.parley.retention;

import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.BodyChange;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.Pruner;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.identity.ArchivedContents;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Erases the body of one entry, or of all entries with a key. An erasure is a replicated record.
 * Its own commit drops the first bodies, and each node's {@link Cleaner} drops the rest.
 *
 * <p>A <b>lock</b> is a stream's name or a pattern, such as {@code audit.*}, whose policy forbids
 * erasure. Naming a locked stream or one of its entries throws an {@link
 * ErasureForbiddenException}. An erasure of a key in all streams skips the locked ones.
 */
public final class Erasures {
  private static final int CONTENT_TAG = 1;

  /**
   * What an erasure did in its own commit.
   *
   * @param entries the bodies that it dropped at this node
   * @param more whether the cleaner may have more to drop
   */
  public record Result(Absence absence, int entries, boolean more, List<String> skippedStreams) {}

  private Erasures() {}

  /** Erases one stored entry's body. Writes nothing if that was done before. */
  public static Result entry(WriteBatch batch, Entry entry, String reason, @Nullable String by) {
    requireErasable(batch, entry.stream());
    // An entry without a key in these streams is a statement itself. If it were erased, its period
    // would be billed again. Only entries that a node has written as WRITER are real statements.
    // But the writer is part of the body, so an entry that comes without one, as after archiving,
    // may be a statement, and is refused too.
    if (StatementStreams.holdsStatements(entry.stream())
        && entry.header().partition() == EntryHeader.NO_PARTITION
        && (!entry.hasBody() || StatementStreams.WRITER.equals(entry.attributes().writer()))) {
      throw new ErasureForbiddenException(
          entry.stream(), "holds statements, of which only the line of a key can be erased");
    }
    EntryRef ref = EntryRef.of(entry);
    // A peer may have sent the entry as erased without a record. That does not count as done.
    boolean verified = !batch.result().of(entry.origin()).pruning().isUnverified(entry);
    return Optional.ofNullable(entry.absence())
        .filter(own -> verified && own.cause() == Absence.Cause.ERASED)
        .or(
            () ->
                batch.named(ErasureCell.KIND, ref.toString()).stream()
                    .filter(one -> one.covers(entry))
                    .map(ErasureCell::absence)
                    .findFirst())
        .map(earlier -> new Result(earlier, 0, false, List.of()))
        .orElseGet(
            () ->
                write(
                    batch,
                    stamp ->
                        new ErasureCell(stamp, reason, by, entry.digest(), null, List.of(), ref)));
  }

  /**
   * Erases all earlier entries with a key, including those that have not arrived yet.
   *
   * @param stream the only stream to erase in, or null for all streams that allow it
   */
  public static Result key(
      WriteBatch batch,
      Store store,
      String key,
      @Nullable String stream,
      String reason,
      @Nullable String by) {
    return key(batch, store, key, stream, reason, by, List.of());
  }

  /**
   * The same, with further exceptions.
   *
   * @param spared streams that are left alone unless {@code stream} names them
   */
  public static Result key(
      WriteBatch batch,
      Store store,
      String key,
      @Nullable String stream,
      String reason,
      @Nullable String by,
      Collection<String> spared) {
    // The check ignores control characters. No entry's key has any, but a view's keys can, and
    // their totals and thresholds must be erasable too.
    EntryAttributes.check("key", key.replaceAll("\\p{Cc}", "?"));
    if (stream != null) {
      requireErasable(batch, stream);
    }
    // The record lists the locks as they are, and does not expand their patterns to the streams
    // known here. It thus also spares a matching stream that this node has not seen yet.
    List<String> except =
        stream != null
            ? List.of()
            : Stream.concat(
                    CellKinds.locks(store, batch.changes().put()).locks().stream(), spared.stream())
                .distinct()
                .sorted()
                .toList();
    return write(
        batch,
        stamp -> new ErasureCell(stamp, reason, by, ErasureCell.hashOf(key), stream, except, null));
  }

  /**
   * A hash that is the same for an entry and its equal copies; empty without an identity or a body.
   * It covers the id as well as the content. The id is erased with the body, so someone who has
   * only the hash cannot test a guessed payload against it. A copy from another cluster has the
   * hash of its original, if that has one.
   */
  public static Optional<Hash> contentOf(Entry entry) {
    return Originals.of(entry).flatMap(Erasures::contentOf).or(() -> ownContentOf(entry));
  }

  private static Optional<Hash> ownContentOf(Entry entry) {
    EntryAttributes its = entry.attributes();
    Identity identity = its.identity();
    if (!entry.hasBody() || identity == null) {
      return Optional.empty();
    }
    return Optional.of(
        Hash.sha256(
            new CanonicalWriter(CONTENT_TAG)
                .text(identity.id())
                .text(identity.source())
                .text(its.fingerprint() == null ? entry.mediaType() : null)
                .hash(ArchivedContents.hash(its.key(), its.fingerprint(), entry.payload()))
                .toByteArray()));
  }

  private static void requireErasable(WriteBatch batch, String stream) {
    if (CellKinds.locks(batch, stream).lock(stream) != null) {
      throw new ErasureForbiddenException(stream);
    }
  }

  private static Result write(WriteBatch batch, Function<Stamp, ErasureCell> cell) {
    ErasureCell erasure = batch.write(cell);
    // Staging the record has already dropped the first bodies, both of stored entries and of this
    // batch's own. In place of its body, each of those entries now has an Absence with this
    // erasure's time and reason. That tells them from the batch's other entries.
    Collection<BodyChange> changed = batch.attached(BodyChange.class).values();
    long dropped =
        Stream.concat(changed.stream().map(BodyChange::entry), batch.changes().entries().stream())
            .filter(entry -> erasure.absence().equals(entry.absence()))
            .count();
    return new Result(
        erasure.absence(),
        (int) dropped,
        changed.size() >= Pruner.MAX_ERASED || batch.pruner().isFull(),
        erasure.except());
  }
}
