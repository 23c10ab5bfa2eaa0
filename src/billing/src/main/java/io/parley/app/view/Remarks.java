package io.parley.app.view;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link EntryReader} has noticed about one entry besides its {@link Reading}, for
 * warnings. The reader fills it in. For one thread.
 */
public final class Remarks {
  /**
   * The view has skipped the entry only because it lacks what {@code where} or {@code filter}
   * reads.
   *
   * @param time of the event; empty if that cannot be read either
   */
  public record Lack(String member, OptionalLong time) {}

  @Nullable Lack lack;
  OptionalLong skipped = OptionalLong.empty();

  /**
   * The time of an event that a view with periods has skipped, or that of its append if it has
   * none.
   */
  public OptionalLong skipped() {
    return skipped;
  }

  public @Nullable Lack lack() {
    return lack;
  }
}
