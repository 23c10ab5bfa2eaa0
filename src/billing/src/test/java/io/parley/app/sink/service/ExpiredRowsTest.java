package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.local.LocalNetwork;
import io.parley.merkle.Hash;
import io.parley.node.retention.RetentionService;
import io.parley.persistence.Address;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.Provenance;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entry's erasure finds the rows of equal entries that have expired. */
class ExpiredRowsTest {
  @Nested
  class OnH2 extends Cases {
    @Override
    Warehouse open() {
      return Warehouse.inMemory();
    }
  }

  @Nested
  @ExtendWith(SharedPostgres.class)
  class OnPostgres extends Cases {
    @Override
    Warehouse open() throws SQLException {
      return new Warehouse(Address.postgres());
    }
  }

  abstract static class Cases {
    private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    private SinkNode a;

    abstract Warehouse open() throws SQLException;

    @ParameterizedTest
    @ValueSource(strings = {"'streams':'use'", "'view':'v'"})
    void theErasureWaitsForTheTableAndTakesOnlyTheEqualRow(String source, @TempDir Path secrets)
        throws SQLException {
      try (Warehouse database = open()) {
        a = new SinkNode("a", network, secrets, null, database.source);
        network.settle();
        RetentionService retention = a.node.data.retention();
        retention.expiredRows().findWith(a.sinks::findRows);
        a.node.define("v", "{'streams':'use','values':{'total':{'sum':'/n'}}}");
        a.put("dwh", "{%s,'sql':{'dataSource':'jdbc/dwh','table':'t'}}".formatted(source));
        a.node.append("use", "ann", "1", "{'n':1}");
        a.node.append("use", "ann", "2", "{'n':1}");
        a.node.append("use", "ann", "3", "{'n':3}");
        run();
        a.limit(RetentionLimits.NONE, new RetentionLimits(1, 0, 0));
        run();
        a.limit(RetentionLimits.NONE, RetentionLimits.NONE);
        for (Entry again :
            List.of(
                a.node.append("use", "ann", "1", "{'n':1}"),
                a.node.append("use", "ann", "3", "{'n':4}"))) {
          a.node.write(
              retention.erasing(retention.targets().target(EntryRef.of(again)), "asked", null));
        }
        List<ErasureCell> asked = retention.erasures();
        assertEquals(2, asked.size(), "the first entries have expired");
        run();

        database.fault =
            point -> {
              throw new SQLException("down");
            };
        assertFalse(finish(asked));
        run();
        assertTrue(a.sinks.warnings().toString().contains("down"));
        database.fault = point -> {};
        for (int i = 0; i < 3; i++) {
          run();
          finish(asked);
        }
        assertTrue(finish(asked));
        assertEquals(List.of("1", "2"), database.sql("SELECT `sequence` FROM `t` ORDER BY 1"));
        assertEquals(List.of(), a.sinks.warnings());
      }
    }

    @Test
    void aSinkThatIsDefinedAgainWarnsOfTheSearchThatItHasMissed(@TempDir Path secrets)
        throws SQLException {
      try (Warehouse database = open()) {
        a = new SinkNode("a", network, secrets, null, database.source);
        network.settle();
        RetentionService retention = a.node.data.retention();
        retention.expiredRows().findWith(queries -> a.sinks.findRows(queries));
        String sink = "{'streams':'use','sql':{'dataSource':'jdbc/dwh','table':'t'}}";
        a.put("dwh", sink);
        a.node.append("use", "ann", "1", "{'n':1}");
        run();
        a.limit(RetentionLimits.NONE, new RetentionLimits(1, 0, 0));
        run();
        a.limit(RetentionLimits.NONE, RetentionLimits.NONE);

        a.node.write(a.sinks.deleting("dwh"));
        Entry again = a.node.append("use", "ann", "1", "{'n':1}");
        a.node.write(
            retention.erasing(retention.targets().target(EntryRef.of(again)), "asked", null));
        assertTrue(finish(retention.erasures()));
        a.put("dwh", sink.replace("'t'", "'other'"));
        run();
        assertEquals(List.of(), a.sinks.warnings(), "another table has missed nothing");

        for (int i = 0; i < 2; i++) {
          defineAgain(sink);
          assertEquals(List.of("0"), database.sql("SELECT `sequence` FROM `t`"));
          assertTrue(a.sinks.warnings().toString().contains("while it was deleted"));
          assertTrue(a.sinks.status("dwh").problem().contains("rewind the sink"));
        }

        a.node.erase("ann");
        a.rewind("dwh");
        run();
        assertEquals(List.of(), database.sql("SELECT `sequence` FROM `t`"));
        assertEquals(List.of(), a.sinks.warnings());
        defineAgain(sink);
        assertEquals(List.of(), a.sinks.warnings(), "it has missed nothing since");
      }
    }

    @Test
    void aSitesSinkWarnsOfAnotherSitesErasureUntilItIsRewound(@TempDir Path secrets)
        throws SQLException {
      try (Warehouse database = open()) {
        a = new SinkNode("a", network, secrets, null, database.source);
        network.settle();
        a.put("dwh", "{'streams':'use','sql':{'dataSource':'jdbc/dwh','table':'t'}}");
        a.node.append("use", "ann", "1", "{'n':1}");
        run();
        a.limit(RetentionLimits.NONE, new RetentionLimits(1, 0, 0));
        run();

        receiveErasureOf(Provenance.HQ);
        assertEquals(List.of(), a.sinks.warnings());
        receiveErasureOf("berlin");
        assertTrue(a.sinks.warnings().toString().contains("Site berlin has erased"));
        assertEquals(List.of("0"), database.sql("SELECT `sequence` FROM `t`"));
        a.rewind("dwh");
        run();
        assertEquals(List.of(), a.sinks.warnings());
      }
    }

    private void receiveErasureOf(String site) {
      Provenance.Scope scope = new Provenance.Scope(site, false, 1, 0, network.time());
      Hash key = ErasureCell.hashOf("ann");
      a.node.local.write(
          batch ->
              batch.write(
                  stamp ->
                      new ErasureCell(
                          stamp, "asked", "site:hq", key, null, List.of(), null, 0, false, scope)));
      run();
    }

    private void defineAgain(String sink) {
      a.node.write(a.sinks.deleting("dwh"));
      a.put("dwh", sink);
      a.restart();
      run();
    }

    private boolean finish(List<ErasureCell> erasures) {
      return erasures.stream()
          .allMatch(one -> a.node.data.retention().eraseLateCopies(one, a.node.state().version()));
    }

    private void run() {
      SinkNode.run(network, 6, List.of(a));
    }
  }
}
