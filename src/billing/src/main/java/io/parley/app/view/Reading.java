package io.parley.app.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a view has read from one entry: its time, key, fields and values, or why it is rejected.
 *
 * @param time of the event, in microseconds since the epoch
 * @param fields for each of the view's fields: no text, one, or an array's distinct ones in order
 * @param values the texts of each of the view's values, in the same form. Numbers have no exponent
 * @param rejection why the entry cannot be counted. The lists are then empty, and the time is that
 *     of the append unless the event's was readable
 * @param texts the texts that can be searched by words. A row that is read from an index has none
 */
public record Reading(
    long time,
    @Nullable String key,
    List<List<String>> fields,
    List<List<String>> values,
    @Nullable String rejection,
    List<String> texts) {
  public Reading(
      long time,
      @Nullable String key,
      List<List<String>> fields,
      List<List<String>> values,
      @Nullable String rejection) {
    this(time, key, fields, values, rejection, List.of());
  }

  /** This reading with empty lists for the fields and values that a later definition has added. */
  public Reading padded(int fieldCount, int valueCount) {
    return new Reading(
        time, key, padded(fields, fieldCount), padded(values, valueCount), rejection, texts);
  }

  /** Adds empty lists up to this size. */
  public static List<List<String>> padded(List<List<String>> lists, int size) {
    List<List<String>> all = new ArrayList<>(lists);
    all.addAll(Collections.nCopies(size - lists.size(), List.of()));
    return all;
  }

  /** This reading as an index stores it, without the searchable texts. */
  public Reading withoutTexts() {
    return new Reading(time, key, fields, values, rejection, List.of());
  }
}
