package io.parley.app.view.aggregate;

import io.parley.app.view.rows.Key;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The text of the newest entry, which has the least {@link io.parley.app.view.rows.Position}. */
public final class Latest implements Aggregate {
  private @Nullable Key position;
  private @Nullable String text;

  @Override
  public void add(List<String> texts, Supplier<Key> its) {
    offer(its.get(), texts.get(0));
  }

  @Override
  public void combine(Aggregate other) {
    Latest more = (Latest) other;
    if (more.position != null) {
      offer(more.position, more.text);
    }
  }

  private void offer(Key its, @Nullable String itsText) {
    if (position == null || its.compareTo(position) < 0) {
      position = its;
      text = itsText;
    }
  }

  @Override
  public @Nullable String result(long entries) {
    return text;
  }

  @Override
  public @Nullable String parts() {
    return position == null ? null : position.toString();
  }

  @Override
  public void restore(String result, @Nullable String parts) {
    text = result;
    position = parts == null ? null : new Key(HexFormat.of().parseHex(parts));
  }

  @Override
  public Aggregate negated() {
    return new Latest();
  }
}
