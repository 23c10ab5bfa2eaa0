package io.parley.embedded.internal;

import io.parley.client.ReplicationLevel;
import io.parley.node.config.Settings;
import io.parley.text.Durations;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The settings of an embedded node, and those that a server has for its database and its clients.
 */
record EmbeddedSettings(
    Settings node, String user, String password, Duration timeout, ReplicationLevel level) {
  /**
   * @throws IllegalArgumentException naming the setting that is unknown or wrong
   */
  static EmbeddedSettings of(Map<String, String> given) {
    Map<String, String> rest = new HashMap<>(given);
    if (rest.containsKey("parley.db.url")) {
      throw new IllegalArgumentException(
          "parley.db.url: an embedded node keeps its data in its folder. For another database, run the WAR");
    }
    String user = take(rest, "parley.db.user", "sa", text -> text);
    String password = take(rest, "parley.db.password", "sa", text -> text);
    Duration timeout =
        take(
            rest,
            "parley.client.timeout",
            "30s",
            text -> io.parley.client.internal.Arguments.timeout(Durations.parse(text.strip())));
    ReplicationLevel level = take(rest, "parley.client.level", "1", ReplicationLevel::parse);
    return new EmbeddedSettings(Settings.ofEmbedded(rest), user, password, timeout, level);
  }

  private static <T> T take(
      Map<String, String> settings, String name, String otherwise, Function<String, T> parse) {
    try {
      return parse.apply(Objects.requireNonNullElse(settings.remove(name), otherwise));
    } catch (IllegalArgumentException | DateTimeParseException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  @Override
  public String toString() {
    return "the settings of an embedded node";
  }
}
