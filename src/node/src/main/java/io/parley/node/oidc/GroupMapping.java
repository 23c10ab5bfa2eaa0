package io.parley.node.oidc;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.crdt.InvalidInputException;
import io.parley.node.config.SignOnSettings;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the provider's groups to roles and rights, by rules such as {@code it: parley-admin; york:
 * parley-reader readStreams=sales.york}.
 */
final class GroupMapping {
  /** A group's name may hold spaces and colons. A colon with a space after it ends the name. */
  private static final Pattern RULE =
      Pattern.compile("(.+?)\\s*:\\s+([^\\s,]+(?:,\\s*[^\\s,]+)*)(?:\\s+(.+))?", Pattern.DOTALL);

  private final Map<String, Grant> grants = new LinkedHashMap<>();

  /**
   * @throws InvalidInputException naming the setting and the invalid rule
   */
  GroupMapping(String rules) {
    for (String rule : rules.strip().replaceFirst(";$", "").split(";", -1)) {
      try {
        add(rule.strip());
      } catch (InvalidInputException e) {
        throw new InvalidInputException(
            "%s: the rule \"%s\" is invalid: %s"
                .formatted(SignOnSettings.GROUPS.name(), rule.strip(), e.getMessage()),
            e);
      }
    }
  }

  private void add(String rule) {
    Matcher parts = RULE.matcher(rule);
    if (!parts.matches()) {
      throw new InvalidInputException("want a group and roles, such as \"staff: parley-reader\"");
    }
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String label : parts.group(2).split(",\\s*", -1)) {
      roles.add(Role.of(label).orElseThrow(() -> unknownRole(label)));
    }
    Rights rights = RightsFormat.parse(parts.group(3));
    if (rights.isRestricted() && roles.contains(Role.ADMIN)) {
      throw new InvalidInputException(Role.ADMIN.label() + " cannot be restricted");
    }
    if (grants.put(parts.group(1), new Grant(roles, rights)) != null) {
      throw new InvalidInputException("its group already has a rule");
    }
  }

  private static InvalidInputException unknownRole(String label) {
    return new InvalidInputException(
        "got the role \"%s\", want one of %s"
            .formatted(label, Arrays.stream(Role.values()).map(Role::label).toList()));
  }

  List<String> groups() {
    return List.copyOf(grants.keySet());
  }

  /** What a member of these groups may do; empty if none of them has a rule. */
  Optional<Grant> grant(Collection<?> groups) {
    List<Grant> matching =
        grants.entrySet().stream()
            .filter(rule -> groups.contains(rule.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    return matching.isEmpty() ? Optional.empty() : Optional.of(Grant.combine(matching));
  }
}
