package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.util.Optional;

/**
 * The result of replacing or voiding a {@link LoggedEvent}. Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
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

  /**
   * What may not have been meant, such as a replacement at a site that has lost entries.
   *
   * @since 1.2.0
   */
  public Optional<String> warning() {
    return result.findText("warning");
  }

  /**
   * The stable code of the {@link #warning}, such as {@code replacement-after-loss}.
   *
   * @since 1.2.0
   */
  public Optional<String> warningCode() {
    return result.findText("warningCode");
  }

  @Override
  public String toString() {
    return "Corrected[outcome=%s, was=%s]".formatted(result.text("outcome"), was());
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isChanged() {
    return changed();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getWas() {
    return was();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Appended getId() {
    return id();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getWarning() {
    return warning();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getWarningCode() {
    return warningCode();
  }
}
