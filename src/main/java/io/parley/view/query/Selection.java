package io.parley.view.query;

import io.parley.view.EventTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which of a view's entries a query is about.
 *
 * @param streams those that are asked for and that the caller may read
 * @param from the event's time, inclusive, in microseconds since the epoch
 * @param to exclusive
 * @param fields by position in the definition: the value that the field, or an element, must have
 * @param missing the positions of the fields that must have no value; {@link #KEY} for the key
 */
public record Selection(
    Predicate<String> streams,
    long from,
    long to,
    @Nullable String key,
    Map<Integer, String> fields,
    Set<Integer> missing) {

  /** Stands for the key among the positions of fields. */
  public static final int KEY = -1;

  /** Stands for the stream. */
  public static final int STREAM = -2;

  public static final Selection ALL =
      new Selection(stream -> true, EventTime.MIN, EventTime.MAX, null, Map.of(), Set.of());

  public boolean needsKey() {
    return key != null || missing.contains(KEY);
  }

  public boolean needsFields() {
    return !fields.isEmpty() || missing.stream().anyMatch(index -> index >= 0);
  }

  /** Tests all but the time. */
  public boolean matches(String stream, @Nullable String itsKey, List<List<String>> itsFields) {
    if (key != null && !key.equals(itsKey)) {
      return false;
    }
    for (Map.Entry<Integer, String> field : fields.entrySet()) {
      if (!itsFields.get(field.getKey()).contains(field.getValue())) {
        return false;
      }
    }
    for (int index : missing) {
      if (index == KEY ? itsKey != null : !itsFields.get(index).isEmpty()) {
        return false;
      }
    }
    return streams.test(stream);
  }
}
