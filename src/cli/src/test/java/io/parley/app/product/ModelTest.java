package io.parley.app.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Erasure;
import io.parley.app.product.Model.Sale;
import io.parley.app.product.Model.State;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A model that excuses too much lets every seed pass, so its excuses have tests of their own. */
class ModelTest {
  private static final String SHOP = "berlin";

  private final Excuses excuses = new Excuses();
  private final Model model = new Model(true, excuses);
  private final Losses losses = new Losses(model);
  private final Copy sale =
      model.acknowledged(new Sale(1, SHOP, "r0", "k0", 5L, BigDecimal.TEN), 10);

  private void eraseAt(String cluster, long time) {
    model.erase(new Erasure(cluster, time), any -> true);
  }

  private Map<String, Integer> excused() {
    Map<String, Integer> counts = new TreeMap<>();
    excuses.addTo(counts);
    return counts;
  }

  @Test
  void aRestoreKeepsAnErasureThatItsBackupHas() {
    eraseAt(Company.HQ, 20);
    model.restore(Company.HQ, 30);
    model.restore(SHOP, 15);
    assertEquals(State.ERASED, sale.state);
    assertEquals(Map.of(), excused());
  }

  @Test
  void aRestoreMayUndoALaterErasureAndThatIsCounted() {
    eraseAt(SHOP, 20);
    model.restore(SHOP, 15);
    assertEquals(State.EITHER, sale.state);
    assertEquals(Map.of("either: erased after the backup that was restored", 1), excused());
  }

  @Test
  void anErasureStaysUntilBothEndsHaveLostIt() {
    sale.stored = 1;
    eraseAt(Company.HQ, 20);
    model.rested(30);
    model.restore(Company.HQ, 15);
    assertEquals(State.ERASED, sale.state);
    model.restore(SHOP, 15);
    assertEquals(State.EITHER, sale.state);
  }

  @Test
  void anErasureExplainsOnlyItsOwnUnknownCounts() {
    eraseAt(SHOP, 20);
    losses.update(Set.of());
    assertTrue(losses.whyUnknown("erased", sale).isPresent());
    assertEquals(Optional.empty(), losses.whyUnknown("lost", sale));
    assertEquals(Optional.empty(), losses.whyUnknown("conflicts", sale));
  }

  @Test
  void anEntryThatAViewHasReadExplainsNoUnknownCount() {
    sale.stored = 1;
    losses.update(Set.of(sale));
    eraseAt(Company.HQ, 20);
    losses.update(Set.of());
    assertEquals(Optional.empty(), losses.whyUnknown("erased", sale));
  }
}
