package io.parley.node.fork;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.text.internal.Warning;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyWarningTest {
  private final Origin log = new Origin("n1", 7);

  @Test
  void itNamesTheNumberOfEntriesAndTheirLog() {
    Warning warning = CopyWarning.of(3, log).get(0);
    assertEquals("entries-copied-twice", warning.code());
    assertTrue(warning.message().contains("(3 in all)"), warning.message());
    assertTrue(warning.message().contains("copyOf names " + log), warning.message());
  }

  @Test
  void withoutSuchEntriesThereIsNone() {
    assertEquals(List.of(), CopyWarning.of(0, log));
  }
}
