package io.parley.app.site.service.link;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.access.ForbiddenException;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.local.MemoryStore;
import io.parley.replica.Changes;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReceivedRegistersTest {
  private final MemoryStore store = new MemoryStore();
  private final Replica replica =
      Replica.open("n1", store, 1, Duration.ofMinutes(1), new SplittableRandom(1));
  private final ReceivedRegisters running = new ReceivedRegisters(store);

  private void adopt(Rules.Builder rules) {
    List<Changes> changes = new ArrayList<>();
    Replicas.write(
        replica,
        batch -> {
          SharedRecords.write(batch, LinkRecords.RULES, rules.build());
          changes.add(batch.changes());
        });
    changes.forEach(running::committed);
  }

  @Test
  void itFollowsTheRulesAlsoAfterARestart() {
    running.requireOwn("price/tea");
    adopt(Rules.newBuilder().addRegisters("price/"));
    for (ReceivedRegisters guard : List.of(running, new ReceivedRegisters(store))) {
      assertThrows(ForbiddenException.class, () -> guard.requireOwn("price/tea"));
      guard.requireOwn("stock/tea");
    }
    adopt(Rules.newBuilder());
    running.requireOwn("price/tea");
  }
}
