package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** The defaults, and what every listed kind must declare. */
class KindBehaviorTest {
  private final Replica replica = Replicas.open("a");

  private PlainCell write(long now) {
    Replicas.write(replica, now, batch -> batch.write(stamp -> new PlainCell(stamp, "v", "text")));
    return replica.store().only(PlainCell.KIND, "v").orElseThrow();
  }

  @Test
  void aKindThatDeclaresNothingIsInASnapshot() {
    PlainCell cell = write(Replicas.NOW);
    List<byte[]> pieces = new ArrayList<>();

    Snapshot.write(replica.state(), replica.store(), pieces::add);

    assertArrayEquals(cell.canonical(), pieces.get(pieces.size() - 1));
  }

  @Test
  void aKindThatDeclaresNothingIsRestamped() {
    PlainCell ahead = write(2 * Replicas.NOW);
    Restamping plan =
        Restamping.of(
            replica.store(), replica.state().of(ahead.origin()), Replicas.NOW, Replicas.NOW, 0);

    replica.store().restamp(plan);

    Stamp corrected = new Stamp(ahead.origin(), ahead.version(), Replicas.NOW + 1);
    assertEquals(
        List.of(new PlainCell(corrected, "v", "text")), replica.store().named(PlainCell.KIND, "v"));
  }

  @Test
  void aKindWhoseTombstonesArePurgedDeletesAgainAfterAFork() {
    for (KindBehavior<?> behavior : CellKinds.BEHAVIORS) {
      Class<?> type = behavior.kind().type();
      assertEquals(
          overrides(type, "deletableFrom", NamedCell.class),
          overrides(behavior.getClass(), "deleteAgain", KindBehavior.class),
          type + " must override both deletableFrom and deleteAgain, or neither");
    }
  }

  private static boolean overrides(Class<?> type, String method, Class<?> base) {
    return Stream.<Class<?>>iterate(type, one -> one != null && one != base, Class::getSuperclass)
        .flatMap(one -> Stream.of(one.getDeclaredMethods()))
        .map(Method::getName)
        .anyMatch(method::equals);
  }

  @Test
  void theArchivesKindsAreListedAsRetention() {
    for (CellKind<?> kind : List.of(ArchiveCell.KIND, ArchiveStartCell.KIND, CopiesCell.KIND)) {
      assertEquals("retention", CellKinds.traits(kind).label());
    }
  }

  @Test
  void theApiDescribesEveryLabel() throws IOException {
    Object node;
    try (InputStream in = getClass().getResourceAsStream("/META-INF/openapi.yaml")) {
      node = new Yaml().load(in);
    }
    for (String key :
        List.of("components", "schemas", "ForkedWrite", "properties", "kind", "enum")) {
      node = ((Map<?, ?>) node).get(key);
    }
    for (KindBehavior<?> behavior : CellKinds.BEHAVIORS) {
      assertTrue(
          !behavior.isListed() || ((List<?>) node).contains(behavior.label()),
          "openapi.yaml: ForkedWrite.kind lacks " + behavior.label());
    }
  }
}
