package io.parley.api.admin;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.archive.format.Layout;
import io.parley.node.state.DefinitionConflict;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.stream.Stream;

/** The node's warnings as one caller may see them. */
final class StatusWarnings {
  private static final Warning SOME_CONFLICT =
      new Warning(
          DefinitionConflict.WARNING_CODE,
          DefinitionConflict.WARNING
              + "a definition or a user was changed at two nodes at once, and one change is lost. An administrator sees which in parley status");

  private StatusWarnings() {}

  /**
   * Removes what the caller may not learn. A warning about the archive names an object, and thereby
   * its stream. A warning about conflicting definitions names users, sites and prices, so other
   * callers than administrators learn only that there is a conflict.
   */
  static List<Warning> visible(List<Warning> warnings, Caller caller) {
    Rights rights = caller.rights();
    return warnings.stream()
        .filter(one -> rights.readsAllStreams() || !mayNameHiddenData(one))
        .map(
            one ->
                new Warning(one.code(), Layout.hidingStreams(one.message(), rights::mayReadStream)))
        .map(
            one ->
                one.code().equals(SOME_CONFLICT.code()) && !caller.may(Role.ADMIN)
                    ? SOME_CONFLICT
                    : one)
        .distinct()
        .toList();
  }

  /**
   * Whether a warning may name a view, sink or stream that a restricted caller must not see. Such a
   * caller finds the problems of its own views in the list of views.
   */
  private static boolean mayNameHiddenData(Warning warning) {
    return Stream.of("view \"", "restore: ", "retention: ", "erasure at site ", "hard limit of ")
        .anyMatch(warning.message()::startsWith);
  }
}
