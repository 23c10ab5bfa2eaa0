package io.parley.app.statement.service;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.RetentionExemption;
import io.parley.app.statement.Summary;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.NewEntry;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;
import jakarta.json.JsonObjectBuilder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Appends the entries of one statement, in commits that are small enough for other appends to go
 * on. Storage limits do not apply, because retention waits for it. For one thread.
 */
final class StatementWriter {
  private static final int COMMIT_ENTRIES = 256;
  private static final int COMMIT_BYTES = 256 * 1024;

  /** The bytes that a commit counts for at the node's writer, in addition to its payloads. */
  private static final int WEIGHT = 1000;

  private final Writes writer;
  private final Heading heading;
  private final Entry opening;
  private final String id;
  private final MessageDigest hash = sha256();
  private final List<NewEntry> pending = new ArrayList<>();
  private final LatestLines latest;
  private int pendingBytes;

  private long linesAfter;

  /**
   * Writes the opening.
   *
   * @param first whether the view has no statement yet
   * @param opened runs in the commit of the opening
   */
  StatementWriter(
      Writes writer, Heading heading, boolean first, BiConsumer<WriteBatch, Entry> opened) {
    this.writer = writer;
    this.heading = heading;
    this.latest = new LatestLines(heading.definition().values());
    NewEntry entry = entry(heading.view(), null, heading.opening());
    this.opening =
        commit(
            writer,
            batch -> {
              if (first) {
                RetentionExemption.stage(batch, entry.stream(), List.of());
              }
              Entry written = batch.append(entry);
              opened.accept(batch, written);
              return written;
            });
    this.id = EntryRef.of(opening).toString();
    this.linesAfter = opening.version();
  }

  static NewEntry entry(String view, @Nullable String key, JsonObjectBuilder json) {
    // A key from a payload may have characters that an entry's own key cannot.
    boolean valid = key != null && key.chars().noneMatch(Character::isISOControl);
    return new NewEntry(
        StatementStreams.of(view),
        Records.MEDIA_TYPE,
        Records.bytes(json),
        new EntryAttributes(valid ? key : null, null, StatementStreams.WRITER));
  }

  /** Waits for the commit. */
  static <T> T commit(Writes writer, Operation<T> operation) {
    return writer.commit(operation, WEIGHT);
  }

  long opened() {
    return opening.timestamp();
  }

  /** Call it before any line is added. */
  void add(IdentityBlock identities) {
    pending.add(entry(heading.view(), null, identities.json(id)));
    // A block is large, so it is committed alone, and counts as a full commit.
    pendingBytes += COMMIT_BYTES;
    linesAfter = flush().get(0).version();
  }

  void add(Line line) {
    NewEntry entry =
        entry(
            heading.view(),
            line.key(),
            Records.of(Records.LINE, id)
                .addAll(heading.title())
                .addAll(line.json(heading.definition())));
    pending.add(entry);
    latest.add(line);
    pendingBytes += entry.payload().length;
    if (pending.size() == COMMIT_ENTRIES || pendingBytes >= COMMIT_BYTES) {
      flush();
    }
  }

  private List<Entry> flush() {
    List<NewEntry> entries = List.copyOf(pending);
    List<Entry> written = append(entries, () -> true, WEIGHT + pendingBytes);
    written.forEach(entry -> hash.update(entry.digest().bytes()));
    written.forEach(latest::written);
    pending.clear();
    pendingBytes = 0;
    return written;
  }

  /** Call it once, after the last line. */
  Summary.Place place() {
    if (!pending.isEmpty()) {
      flush();
    }
    return new Summary.Place(
        EntryRef.of(opening), opened(), linesAfter, Hash.of(hash.digest()), latest.versions());
  }

  /**
   * Completes the statement, and returns the entry of its summary.
   *
   * @param valid asked on the writer: whether what was read still holds
   */
  Entry finish(Summary summary, BooleanSupplier valid) {
    NewEntry entry = entry(heading.view(), null, summary.json());
    return append(List.of(entry), valid, WEIGHT + entry.payload().length).get(0);
  }

  private List<Entry> append(List<NewEntry> entries, BooleanSupplier valid, int bytes) {
    Origin origin = opening.origin();
    return writer.commit(
        batch -> {
          // All entries of a statement must be in one log, so a new incarnation of the node ends
          // it.
          if (!batch.current().equals(origin) || !valid.getAsBoolean()) {
            throw new ReplicationException(
                "The log or the view has changed while %s was written; try again"
                    .formatted(heading));
          }
          List<Entry> written = new ArrayList<>();
          batch.together(() -> entries.forEach(entry -> written.add(batch.append(entry))));
          return written;
        },
        bytes);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
