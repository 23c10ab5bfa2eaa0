package io.parley.api.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.access.Rights;
import io.parley.replica.StreamPattern;
import java.util.List;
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
}
