package io.parley.client;

/** The result of correcting a {@link LoggedEvent}. Immutable. */
public final class Corrected {
  private final JsonObject result;

  Corrected(JsonObject result) {
    this.result = result;
  }

  /** False if the event was already as requested, so that nothing was written. */
  public boolean changed() {
    return !result.text("outcome").equals("unchanged");
  }

  /**
   * The event's state before: {@code original}, {@code replaced}, {@code voided} or {@code erased}.
   */
  public String was() {
    return result.text("was");
  }

  /** The entry that is current now, which is the correction if it has {@link #changed} anything. */
  public Appended id() {
    return Appended.of(result, false);
  }

  @Override
  public String toString() {
    return "Corrected[outcome=%s, was=%s]".formatted(result.text("outcome"), was());
  }

  /** For JSON-B. */
  public boolean isChanged() {
    return changed();
  }

  /** For JSON-B. */
  public String getWas() {
    return was();
  }

  /** For JSON-B. */
  public Appended getId() {
    return id();
  }
}
