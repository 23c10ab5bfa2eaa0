package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.replica.EntryAttributes;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Uses the node's route for corrections, to replace entries with rows and to look rows up.
 *
 * <p>A <b>look-up</b> asks in a dry run what would happen if the row replaced the event with its
 * id. For a row with order 7 and the amount 12, the answer's {@code outcome} is:
 *
 * <ul>
 *   <li>{@code unknown} if the stream has no order 7,
 *   <li>{@code unchanged} if order 7 has the amount 12,
 *   <li>{@code replaced} if it has another amount,
 *   <li>{@code refused} if the correction would fail, as in a stream that forbids corrections.
 * </ul>
 *
 * <p>The answer's {@code was} is the event's present state: original, replaced, voided, erased or
 * expired. Its {@code reason} is that of the event's latest correction, and shows whether a load or
 * a person has made it. Together they give the row its {@link Standing}.
 */
final class RowCorrections {
  /**
   * The most rows in one request. The route takes more, but other writes wait while the node stages
   * a request.
   */
  static final int MAX_LINES = 250;

  /** Stored reasons that begin so tell the corrections of loads from those of people. */
  private static final String LOADED = "Loaded from ";

  static final String UNDID = "Undid the load ";
  static final String SUPERSEDED = "Superseded by ";

  private final Target target;
  private final LoadOptions options;
  private final String reason;

  /** The answer of a node that cannot correct, or does not let this user ask. */
  private Target.@Nullable Failure unavailable;

  RowCorrections(Target target, Input input) {
    this.target = target;
    this.options = input.options();
    this.reason = reason(LOADED + input.fileName(), options.text(Option.REASON));
  }

  /**
   * The JSON member {@code reason} of a correction: the loader's own words, and then the user's.
   */
  static String reason(String own, @Nullable String given) {
    String all = given == null ? own : own + ": " + given;
    int end = Math.min(all.length(), EntryAttributes.MAX_CHARS);
    // Shortening must not split a surrogate pair.
    return "\"reason\":"
        + JsonText.quote(
            all.substring(0, end - (Character.isHighSurrogate(all.charAt(end - 1)) ? 1 : 0)));
  }

  /** Whether a load, and no person, made the event's latest correction. */
  static boolean isByALoad(JsonObject answer) {
    return Stream.of(LOADED, UNDID, SUPERSEDED)
        .anyMatch(answer.getString("reason", "")::startsWith);
  }

  /**
   * Voids events in batches, and passes on the node's answer to each. An event is given as the JSON
   * members that name it.
   */
  static void voidAll(
      Target target,
      Stream<String> events,
      String reason,
      boolean dryRun,
      Consumer<JsonObject> answers) {
    events
        .map(event -> "{\"op\":\"void\"," + event + "," + reason + "}\n")
        .gather(Gatherers.windowFixed(MAX_LINES))
        .map(lines -> target.retrying(() -> target.corrections(String.join("", lines), dryRun)))
        .forEach(reply -> JsonText.objects(reply, "items").forEach(answers));
  }

  /** What the node would answer to a void of the event; empty if this user may not ask. */
  static Optional<JsonObject> stateOf(Target target, String event) {
    List<JsonObject> answers = new ArrayList<>();
    return Target.Failure.ignoring(
        Set.of(403, 404, 409),
        () -> {
          voidAll(target, Stream.of(event), reason("A dry run", null), true, answers::add);
          return answers.getFirst();
        });
  }

  boolean isAvailable() {
    return unavailable == null;
  }

  /** Sets the standing of each row, unless the node cannot tell. */
  void lookUp(List<Row> rows) {
    if (rows.isEmpty() || unavailable != null) {
      return;
    }
    if (rows.size() > MAX_LINES) {
      lookUpHalves(rows);
      return;
    }
    try {
      List<JsonObject> answers = post(rows, true);
      for (int i = 0; i < rows.size(); i++) {
        setStanding(rows.get(i), answers.get(i));
      }
    } catch (Target.Failure e) {
      // A bad or too large request is halved. If the node lacks the route or forbids it, the load
      // goes on without look-ups, unless its options need corrections.
      if (e.status == 400 || e.status == 413) {
        // A single bad row is left to the append, which says what is wrong with it.
        if (rows.size() > 1) {
          lookUpHalves(rows);
        } else {
          rows.get(0).obstacle = e.reason();
        }
      } else if (options.replaces()
          || options.restores()
          || !Set.of(403, 404, 409).contains(e.status)) {
        throw e;
      } else {
        unavailable = e;
      }
    }
  }

  /**
   * Whether the stream has each of a file's first rows unchanged. It is false if that is unknown.
   */
  boolean areKnown(Input input, long count, @Nullable Plan plan) throws IOException {
    if (!input.isFile() || count == 0) {
      return false;
    }
    input.rewind(Input.Listener.NONE, false);
    List<Row> batch = new ArrayList<>();
    for (long number = 1; number <= count; number++) {
      Line line = input.next();
      if (line == null || line.id() == null) {
        return false;
      }
      batch.add(Row.question(line));
      if (batch.size() == MAX_LINES || number == count) {
        lookUp(batch);
        if (plan != null) {
          batch.forEach(plan::review);
        }
        if (batch.stream().anyMatch(row -> row.standing != Standing.KNOWN)) {
          return false;
        }
        batch.clear();
      }
    }
    return true;
  }

  private void lookUpHalves(List<Row> rows) {
    lookUp(rows.subList(0, rows.size() / 2));
    lookUp(rows.subList(rows.size() / 2, rows.size()));
  }

