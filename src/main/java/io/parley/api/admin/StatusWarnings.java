package io.parley.api.admin;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.node.state.DefinitionConflict;
import java.util.List;

/** The node's warnings as one caller may see them. */
final class StatusWarnings {
  private static final String SOME_CONFLICT =
      DefinitionConflict.WARNING
          + "a definition or a user was changed at two nodes at once, and one change is lost. An administrator sees which in parley status";

  private StatusWarnings() {}

  /** A conflict tells of users, sites and prices, so others learn only that there is one. */
  static List<String> visible(List<String> warnings, Caller caller) {
    List<String> visible = ArchiveJson.visible(warnings, caller.rights());
    return caller.may(Role.ADMIN)
        ? visible
        : visible.stream()
            .map(one -> one.startsWith(DefinitionConflict.WARNING) ? SOME_CONFLICT : one)
            .distinct()
            .toList();
  }
}
