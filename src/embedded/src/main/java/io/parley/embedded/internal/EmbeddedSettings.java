package io.parley.embedded.internal;

import io.parley.client.ReplicationLevel;
import io.parley.client.internal.Arguments;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.text.Durations;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings of an embedded node, and those that a server has for its database and its clients.
 */
record EmbeddedSettings(
    Settings node, String user, String password, Duration timeout, ReplicationLevel level) {
  private static final String USER = "parley.db.user";
  private static final String PASSWORD = "parley.db.password";
  private static final String TIMEOUT = "parley.client.timeout";
  private static final String LEVEL = "parley.client.level";

  /**
   * @throws IllegalArgumentException naming the setting that is unknown or wrong
   */
  static EmbeddedSettings of(Map<String, String> given) {
    Map<String, String> rest = new HashMap<>(given);
    if (rest.containsKey("parley.db.url")) {
      throw new IllegalArgumentException(
          "parley.db.url: an embedded node keeps its data in its folder. For another database, run the WAR");
    }
    String user = take(rest, USER, "sa", text -> text);
    String password = take(rest, PASSWORD, "sa", text -> text);
    Duration timeout =
        take(rest, TIMEOUT, "30s", text -> Arguments.timeout(Durations.parse(text.strip())));
    ReplicationLevel level = take(rest, LEVEL, "1", ReplicationLevel::parse);
    return new EmbeddedSettings(Settings.ofEmbedded(rest), user, password, timeout, level);
  }

  static String[] names() {
    return Stream.concat(
            Settings.ALL.stream().map(Setting::name), Stream.of(USER, PASSWORD, TIMEOUT, LEVEL))
        .toArray(String[]::new);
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
