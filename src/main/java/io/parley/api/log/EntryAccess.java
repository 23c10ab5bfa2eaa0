package io.parley.api.log;

import io.parley.access.Caller;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.Entry;
import io.parley.replica.ReplicaState;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The checks of the routes that name one entry. */
@NullMarked
public final class EntryAccess {
  private static final Pattern SEQUENCE = Pattern.compile("0|[1-9][0-9]{0,17}");

  private EntryAccess() {}

  public static long sequence(String text) {
    if (!SEQUENCE.matcher(text).matches()) {
      throw RequestException.invalid(
          "sequence: got %s, want a whole number from 0".formatted(Quoted.of(text)));
    }
    return Long.parseLong(text);
  }

  public static UnknownNameException unknown(ReplicaState state, Origin origin, long sequence) {
    long size = state.of(origin).log().size();
    return new UnknownNameException(
        "entry: got %d of %s, this node has %s"
            .formatted(
                sequence,
                origin,
                size == 0 ? "none of this origin" : "those from 0 to " + (size - 1)));
  }

  /** The refusal does not name the stream, which is hidden from the caller too. */
  public static Entry readable(Entry entry, Caller caller) {
    if (!caller.rights().mayReadStream(entry.stream())) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "%s may not read the stream of entry %s/%d"
              .formatted(caller.name(), entry.origin(), entry.sequence()));
    }
    return entry;
  }
}
