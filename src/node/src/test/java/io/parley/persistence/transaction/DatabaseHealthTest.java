package io.parley.persistence.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class DatabaseHealthTest {
  private static final String LOSS = "/srv/restored/parley.redo is missing";

  private final DatabaseHealth health = new DatabaseHealth();

  @Test
  void confirmingARestoreKeepsALossWhoseTextHasThatWord() {
    health.lost(LOSS);
    health.confirmRestore();
    assertEquals(List.of("database: " + LOSS), health.warnings());
  }

  @Test
  void aRestoreAndALossAreReportedAndEndedSeparately() {
    health.lost(LOSS);
    health.restored("it was copied");
    assertEquals(List.of("database: " + LOSS, "database: it was copied"), health.warnings());
    assertEquals(2, health.losses());
    health.confirmRestore();
    assertEquals(List.of("database: " + LOSS), health.warnings());
  }
}
