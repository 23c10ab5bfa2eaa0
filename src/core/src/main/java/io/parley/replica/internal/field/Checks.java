package io.parley.replica.internal.field;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.BarrierCell;
import io.parley.replica.Limits;
import org.jspecify.annotations.Nullable;

/** The bounds of a cell's fields, checked the same way wherever a cell comes from. */
public final class Checks {
  private Checks() {}

  /**
   * Checks that a checkpoint's cell is later than the {@link BarrierCell} that opened the
   * checkpoint, which its writer must have seen. Otherwise a removal could name a time in the
   * future, and would go on removing checkpoints that are opened after it (I5).
   */
  public static void opened(long opened, long timestamp) {
    if (opened < 0 || opened >= timestamp) {
      throw new IllegalArgumentException(
          "opened: got " + opened + ", want 0 to below the cell's timestamp, " + timestamp);
    }
  }

  public static void version(long version, long min) {
    if (version < min || version > Limits.MAX_VERSION) {
      throw new IllegalArgumentException(
          "version: got " + version + ", want " + min + " to " + Limits.MAX_VERSION);
    }
  }

  public static void atLeast(String what, long got, long min) {
    if (got < min) {
      throw new IllegalArgumentException(what + ": got " + got + ", want >= " + min);
    }
  }

  public static int range(String what, long got, int min, int max) {
    if (got < min || got > max) {
      throw new InvalidInputException(what + ": got " + got + ", want " + min + " to " + max);
    }
    return (int) got;
  }

  public static void present(String what, @Nullable Object value) {
    if (value == null) {
      throw new InvalidInputException(what + ": got none, want one");
    }
  }

  /** A name of a counter or a register. */
  public static String name(String name) {
    present("name", name);
    text("name", name, Limits.MAX_NAME_CHARS);
    return name;
  }

  public static String mediaType(String mediaType) {
    present("media type", mediaType);
    text("media type", mediaType, Limits.MAX_MEDIA_TYPE_CHARS);
    return mediaType;
  }

  public static void text(String what, String text, int max) {
    int characters = text.codePointCount(0, text.length());
    if (characters < 1 || characters > max) {
      throw new InvalidInputException(
          what + ": got " + characters + " characters, want 1 to " + max);
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isISOControl(c)) {
        throw new InvalidInputException(
            what + ": got control character U+%04X at %d, want none".formatted((int) c, i));
      }
      if (Character.isHighSurrogate(c)
          && i + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(i + 1))) {
        i++;
      } else if (Character.isSurrogate(c)) {
        throw new InvalidInputException(
            what + ": got a lone surrogate at " + i + ", want well-formed text");
      }
    }
  }

  public static byte[] bytes(String what, byte[] bytes, int max) {
    present(what, bytes);
    if (bytes.length > max) {
      throw new InvalidInputException(
          what + ": got " + bytes.length + " bytes, want at most " + max);
    }
    return bytes;
  }

  /** Checks the series of a checkpoint's cell, if it has one. */
  public static void series(@Nullable String series) {
    if (series != null) {
      BarrierCell.requireSeries(series);
    }
  }
}