  /**
   * Sets a row's standing from the node's answer. If no case fits, the row keeps the one that it
   * came with. That is {@code KNOWN} if an earlier run has appended it, so it is not appended again
   * even if its entry cannot be found. Otherwise it is {@code UNCERTAIN}, and the append decides.
   */
  private void setStanding(Row row, JsonObject answer) {
    String outcome = answer.getString("outcome", "");
    String was = answer.getString("was", "");
    String lastReason = answer.getString("reason", "");
    row.obstacle = answer.getString("detail", "");
    // An expired entry can be neither kept nor voided, so it is not recorded as the row's.
    row.entry = was.equals("expired") ? row.entry : JsonText.member(answer, "corrects");
    if (was.equals("erased")) {
      row.standing = Standing.ERASED;
    } else if (was.equals("voided")) {
      row.standing = mayReturn(row, lastReason) ? Standing.UNDONE : Standing.VOIDED;
    } else if (outcome.equals("unchanged")) {
      row.standing = Standing.KNOWN;
    } else if (outcome.equals("unknown") && !row.wasAppended()) {
      row.standing = Standing.NEW;
    } else if (outcome.equals("replaced") || (outcome.equals("refused") && stopsIfRefused(was))) {
      setStandingOfDiffering(row, answer, was, lastReason);
    }
    if (answer.containsKey("warning") && row.needsAppending()) {
      row.standing = Standing.VOIDED;
      row.doubt = answer.getString("warning");
      row.uncountable = true;
    }
  }

  /**
   * Whether a row whose entry is voided is stored again without the user's request. It is if an
   * undo has voided it, and not if a person has.
   *
   * <p>If b.csv has superseded a.csv and voided order 7, a new file with order 7 brings it back.
   * But a.csv itself does so only if it supersedes in turn, so that a script which loads a whole
   * folder again revives no old rows.
   */
  private boolean mayReturn(Row row, String lastReason) {
    return (lastReason.startsWith(SUPERSEDED) && (options.supersedes() || !row.wasAppended()))
        || lastReason.startsWith(UNDID);
  }

  /**
   * Decides which is out of date, for a row that differs from its event. Suppose a.csv has loaded
   * order 7 with the amount 10:
   *
   * <ul>
   *   <li>b.csv has replaced that with 12, and a.csv is loaded again. Its row is out of date, and
   *       {@code CORRECTED}.
   *   <li>A person has replaced it with 12. A row that still has 10 is then {@code CORRECTED}.
   *   <li>A new file has 15. That row is {@code CHANGED}.
   * </ul>
   */
  private void setStandingOfDiffering(Row row, JsonObject answer, String was, String lastReason) {
    if (was.equals("replaced") && (row.wasAppended() || !lastReason.startsWith(LOADED))) {
      row.standing = Standing.CORRECTED;
      row.correctedByHand = !lastReason.isEmpty() && !lastReason.startsWith(LOADED);
      row.unchangedSinceLoad = row.correctedByHand && equalsLastLoaded(answer);
      if (answer.containsKey("versions") && !row.unchangedSinceLoad && !row.wasAppended()) {
        row.standing = Standing.CHANGED;
      }
    } else if (!row.wasAppended() && (options.replaces() || !options.has(Option.CLOUDEVENTS))) {
      // One CloudEvent can be written in many ways, which only the append sees through. So it is
      // left to the append, unless it is to replace its entry.
      row.standing = Standing.CHANGED;
      row.differsFromOriginal = was.equals("original");
    }
  }

  /**
   * Whether the row equals what a load has last stored for the event. It is false if the node does
   * not tell, because that entry is gone.
   */
  private static boolean equalsLastLoaded(JsonObject answer) {
    // The list has the event's contents, oldest first. One without a reason is
    // the event's own entry.
    return JsonText.objects(answer, "versions").stream()
        .filter(version -> version.getString("reason", LOADED).startsWith(LOADED))
        .reduce((earlier, later) -> later)
        .map(version -> version.getBoolean("same", false))
        .orElse(false);
  }

  /**
   * Whether a row whose correction would be refused is still treated as differing from its event. A
   * changed row that cannot replace its entry then stops the load, and is not stored beside it.
   *
   * <p>That does not hold if the event has expired. Nor does it if several events have the id, as
   * when each month reuses it, in which case {@code was} is empty. The row may then be one more
   * such event, and is appended, unless the user wants rows to replace entries.
   */
  private boolean stopsIfRefused(String was) {
    return was.isEmpty() ? options.replaces() : !was.equals("expired");
  }

  /** Whether the row is to be stored as a correction. */
  boolean applies(Row row) {
    return switch (row.standing) {
      case CHANGED, CORRECTED -> options.replaces() && !row.unchangedSinceLoad;
      case VOIDED, ERASED -> options.restores() && !row.uncountable;
      case UNDONE -> true;
      default -> false;
    };
  }

  /** Replaces the event of each row with the row, and returns a result for each. */
  List<JsonObject> post(List<Row> rows, boolean dryRun) {
    StringBuilder lines = new StringBuilder();
    for (Row row : rows) {
      String key = row.line.key();
      lines.append(
          "{%s,%s,\"key\":%s,%s}\n"
              .formatted(
                  row.event,
                  reason,
                  key == null ? "null" : JsonText.quote(key),
                  row.line.payload()));
    }
    return JsonText.objects(
        target.retrying(() -> target.corrections(lines.toString(), dryRun)), "items");
  }
}
