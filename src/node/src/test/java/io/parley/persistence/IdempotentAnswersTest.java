package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Changes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdempotentAnswersTest {
  @Test
  void aResponseSurvivesACrashEvenIfItsCommitHasNoCell(@TempDir Path folder) {
    Origin origin = new Origin("a", 1);
    IdempotentAnswer answer =
        new IdempotentAnswer(
            "k", Hash.sha256(new byte[1]), origin, 0, 1, 0, 7, "é".repeat(1_000_000));
    try (Database database = Database.h2(folder)) {
      JpaStore store = database.store();
      store.load();
      store.write(new Changes(origin, List.of(), List.of(), List.of(), List.of()), List.of(answer));
      database.crash();
      store.load();
      assertEquals(Optional.of(answer), store.answers().find("k"));
    }
  }
}
