package io.parley.cli.admin;

import io.parley.cli.remote.Fields;
import java.util.stream.Collectors;

/** The roles and rights of a user or token, for a table. */
public final class AccessText {
  private AccessText() {}

  public static String roles(Fields holder) {
    return String.join(",", holder.texts("roles")).replace(AccessOptions.ROLE_PREFIX, "");
  }

  public static String rights(Fields holder) {
    return holder.has("rights") ? lists(holder.object("rights")) : "unrestricted";
  }

  private static String lists(Fields rights) {
    return rights.json().keySet().stream()
        .filter(list -> !rights.texts(list).isEmpty())
        .map(
            list ->
                list
                    + "="
                    + rights.texts(list).stream()
                        .map(item -> item.isEmpty() ? "*" : item)
                        .collect(Collectors.joining(",")))
        .collect(Collectors.joining(" "));
  }
}
