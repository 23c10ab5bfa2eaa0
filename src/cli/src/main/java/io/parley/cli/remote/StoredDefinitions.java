package io.parley.cli.remote;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Json;
import io.parley.cli.support.Terminal;
import java.util.Optional;

/** Stores and shows the definition of a view, a sink, a site or a template. */
public final class StoredDefinitions {
  private StoredDefinitions() {}

  /** Stores a definition, with retries. */
  public static Fields put(Api api, String path, String json) {
    return api.call(api.request("PUT", path, "application/json", json));
  }

  public static Fields of(Fields stored) {
    if (!stored.has("definition")) {
      throw new CommandException(
          Exit.REFUSED, "this node cannot read the definition: " + stored.text("problem"));
    }
    return stored.object("definition");
  }

  public static void print(Fields definition, Terminal terminal) {
    Json.write(definition.json()).lines().forEach(terminal::json);
  }

  /** Says what a definition changed. {@code what} is a text such as "site berlin". */
  public static String outcome(String what, Optional<Fields> before, Fields after) {
    if (before.isEmpty()) {
      return "Created the " + what;
    }
    return before.get().object("definition").equals(after.object("definition"))
        ? "The %s is unchanged".formatted(what)
        : "Replaced the definition of the " + what;
  }
}
