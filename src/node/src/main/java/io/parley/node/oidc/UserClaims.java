package io.parley.node.oidc;

import static io.parley.node.config.SignOnSettings.GROUPS;
import static io.parley.node.config.SignOnSettings.GROUPS_CLAIM;
import static io.parley.node.config.SignOnSettings.LASTING_LINKS;
import static io.parley.node.config.SignOnSettings.NAME_CLAIM;
import static io.parley.node.config.SignOnSettings.SCOPES;

import io.parley.access.RolesClaim;
import io.parley.crdt.InvalidInputException;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads a user's name and groups from claims that the provider has proved. */
final class UserClaims {
  private static final int MAX_NAME_CHARS = 128;
  private static final Pattern NAME = Pattern.compile("\\P{C}{1," + MAX_NAME_CHARS + "}");

  private static final String EMAIL = "email";
  private static final String VERIFIED = "email_verified";

  private final List<String> namePath;
  private final List<String> groupsPath;
  private final GroupMapping mapping;
  private final List<String> lastingLinks;

  UserClaims(Settings settings) {
    namePath = settings.get(NAME_CLAIM);
    groupsPath = settings.get(GROUPS_CLAIM);
    mapping = new GroupMapping(settings.get(GROUPS));
    lastingLinks = settings.get(LASTING_LINKS);
  }

  /** The groups with a rule that any Keycloak subgroup of the same name would match. */
  List<String> ambiguousGroups(String issuer) {
    return issuer.contains("/realms/") && groupsPath.equals(List.of("groups"))
        ? mapping.groups().stream().filter(group -> !group.startsWith("/")).toList()
        : List.of();
  }

  /** Whether the ID token has all claims that are needed, so that UserInfo need not be called. */
  boolean areComplete(Map<String, Object> claims) {
    return RolesClaim.find(claims, namePath) != null
        && RolesClaim.find(claims, groupsPath) != null
        && (!groupsPath.equals(List.of(EMAIL)) || claims.get(VERIFIED) != null);
  }

  /**
   * Adds the claims that the ID token lacks. The flag {@code email_verified} counts only for the
   * address that came with it, or UserInfo could vouch for a different address in the token.
   */
  static Map<String, Object> merge(Map<String, Object> token, Map<String, Object> userInfo) {
    Map<String, Object> claims = new HashMap<>(token);
    userInfo.forEach(claims::putIfAbsent);
    if (!Objects.equals(token.get(EMAIL), userInfo.get(EMAIL))) {
      // The two name different addresses, so take the flag from the one whose address is used. A
      // merged flag that says "not verified" stays in any case.
      Map<String, Object> source = token.get(EMAIL) == null ? userInfo : token;
      claims.compute(VERIFIED, (name, merged) -> says(claims, false) ? merged : source.get(name));
    }
    return claims;
  }

  /**
   * Whether {@code email_verified} has this value. Some providers send it as text. Others never
   * send it, and the result is then false for both values.
   */
  private static boolean says(Map<String, Object> claims, boolean verified) {
    return String.valueOf(claims.get(VERIFIED)).equals(Boolean.toString(verified));
  }

  private String name(Map<String, Object> claims) {
    if (!(RolesClaim.find(claims, namePath) instanceof String name)
        || name.isBlank()
        || !NAME.matcher(name).matches()) {
      throw new SignOnRefusedException(
          "The provider's claim \"%s\" holds no name of 1 to %d printable characters. %s"
              .formatted(String.join(".", namePath), MAX_NAME_CHARS, advice(NAME_CLAIM, claims)));
    }
    if (namePath.equals(List.of(EMAIL)) && says(claims, false)) {
      throw new SignOnRefusedException("The provider has not verified the address " + name + ".");
    }
    return name;
  }

  /** A readable name, which users may be able to choose; empty if there is none. */
  private static String alias(Map<String, Object> claims) {
    for (String claim : List.of("preferred_username", EMAIL)) {
      if (claims.get(claim) instanceof String alias
          && !alias.isBlank()
          && NAME.matcher(alias).matches()) {
        return alias;
      }
    }
    return "";
  }

  SignOn.Identity identity(Map<String, Object> claims) {
    String name = name(claims);
    Object claim = RolesClaim.find(claims, groupsPath);
    List<?> groups =
        claim instanceof List<?> list ? list : claim == null ? List.of() : List.of(claim);
    List<?> proved = groups.stream().filter(group -> !isUnverifiedAddress(group, claims)).toList();
    if (proved.isEmpty() && !groups.isEmpty()) {
      throw new SignOnRefusedException(
          name,
          "The provider has not verified the address %s, so it does not count as a group."
              .formatted(groups.get(0)));
    }
    try {
      Grant grant = mapping.grant(proved).orElseThrow(() -> noAccess(name, proved, claims));
      return new SignOn.Identity(
          name, alias(claims), grant, !Collections.disjoint(lastingLinks, proved));
    } catch (InvalidInputException e) {
      throw new SignOnRefusedException(
          name,
          "The groups of %s have too many rights together: %s".formatted(name, e.getMessage()));
    }
  }

  /**
   * Whether a group must be ignored because it is an e-mail address that nobody has verified. Users
   * can often enter any address, and a provider may copy it into another claim.
   *
   * <p>So if the groups are the address, it must be verified. In any other claim, a group is
   * ignored only if it equals an address that the provider calls unverified.
   */
  private boolean isUnverifiedAddress(Object group, Map<String, Object> claims) {
    return groupsPath.equals(List.of(EMAIL))
        ? !says(claims, true)
        : says(claims, false)
            && claims.get(EMAIL) instanceof String address
            && address.equalsIgnoreCase(String.valueOf(group));
  }

  private SignOnRefusedException noAccess(String name, List<?> groups, Map<String, Object> claims) {
    String cause =
        groups.isEmpty()
            ? "The provider lists none in the claim \"%s\". %s"
                .formatted(String.join(".", groupsPath), advice(GROUPS_CLAIM, claims))
            : "%s has no rule for %s.".formatted(GROUPS.name(), Arrays.toString(groups.toArray()));
    if (RolesClaim.find(claims.get("_claim_names"), groupsPath) != null
        || (groups.isEmpty() && claims.containsKey("hasgroups"))) {
      cause = "The provider has left the groups out, as Entra ID does over 200. Use app roles.";
    }
    String shown = alias(claims).isEmpty() ? name : alias(claims);
    return new SignOnRefusedException(
        name, "%s is in no group that may use Parley. %s".formatted(shown, cause));
  }

  private static String advice(Setting<?> setting, Map<String, Object> claims) {
    return "https://accounts.google.com".equals(claims.get("iss"))
        ? "Google sends no groups. Set %s and %s to email."
            .formatted(SCOPES.name(), GROUPS_CLAIM.name())
        : "It has sent the claims %s. See %s and %s."
            .formatted(new TreeSet<>(claims.keySet()), setting.name(), SCOPES.name());
  }
}
