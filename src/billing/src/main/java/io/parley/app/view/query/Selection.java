package io.parley.app.view.query;

import io.parley.app.view.EventTime;
import io.parley.app.view.words.Words;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which of a view's entries a query is about.
 *
 * @param streams selects the streams that are asked for and that the caller may read
 * @param from the event's time, inclusive, in microseconds since the epoch
 * @param to exclusive
 * @param fields by position in the definition: the value that the field, or an element, must have
 * @param missing the positions of the fields that must have no value; also {@link #KEY} and {@link
 *     #SITE}
 * @param filter a formula that the entries must pass
 * @param words the words that the entries must have
 * @param slice the keys and sites that the caller may see
 */
public record Selection(
    Predicate<String> streams,
    long from,
    long to,
    @Nullable String key,
    @Nullable String site,
    Map<Integer, String> fields,
    Set<Integer> missing,
    @Nullable Filter filter,
    @Nullable Words words,
    Slice slice) {

  /** Stands for the key among the positions of fields. */
  public static final int KEY = -1;

  /** Stands for the stream. */
  public static final int STREAM = -2;

  /** Stands for the site. */
  public static final int SITE = -3;

  public static final Selection ALL =
      new Selection(stream -> true, EventTime.MIN, EventTime.MAX, null, Map.of(), Set.of());

  /** Selects the entries of any site, and the cluster's own. */
  public Selection(
      Predicate<String> streams,
      long from,
      long to,
      @Nullable String key,
      Map<Integer, String> fields,
      Set<Integer> missing) {
    this(streams, from, to, key, null, fields, missing, null, null, Slice.ALL);
  }

  /** All entries of a slice in some streams. */
  public static Selection of(Predicate<String> streams, Slice slice) {
    return new Selection(
        streams, EventTime.MIN, EventTime.MAX, null, null, Map.of(), Set.of(), null, null, slice);
  }

  public Selection within(Slice other) {
    return new Selection(streams, from, to, key, site, fields, missing, filter, words, other);
  }

  Selection startingAt(long time) {
    return new Selection(streams, time, to, key, site, fields, missing, filter, words, slice);
  }

  /** The only keys that selected entries can have; empty if they can have any. */
  public Set<String> keys() {
    return key == null ? slice.keys() : Set.of(key);
  }

  public boolean needsSite() {
    return site != null || missing.contains(SITE) || !slice.sites().isEmpty();
  }

  public boolean needsKey() {
    return key != null || missing.contains(KEY) || !slice.keys().isEmpty();
  }

  public boolean needsFields() {
    return !fields.isEmpty()
        || missing.stream().anyMatch(index -> index >= 0)
        || (filter != null && !filter.fields().isEmpty());
  }

  /** Whether it tests what only single entries have, and the groups of a statement lack. */
  public boolean needsEntries() {
    return words != null || (filter != null && filter.readsValues());
  }

  /** Tests only the site, which is null for the cluster's own entries. */
  public boolean matchesSite(@Nullable String itsSite) {
    if (!slice.hasSite(itsSite)) {
      return false;
    }
    return itsSite == null
        ? site == null
        : !missing.contains(SITE) && (site == null || site.equals(itsSite));
  }

  /** Tests all but the time, the filter and the words. */
  public boolean matches(
      String stream,
      @Nullable String itsSite,
      @Nullable String itsKey,
      List<List<String>> itsFields) {
    if ((key != null && !key.equals(itsKey)) || !slice.hasKey(itsKey) || !matchesSite(itsSite)) {
      return false;
    }
    for (Map.Entry<Integer, String> field : fields.entrySet()) {
      if (!itsFields.get(field.getKey()).contains(field.getValue())) {
        return false;
      }
    }
    for (int index : missing) {
      if (index == KEY ? itsKey != null : index >= 0 && !itsFields.get(index).isEmpty()) {
        return false;
      }
    }
    return streams.test(stream);
  }
}
