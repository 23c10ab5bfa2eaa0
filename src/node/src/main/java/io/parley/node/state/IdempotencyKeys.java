package io.parley.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.node.config.Limit;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.StaleStateException;
import io.parley.node.error.UnknownLaneException;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.persistence.AnswerUsage;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.LanePosition;
import io.parley.persistence.StoredKeys;
import io.parley.persistence.wipe.RequestHash;
import io.parley.persistence.wipe.StoredResponses;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a write happen once for each key. The answer commits with the write, and a repeated request
 * gets it again. A refused write leaves its key unused. Thread-safe.
 *
 * <p>A key may stand for a {@link LaneRequest}. All requests of a lane are stored under one name,
 * so each answer replaces the one before. The last number tells a repeat from a late copy of an
 * earlier request, and from the next one.
 */
public final class IdempotencyKeys {
  /** How a request's number relates to its lane. */
  private enum Place {
    FIRST,
    NEXT,
    REPEAT
  }

  private final StoredKeys stored;
  private final StorageLimits limits;
  private final Limit lanes;

  IdempotencyKeys(StoredKeys stored, StorageLimits limits) {
    this.stored = stored;
    this.limits = limits;
    this.lanes = new Limit("lanes", limits.keys().max(), limits.keys().setting());
  }

  /** As {@link StoredKeys#usage}. */
  public AnswerUsage usage() {
    return stored.usage();
  }

  /** For the node's status: whether keys or lanes have used 80 % of their limit. */
  public List<String> warnings() {
    AnswerUsage usage = usage();
    return Stream.concat(
            warning(usage.keys(), limits.keys(), "let frequent writers use Parley-Lane"),
            warning(usage.lanes(), lanes, "let applications keep their clients open"))
        .toList();
  }

  private static Stream<String> warning(long present, Limit limit, String advice) {
    return present < 0.8 * limit.max()
        ? Stream.empty()
        : Stream.of(
            "%s: this node remembers at least 80 %% of the %d that it may, and at the limit a write with a new one gets 507. Raise %s, or %s"
                .formatted(limit.what(), limit.max(), limit.setting(), advice));
  }

  /**
   * Appends a restricted user's name to a key, so that nobody else can use it. A key that a client
   * sends has no space, so the two forms cannot collide.
   */
  public static String scoped(String key, @Nullable String tenant) {
    return tenant == null ? key : key + " " + tenant;
  }

  /**
   * The name under which a key is stored. A {@link #scoped} key is hashed, so that its length is
   * fixed and it does not show the user.
   */
  static String name(String key) {
    if (key.indexOf(' ') < 0) {
      return key;
    }
    return LaneRequest.ofKey(key)
        .map(LaneRequest::lane)
        .orElseGet(() -> "user " + Hash.sha256(key.getBytes(UTF_8)).hex());
  }

  /** The key as the client sent it, without the user that {@link #scoped} has appended. */
  private static String sent(String key) {
    return key.split(" ", 2)[0];
  }

  /**
   * The write under a key. It fails with {@link MergeConflictException} if the key was used for
   * another request.
   *
   * @param request identifies the request
   * @param write its result is the response to remember
   */
  public Write<String> once(String key, Hash request, Write<String> write) {
    return new Write<>(
        Operation.appending(
            write.operation().identities(),
            batch -> once(batch, key, request, () -> stage(batch, key, request, write)).response()),
        write.bytes());
  }

  /**
   * Whether a request has succeeded under a key. It throws as the write would if a lane does not
   * take the request's number.
   */
  public boolean isUsed(WriteBatch batch, String key) {
    return LaneRequest.ofKey(key)
        .map(next -> placeOf(batch, next) == Place.REPEAT)
        .orElseGet(() -> find(batch, name(key)).isPresent());
  }

  private static IdempotentAnswer stage(
      WriteBatch batch, String key, Hash request, Write<String> write) {
    String response = write.operation().stage(batch);
    // The response is the whole answer, so the range of entries (0, 1, 0) is only a valid dummy.
    return new IdempotentAnswer(
        name(key), request, batch.current(), 0, 1, 0, batch.now(), response);
  }

  /** The earlier answer under the key, or else that of {@code write}. Runs on the writer. */
  IdempotentAnswer once(
      WriteBatch batch, String key, Hash request, Supplier<IdempotentAnswer> write) {
    Optional<LaneRequest> inLane = LaneRequest.ofKey(key);
    if (inLane.isPresent()) {
      return onceInLane(batch, inLane.get(), request, write);
    }
    Optional<IdempotentAnswer> earlier = find(batch, name(key)).or(() -> unscoped(key, request));
    if (earlier.isPresent()) {
      return repeated(earlier.get(), request, "Idempotency-Key: got \"" + sent(key) + "\"", "key");
    }
    requireRoom(batch, false);
    IdempotentAnswer answer = write.get();
    batch.attach(answer);
    return answer;
  }

