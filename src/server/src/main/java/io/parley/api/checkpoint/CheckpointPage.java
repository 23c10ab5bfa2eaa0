package io.parley.api.checkpoint;

import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.checkpoint.Checkpoint;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.replica.BarrierCell;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pages of checkpoints, the latest opened first. */
public final class CheckpointPage {
  /** Asks a list for the checkpoints of all series, and for those without one. */
  static final String EVERY_SERIES = "*";

  /** Marks the cursors of this list, so that the cursor of another list is refused. */
  private static final char LIST = 'k';

  private static final Pattern PLACE = Pattern.compile("([0-9]{1,18}) ([A-Za-z0-9._-]{1,128})");

  /** Limits the expected nodes on one page to about half a MiB. Another page is cheap. */
  private static final int MAX_NODES = 2_048;

  private CheckpointPage() {}

  /** The position after a checkpoint. */
  public record Position(long opened, String id) {
    private static final Position FIRST = new Position(Long.MAX_VALUE, "");

    private boolean isBefore(Checkpoint checkpoint) {
      return checkpoint.openedAt() == opened
          ? checkpoint.id().compareTo(id) > 0
          : checkpoint.openedAt() < opened;
    }
  }

  /** Parses a cursor; null means the beginning. */
  public static Position place(@Nullable String after) {
    if (after == null) {
      return Position.FIRST;
    }
    Matcher place = PLACE.matcher(Cursor.decode(LIST, after));
    if (!place.matches()) {
      throw Cursor.notOne(after);
    }
    return new Position(Long.parseLong(place.group(1)), place.group(2));
  }

  private static String cursor(CheckpointView view) {
    return Cursor.encode(
        LIST, "%s %s".formatted(view.checkpoint().openedAt(), view.checkpoint().id()));
  }

  /** Parses the parameter {@code series}; null means none. */
  public static @Nullable String series(@Nullable String text) {
    return text == null ? null : BarrierCell.requireSeries(text);
  }

  /** The checkpoints that the parameter {@code series} of a list asks for. */
  public static List<CheckpointView> inSeries(CheckpointService service, @Nullable String text) {
    return EVERY_SERIES.equals(text) ? service.all() : service.ofSeries(series(text));
  }

  /** Parses a status filter; null means any status. */
  public static Checkpoint.@Nullable Status status(@Nullable String text) {
    if (text == null) {
      return null;
    }
    List<Checkpoint.Status> all = List.of(Checkpoint.Status.values());
    return all.stream()
        .filter(status -> Json.label(status).equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                RequestException.invalid(
                    "status: got %s, want one of %s"
                        .formatted(Quoted.of(text), all.stream().map(Json::label).toList())));
  }

  /**
   * A page.
   *
   * @param all all checkpoints, sorted
   * @param status null for any status
   */
  public static JsonObjectBuilder of(
      List<CheckpointView> all, Checkpoint.@Nullable Status status, int limit, Position after) {
    List<CheckpointView> remaining =
        all.stream()
            .filter(view -> status == null || view.status() == status)
            .filter(view -> after.isBefore(view.checkpoint()))
            .toList();
    int shown = 0;
    int nodes = 0;
    while (shown < Math.min(limit, remaining.size())) {
      nodes += remaining.get(shown).checkpoint().expected().size();
      // A page has at least one checkpoint, however large, so that paging always advances.
      if (shown > 0 && nodes > MAX_NODES) {
        break;
      }
      shown++;
    }
    return Paging.first(shown, remaining, CheckpointJson::of, CheckpointPage::cursor);
  }
}
