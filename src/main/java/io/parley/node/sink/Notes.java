package io.parley.node.sink;

import io.parley.node.view.DefinitionService;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Definition;
import io.parley.view.DefinitionJson;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster records about a sink beside its definition, so that every node shows it and the
 * next sender respects it. Each note is a cell of its own, because different nodes write them.
 *
 * @param switched when it was last paused or resumed
 * @param overrun when a sender last found that entries were gone before it had delivered them; or 0
 */
record Notes(boolean paused, long switched, SinkStatus.@Nullable Failure failure, long overrun) {
  private static final String KIND = "sink-note";
  private static final String PAUSE = ".pause";
  private static final String FAILURE = ".failure";
  private static final String OVERRUN = ".overrun";
  private static final int MAX_ERROR_CHARS = 1500;

  /**
   * @param epoch failures and overruns before this time are of an earlier epoch, or an earlier sink
   */
  static Notes of(DefinitionService definitions, String sink, long epoch) {
    Map<String, Definition> all =
        definitions.all(KIND).stream().collect(Collectors.toMap(Definition::name, one -> one));
    Definition pause = all.get(sink + PAUSE);
    Definition failure = all.get(sink + FAILURE);
    Definition overrun = all.get(sink + OVERRUN);
    return new Notes(
        pause != null && pause.json().equals("true"),
        pause == null ? 0 : pause.time(),
        failure == null || failure.time() < epoch ? null : failure(failure.json()),
        overrun == null || overrun.time() < epoch ? 0 : overrun.time());
  }

  private static SinkStatus.Failure failure(String json) {
    Map<String, @Nullable Object> all = DefinitionJson.parse(json);
    ToLongFunction<String> number = name -> Long.parseLong(String.valueOf(all.get(name)));
    return new SinkStatus.Failure(
        String.valueOf(all.get("message")),
        String.valueOf(all.get("node")),
        number.applyAsLong("time"),
        number.applyAsLong("since"),
        number.applyAsLong("tries"),
        number.applyAsLong("retry"));
  }

  static void pause(WriteBatch batch, String sink, boolean paused) {
    DefinitionService.record(batch, KIND, sink + PAUSE, Boolean.toString(paused));
  }

  static void fail(WriteBatch batch, String sink, SinkStatus.Failure failure) {
    StringBuilder message = new StringBuilder();
    failure.message().codePoints().limit(MAX_ERROR_CHARS).forEach(message::appendCodePoint);
    JsonObjectBuilder json =
        DefinitionJson.object()
            .add("message", message.toString())
            .add("node", failure.node())
            .add("time", failure.time())
            .add("since", failure.since())
            .add("tries", failure.tries())
            .add("retry", failure.retry());
    DefinitionService.record(batch, KIND, sink + FAILURE, json.build().toString());
  }

  static void overrun(WriteBatch batch, String sink) {
    DefinitionService.record(batch, KIND, sink + OVERRUN, "true");
  }

  static void delete(WriteBatch batch, String sink) {
    for (String note : List.of(PAUSE, FAILURE, OVERRUN)) {
      if (DefinitionService.present(batch, KIND, sink + note).isPresent()) {
        DefinitionService.record(batch, KIND, sink + note, null);
      }
    }
  }

  /** The failure, unless a delivery has succeeded since. */
  Optional<SinkStatus.Failure> outage() {
    return Optional.ofNullable(failure).filter(SinkStatus.Failure::isCurrent);
  }

  /** The outage, unless an administrator has asked for another try by changing or resuming it. */
  Optional<SinkStatus.Failure> backoff(Definition definition) {
    return outage().filter(one -> one.time() > Math.max(switched, definition.time()));
  }
}
