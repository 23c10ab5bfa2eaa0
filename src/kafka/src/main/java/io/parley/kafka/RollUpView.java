package io.parley.kafka;

import io.parley.app.load.option.JsonText;
import io.parley.app.view.Measure;
import io.parley.app.view.TimeRules;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the view to define in Parley over the {@link RollUp}s, so that it gives the same totals
 * as the user's view would over the single events. A count becomes a sum, and an average becomes a
 * sum and a count.
 */
final class RollUpView {
  static final String SUM = "_sum";
  static final String COUNT = "_count";

  private RollUpView() {}

  /** Reads the view of the events, and refuses one that roll-ups cannot keep exact. */
  static ViewDefinition parse(String json) {
    ViewDefinition view = ViewDefinition.parse(json, ViewDefinition.CANONICAL_RULES);
    if (!view.earlier().isEmpty()) {
      throw new InvalidInputException("got several versions, want each as parley.view.PERIOD");
    }
    // Deriving the view of the roll-ups throws if that is impossible. The stream is a dummy.
    var _ = ViewDefinition.parse(of(view, "any").toString());
    return view;
  }

  static JsonObject of(ViewDefinition view, String stream) {
    JsonObject source = view.json();
    // The time of its last event lies in a roll-up's window, and orders the latest values.
    JsonObjectBuilder json =
        JsonText.builder()
            .add("streams", JsonText.array(List.of(stream)))
            .add("time", "/last")
            .add("key", "/key");
    Stream.of("zone", "period", "periodStart", "since", "grace")
        .filter(source::containsKey)
        .forEach(name -> json.add(name, source.get(name)));
    JsonObjectBuilder fields = JsonText.builder();
    view.fields().forEach(field -> fields.add(field.name(), "/fields/" + field.name()));
    JsonObjectBuilder values = JsonText.builder();
    Set<String> names = new HashSet<>();
    for (Measure part : view.values().stream().flatMap(RollUpView::partsOf).toList()) {
      if (!names.add(part.name())) {
        throw new InvalidInputException(
            "values.%s: an average needs this name for one of its parts".formatted(part.name()));
      }
      values.add(
          part.name(),
          JsonText.object(
              part.kind().label(),
              "/values/" + part.name(),
              "optional",
              part.optional() ? true : null,
              "unit",
              part.unit(),
              "decimals",
              part.decimals()));
    }
    return json.add("fields", fields).add("values", values).build();
  }

  private static Stream<Measure> partsOf(Measure value) {
    String name = value.name();
    if (value.kind() == Measure.Kind.LATEST && value.optional()) {
      throw new InvalidInputException(
          "values.%s: an optional latest value cannot be rolled up exactly, because a roll-up has only the time of its last event"
              .formatted(name));
    }
    return switch (value.kind()) {
      case COUNT -> Stream.of(sum(name, value));
      case AVG ->
          Stream.of(
              sum(name + SUM, value),
              new Measure(name + COUNT, Measure.Kind.SUM, null, value.optional(), null, null));
      // An event may have an empty array here, which leaves no value in its roll-up. So the
      // derived measure is always optional.
      case UNIQUE ->
          Stream.of(new Measure(name, value.kind(), null, true, value.unit(), value.decimals()));
      default -> Stream.of(value);
    };
  }

  private static Measure sum(String name, Measure like) {
    return new Measure(name, Measure.Kind.SUM, null, like.optional(), like.unit(), like.decimals());
  }

  /** What the user must know about the proposal. */
  static List<String> notes(ViewDefinition view) {
    Stream<String> averages =
        view.values().stream()
            .filter(value -> value.kind() == Measure.Kind.AVG)
            .map(
                value ->
                    "Statements have the sum and the count of %1$s. To get it in totals, run: parley views formula VIEW '%1$s=round(\"%1$s%2$s\" / \"%1$s%3$s\", 6)'"
                        .formatted(value.name(), SUM, COUNT));
    Stream<String> ties =
        view.values().stream()
            .filter(value -> value.kind() == Measure.Kind.LATEST)
            .map(
                value ->
                    "Of events with the same time, %s takes the later record only if they have the same fields, and come in the order of their times in one partition. Otherwise it may take any of them, so give events distinct times or copy them."
                        .formatted(value.name()));
    Stream<String> texts =
        view.texts().stream().limit(1).map(any -> "Roll-ups have no text to search.");
    Stream<String> rules = TimeRules.warnings(view).stream().map(Warning::message);
    return Stream.of(averages, ties, texts, rules).flatMap(some -> some).toList();
  }
}
