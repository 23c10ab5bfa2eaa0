package io.parley.spring.internal;

import io.parley.spring.ParleyProperties;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds the settings of an embedded node among an application's properties. */
final class NodeSettings {
  private static final String PREFIX = "parley.";

  /** The variables that describe a service, whose name may be {@code parley-cluster}. */
  private static final Pattern KUBERNETES =
      Pattern.compile(".*(_SERVICE_(HOST|PORT)|_PORT_[0-9]+_|_PORT=[a-z]+://).*");

  private NodeSettings() {}

  /**
   * The known settings, and whatever else begins with {@code parley.} and is not the starter's, so
   * that the node refuses a misspelt name.
   */
  static Map<String, String> of(ConfigurableEnvironment environment, Set<String> known) {
    Map<String, String> settings = new TreeMap<>();
    Binder binder = Binder.get(environment);
    for (String name : known) {
      // YAML may have the members as a list.
      Optional.ofNullable(environment.getProperty(name))
          .or(
              () ->
                  Optional.ofNullable(
                      binder
                          .bind(name, Bindable.listOf(String.class))
                          .map(items -> String.join(",", items))
                          .orElse(null)))
          .ifPresent(value -> settings.put(name, value));
    }
    List<String> taken =
        Stream.concat(
                known.stream(),
                Stream.of(ParleyProperties.class.getRecordComponents())
                    .map(own -> PREFIX + own.getName()))
            .map(NodeSettings::relaxed)
            .toList();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof SystemEnvironmentPropertySource variables) {
        variables
            .getSource()
            .forEach(
                (name, value) -> {
                  if (isMisspelt(name, value.toString(), known)) {
                    settings.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), "");
                  }
                });
      } else if (source instanceof EnumerablePropertySource<?> listed) {
        Stream.of(listed.getPropertyNames())
            .filter(name -> name.startsWith(PREFIX))
            .filter(name -> taken.stream().noneMatch(relaxed(name)::startsWith))
            .forEach(name -> settings.put(name, ""));
      }
    }
    return settings;
  }

  /** Others have variables with this prefix too, so only one that begins like a setting counts. */
  private static boolean isMisspelt(String variable, String value, Set<String> known) {
    String letters =
        variable.toLowerCase(Locale.ROOT).replaceFirst("_[0-9]+_?$", "").replace("_", "");
    return !KUBERNETES.matcher(variable + "=" + value).matches()
        && known.stream().noneMatch(name -> name.replaceAll("[.-]", "").equals(letters))
        && known.stream()
            .map(name -> "PARLEY_" + name.split("[.-]", -1)[1].toUpperCase(Locale.ROOT) + "_")
            .anyMatch(variable::startsWith);
  }

  /**
   * Equal for all spellings that Spring accepts. It ends with a dot, so that it prefixes only whole
   * parts.
   */
  private static String relaxed(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "").replace('[', '.') + ".";
  }
}
