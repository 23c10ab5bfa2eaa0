package io.parley.kafka;

import java.util.List;
import java.util.Map;

/** Gives tests the {@link Sources} that a {@link Binding} would. */
final class SampleSources {
  private SampleSources() {}

  static Sources of(Map<String, String> topicIds) {
    Sources.Logs logs = new Sources.Logs(topicIds, Map.of());
    return new Sources(logs, logs);
  }

  /** After the first partition of the topic {@code in} was cut back to these offsets. */
  static Sources truncated(Sources before, Long... offsets) {
    Map<String, String> ids = before.now().topicIds();
    return new Sources(
        new Sources.Logs(ids, Map.of(ids.get("in") + "/0", List.of(offsets))), before.first());
  }

  /** After the topic {@code in} was deleted and made again. */
  static Sources madeAgain(Sources before) {
    return new Sources(new Sources.Logs(Map.of("in", "new"), Map.of()), before.first());
  }
}
