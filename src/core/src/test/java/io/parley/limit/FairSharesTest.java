package io.parley.limit;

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

  @Test
  void aFixedShareBindsEvenAnOnlyLease() {
    FairShares fixed = new FairShares(10, 6);
    assertFalse(fixed.lease("ann").tryGrow(7));
    assertTrue(fixed.tryTake("ann", 6));
    assertFalse(fixed.tryTake("ann", 1));
    assertFalse(fixed.tryTake("bob", 5));
    fixed.release("ann", 6);
    assertEquals(0, fixed.owners());
    assertTrue(fixed.tryTake("bob", 5));
  }

  @Test
  void theOwnerWithTheMostLosesItsOldest() {
    List<String> all = List.of("member 1", "flood 1", "flood 2", "other 1", "flood 3");
    assertEquals(List.of("flood 1"), FairShares.excess(all, one -> one.charAt(0), 4));
    assertEquals(List.of("flood 2", "flood 1"), FairShares.excess(all, one -> one.charAt(0), 3));
    assertEquals(List.of("member 1"), FairShares.excess(all.subList(0, 2), one -> one, 1));
  }
}
