package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Builds the query string of a request to a view. Each parameter is named like its option, so that
 * errors can name the option.
 */
final class Query {
  private final StringJoiner parameters = new StringJoiner("&");
  private final Fields derived = Fields.of();
  private final Fields conditions = Fields.of();

  /** Null adds nothing. */
  void add(String name, @Nullable String value) {
    if (value == null) {
      return;
    }
    // The node takes an empty filter for none, so a shell's unset variable would select everything.
    if (value.isEmpty()) {
      throw CommandException.usage("--%s: got an empty value".formatted(name));
    }
    String[] parts = value.split("=", 2);
    if (name.equals("filter") || name.equals("having")) {
      conditions.json().addProperty(name, value);
    } else if (name.equals("derive") && parts.length == 2) {
      derived.json().addProperty(parts[0].strip(), parts[1]);
    }
    parameters.add(Api.encode(name) + "=" + Api.encode(value));
  }

  Query flag(String name, boolean set) {
    add(name, set ? "true" : null);
    return this;
  }

  /** The path with these parameters, if there are any. */
  String at(String path) {
    return parameters.length() == 0 ? path : path + "?" + parameters;
  }

  /** One parameter with commas between the names. */
  void addNames(String name, List<String> names) {
    add(name, names.isEmpty() ? null : String.join(",", names));
  }

  /** The formulas among the parameters, by name, so that an error can point into one. */
  Fields formulas() {
    return conditions.with("derive", derived.json());
  }

  @Override
  public String toString() {
    return parameters.toString();
  }
}
