package io.parley.api.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairSharesTest {
  private final FairShares shares = new FairShares(180);
  private final List<FairShares.Lease> leases = new ArrayList<>();

  /** Takes as many single units as the caller may have. */
  private int taken(String caller) {
    int before = leases.size();
    for (var lease = shares.lease(caller); lease.tryGrow(1); lease = shares.lease(caller)) {
      leases.add(lease);
    }
    return leases.size() - before;
  }

  @Test
  void aGreedyCallerLeavesAFifth() {
    assertEquals(144, taken("ann"));
    assertEquals(28, taken("bob"));
    assertEquals(6, taken("eve"));
  }

  @Test
  void whatWasReleasedIsThereForOthersOnce() {
    int max = taken("ann");
    leases.forEach(FairShares.Lease::release);
    leases.forEach(FairShares.Lease::release);
    assertEquals(max, taken("bob"));
  }

  @Test
  void aCallersOnlyLeaseMayTakeAllThatIsFree() {
    taken("ann");
    FairShares.Lease only = shares.lease("bob");
    assertFalse(only.tryGrow(37));
    assertTrue(only.tryGrow(35));
    assertFalse(shares.lease("bob").tryGrow(1));
    assertTrue(only.tryGrow(1));
    assertEquals(0, shares.free());
  }
}
