package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.api.group.GroupRights;
import io.parley.api.log.StreamJson;
import io.parley.api.stream.FilterQuery;
import io.parley.app.statement.Heading;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.GroupDefinition;
import io.parley.replica.NewEntry;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may read and write the streams of statements. */
class StatementAccessTest {
  private static final String STREAM = "_statements.usage";
  private static final String PERIOD = "2020-01";

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final StatementNode a = new StatementNode("a", network);

  @BeforeEach
  void fill() {
    define("use");
    a.node.append("use", "acme", null, "{'t':'2020-01-05T10:00:00Z'}");
    a.node.append("own.usage", "acme", null, "{}");
  }

  private void define(String stream) {
    a.node.define(VIEW, "{'streams':'" + stream + "','time':'/t','period':'month'}");
    a.advance();
  }

  private Caller caller(String streams) {
    a.advance();
    return a.statements.admit(
        new Caller(
            "bob", Set.of(Role.READER), RightsFormat.parse("readStreams=" + streams), () -> true));
  }

  private List<Entry> statements(EntryFilter filter) {
    return a.node.data.feed().read(VersionVector.EMPTY, filter, 100).entries().stream()
        .filter(entry -> entry.stream().equals(STREAM))
        .toList();
  }

  private void assertReads(boolean expected, String streams) {
    Caller caller = caller(streams);
    EntryFilter all = new FilterQuery(List.of(), null, null, null).readableBy(caller);
    EntryFilter byKey = new FilterQuery(List.of(STREAM), "acme", null, null).readableBy(caller);
    String list =
        StreamJson.list(
                a.node.data, a.node.local.cleanerStatus(), caller.rights(), List.of(), null, null)
            .build()
            .toString();
    assertEquals(expected, !statements(all).isEmpty(), "the feed");
    assertEquals(expected, !statements(byKey).isEmpty(), "a search by key");
    assertEquals(expected, byKey.withKey(null).matchesStream(STREAM), "the archive's headers");
    assertEquals(expected, list.contains(STREAM), "the list of streams");
    assertEquals(expected, caller.rights().mayReadStream(STREAM), "one entry");
    assertEquals(expected, GroupRights.readsStreams(caller.rights(), List.of(STREAM)), "a group");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "*.usage | false",
        "*.** | false",
        "_statements.usage | false",
        "_statements.** | false",
        "use | false",
        "*.usage,use | true",
        "_statements.*,use | true",
        "** | true"
      })
  void readingNeedsTheStreamAndAllThatItsViewBills(String streams, boolean expected) {
    a.close(PERIOD, false);
    assertReads(expected, streams);
  }

  @Test
  void otherStreamsOfThePatternStayReadable() {
    a.close(PERIOD, false);
    EntryFilter filter = caller("*.usage").rights().narrow(EntryFilter.ALL);
    assertEquals(
        List.of("own.usage"),
        a.node.data.feed().read(VersionVector.EMPTY, filter, 100).entries().stream()
            .map(Entry::stream)
            .toList());
  }

  @Test
  void deletingOrNarrowingTheViewRevealsNothing() {
    a.close(PERIOD, false);
    Caller listening = caller("*.usage,use");
    assertTrue(listening.rights().mayReadStream(STREAM) && listening.isCurrent());
    a.node.write(a.node.views.deleting(VIEW));
    assertFalse(listening.isCurrent());
    assertReads(false, "*.usage");
    assertReads(true, "**");
    define("own.usage");
    assertReads(false, "*.usage");
    assertReads(true, "*.usage,use");
  }

  @Test
  void anUnfinishedStatementKeepsTheRightsOfItsDefinition() {
    ViewDefinition view = a.books().definition();
    new StatementWriter(
            a.node,
            new Heading(VIEW, view, view.periodNamed(PERIOD), 1, Heading.LENIENT_RULES),
            true,
            (batch, opening) -> {})
        .place();
    define("own.usage");
    assertReads(false, "*.usage");
    assertTrue(caller("*.usage,use").rights().mayReadStream(STREAM));
  }

  @ParameterizedTest
  @CsvSource({"*.usage, false", "*.**, false", "_statements.*, true", "**, true"})
  void aGroupGetsStatementsOnlyIfItsMembersMustHaveTheRight(String pattern, boolean expected) {
    a.close(PERIOD, false);
    GroupDefinition group = new GroupDefinition(List.of(pattern), 1, 0, 1, 1, 1);
    assertEquals(expected, !statements(group.filter()).isEmpty());
    assertEquals(!expected, GroupRights.readsStreams(caller("*.**").rights(), List.of(pattern)));
  }

  @Test
  void anAppendIsRefusedAndAStoredOneIsNotDelivered() {
    a.close(PERIOD, false);
    List<Entry> genuine = statements(EntryFilter.ALL);
    NewEntry forged =
        new NewEntry(
            STREAM,
            "application/json",
            "{\"n\":999}".getBytes(UTF_8),
            new EntryAttributes("acme", null, "bob"));
    assertThrows(ForbiddenException.class, () -> a.node.data.log().append(List.of(forged), null));
    a.node.local.write(batch -> batch.append(forged));
    assertEquals(genuine, statements(EntryFilter.ALL));
  }
}
