package io.parley.node.config;

import io.parley.node.error.LimitReachedException;
import java.util.function.LongSupplier;

/**
 * A limit on what callers may store, such as names or bytes. It is checked before a local write.
 * Writes that another node accepted are merged regardless, so that replicas converge.
 *
 * @param what the thing that is counted
 * @param max the largest allowed amount at this node
 * @param setting the name of the limit's setting; empty if the limit is fixed
 * @param besides an amount that counts too, in addition to what a check says is present
 */
public record Limit(String what, long max, String setting, LongSupplier besides) {
  /** A limit towards which only the checked amount counts. */
  public Limit(String what, long max, String setting) {
    this(what, max, setting, () -> 0);
  }

  /** A limit that a setting gives; {@code what} says what is limited. */
  public static <N extends Number> Limit of(String what, Settings settings, Setting<N> setting) {
    return new Limit(what, settings.get(setting).longValue(), setting.name());
  }

  /** A limit that nobody can change. */
  public static Limit fixed(String what, long max) {
    return new Limit(what, max, "");
  }

  /** This limit with another {@link #besides}. */
  public Limit counting(LongSupplier amount) {
    return new Limit(what, max, setting, amount);
  }

  /** Whether {@code more} fits on top of {@code present}. */
  public boolean admits(long present, long more) {
    return more <= max - present - besides.getAsLong();
  }

  /**
   * Throws {@link LimitReachedException} if {@code more} does not fit on top of {@code present}.
   */
  public void require(long present, long more) {
    if (!admits(present, more)) {
      throw new LimitReachedException(
          "Too many %s: this node has %d, the request adds %d, and the limit is %d%s.%s"
              .formatted(
                  what,
                  present + besides.getAsLong(),
                  more,
                  max,
                  setting.isEmpty() ? "" : " (" + setting + ")",
                  remedy()));
    }
  }

  private String remedy() {
    if (setting.equals(LimitSettings.MAX_LOG_STREAMS.name())
        || setting.equals(LimitSettings.USER_LOG_STREAMS.name())) {
      return " An administrator can remove an empty stream with DELETE /streams/{stream}.";
    }
    return setting.equals(LimitSettings.MAX_BYTES.name())
        ? " To make room, set a retention with PATCH /streams/{stream}; GET /retention says what holds one up."
        : "";
  }
}
