package io.parley.app.sink.service;

import io.parley.app.sink.Doubt;
import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Doubts;
import io.parley.app.sink.Target;
import io.parley.crdt.VersionVector;
import io.parley.json.DefinitionJson;
import io.parley.node.state.DefinitionService;
import io.parley.replica.EntryRef;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a sink besides its definition and its cursor, such as its pause and its
 * last failure. Every node shows it, and the next node to deliver respects it. Each <b>note</b> is
 * stored as a separate record, so that writes from different nodes do not replace each other.
 *
 * @param isolated whether it is paused because this cluster is a restored copy, so that even
 *     erasures must not reach the target
 * @param switched when it was last paused or resumed, or an entry was set aside
 * @param overrun when a sender last found that entries were gone before it had delivered them; or 0
 * @param aside the entry that an administrator has asked the sender to park
 * @param doubts why its table may be wrong. A rewind does not end them
 */
record Notes(
    boolean paused,
    boolean isolated,
    long switched,
    SinkStatus.@Nullable Failure failure,
    long overrun,
    @Nullable EntryRef aside,
    Rewinds rewinds,
    @Nullable LateSkips lateSkips,
    Target.Loss loss,
    Doubts doubts) {
  static final String KIND = "sink-note";
  private static final String PAUSE = ".pause";
  private static final String FAILURE = ".failure";
  private static final String OVERRUN = ".overrun";
  private static final String ASIDE = ".aside";
  private static final String REWINDS = ".rewinds";
  private static final String LATE_SKIPS = ".late-skips";
  private static final String LOST_ROWS = ".lost-rows";
  private static final String LOST_ERASURES = ".lost-erasures";

  /** The third value of the pause note, besides true and false. */
  private static final String ISOLATED = "\"isolated\"";

  private static final int MAX_ERROR_CHARS = 1500;

  /**
   * Reads a sink's notes.
   *
   * @param epoch when the sink was created or last rewound. Failures, overruns, lost erasures and
   *     requests to park from before then are not shown, but the doubts that they have raised stay
   */
  static Notes of(DefinitionService definitions, String sink, long epoch) {
    Map<String, Definition> all =
        definitions.all(KIND).stream().collect(Collectors.toMap(Definition::name, one -> one));
    Definition pause = all.get(sink + PAUSE);
    Definition failure = all.get(sink + FAILURE);
    Definition overrun = all.get(sink + OVERRUN);
    Definition aside = all.get(sink + ASIDE);
    Definition rewinds = all.get(sink + REWINDS);
    Definition late = all.get(sink + LATE_SKIPS);
    Definition rows = all.get(sink + LOST_ROWS);
    Definition erasures = all.get(sink + LOST_ERASURES);
    Doubts doubts = doubts(sink, name -> Optional.ofNullable(all.get(name)));
    // These notes are doubts by themselves, because a stored one may have no doubt beside it.
    if (overrun != null) {
      doubts = doubts.merge(Doubts.of(Cause.OVERRUN, Doubt.at(overrun.time())));
    }
    if (rows != null && !rows.json().equals("0")) {
      doubts = doubts.merge(Doubts.of(Cause.RESTORE, Doubt.at(rows.time())));
    }
    if (erasures != null && erasures.time() >= epoch) {
      doubts = doubts.merge(Doubts.of(Cause.RESTORE, Doubt.at(erasures.time())));
    }
    return new Notes(
        pause != null && !pause.json().equals("false"),
        pause != null && pause.json().equals(ISOLATED),
        Math.max(pause == null ? 0 : pause.time(), aside == null ? 0 : aside.time()),
        failure == null || failure.time() < epoch ? null : failure(failure.json()),
        overrun == null || overrun.time() < epoch ? 0 : overrun.time(),
        aside == null || aside.time() < epoch
            ? null
            : EntryRef.parse(String.valueOf(DefinitionJson.parse(aside.json()).get("ref"))),
        rewinds == null ? Rewinds.NONE : Rewinds.read(rewinds.json()),
        late == null ? null : LateSkips.read(late.json()),
        new Target.Loss(
            rows == null ? 0 : Long.parseLong(rows.json()),
            erasures != null && erasures.time() >= epoch),
        doubts);
  }

  private static String nameOf(Cause cause) {
    return ".doubt-" + cause.name().toLowerCase(Locale.ROOT);
  }

  private static Doubts doubts(String sink, Function<String, Optional<Definition>> notes) {
    Map<Cause, Doubt> all = new EnumMap<>(Cause.class);
    for (Cause cause : Cause.values()) {
      notes.apply(sink + nameOf(cause)).ifPresent(note -> all.put(cause, Doubt.read(note.json())));
    }
    return new Doubts(all);
  }

  private static Doubts doubts(WriteBatch batch, String sink) {
    return doubts(sink, name -> DefinitionService.present(batch, KIND, name));
  }

  static void raise(WriteBatch batch, String sink, Cause cause, VersionVector after) {
    addDoubts(batch, sink, doubts(batch, sink).raise(cause, batch.nextTimestamp(), after));
  }

  static void addDoubts(WriteBatch batch, String sink, Doubts more) {
    Doubts before = doubts(batch, sink);
    before
        .merge(more)
        .without(before)
        .all()
        .forEach(
            (cause, doubt) ->
                DefinitionService.record(batch, KIND, sink + nameOf(cause), doubt.json()));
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
        number.applyAsLong("retry"),
        all.get("ref") == null
            ? null
            : new SinkStatus.Blocker(
                EntryRef.parse(String.valueOf(all.get("ref"))),
                String.valueOf(all.get("stream")),
                number.applyAsLong("sequence")));
  }

  static void pause(WriteBatch batch, String sink, boolean paused) {
    DefinitionService.record(batch, KIND, sink + PAUSE, Boolean.toString(paused));
  }

  static void isolate(WriteBatch batch, String sink) {
    DefinitionService.record(batch, KIND, sink + PAUSE, ISOLATED);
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
    SinkStatus.Blocker entry = failure.entry();
    if (entry != null) {
      json.add("ref", entry.ref().toString())
          .add("stream", entry.stream())
          .add("sequence", entry.sequence());
    }
    DefinitionService.record(batch, KIND, sink + FAILURE, json.build().toString());
  }

  static void overrun(WriteBatch batch, String sink) {
    DefinitionService.record(batch, KIND, sink + OVERRUN, "true");
  }

  /**
   * @param entry null: the request is settled
   */
  static void setAside(WriteBatch batch, String sink, @Nullable EntryRef entry) {
    String json =
        entry == null
            ? null
            : DefinitionJson.object().add("ref", entry.toString()).build().toString();
    DefinitionService.record(batch, KIND, sink + ASIDE, json);
  }

  static void rewound(WriteBatch batch, String sink, UnaryOperator<Rewinds> change) {
    Rewinds before =
        DefinitionService.present(batch, KIND, sink + REWINDS)
            .map(note -> Rewinds.read(note.json()))
            .orElse(Rewinds.NONE);
    DefinitionService.record(batch, KIND, sink + REWINDS, change.apply(before).json());
  }

  static void lateSkips(WriteBatch batch, String sink, LateSkips more) {
    LateSkips all =
        DefinitionService.present(batch, KIND, sink + LATE_SKIPS)
            .map(note -> LateSkips.read(note.json()).plus(more))
            .orElse(more);
    DefinitionService.record(batch, KIND, sink + LATE_SKIPS, all.json());
  }

  /** Deletes the note, and returns whether there was one. */
  static boolean takeLateSkips(WriteBatch batch, String sink) {
    boolean present = DefinitionService.present(batch, KIND, sink + LATE_SKIPS).isPresent();
    if (present) {
      DefinitionService.record(batch, KIND, sink + LATE_SKIPS, null);
    }
    return present;
  }

  static void lost(WriteBatch batch, String sink, Target.Loss loss) {
    DefinitionService.record(batch, KIND, sink + LOST_ROWS, Long.toString(loss.rows()));
    if (loss.erasures()) {
      DefinitionService.record(batch, KIND, sink + LOST_ERASURES, "true");
    }
  }

  static void delete(WriteBatch batch, String sink) {
    List<String> all =
        new ArrayList<>(
            List.of(PAUSE, FAILURE, OVERRUN, ASIDE, REWINDS, LATE_SKIPS, LOST_ROWS, LOST_ERASURES));
    Stream.of(Cause.values()).map(Notes::nameOf).forEach(all::add);
    for (String note : all) {
      if (DefinitionService.present(batch, KIND, sink + note).isPresent()) {
        DefinitionService.record(batch, KIND, sink + note, null);
      }
    }
  }

  /** Says how the table differs from a log that has lost writes. */
  Optional<String> lossWarning() {
    List<String> parts = new ArrayList<>();
    if (loss.rows() > 0) {
      parts.add(
          "The log has lost the entries of %s of its table's rows, which have _version 0. Append them again, or delete the rows"
              .formatted(loss.rows()));
    }
    if (loss.erasures()) {
      parts.add(
          "The log has lost erasures that its table has had. Repeat them, and then rewind the sink");
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", parts));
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