  private IdempotentAnswer onceInLane(
      WriteBatch batch, LaneRequest next, Hash request, Supplier<IdempotentAnswer> write) {
    Place place = placeOf(batch, next);
    if (place == Place.REPEAT) {
      IdempotentAnswer earlier = find(batch, next.lane()).orElseThrow(() -> unknownLane(next));
      return repeated(earlier, request, "Parley-Lane: got the number " + next.number(), "number");
    }
    if (place == Place.FIRST) {
      requireRoom(batch, true);
    }
    IdempotentAnswer answer = write.get().numbered(next.number());
    batch.attach(answer);
    return answer;
  }

  /** Throws if the lane does not take the number. It may skip the numbers of refused requests. */
  private Place placeOf(WriteBatch batch, LaneRequest next) {
    LanePosition last =
        pending(batch, next.lane())
            .map(LanePosition::of)
            .or(() -> stored.lane(next.lane()))
            .orElse(null);
    if (last == null) {
      if (next.number() > 1) {
        throw unknownLane(next);
      }
      return Place.FIRST;
    }
    if (next.number() == last.number()) {
      return Place.REPEAT;
    }
    if (next.number() < last.number()) {
      throw new StaleStateException(
          "Parley-Lane: got the number %d, want at least the lane's last number, %d. This request wrote nothing"
              .formatted(next.number(), last.number()));
    }
    // A new incarnation means that the database has gone back. The node may have committed later
    // requests of this lane, and its peers may bring their writes back.
    if (!last.origin().equals(batch.current())) {
      throw unknownLane(next);
    }
    return Place.NEXT;
  }

  private static UnknownLaneException unknownLane(LaneRequest next) {
    return new UnknownLaneException(
        "Parley-Lane: got the number %d in a lane that this node does not know, want 1 in a new lane. This request wrote nothing, but an earlier attempt may have"
            .formatted(next.number()));
  }

  private Optional<IdempotentAnswer> find(WriteBatch batch, String name) {
    return pending(batch, name).or(() -> stored.find(name));
  }

  private static Optional<IdempotentAnswer> pending(WriteBatch batch, String name) {
    return Optional.ofNullable(batch.attached(IdempotentAnswer.class).get(name));
  }

  /** The earlier answer, if it was to the same request. */
  private static IdempotentAnswer repeated(
      IdempotentAnswer earlier, Hash request, String got, String unit) {
    if (RequestHash.matches(earlier.request(), request)) {
      return earlier;
    }
    String reason =
        RequestHash.isWiped(earlier.request())
            ? ", which wrote an entry that has since been erased or has expired"
            : " with another request than before";
    throw new MergeConflictException(got + reason + ", want a fresh " + unit + " for each request");
  }

  /** Checks the limits for a new key or lane. Neither kind takes room from the other. */
  private void requireRoom(WriteBatch batch, boolean lane) {
    AnswerUsage usage = stored.count();
    Limit limit = lane ? lanes : limits.keys();
    long present = lane ? usage.lanes() : usage.keys();
    Set<String> pending = batch.attached(IdempotentAnswer.class).keySet();
    // The batch's new names are looked at only near the limit, because there may be thousands.
    if (!limit.admits(present + pending.size(), 1)) {
      long added =
          pending.stream()
              .filter(name -> StoredResponses.isLane(name) == lane)
              .filter(name -> !lane || stored.lane(name).isEmpty())
              .count();
      limit.require(present + added, 1);
    }
    // A node that other data has filled must go on taking keys, because the requests that make
    // room or revoke a token have them too.
    long bytes = lane ? usage.laneBytes() : usage.keyBytes();
    Limit room = limits.bytes();
    if (bytes > room.max() / 2 && !room.admits(batch.usage().bytes(), 1)) {
      throw new LimitReachedException(
          "This node has reached its limit of %d bytes (%s), and the responses that it stores for %s take %d of them. Each is deleted after a day. Until then, raise the limit, or send requests without a new one."
              .formatted(room.max(), room.setting(), limit.what(), bytes));
    }
  }

  /** Looks for the key without its user, as it was stored before an upgrade or a restriction. */
  private Optional<IdempotentAnswer> unscoped(String key, Hash request) {
    return key.indexOf(' ') < 0
        ? Optional.empty()
        : stored.find(sent(key)).filter(one -> RequestHash.matches(one.request(), request));
  }
}
