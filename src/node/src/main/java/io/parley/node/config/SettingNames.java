package io.parley.node.config;

import io.parley.text.internal.Spelling;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of settings, as properties and as environment variables. */
final class SettingNames {
  /** What Kubernetes puts into the environment for a service that is called {@code parley…}. */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          "PARLEY_(.+_)?(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_[0-9]+_(TCP|UDP|SCTP).*)");

  private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

  /** Settings of the server's datasource and of client applications on the same server. */
  private static final Pattern OF_OTHERS =
      Pattern.compile("parley[._](db|client)[._].*", Pattern.CASE_INSENSITIVE);

  /** The command line tool's variables, which a shell may also pass to a server. */
  private static final Pattern OF_THE_COMMAND =
      Pattern.compile("PARLEY_(URL|USER|PASSWORD|PASSWORD_FILE|NEW_PASSWORD|TOKEN_FILE|CACERT)");

  private SettingNames() {}

  /**
   * Rejects unknown names that look like settings, so that a typo is not silently ignored.
   *
   * @param names what MicroProfile Config lists; some servers list an environment variable under a
   *     name that they guess from it, such as {@code parley.node.id} for {@code PARLEY_NODE_ID}
   * @param variables the environment
   * @throws IllegalArgumentException naming them
   */
  static void refuseUnknown(Iterable<String> names, Map<String, String> variables) {
    Set<String> known = Settings.ALL.stream().map(Setting::name).collect(Collectors.toSet());
    Set<String> knownVariables =
        known.stream().map(SettingNames::variable).collect(Collectors.toSet());
    TreeSet<String> unknown = new TreeSet<>();
    variables.forEach(
        (variable, value) -> {
          if (variable.startsWith("PARLEY_")
              && !OF_OTHERS.matcher(variable).matches()
              && !OF_THE_COMMAND.matcher(variable).matches()
              && !knownVariables.contains(variable)
              && !SERVICE_LINK.matcher(variable).matches()
              && !SERVICE_ADDRESS.matcher(value).matches()) {
            unknown.add(variable);
          }
        });
    for (String name : names) {
      // A name that stands for an environment variable was checked above.
      if (name.startsWith("parley.")
          && !OF_OTHERS.matcher(name).matches()
          && !known.contains(name)
          && !variables.containsKey(variable(name))) {
        unknown.add(name);
      }
    }
    refuse(
        unknown,
        unknown.isEmpty() || unknown.first().startsWith("PARLEY_") ? knownVariables : known);
  }

  /** Rejects every name that is no setting, for a source that has nothing else. */
  static void refuseOthers(Set<String> names) {
    Set<String> known = Settings.ALL.stream().map(Setting::name).collect(Collectors.toSet());
    TreeSet<String> unknown = new TreeSet<>(names);
    unknown.removeAll(known);
    refuse(unknown, known);
  }

  private static void refuse(SortedSet<String> unknown, Set<String> known) {
    if (!unknown.isEmpty()) {
      String hint =
          Spelling.nearest(unknown.first(), known)
              .map(name -> "; did you mean " + name + "?")
              .orElse("; remove those that an upgrade has made needless");
      throw new IllegalArgumentException(
          "settings: got " + unknown + ", want only those in settings.md" + hint);
    }
  }

  /** The environment variable that MicroProfile Config reads for a name. */
  static String variable(String name) {
    return name.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
  }
}
