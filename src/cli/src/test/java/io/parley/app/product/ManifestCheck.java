package io.parley.app.product;

import static io.parley.app.product.Disagreement.unless;

import java.util.List;
import java.util.stream.Stream;

/** {@code recompute --require-complete} may accuse headquarters only of what it has done. */
final class ManifestCheck {
  private static final String RULE = "an honest headquarters is not accused";

  private ManifestCheck() {}

  /**
   * @param isWhole whether headquarters still has all that it has stored
   */
  static void require(Model model, String output, boolean isWhole) {
    List<Model.Copy> ofShops =
        model.copies.stream().filter(one -> !one.original().site.equals(Company.HQ)).toList();
    boolean corrected = ofShops.stream().anyMatch(one -> one.site.equals(Company.HQ));
    boolean lacksAny = ofShops.stream().anyMatch(one -> one.stored == 0);
    unless(corrected || !output.contains("by headquarters alone"), RULE, output);
    unless(model.hqHasErased || !output.contains("erased at headquarters"), RULE, output);
    unless(
        Stream.of("missing at", "overridden at", "stored beside", "differs from")
            .noneMatch(output::contains),
        RULE,
        output);
    unless(
        !isWhole
            || lacksAny
            || model.allowsLoss
            || !output.contains("NOT PROVED")
            || output.contains("it was restored"),
        "a whole log is proved to be complete",
        output);
  }
}
