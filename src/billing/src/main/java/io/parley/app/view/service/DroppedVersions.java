package io.parley.app.view.service;

import io.parley.app.view.DroppedVersion;
import io.parley.app.view.PeriodRange;
import io.parley.app.view.ViewDefinition;
import io.parley.json.JsonTree;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionService;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link DroppedVersion}s of each view in a replicated record, which commits with the
 * change. So any node can name them at a closing, and the definition itself stays as it was put.
 */
public final class DroppedVersions {
  private DroppedVersions() {}

  private static String name(String view) {
    return "dropped." + view;
  }

  /** The oldest first. It may read the store. */
  public static List<DroppedVersion> of(Views views, String view) {
    return views.closingRecords().stream()
        .filter(one -> one.name().equals(name(view)))
        .flatMap(one -> parse(one).stream())
        .toList();
  }

  /**
   * Updates the record when a view is changed or deleted. It adds the versions that the change
   * drops, forgets those that it puts back, and forgets the oldest if the record is full.
   *
   * @param settled the conflict that the change has settled, whose losers are dropped for good
   */
  static void redefined(
      WriteBatch batch,
      String view,
      @Nullable ViewDefinition before,
      @Nullable ViewDefinition next,
      @Nullable DefinitionConflict settled) {
    long time = DefinitionService.present(batch, Views.KIND, view).map(Definition::time).orElse(0L);
    List<DroppedVersion> known =
        DefinitionService.present(batch, Views.CLOSING, name(view))
            .map(DroppedVersions::parse)
            .orElse(List.of());
    List<DroppedVersion> all = new ArrayList<>();
    for (DroppedVersion one : known) {
      // A version has no warning once the new definition has put it back, and is then forgotten.
      // One without a time gets that of this change.
      if (next == null || one.warning(next).isPresent()) {
        all.add(one.time() == 0 ? new DroppedVersion(one.periods(), one.terms(), time) : one);
      }
    }
    if (before != null) {
      all.addAll(DroppedVersion.between(before, next, time));
    }
    if (settled != null && next != null) {
      all.addAll(ViewConflicts.dropped(settled, next, time));
    }
    while (json(all).getBytes(StandardCharsets.UTF_8).length > Definition.MAX_BYTES) {
      all.remove(0);
    }
    if (!all.equals(known)) {
      DefinitionService.record(batch, Views.CLOSING, name(view), all.isEmpty() ? null : json(all));
    }
  }

  private static String json(List<DroppedVersion> all) {
    JsonArrayBuilder json = JsonTree.PROVIDER.createArrayBuilder();
    for (DroppedVersion one : all) {
      json.add(
          JsonTree.PROVIDER
              .createObjectBuilder()
              .add("from", one.periods().from())
              .add("until", one.periods().until())
              .add("terms", JsonTree.PROVIDER.createObjectBuilder(one.terms()))
              .add("time", one.time()));
    }
    return json.build().toString();
  }

  private static List<DroppedVersion> parse(Definition record) {
    try (JsonReader reader = JsonTree.PROVIDER.createReader(new StringReader(record.json()))) {
      return reader.readArray().getValuesAs(DroppedVersions::version);
    }
  }

  private static DroppedVersion version(JsonObject json) {
    JsonObject terms = json.getJsonObject("terms");
    return new DroppedVersion(
        new PeriodRange(json.getString("from"), json.getString("until")),
        terms.keySet().stream().collect(Collectors.toMap(place -> place, terms::getString)),
        json.getJsonNumber("time").longValue());
  }
}
