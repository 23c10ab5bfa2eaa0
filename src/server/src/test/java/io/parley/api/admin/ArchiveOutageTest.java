package io.parley.api.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.node.archive.ArchiveView;
import io.parley.node.erasure.ErasureStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArchiveOutageTest {
  private static List<ErasureStatus.Hold> holds(int unfinished, ArchiveView.State state) {
    ErasureStatus status = new ErasureStatus(unfinished, 1, false, List.of(), List.of());
    ArchiveView view =
        new ArchiveView("s3://a", state, "Archive s3://a is down", 1, 0, 0, null, 0, 0);
    return ArchiveOutage.addTo(status, "n1", view, Rights.ALL).heldBy();
  }

  @Test
  void onlyAnUnfinishedErasureNamesAFailingArchive() {
    assertTrue(holds(1, ArchiveView.State.UNAVAILABLE).get(0).detail().endsWith("s3://a is down"));
    assertEquals(List.of(), holds(0, ArchiveView.State.UNAVAILABLE));
    assertEquals(List.of(), holds(1, ArchiveView.State.SLOW));
  }
}
