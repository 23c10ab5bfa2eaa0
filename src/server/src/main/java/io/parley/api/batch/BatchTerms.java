package io.parley.api.batch;

import io.parley.api.problem.RequestException;
import io.parley.api.route.ParleyHeader;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.node.state.LaneRequest;
import io.parley.replica.internal.lane.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a request says about its batch, besides the lines.
 *
 * @param key under which the response is stored, if it is
 * @param minimal whether the caller prefers a minimal response
 * @param attempt null unless the request has a deadline, and so can fail over
 */
@NullMarked
public record BatchTerms(
    @Nullable String key, boolean atomic, boolean minimal, @Nullable Attempt attempt) {

  private static final Pattern TIME = Pattern.compile("[0-9]{1,18}");
  private static final Pattern EARLIER = Pattern.compile(" *([^@ ]+)@([0-9]{1,18}) *");

  /**
   * Reads the headers.
   *
   * @param key as {@link IdempotencyKey} has read it
   * @param headers gives null for one that is absent
   */
  public static BatchTerms of(
      @Nullable String key,
      boolean atomic,
      boolean minimal,
      Function<ParleyHeader, @Nullable String> headers) {
    String deadline = headers.apply(ParleyHeader.DEADLINE);
    String after = headers.apply(ParleyHeader.TIME);
    String failover = headers.apply(ParleyHeader.FAILOVER);
    if (deadline == null && after == null && failover == null) {
      return new BatchTerms(key, atomic, minimal, null);
    }
    LaneRequest request = key == null ? null : LaneRequest.ofKey(key).orElse(null);
    if (deadline == null || request == null || atomic) {
      throw RequestException.invalid(
          "%s, %s and %s: got one, want it only with a deadline, a lane and atomic=false"
              .formatted(
                  ParleyHeader.DEADLINE.label(),
                  ParleyHeader.TIME.label(),
                  ParleyHeader.FAILOVER.label()));
    }
    Attempt attempt =
        new Attempt(
            request.markName(),
            request.number(),
            after == null ? 0 : time(ParleyHeader.TIME, after),
            time(ParleyHeader.DEADLINE, deadline),
            failover == null ? List.of() : earlier(failover));
    return new BatchTerms(request.forAttempt(attempt.ordinal()).key(), false, minimal, attempt);
  }

  boolean isFailover() {
    return attempt != null && attempt.isFailover();
  }

  private static long time(ParleyHeader header, String text) {
    if (!TIME.matcher(text).matches()) {
      throw RequestException.invalid(
          "%s: got %s, want microseconds since 1970, with at most 18 digits"
              .formatted(header.label(), Quoted.of(text)));
    }
    return Long.parseLong(text);
  }

  private static List<Attempt.Earlier> earlier(String header) {
    List<Attempt.Earlier> all = new ArrayList<>();
    for (String item : header.split(",", -1)) {
      Matcher parts = EARLIER.matcher(item);
      if (!parts.matches() || all.size() == Attempt.MAX - 1) {
        throw malformed(header);
      }
      String node = parts.group(1);
      try {
        all.add(
            new Attempt.Earlier(
                Origin.requireNodeId(node.contains("~") ? Origin.parse(node).node() : node),
                Long.parseLong(parts.group(2))));
      } catch (IllegalArgumentException e) {
        throw malformed(header);
      }
    }
    return all;
  }

  private static RequestException malformed(String header) {
    return RequestException.invalid(
        "%s: got %s, want 1 to %d earlier attempts with commas between them, each a node's id, @ and its deadline"
            .formatted(ParleyHeader.FAILOVER.label(), Quoted.of(header), Attempt.MAX - 1));
  }
}
