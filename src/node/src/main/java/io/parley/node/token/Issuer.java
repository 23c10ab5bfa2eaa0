package io.parley.node.token;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.access.User;
import io.parley.crdt.InvalidInputException;
import io.parley.node.error.LimitReachedException;
import io.parley.node.token.TokenId.Kind;
import io.parley.replica.GroupCell;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates and signs {@link Tokens}, and makes sure that none allows more than its caller may do.
 * Thread-safe.
 */
final class Issuer {
  /** The most API tokens in the cluster. */
  static final int MAX_RECORDS = 2000;

  /** The most API tokens of one user who is not an administrator. */
  static final int MAX_OF_ISSUER = 100;

  /** The most steps in the chain of an API token, with the token itself. */
  private static final int MAX_API_CHAIN = 4;

  private static final Duration LONGEST_LINK = Duration.ofDays(90);
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");
  private static final Set<Role> READER = Set.of(Role.READER);

  /**
   * What a new token inherits from the credential with which it was asked for.
   *
   * @param chain the tokens whose revocation ends the new one; empty if it begins a chain
   * @param until the time that it cannot outlast; {@link Instant#MAX} if there is none
   */
  private record Parent(
      List<Claims.Step> chain,
      Claims.@Nullable Owner owner,
      Instant until,
      TokenId generation,
      String alias) {
    static Parent of(Claims claims) {
      return new Parent(
          claims.chain(),
          claims.owner(),
          claims.id().expires(),
          claims.generation(),
          claims.alias());
    }
  }

  private final Tokens.Parts parts;
  private final Records records;
  private final SecureRandom random = new SecureRandom();

  Issuer(Tokens.Parts parts, Records records) {
    this.parts = parts;
    this.records = records;
  }

  Issued api(Caller caller, String name, Set<Role> roles, Rights rights, Duration lifetime) {
    Parent parent = parent(caller, Kind.API);
    requireLifetime(lifetime, Tokens.LONGEST);
    if (!NAME.matcher(name).matches()) {
      throw new InvalidInputException(
          "name: want 1 to 64 of A-Z a-z 0-9 . _ @ -, a letter or digit first");
    }
    if (roles.isEmpty()) {
      throw new InvalidInputException("roles: got none, want at least one");
    }
    requireWithin(caller, roles, rights);
    if (parent.chain().size() >= MAX_API_CHAIN) {
      throw new ForbiddenException(
          "This token is the last of a chain of %d, and can issue only links."
              .formatted(MAX_API_CHAIN));
    }
    Claims claims =
        new Claims(
            chain(Kind.API, caller.name(), parent, lifetime),
            name,
            caller.name(),
            parent.owner(),
            Set.copyOf(roles),
            rights.checkedFor(roles),
            null,
            binding(parent, false));
    Issued issued = SignedToken.sign(claims, parts.keys());
    // Under one lock, so that two requests cannot both take the last place.
    synchronized (this) {
      requireRoom(caller, claims);
      records.add(claims, SignedToken.hash(issued.token()));
    }
    return issued;
  }

  Issued link(
      Caller caller,
      List<String> views,
      List<String> keys,
      List<String> sites,
      Scope.Display display,
      Duration lifetime) {
    Parent parent = parent(caller, Kind.LINK);
    Rights rights = new Rights(caller.rights().readStreams(), List.of(), List.of(), List.of());
    requireWithin(caller, READER, rights);
    requireLifetime(lifetime, LONGEST_LINK);
    if (views.isEmpty() || (keys.isEmpty() && sites.isEmpty())) {
      throw new InvalidInputException("A link needs views, and keys or sites.");
    }
    if (keys.contains("")) {
      throw new InvalidInputException("keys: got an empty key, want a customer's");
    }
    sites.forEach(site -> GroupCell.requireName("sites", site));
    // A parent without an end, such as a password, has no token whose revocation would end
    // the link. Links are not stored either, so this one is made to depend on a record,
    // through which it can be listed and revoked.
    if (parent.until().equals(Instant.MAX)) {
      parent = Parent.of(linksRecord(caller, parent, rights));
    }
    List<Claims.Step> chain = chain(Kind.LINK, caller.name(), parent, lifetime);
    Scope scope = new Scope(views, keys, sites, chain.get(0).id().expires(), display);
    var binding =
        new Claims.Binding(parent.generation(), parts.run(), false, Claims.hidden(parent.alias()));
    return SignedToken.sign(
        new Claims(chain, "", "", parent.owner(), READER, rights, scope, binding), parts.keys());
  }

  /**
   * Finds or writes the record that a caller's lasting links share, and that stands for them in
   * lists. A new record lasts twice as long as the longest link, so it serves all links of the next
   * {@link #LONGEST_LINK}.
   */
  private synchronized Claims linksRecord(Caller caller, Parent user, Rights rights) {
    Instant needed = parts.clock().instant().plus(LONGEST_LINK);
    for (Claims one : records.now().tokens().values()) {
      if (one.id().kind() == Kind.LINKS
          && one.own().node().equals(parts.node())
          && Objects.equals(one.owner(), user.owner())
          && one.generation().equals(user.generation())
          && one.alias().equals(user.alias())
          && one.rights().equals(rights)
          && one.id().expires().isAfter(needed)) {
        return one;
      }
    }
    Claims claims =
        new Claims(
            chain(Kind.LINKS, caller.name(), user, LONGEST_LINK.multipliedBy(2)),
            "",
            caller.name(),
            user.owner(),
            READER,
            rights,
            null,
            binding(user, false));
    Tokens.requireRoomToRevoke(caller, records.now());
    records.add(claims, "");
    return claims;
  }

