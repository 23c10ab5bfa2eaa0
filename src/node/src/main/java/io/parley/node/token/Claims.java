package io.parley.node.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.access.User;
import io.parley.merkle.Hash;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The signed content of a token: who issued it, and what it allows. An API token's replicated
 * record holds the same claims.
 *
 * <p>Suppose that Ann logs in with her password and creates the API token "billing", with which a
 * program creates a link for a customer. The link's chain is then [link, billing], and its owner is
 * Ann. It ends when either step is revoked, or when Ann may no longer do what "billing" allows.
 *
 * @param chain the token itself, then the token or record that it was issued with, and so on
 * @param name an API token's name, a session's subject, or empty
 * @param issuer the name of the caller who asked for this very token, which may be another token's
 *     {@link #callerName}. Empty in a session, and in a link, which customers can decode
 * @param owner the user at the chain's beginning; null if it began with a login at an identity
 *     provider
 * @param scope what a link shows; null in any other token
 * @param binding null in a stored token that names no generation and no run
 */
public record Claims(
    List<Step> chain,
    String name,
    String issuer,
    @Nullable Owner owner,
    Set<Role> roles,
    Rights rights,
    @Nullable Scope scope,
    @Nullable Binding binding)
    implements Caller.Credential {
  /** One token of a chain: its id, and the node that issued it at which time. */
  public record Step(TokenId id, String node, Instant issued) {}

  /**
   * The user with whose password a chain began.
   *
   * @param node that has the user; empty for a user of the cluster
   */
  record Owner(String user, String node) {
    /**
     * The prefix for the account of a node's own user. It keeps that account apart from the
     * cluster's user of the same name, so that removing the latter does not end the former's
     * tokens.
     */
    static final String OF_NODE = "node:";

    /** The name under which all tokens of this user can be revoked; see {@link Generations}. */
    String account() {
      return node.isEmpty() ? user : OF_NODE + user;
    }
  }

  /**
   * Two further conditions for a token to be valid, and a session's option for its links.
   *
   * @param generation an id that the tokens of one account share. Revoking it ends them all, even
   *     those that the revoking node has never seen; see {@link Generations}
   * @param run when the issuing node was started, in microseconds. A test system that is set up
   *     from a backup signs with the same key, and only this tells its tokens apart; see {@link
   *     Runs}
   * @param lastingLinks whether a session's links may outlast it
   * @param alias see {@link Claims#alias}
   */
  record Binding(TokenId generation, long run, boolean lastingLinks, String alias) {}

  /**
   * The readable name of the person whose sign-on began the chain, or empty. People may choose it
   * themselves, so it is never recorded as a caller and grants nothing. A link has only its {@link
   * #hidden} form.
   */
  public String alias() {
    return binding == null ? "" : binding.alias();
  }

  /** An alias as a link holds it, because customers can decode links. */
  static String hidden(String alias) {
    return alias.isEmpty() ? "" : Hash.sha256(alias.getBytes(UTF_8)).hex().substring(0, 16);
  }

  /** Whether an account such as "sso:ann" names this token's {@link #alias}. */
  boolean hasAlias(String account) {
    if (alias().isEmpty() || !account.startsWith("sso:")) {
      return false;
    }
    String name = account.substring("sso:".length());
    return alias().equals(id().kind() == TokenId.Kind.LINK ? hidden(name) : name);
  }

  TokenId generation() {
    return binding == null ? Generations.NONE : binding.generation();
  }

  /**
   * Whether revoking all tokens of this account must end this one. If the chain has an owner, only
   * the owner's account counts.
   *
   * <p>A chain that began at an identity provider has no owner, so its steps must show the account.
   * Ann's session belongs to "sso:ann" because it acts under that name. An API token that she
   * creates with it acts under another name, but its id shows that "sso:ann" has issued it. That
   * step is also in the chain of each token that the API token issues.
   */
  boolean belongsTo(String account) {
    return owner != null
        ? owner.account().equals(account)
        : callerName().equals(account)
            || hasAlias(account)
            || chain.stream().anyMatch(step -> step.id().isIssuedBy(account));
  }

  public Step own() {
    return chain.get(0);
  }

  public TokenId id() {
    return own().id();
  }

  /**
   * The name under which the token's holder acts. No name of a user or token has a colon, so it
   * cannot collide with another caller's. A replacement with the same name and issuer is the same
   * caller, and so keeps its groups and idempotency keys.
   */
  public String callerName() {
    return switch (id().kind()) {
      case API -> "api:" + name + ":" + issuer;
      case SESSION -> "sso:" + name;
      case LINK, LINKS -> "link:" + id().text();
    };
  }

  /** Whether the user has every role and right that this token grants. */
  boolean isWithin(User user) {
    for (Role role : roles) {
      if (!includes(user.roles(), role)) {
        return false;
      }
    }
    return user.rights().covers(rights);
  }

  private static boolean includes(Set<Role> held, Role needed) {
    for (Role role : held) {
      if (role.includes(needed)) {
        return true;
      }
    }
    return false;
  }

  /** Whether revoking these ids ends this token, through its chain or its generation. */
  boolean dependsOn(Set<TokenId> ids) {
    for (Step step : chain) {
      if (ids.contains(step.id())) {
        return true;
      }
    }
    return ids.contains(generation());
  }
}
