package io.parley.client.internal.group;

import io.parley.client.Restore;
import io.parley.client.internal.json.JsonObject;
import java.util.Locale;
import java.util.stream.Collectors;

/** Reads a {@link Restore} from a node, and tells what it means for a reader of the state. */
public final class Restores {
  private Restores() {}

  static Restore of(int partition, JsonObject json) {
    JsonObject checkpoint = json.object("checkpoint");
    boolean found = json.has("checkpoint");
    return new Restore(
        partition,
        result(json.text("result")),
        found ? checkpoint.number("number") : 0,
        found ? checkpoint.number("bytes") : 0,
        json.objects(
            "skipped",
            one ->
                new Restore.Skipped(
                    one.number("number"),
                    result(one.text("reason")),
                    one.find("detail").orElse(""))));
  }

  private static Restore.Result result(String text) {
    return Restore.Result.valueOf(text.toUpperCase(Locale.ROOT));
  }

  public static boolean isUsable(Restore restore) {
    return restore.result() == Restore.Result.RESTORED || restore.result() == Restore.Result.NONE;
  }

  public static String problems(Restore restore) {
    return restore.skipped().stream()
        .map(
            one ->
                "checkpoint %d is %s (%s)"
                    .formatted(
                        one.number(), one.reason().name().toLowerCase(Locale.ROOT), one.detail()))
        .collect(Collectors.joining(", "));
  }
}
