package io.parley.node.token;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;

/**
 * Lets one revocation end all tokens of an account, including those that this node has not heard
 * of.
 *
 * <p>An <em>account</em> is a user, or a caller of an identity provider. Its <em>generations</em>
 * have ids that every node can compute, and that never expire. A new token depends on the first
 * generation that its node does not know to be revoked. So a revocation also ends what the other
 * side of a split goes on issuing, whatever the clocks say, but spares the tokens that a node
 * issues after it has received the revocation.
 *
 * <p>A stored token may name no generation. Its time of issue then decides.
 */
final class Generations {
  private static final Instant NEVER = Instant.parse("4000-01-01T00:00:00Z");

  /** The generation of a chain whose first token names none. */
  static final TokenId NONE = id("", 0);

  /**
   * The revocation of a generation.
   *
   * @param json names the account
   * @param micros the time of the revocation
   */
  record Ended(JsonObject json, long micros) {}

  private Generations() {}

  /** The account's first generation that is not revoked, on which its new tokens depend. */
  static TokenId current(String account, Records.Snapshot now) {
    long number = 0;
    while (now.revoked().contains(id(account, number))) {
      number++;
    }
    return id(account, number);
  }

  /**
   * A generation's id. It has the form of a session's id. The number takes the place of the random
   * part.
   */
  private static TokenId id(String account, long number) {
    return TokenId.of(TokenId.Kind.SESSION, NEVER, number, "generation of " + account);
  }

  /**
   * Whether a chain began before a revocation that its generation cannot show, because it has none
   * or was revoked by its alias.
   */
  static boolean predates(Claims claims, List<Ended> ended) {
    long begun = claims.chain().get(claims.chain().size() - 1).issued().toEpochMilli() * 1000;
    boolean unbound = claims.generation().equals(NONE);
    return (unbound || !claims.alias().isEmpty())
        && ended.stream()
            .filter(one -> begun <= one.micros())
            .map(one -> one.json().getString("account", ""))
            .anyMatch(account -> unbound ? claims.belongsTo(account) : claims.hasAlias(account));
  }
}
