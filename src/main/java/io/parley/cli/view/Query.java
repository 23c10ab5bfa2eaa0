package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.support.CommandException;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The parameters of a request, each of which is named like its option. */
final class Query {
  private final StringJoiner parameters = new StringJoiner("&");
  private String filter = "";

  /** Null adds nothing. */
  void add(String name, @Nullable String value) {
    if (value == null) {
      return;
    }
    // The node takes an empty filter for none, so a shell's unset variable would select everything.
    if (value.isEmpty()) {
      throw CommandException.usage("--%s: got an empty value".formatted(name));
    }
    if (name.equals("filter")) {
      filter = value;
    }
    parameters.add(Api.encode(name) + "=" + Api.encode(value));
  }

  /** One parameter with commas between the names. */
  void addNames(String name, List<String> names) {
    add(name, names.isEmpty() ? null : String.join(",", names));
  }

  /** The formula that selects entries; empty if there is none. */
  String filter() {
    return filter;
  }

  @Override
  public String toString() {
    return parameters.toString();
  }
}
