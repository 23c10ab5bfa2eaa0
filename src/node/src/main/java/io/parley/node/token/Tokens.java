package io.parley.node.token;

import io.parley.access.Caller;
import io.parley.access.Login;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.head.HeadsState;
import io.parley.head.NodeKeys;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.CellService;
import io.parley.node.state.DefinitionService;
import io.parley.node.token.TokenId.Kind;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.tlog.VerifierKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Issues, checks, lists and revokes tokens. A method may wait for one commit. Thread-safe.
 *
 * <p>There are three kinds: an <b>API token</b> for a program, a <b>link</b> that shows a customer
 * its own data, and the <b>session</b> of a single sign-on. Each is a set of {@link Claims} that a
 * node has signed, and any node accepts it. Only API tokens have a replicated record of their own.
 * A token can issue further tokens, which end when it is revoked.
 */
public final class Tokens {
  /** The longest lifetime of any token. */
  public static final Duration LONGEST = Duration.ofDays(3650);

  /** The number of stored revocations from which only administrators may cause more. */
  private static final int MAX_REVOCATIONS = 10_000;

  /**
   * What it needs of the node.
   *
   * @param users those who can log in at this node
   * @param usersFile whether they come from a file
   * @param run when the node started, exactly as it reports that to its peers
   */
  public record Parts(
      DefinitionService definitions,
      CellService cells,
      Writes writer,
      NodeKeys keys,
      Supplier<HeadsState> heads,
      Users users,
      Users clusterUsers,
      boolean usersFile,
      long run,
      InstantSource clock) {
    String node() {
      return writer.state().current().node();
    }
  }

  /**
   * A recorded token.
   *
   * @param problem why it does not work at this node, or null
   */
  public record Listed(Claims claims, @Nullable String problem) {}

  private final InstantSource clock;
  private final Records records;
  private final Runs runs;
  private final Validity validity;
  private final ClusterKeys keys;
  private final TokenCheck check;
  private final Issuer issuer;
  private final Sweeper sweeper;
  private final Map<Kind, Long> issued = new ConcurrentHashMap<>();
  private final LongAdder refused = new LongAdder();

  public Tokens(Parts parts) {
    this.clock = parts.clock();
    this.records = new Records(parts);
    this.runs = new Runs(parts, records);
    this.validity = new Validity(parts, runs);
    this.keys = new ClusterKeys(parts, records);
    this.check = new TokenCheck(parts, records, validity, keys);
    this.issuer = new Issuer(parts, records);
    this.sweeper = new Sweeper(parts, records, validity);
  }

  /** Issues an API token, and commits its record. */
  public Issued create(
      Caller caller, String name, Set<Role> roles, Rights rights, Duration lifetime) {
    return counted(Kind.API, issuer.api(caller, name, roles, rights, lifetime));
  }

  /** Issues a link. The keys or the sites may be empty, as in a {@link Scope}. */
  public Issued link(
      Caller caller,
      List<String> views,
      List<String> keys,
      List<String> sites,
      Scope.Display display,
      Duration lifetime) {
    return counted(
        Kind.LINK,
        runs.cover(
            issuer.link(caller, views, keys, sites, display, lifetime),
            LinkedViews.namesOf(views, display)));
  }

  /**
   * Issues a token for a user whom an identity provider has authenticated. It is not stored.
   *
   * @param alias see {@link Claims#alias}
   */
  public Issued session(
      String subject,
      String alias,
      Set<Role> roles,
      Rights rights,
      Duration lifetime,
      boolean lastingLinks) {
    return counted(
        Kind.SESSION,
        runs.cover(issuer.session(subject, alias, roles, rights, lifetime, lastingLinks)));
  }

  private Issued counted(Kind kind, Issued token) {
    issued.merge(kind, 1L, Long::sum);
    return token;
  }

  public Login check(String token) {
    Login login = check.check(token);
    if (login instanceof Login.Refused) {
      refused.increment();
    }
    return login;
  }

