package io.parley.app.product;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A setup and its steps as text. Unlike a seed, it keeps its meaning when the weights change. */
record Script(Setup setup, List<Step> steps) {
  private static final int HEAD = 6;

  /** Reads what {@link #toString} gives. */
  static Script parse(String text) {
    List<String[]> words =
        Stream.of(text.strip().split("\\s+")).map(word -> word.split("=", 2)).toList();
    Map<String, String> head =
        words.stream().limit(HEAD).collect(Collectors.toMap(one -> one[0], one -> one[1]));
    return new Script(
        new Setup(
            Long.parseLong(head.get("seed")),
            Integer.parseInt(head.get("nodes")),
            Integer.parseInt(head.get("shops")),
            Boolean.parseBoolean(head.get("time")),
            Boolean.parseBoolean(head.get("grace")),
            Stream.of(head.get("kinds").split(","))
                .map(Step.Kind::named)
                .collect(Collectors.toSet())),
        words.stream()
            .skip(HEAD)
            .map(one -> new Step(Step.Kind.named(one[0]), Long.parseLong(one[1])))
            .toList());
  }

  @Override
  public String toString() {
    return "seed=%s nodes=%s shops=%s time=%s grace=%s kinds=%s %s"
        .formatted(
            setup.seed(),
            setup.nodes(),
            setup.shops(),
            setup.hasTime(),
            setup.hasGrace(),
            setup.kinds().stream().sorted().map(Step.Kind::name).collect(Collectors.joining(",")),
            steps.stream()
                .map(one -> one.kind() + "=" + one.seed())
                .collect(Collectors.joining(" ")));
  }
}
