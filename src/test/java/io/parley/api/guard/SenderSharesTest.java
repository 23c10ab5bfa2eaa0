package io.parley.api.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SenderSharesTest {
  private final SenderShares shares = new SenderShares();
  private final List<SenderShares.Place> places = new ArrayList<>();

  /** Takes as many shares as the caller may have. */
  private int taken(String caller) {
    int before = places.size();
    for (Optional<SenderShares.Place> place = shares.enter(caller);
        place.isPresent();
        place = shares.enter(caller)) {
      places.add(place.get());
    }
    return places.size() - before;
  }

  @Test
  void whoTakesAllHeCanLeavesAFifth() {
    assertEquals(SenderShares.THREADS * 4 / 5, taken("ann"));
    assertEquals(29, taken("bob"));
    assertEquals(6, taken("eve"));
  }

  @Test
  void whatWasLeftIsThereForOthersOnce() {
    int most = taken("ann");
    places.forEach(SenderShares.Place::leave);
    places.forEach(SenderShares.Place::leave);
    assertEquals(most, taken("bob"));
  }
}
