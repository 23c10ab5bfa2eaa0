package io.parley.api.log;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.node.DataServices;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.retention.AppliedPolicy;
import io.parley.node.retention.PolicyService;
import io.parley.replica.ArchiveCell;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Owner;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Removes a stream that has no entries left, with its own policy. It drops no data, so an entry
 * that arrives later simply brings the stream back.
 */
@NullMarked
final class StreamRemoval {
  private StreamRemoval() {}

  static DataWrite<String> of(DataServices data, String stream) {
    if (StreamPattern.requireName(stream).equals(Entry.DEFAULT_STREAM)) {
      throw new MergeConflictException("The stream \"default\" cannot be removed.");
    }
    return new DataWrite<>(
        data.cells().removing(batch -> remove(data, stream, batch)),
        name -> Json.object().add("name", name),
        List.of("stream-removal", stream));
  }

  private static String remove(DataServices data, String stream, WriteBatch batch) {
    AppliedPolicy policy = PolicyService.of(batch, stream);
    if (policy.lockFrom() != null) {
      throw new RequestException(
          ProblemKind.ERASURE_FORBIDDEN,
          "Stream \"%s\" forbids erasure, so it cannot be removed.".formatted(stream));
    }
    if (policy.hasOwnCorrectionLock()) {
      throw new MergeConflictException(
          "Stream \"%s\" forbids corrections. To remove it, patch it with {\"correctable\": true} first."
              .formatted(stream));
    }
    if (hasEntries(data, stream, batch)) {
      throw new MergeConflictException(
          "Stream \"%s\" still has entries. Let them expire with a retention, or erase them."
              .formatted(stream));
    }
    // Another node may have entries that the stream's own policy keeps.
    Optional<String> stricter = PolicyService.stricterPattern(batch, stream);
    if (stricter.isPresent()) {
      throw new MergeConflictException(
          "Entries of stream \"%s\" that other nodes still have would get the lower limits of \"%s\". To accept that, patch the stream with {\"inherit\": true} first."
              .formatted(stream, stricter.get()));
    }
    String subject = Owner.ofStream(stream);
    // A node that joined after retention had cut all of a stream's entries knows the stream only
    // from the record of its owner.
    if (!data.streams().exists(stream)
        && !policy.hasOwnLimits()
        && batch.owners().of(subject).map(Owner::user).isEmpty()) {
      throw new UnknownNameException(
          "stream: got %s, which this node does not have".formatted(Quoted.of(stream)));
    }
    // Delete the stream's policy, and replace the record of its owner with one that names nobody.
    batch.together(
        () -> {
          CellKinds.policyWrites(batch).delete(stream);
          batch.owners().put(subject, null, 0);
        });
    return stream;
  }

  /** Whether the stream has entries in the database, in the archive, or earlier in this batch. */
  private static boolean hasEntries(DataServices data, String stream, WriteBatch batch) {
    StreamSummary local = data.streams().all().get(stream);
    return (local != null && local.entries() > 0)
        || batch.named(ArchiveCell.KIND, stream).stream().anyMatch(cell -> cell.entries() > 0)
        || batch.changes().entries().stream().anyMatch(entry -> entry.stream().equals(stream));
  }
}
