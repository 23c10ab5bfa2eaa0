package io.parley.api.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.replica.StreamPattern;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VisibleWarningsTest {
  @Test
  void aRestrictedUserSeesNoWarningThatNamesOtherStreamsOrViews() {
    List<Warning> warnings =
        coded(
            "any",
            "erasure at site berlin: thresholds of view \"b\" still have the key",
            "hard limit of \"b\": it covers a billed stream",
            "The disk is full");
    Rights reader = new Rights(List.of(new StreamPattern("a")), List.of(), List.of(), List.of());
    assertEquals(
        coded("any", "The disk is full"), StatusWarnings.visible(warnings, caller(reader)));
    assertEquals(warnings, StatusWarnings.visible(warnings, caller(Rights.ALL)));
  }

  @Test
  void onlyAnAdministratorLearnsWhatIsInConflict() {
    List<Warning> warnings =
        coded(
            "definition-conflict",
            "conflict: user \"ann\" has a conflict",
            "conflict: view \"b\" has a conflict");
    Caller admin = new Caller("root", Set.of(Role.ADMIN), () -> true);
    Caller reader = new Caller("bob", Set.of(Role.READER), () -> true);
    assertEquals(warnings, StatusWarnings.visible(warnings, admin));
    assertEquals(
        coded(
            "definition-conflict",
            "conflict: a definition or a user was changed at two nodes at once, and one change is lost. An administrator sees which in parley status"),
        StatusWarnings.visible(warnings, reader));
  }

  @Test
  void onlyWiderRightsWarnOfSkippedEntries() {
    Map.of("a.b", false, "a.*", false, "a.**", true, "b", true)
        .forEach(
            (pattern, warns) ->
                assertEquals(
                    warns,
                    UserJson.warning(reading("a.*"), reading(pattern)).isPresent(),
                    pattern));
    assertEquals(
        "cursors-have-skipped", UserJson.warning(reading("a"), Rights.ALL).orElseThrow().code());
    assertEquals(Optional.empty(), UserJson.warning(Rights.ALL, reading("a")));
  }

  private static Rights reading(String pattern) {
    return new Rights(List.of(new StreamPattern(pattern)), List.of(), List.of(), List.of());
  }

  private static Caller caller(Rights rights) {
    return new Caller("bob", Set.of(Role.READER), rights, () -> true);
  }

  private static List<Warning> coded(String code, String... messages) {
    return Stream.of(messages).map(message -> new Warning(code, message)).toList();
  }
}
