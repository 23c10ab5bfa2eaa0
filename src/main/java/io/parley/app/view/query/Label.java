package io.parley.app.view.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the rows of a <b>cell</b> have in common. The key and the fields that the {@link Shape} does
 * not have are left empty.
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
