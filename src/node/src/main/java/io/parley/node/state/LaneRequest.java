package io.parley.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.persistence.wipe.StoredResponses;
import java.util.Optional;

/**
 * A request's place in a <b>lane</b>, which is a series of requests with rising numbers. It goes
 * wherever an idempotency key does, in the form of {@link #key}.
 *
 * @param lane the name under which the lane's last response is stored
 */
public record LaneRequest(String lane, long number) {
  /** Hashes the lane's id with its user, so that nobody else can use the lane. */
  public static LaneRequest of(String id, long number, String user) {
    String hash = Hash.sha256((id + " " + user).getBytes(UTF_8)).hex();
    return new LaneRequest(StoredResponses.LANE_PREFIX + hash, number);
  }

  /** The request as an idempotency key. No other key begins with a space. */
  public String key() {
    return " " + lane + "/" + number;
  }

  /** The name of the lane's marks. Half of the hash is enough, and each commit writes it. */
  public String markName() {
    return lane.substring(lane.length() - Hash.SIZE);
  }

  /**
   * Where the response to one of this request's attempts is stored. A failover is the only request
   * of a lane of its own, because its node may also have had an earlier attempt.
   */
  public LaneRequest forAttempt(int ordinal) {
    return ordinal == 1 ? this : of(number + "/" + ordinal, 1, lane);
  }

  /** Reverses {@link #key}. Returns empty for any other key. */
  public static Optional<LaneRequest> ofKey(String key) {
    if (!key.startsWith(" ")) {
      return Optional.empty();
    }
    int slash = key.indexOf('/');
    return Optional.of(
        new LaneRequest(key.substring(1, slash), Long.parseLong(key.substring(slash + 1))));
  }
}
