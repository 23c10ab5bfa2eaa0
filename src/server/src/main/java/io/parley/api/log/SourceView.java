package io.parley.api.log;

import io.parley.access.Rights;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.node.state.StreamService;
import io.parley.node.state.StreamService.SourceProgress;
import io.parley.replica.internal.Producer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which sequence numbers of a source a caller is told about. A <b>source</b> is the name
 * under which a producer numbers its entries, and the producer resumes above the high-water mark
 * that it gets.
 *
 * <p>Any user can name any source. A producer would skip its own entries if the mark included an
 * unrelated user's numbers. So each writer's numbers are also kept apart (see {@link Producer}),
 * and other writers count only if they share a stream with the caller. Numbers that were stored
 * before writers were told apart count if the caller may use their stream.
 *
 * @param writer the caller, as its entries name it
 * @param stream the stream to which the caller is going to append. If null, the streams to which it
 *     has appended under this source count, or else all that it may read or append to
 */
@NullMarked
public record SourceView(Rights rights, @Nullable String writer, @Nullable String stream) {

  SourceProgress progress(StreamService streams, String source) {
    if (stream != null && !rights.mayAppend(stream)) {
      rights.requireReadStream(stream);
    }
    // Read the numbers before asking whether any writer is known. In the other order, a writer's
    // first entry could arrive in between, and its numbers would pass as those of an unknown
    // writer.
    SourceProgress all = streams.progress(source);
    if (!streams.knowsProducers(source)) {
      return all.highest() == 0 || maySeeUnattributed(streams, source, all)
          ? all
          : selected(streams, source, Set.of());
    }
    List<Producer> producers = streams.producers(source);
    String ownId = Producer.id(source, writer);
    boolean callerHasProduced = writer != null && streams.progress(Set.of(ownId)).highest() > 0;
    // A caller that only observes, and may read everything, gets the numbers of all writers.
    if (!callerHasProduced && stream == null && rights.readsAllStreams()) {
      return all;
    }
    // Otherwise, collect the ids of the producers whose numbers count, beginning with the caller's.
    Set<String> ids = new HashSet<>(callerHasProduced ? Set.of(ownId) : Set.of());
    for (Producer other : producers) {
      // Another writer counts if it wrote to the named stream, or to one that the caller has
      // written to under this source. For a caller that only observes, every stream that it may use
      // counts.
      boolean shared =
          other.stream().equals(stream) || producers.contains(new Producer(ownId, other.stream()));
      if (mayUse(other.stream()) && (shared || (!callerHasProduced && stream == null))) {
        ids.add(other.id());
      }
    }
    // A node that never had the bodies knows no producers, but it has the numbers of each stream.
    if (stream != null) {
      ids.add(Producer.ofStream(source, stream));
    }
    String unknown = Producer.id(source, null);
    if (maySeeUnattributed(streams, source, streams.progress(Set.of(unknown)))) {
      ids.add(unknown);
    }
    return selected(streams, source, ids);
  }

  /**
   * The numbers of these producers. A producer that has yet to begin gets none, whoever else uses
   * its source's name.
   */
  private SourceProgress selected(StreamService streams, String source, Set<String> ids) {
    if (ids.isEmpty() && stream == null && rights.appendStreams().isEmpty()) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "source: got %s, want one with a stream that the caller may read"
              .formatted(Quoted.of(source)));
    }
    return streams.progress(ids);
  }

  /**
   * Whether the caller may see numbers whose writer is unknown. That depends on the stream of the
   * highest one. If retention has cut that entry, any caller who may append sees them, because
   * their producer must still be able to resume.
   */
  private boolean maySeeUnattributed(StreamService streams, String source, SourceProgress numbers) {
    return rights.readsAllStreams()
        || (numbers.highest() > 0
            && streams
                .streamOf(source, numbers.highest())
                .map(this::mayUse)
                .orElse(!rights.appendStreams().isEmpty()));
  }

  private boolean mayUse(String name) {
    return rights.mayReadStream(name) || rights.mayAppend(name);
  }
}
