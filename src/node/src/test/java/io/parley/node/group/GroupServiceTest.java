package io.parley.node.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.group.GroupRefusedException;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.config.Limit;
import io.parley.node.error.LimitReachedException;
import io.parley.node.state.CellService;
import io.parley.node.state.Staging;
import io.parley.node.state.StorageLimits;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.replica.Replicas;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupServiceTest {
  private static final Limit AMPLE = Limit.fixed("anything", Long.MAX_VALUE);

  private final MemoryStore store = new MemoryStore();
  private final LocalNetwork network = new LocalNetwork(Replicas.NOW, 1);
  private final LocalNode node = network.join("n1", store);
  private GroupService groups = service(AMPLE, AMPLE);

  private GroupService service(Limit names, Limit bytes) {
    StorageLimits limits = new StorageLimits(names, bytes, AMPLE, AMPLE);
    return new GroupService(
        new CellService(Staging.NO_WRITER, store, limits),
        store,
        new WholeLog(Staging.NO_WRITER, store, store.index(), null),
        AMPLE,
        network::time);
  }

  private Write<Boolean> putting(String name, String stream) {
    return groups.putting(
        name,
        null,
        definition -> {},
        batch -> new Groups.Options(List.of(stream), 1, 0, null, null, null));
  }

  private Write<Members.Lease> joining(String name) {
    return groups.changing(groups.get(name), 0, batch -> Members.renew(batch, name, "a", Set.of()));
  }

  private <T> T commit(Write<T> write) {
    return node.write(write.operation()::stage);
  }

  private void delete(String name) {
    node.write(
        batch -> {
          Groups.delete(batch, name);
          return true;
        });
  }

  @Test
  void theLimitCountsStagedAndStoredGroupsButNotDeletedOnes() {
    node.write(
        batch -> {
          for (int i = 0; i < 1000; i++) {
            putting("g" + i, "s").operation().stage(batch);
          }
          return assertThrows(
              LimitReachedException.class, () -> putting("more", "s").operation().stage(batch));
        });
    assertThrows(LimitReachedException.class, () -> commit(putting("more", "s")));
    assertFalse(commit(putting("g0", "s")));
    delete("g0");
    assertTrue(commit(putting("more", "s")));
  }

  @Test
  void aFullNodeRefusesNewGroupsButServesMembers() {
    commit(putting("g", "s"));
    for (GroupService full :
        List.of(service(Limit.fixed("names", 0), AMPLE), service(AMPLE, Limit.fixed("bytes", 0)))) {
      groups = full;
      assertThrows(LimitReachedException.class, () -> commit(putting("h", "s")));
      assertEquals(List.of(0), commit(joining("g")).partitions());
    }
  }

  @Test
  void aWriteDoesNotReachAGroupThatGotOtherStreamsMeanwhile() {
    commit(putting("g", "s"));
    Write<Members.Lease> join = joining("g");
    delete("g");
    commit(putting("g", "secret"));
    assertEquals(
        GroupRefusedException.Reason.STALE_EPOCH,
        assertThrows(GroupRefusedException.class, () -> commit(join)).reason());
  }
}
