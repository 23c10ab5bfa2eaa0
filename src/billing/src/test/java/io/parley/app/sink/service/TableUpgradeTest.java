package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table that lacks the later bookkeeping columns gets them, and keeps its rows. */
@NullMarked
class TableUpgradeTest {
  private static final String VIEW = "'view':'v'";
  private static final String ENTRIES = "'streams':'sales'";
  private static final String IDENTIFYING = "`_content`, `_original`, `_written`";

  private final Warehouse database = Warehouse.inMemory();
  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private SinkNode a;

  @BeforeEach
  void start(@TempDir Path secrets) {
    a = new SinkNode("a", network, secrets, null, database.source);
    network.settle();
    a.node.define("v", "{'streams':'sales','values':{'n':{'count':true}}}");
  }

  @AfterEach
  void close() {
    database.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {VIEW, ENTRIES})
  void itWarnsOfItsOlderRowsUntilItIsRewound(String source) {
    define(source);
    Entry first = sell("ann");
    sell("bob");
    sell("cy");
    drop(IDENTIFYING);
    sell("dora");
    assertEquals(List.of("dora"), keys("`_content` IS NOT NULL"));

    a.node.erase("bob");
    run();
    assertEquals(List.of("ann", "cy", "dora"), keys("TRUE"));
    assertEquals(List.of(), a.sinks.warnings());

    a.node.local.write(
        batch ->
            batch.write(
                at -> new ExpiryCell(at, "sales", EntryRef.of(first), null, first.timestamp())));
    a.restart();
    run();
    assertWarns("its older rows have no _content");

    a.rewind("dwh");
    run();
    assertEquals(List.of("cy", "dora"), keys("`_content` IS NOT NULL"));
    assertTrue(a.sinks.warnings().stream().noneMatch(one -> one.contains("older rows")));
  }

  @Test
  void aSinkThatMayNotAlterItNamesTheStatementAndLosesNothing() {
    define(VIEW);
    sell("ann");
    database.refused = "ALTER TABLE";
    drop("`_checksum`");
    sell("bob");
    assertWarns("Run ALTER TABLE \"t\" ADD COLUMN IF NOT EXISTS \"_checksum\" BIGINT;");

    database.sql("ALTER TABLE `t` ADD COLUMN `_checksum` BIGINT");
    SinkNode.run(network, 30, List.of(a));
    assertEquals(List.of("ann", "bob"), keys("TRUE"));
    assertEquals(List.of(), a.sinks.warnings());
  }

  @Test
  void anErasureReachesItWhileItsSinkIsPaused() {
    define(VIEW);
    sell("ann");
    sell("bob");
    a.node.write(a.sinks.pausing("dwh", true));
    run();
    drop(IDENTIFYING + ", `_checksum`");
    a.node.erase("ann");
    run();
    assertEquals(List.of("bob"), keys("TRUE"));
  }

  private void define(String source) {
    a.put("dwh", "{%s,'sql':{'dataSource':'jdbc/dwh','table':'t'}}".formatted(source));
    run();
  }

  private Entry sell(String key) {
    Entry entry = a.node.append("sales", key, "sale-" + key, "{}");
    run();
    return entry;
  }

  private void drop(String columns) {
    database.sql("ALTER TABLE `t` DROP COLUMN " + columns);
    a.restart();
  }

  private List<String> keys(String condition) {
    return database.sql("SELECT `key` FROM `t` WHERE " + condition + " ORDER BY `key`");
  }

  private void assertWarns(String text) {
    assertTrue(a.sinks.warnings().toString().contains(text), a.sinks.warnings().toString());
  }

  private void run() {
    SinkNode.run(network, 15, List.of(a));
  }
}
