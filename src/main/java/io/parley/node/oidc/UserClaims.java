package io.parley.node.oidc;

import static io.parley.node.config.SignOnSettings.GROUPS;
import static io.parley.node.config.SignOnSettings.GROUPS_CLAIM;
import static io.parley.node.config.SignOnSettings.NAME_CLAIM;

import io.parley.access.RolesClaim;
import io.parley.crdt.InvalidInputException;
import io.parley.node.config.Settings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads a user's name and groups from claims that the provider has proved. */
final class UserClaims {
  private static final int MAX_NAME_CHARS = 128;
  private static final Pattern NAME = Pattern.compile("\\P{C}{1," + MAX_NAME_CHARS + "}");

  private final List<String> namePath;
  private final List<String> groupsPath;
  private final GroupMapping mapping;

  UserClaims(Settings settings) {
    namePath = settings.get(NAME_CLAIM);
    groupsPath = settings.get(GROUPS_CLAIM);
    mapping = new GroupMapping(settings.get(GROUPS));
  }

  boolean areComplete(Map<String, Object> claims) {
    return RolesClaim.find(claims, namePath) != null && RolesClaim.find(claims, groupsPath) != null;
  }

  String name(Map<String, Object> claims) {
    if (!(RolesClaim.find(claims, namePath) instanceof String name)
        || name.isBlank()
        || !NAME.matcher(name).matches()) {
      throw new SignOnRefusedException(
          "The provider's claim \"%s\" holds no name of 1 to %d printable characters. See %s."
              .formatted(String.join(".", namePath), MAX_NAME_CHARS, NAME_CLAIM.name()));
    }
    if (namePath.equals(List.of("email"))
        && String.valueOf(claims.get("email_verified")).equals("false")) {
      throw new SignOnRefusedException("The provider has not verified the address " + name + ".");
    }
    return name;
  }

  Grant grant(String name, Map<String, Object> claims) {
    Object claim = RolesClaim.find(claims, groupsPath);
    List<?> groups =
        claim instanceof List<?> list ? list : claim == null ? List.of() : List.of(claim);
    try {
      return mapping.grant(groups).orElseThrow(() -> noAccess(name, groups));
    } catch (InvalidInputException e) {
      throw new SignOnRefusedException(
          name,
          "The groups of %s have too many rights together: %s".formatted(name, e.getMessage()));
    }
  }

  private SignOnRefusedException noAccess(String name, List<?> groups) {
    String cause =
        groups.isEmpty()
            ? "The provider lists none in the claim \"%s\".".formatted(String.join(".", groupsPath))
            : "%s has no rule for %s.".formatted(GROUPS.name(), Arrays.toString(groups.toArray()));
    return new SignOnRefusedException(
        name, "%s is in no group that may use Parley. %s".formatted(name, cause));
  }
}
