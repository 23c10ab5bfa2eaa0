package io.parley.spring.internal;

import io.parley.spring.ParleyProperties;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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

  private NodeSettings() {}

  /**
   * The known settings, and whatever else begins with {@code parley.} and is not the starter's, so
   * that the node refuses a misspelt name. Variables are left out of that, because the command has
   * its own, and Kubernetes makes some up.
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
      if (source instanceof EnumerablePropertySource<?> listed
          && !(source instanceof SystemEnvironmentPropertySource)) {
        Stream.of(listed.getPropertyNames())
            .filter(name -> name.startsWith(PREFIX))
            .filter(name -> taken.stream().noneMatch(relaxed(name)::startsWith))
            .forEach(name -> settings.put(name, ""));
      }
    }
    return settings;
  }

  /**
   * Equal for all spellings that Spring accepts. It ends with a dot, so that it prefixes only whole
   * parts.
   */
  private static String relaxed(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "").replace('[', '.') + ".";
  }
}
