package io.parley.app.view.query;

import io.parley.app.view.rows.Bytes;
import io.parley.crdt.InvalidInputException;
import java.math.BigDecimal;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Selects one page of sorted totals: it is offered all groups, and keeps the best that follow the
 * previous page. Numbers sort by value and before other texts, and an absent value is last in both
 * directions.
 *
 * <p>New entries can move a group across the end of the previous page. To detect that, the page
 * token has a checksum of all groups shown so far, which must match the groups that now sort before
 * it.
 */
public final class Ranking {
  /** One of the texts by which a group is sorted. */
  private record SortKey(String text, @Nullable BigDecimal number) implements Comparable<SortKey> {
    static @Nullable SortKey of(@Nullable String text) {
      // Decimals is not used here, because a sum can exceed its limit on the digits of one
      // entry's number.
      return text == null
          ? null
          : new SortKey(text, NUMBER.matcher(text).matches() ? new BigDecimal(text) : null);
    }

    @Override
    public int compareTo(SortKey other) {
      if (number != null && other.number != null) {
        return number.compareTo(other.number);
      }
      return number == null && other.number == null
          ? text.compareTo(other.text)
          : number == null ? 1 : -1;
    }
  }

  private record Ranked(Group group, List<@Nullable SortKey> keys) {}

  private static final Pattern NUMBER = Pattern.compile("-?[0-9]++(?:\\.[0-9]++)?+");

  /**
   * The first eight bytes of a token of sorted totals. A token of unsorted totals has a window's
   * start there, so neither can be mistaken for the other.
   */
  private static final long SORTED = Long.MAX_VALUE;

  private final TotalsQuery query;
  private final int limit;
  private final NavigableSet<Ranked> best = new TreeSet<>(this::compare);
  private @Nullable Ranked after;
  private boolean more;

  /** The checksum of the groups on earlier pages, as the token has it. */
  private long shown;

  /** The checksum of the groups that sort before this page now. */
  private long before;

  /**
   * @param token the {@link #next} of the page before
   */
  public Ranking(TotalsQuery query, @Nullable String token, int limit) {
    this.query = query;
    this.limit = limit;
    if (token != null) {
      resume(new Bytes.Reader(PageToken.bytesOf(token)));
    }
  }

  private void resume(Bytes.Reader in) {
    try {
      if (in.fixed() == SORTED) {
        shown = in.fixed();
        long start = in.fixed();
        List<@Nullable String> texts = new ArrayList<>();
        query.by().forEach(any -> texts.add(in.text()));
        @Nullable String[] values = new String[query.derivation().slots()];
        query.sortedValues().forEach(index -> values[index] = in.text());
        after = ranked(new Group(new Group.Name(start, texts), values));
      }
    } catch (BufferUnderflowException | IllegalArgumentException | ArithmeticException e) {
      // A malformed token gets the same error as the token of another query.
    }
    if (after == null || in.hasMore()) {
      throw PageToken.wrong();
    }
  }

  private Ranked ranked(Group group) {
    List<@Nullable SortKey> keys = new ArrayList<>(query.sort().size());
    for (TotalsQuery.Sort sort : query.sort()) {
      keys.add(
          SortKey.of(
              switch (sort.column()) {
                case START -> Long.toString(group.name().start());
                case GROUP -> group.name().texts().get(sort.index());
                case VALUE -> group.values()[sort.index()];
              }));
    }
    return new Ranked(group, keys);
  }

  private int compare(Ranked one, Ranked other) {
    for (int i = 0; i < one.keys().size(); i++) {
      SortKey left = one.keys().get(i);
      SortKey right = other.keys().get(i);
      int order =
          left == null || right == null
              ? Boolean.compare(left == null, right == null)
              : query.sort().get(i).descending() ? right.compareTo(left) : left.compareTo(right);
      if (order != 0) {
        return order;
      }
    }
    return one.group().name().compareTo(other.group().name());
  }

  public void offer(Group group) {
    Ranked ranked = ranked(group);
    if (after != null && compare(ranked, after) <= 0) {
      before += hash(group);
      return;
    }
    best.add(ranked);
    if (best.size() > limit) {
      best.pollLast();
      more = true;
    }
  }

  /** Call it once all groups have been offered. */
  public List<Group> page() {
    // A group that has moved across the end of the last page would be left out, or shown twice.
    if (before != shown) {
      throw new InvalidInputException(
          "after: new entries have changed the order since the page before. Begin again, with a higher limit or a range that has ended");
    }
    return best.stream().map(Ranked::group).toList();
  }

  /** The token of the next page; null if there is none. */
  public @Nullable String next() {
    if (!more) {
      return null;
    }
    Group last = best.last().group();
    long all = before + best.stream().mapToLong(one -> hash(one.group())).sum();
    Bytes.Writer out = write(last.name(), new Bytes.Writer().fixed(SORTED).fixed(all));
    query.sortedValues().forEach(index -> out.text(last.values()[index]));
    return PageToken.of(out.toBytes());
  }

  private static Bytes.Writer write(Group.Name name, Bytes.Writer out) {
    out.fixed(name.start());
    name.texts().forEach(out::text);
    return out;
  }

  private static long hash(Group group) {
    return ByteBuffer.wrap(write(group.name(), new Bytes.Writer()).toHash(Long.BYTES).bytes())
        .getLong();
  }
}