  Issued session(
      String subject,
      String alias,
      Set<Role> roles,
      Rights rights,
      Duration lifetime,
      boolean lastingLinks) {
    requireLifetime(lifetime, Tokens.LONGEST);
    if (subject.isBlank()) {
      throw new InvalidInputException("subject: is empty, want the user's name");
    }
    TokenId generation = Generations.current("sso:" + subject, records.now());
    // An alias that is the subject would add only the less exact revocation by time.
    Parent parent =
        new Parent(List.of(), null, Instant.MAX, generation, alias.equals(subject) ? "" : alias);
    return SignedToken.sign(
        new Claims(
            chain(Kind.SESSION, "", parent, lifetime),
            subject,
            "",
            null,
            roles,
            rights.checkedFor(roles),
            null,
            binding(parent, lastingLinks)),
        parts.keys());
  }

  /**
   * Decides what a caller's new token depends on.
   *
   * <ul>
   *   <li>With a password, it begins a chain that the user owns.
   *   <li>With a token, it continues that token's chain, and ends with it.
   *   <li>With a login at an identity provider, or its session, it ends with that login. It begins
   *       a lasting chain instead if the caller is an administrator, or if it is a link and the
   *       session allows lasting links.
   * </ul>
   */
  private Parent parent(Caller caller, Kind kind) {
    Caller.Credential credential = caller.credential();
    if (credential == null || caller.scope() != null) {
      throw new ForbiddenException(
          "This caller cannot issue tokens. Log in as a user, or with an API token.");
    }
    if (credential instanceof Caller.Password password) {
      String node = password.user().scope() == User.Scope.NODE ? parts.node() : "";
      Claims.Owner owner = new Claims.Owner(password.user().name(), node);
      return root(owner.account(), owner, Instant.MAX);
    }
    // An identity provider does not report a removed user, so such tokens end with the login.
    // An administrator is exempt, because an administrator could create a lasting user anyway.
    boolean admin = caller.may(Role.ADMIN);
    if (credential instanceof Claims claims) {
      Claims.Binding binding = claims.binding();
      boolean lasts = admin || (kind == Kind.LINK && binding != null && binding.lastingLinks());
      if (!lasts || claims.id().kind() != Kind.SESSION) {
        return Parent.of(claims);
      }
      // The new chain leaves out the session, but keeps its generation, so that revoking all of the
      // account's tokens ends it too. A session without a binding has none.
      return binding == null
          ? root(caller.name(), null, Instant.MAX)
          : new Parent(List.of(), null, Instant.MAX, binding.generation(), binding.alias());
    }
    Instant until = admin ? Instant.MAX : ((Caller.External) credential).expires();
    return root(caller.name(), null, until);
  }

  /** The parent of a token that begins a chain, in the account's present generation. */
  private Parent root(String account, Claims.@Nullable Owner owner, Instant until) {
    return new Parent(List.of(), owner, until, Generations.current(account, records.now()), "");
  }

  private Claims.Binding binding(Parent parent, boolean lastingLinks) {
    return new Claims.Binding(parent.generation(), parts.run(), lastingLinks, parent.alias());
  }

  private List<Claims.Step> chain(Kind kind, String issuer, Parent parent, Duration lifetime) {
    Instant now = parts.clock().instant();
    Instant wanted = now.plus(lifetime);
    TokenId id =
        TokenId.of(
            kind,
            wanted.isBefore(parent.until()) ? wanted : parent.until(),
            random.nextLong(),
            issuer);
    return Stream.concat(Stream.of(new Claims.Step(id, parts.node(), now)), parent.chain().stream())
        .toList();
  }

  private static void requireLifetime(Duration lifetime, Duration longest) {
    if (lifetime.toSeconds() < 1 || lifetime.compareTo(longest) > 0) {
      throw new InvalidInputException("expiresIn: want 1s to %dd".formatted(longest.toDays()));
    }
  }

  private static void requireWithin(Caller caller, Set<Role> roles, Rights rights) {
    for (Role role : roles) {
      if (!caller.may(role)) {
        throw new ForbiddenException(
            "roles: the token would have %s, which %s lacks"
                .formatted(role.label(), caller.name()));
      }
    }
    if (!caller.rights().covers(rights)) {
      throw new ForbiddenException(
          "rights: want no more than those of %s, which are %s"
              .formatted(caller.name(), RightsFormat.text(caller.rights())));
    }
  }

  private void requireRoom(Caller caller, Claims next) {
    Records.Snapshot now = records.now();
    Tokens.requireRoomToRevoke(caller, now);
    List<Claims> all =
        now.tokens().values().stream().filter(one -> one.id().kind() == Kind.API).toList();
    if (all.size() >= MAX_RECORDS) {
      throw new LimitReachedException(
          "The cluster has %d API tokens, which is the limit. Revoke one first"
              .formatted(MAX_RECORDS));
    }
    Predicate<Claims> sameUser =
        one ->
            next.owner() == null
                ? one.issuer().equals(next.issuer())
                : next.owner().equals(one.owner());
    if (!caller.may(Role.ADMIN) && all.stream().filter(sameUser).count() >= MAX_OF_ISSUER) {
      throw new LimitReachedException(
          "This user has %d API tokens, which is the limit. Revoke one first"
              .formatted(MAX_OF_ISSUER));
    }
  }
}
