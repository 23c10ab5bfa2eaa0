package io.parley.it.upgrade;

import io.parley.app.view.Rejections;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds what a response lacks or has changed since its {@link Recording}. New fields do not count.
 */
public final class Differences {
  /** Fields that depend on the time or on the running process, and not only on stored data. */
  private static final Pattern TRANSIENT =
      Pattern.compile(
          String.join(
              "|",
              "/stats .*\\.(accepted|duplicates|conflicts)",
              "/(streams|retention) .*\\.heldBy",
              "/retention .*\\.(wipePending|pendingErasures|missingBodies|reconciling)",
              "/sites/.*\\.bytesToday",
              "/groups.*\\.(seconds|members|owner|target)"));

  /** Lists that grow when a node starts. */
  private static final List<String> GROWING = List.of("/audit", "/events");

  private Differences() {}

  /** Lists the differences of one JSON body that did not come over HTTP. */
  public static List<String> of(Recording recording, String path, JsonObject body) {
    List<String> differences = new ArrayList<>();
    compare(path + " $.json", recording.json(path), body, differences);
    return differences;
  }

  /**
   * The releases counted an erased entry of 14 bytes in the totals of the archived stream {@code
   * history}. Today's node subtracts it once its archiver has run. And the totals of the view
   * {@code fares} left out one of the two conflicts that its account had. Rejections have plainer
   * words.
   */
  private static boolean isCorrected(String at, JsonValue want, JsonValue got) {
    String change = want + " " + got;
    return (at.matches("/streams\\S* \\S+\\.(entries|bytes)")
            && List.of("822 821", "11226 11212").contains(change))
        || (at.matches("/views/fares/totals\\S* \\S+\\.omitted\\.conflicts")
            && change.equals("1 2"))
        || (at.matches("/views/\\w+/rejected \\S+\\.reason")
            && want instanceof JsonString stored
            && got instanceof JsonString shown
            && shown.getString().equals(Rejections.plain(stored.getString())));
  }

  static void compare(String at, JsonValue want, JsonValue got, List<String> differences) {
    if (TRANSIENT.matcher(at).matches()) {
      return;
    }
    if (want instanceof JsonObject fields && got instanceof JsonObject actual) {
      fields.forEach((key, field) -> compare(at + "." + key, field, actual.get(key), differences));
    } else if (want instanceof JsonArray items && got instanceof JsonArray actual) {
      int added = actual.size() - items.size();
      if (added < 0 || (added > 0 && GROWING.stream().noneMatch(at::startsWith))) {
        differences.add(at + ": got " + actual.size() + " items, want " + items.size());
        return;
      }
      // A growing list has its newest item first.
      for (int i = 0; i < items.size(); i++) {
        compare(at + "[" + i + "]", items.get(i), actual.get(added + i), differences);
      }
    } else if (!want.equals(got) && !isCorrected(at, want, got)) {
      differences.add(at + ": got " + got + ", want " + want);
    }
  }
}
