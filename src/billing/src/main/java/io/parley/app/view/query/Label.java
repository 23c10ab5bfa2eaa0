package io.parley.app.view.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a <b>cell</b>, which is a set of rows that a query does not tell apart and adds up
 * together. The key and the fields that the query's {@link Shape} does not use are left empty.
 *
 * @param start of the window
 * @param failure why the filter could not be evaluated for these rows; otherwise null
 */
public record Label(
    long start,
    String stream,
    @Nullable String site,
    @Nullable String key,
    List<List<String>> fields,
    @Nullable String failure) {
  /** The start of the only window of a query that has none. */
  public static final long ALWAYS = Long.MIN_VALUE;

  public Label(
      long start,
      String stream,
      @Nullable String site,
      @Nullable String key,
      List<List<String>> fields) {
    this(start, stream, site, key, fields, null);
  }
}
