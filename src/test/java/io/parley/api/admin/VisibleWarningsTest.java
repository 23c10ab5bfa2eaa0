package io.parley.api.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VisibleWarningsTest {
  @Test
  void aRestrictedUserSeesNoWarningThatNamesOtherStreamsOrViews() {
    List<String> warnings =
        List.of(
            "erasure at site berlin: thresholds of view \"b\" still have the key",
            "hard limit of \"b\": it covers a billed stream",
            "The disk is full");
    Rights reader = new Rights(List.of(new StreamPattern("a")), List.of(), List.of(), List.of());
    assertEquals(List.of("The disk is full"), ArchiveJson.visible(warnings, reader));
    assertEquals(warnings, ArchiveJson.visible(warnings, Rights.ALL));
  }

  @Test
  void onlyAnAdministratorLearnsWhatIsInConflict() {
    List<String> warnings =
        List.of("conflict: user \"ann\" has a conflict", "conflict: view \"b\" has a conflict");
    Caller admin = new Caller("root", Set.of(Role.ADMIN), () -> true);
    Caller reader = new Caller("bob", Set.of(Role.READER), () -> true);
    assertEquals(warnings, StatusWarnings.visible(warnings, admin));
    assertEquals(
        List.of(
            "conflict: a definition or a user was changed at two nodes at once, and one change is lost. An administrator sees which in parley status"),
        StatusWarnings.visible(warnings, reader));
  }
}