  /** The recorded tokens that the caller may revoke, by name. */
  public List<Listed> list(Caller caller) {
    Records.Snapshot now = records.now();
    Set<VerifierKey> trusted = keys.trusted();
    Predicate<TokenId> foreign =
        id -> id.kind() == Kind.API && !trusted.contains(now.signers().get(id));
    return now.tokens().values().stream()
        .filter(one -> manages(caller, one.id(), now))
        .sorted(Comparator.comparing(Claims::name).thenComparing(one -> one.id().text()))
        .map(
            one ->
                new Listed(
                    one, foreign.test(one.id()) ? TokenCheck.UNSIGNED : validity.fault(one, now)))
        .toList();
  }

  /**
   * Returns the write that ends a token and all that it has issued. It works even if the token's
   * record has not arrived at this node, because the id itself shows the issuer and the expiry.
   */
  public Write<?> revoking(Caller caller, TokenId id) {
    Records.Snapshot now = records.now();
    if (!now.revoked().contains(id)) {
      if (!manages(caller, id, now)) {
        throw new UnknownNameException(
            "token %s: %s has issued none with this id".formatted(id.text(), caller.name()));
      }
      if (!now.tokens().containsKey(id)) {
        requireRoomToRevoke(caller, now);
      }
      return records.revoking(Set.of(id));
    }
    // The token is revoked already, so this write changes nothing.
    return records.revoking(Set.of());
  }

  /**
   * Ends a person's sessions, links and API tokens, and gives the ids of the recorded ones.
   *
   * @param name a caller of an identity provider, which begins with {@code sso:} or {@code token:},
   *     or a user. A sign-on user's {@linkplain Claims#alias alias} serves too. A user's name
   *     stands for both the cluster's user and the nodes' own users of that name
   */
  public Write<Set<TokenId>> revokingAll(String name) {
    return records.revokingAll(
        name.matches("(sso|token):\\P{Cc}+")
            ? List.of(name)
            : List.of(User.requireName(name), Claims.Owner.OF_NODE + name));
  }

  /**
   * Whether a caller may see and revoke a token. That holds for an administrator, for its issuer,
   * for the token itself, and for the issuer of any token in its recorded chain.
   */
  private static boolean manages(Caller caller, TokenId id, Records.Snapshot now) {
    Claims recorded = now.tokens().get(id);
    return caller.may(Role.ADMIN)
        || id.isIssuedBy(caller.name())
        || (caller.credential() instanceof Claims own && own.id().equals(id))
        || (recorded != null
            && recorded.chain().stream().anyMatch(step -> step.id().isIssuedBy(caller.name())));
  }

  /**
   * Throws if too many revocations are stored, unless the caller is an administrator. A recorded
   * token can always be revoked, so for such a token the limit applies when it is issued.
   */
  static void requireRoomToRevoke(Caller caller, Records.Snapshot now) {
    if (now.revokedTokens() >= MAX_REVOCATIONS && !caller.may(Role.ADMIN)) {
      throw new LimitReachedException(
          "The cluster has %d revoked tokens that have not expired, so only an administrator can do this"
              .formatted(now.revokedTokens()));
    }
  }

  /** Revokes the tokens that allow more than this user now may. */
  public void review(String user) {
    sweeper.review(user);
  }

  /**
   * Reviews this node's own users, deletes old records, and lists the trusted keys. Call it every
   * few seconds.
   */
  public void sweep(Instant surelyPassed) {
    sweeper.sweep(surelyPassed);
    keys.publish();
    runs.publish();
  }

  /** How many this node has issued since it started. */
  public long issued(Kind kind) {
    return issued.getOrDefault(kind, 0L);
  }

  public long refused() {
    return refused.sum();
  }

  /** Counts the API tokens that will expire within this time. It does not read the store. */
  public long expiringWithin(Duration time) {
    Instant now = clock.instant();
    return records.known().tokens().keySet().stream()
        .filter(
            id ->
                id.kind() == Kind.API
                    && id.expires().isAfter(now)
                    && !id.expires().isAfter(now.plus(time)))
        .count();
  }

  /** Counts the stored revocations of tokens, as last read. It does not read the store. */
  public long revocations() {
    return records.known().revokedTokens();
  }
}
