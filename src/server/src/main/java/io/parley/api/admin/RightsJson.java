package io.parley.api.admin;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.api.http.JsonFields;
import io.parley.api.text.Json;
import jakarta.json.JsonObjectBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The field {@code rights} of users and callers. */
@NullMarked
public final class RightsJson {
  static final String FIELD = "rights";

  private RightsJson() {}

  /** An object with that field, or an empty one if there is no restriction. */
  public static JsonObjectBuilder field(Rights rights) {
    if (!rights.isRestricted()) {
      return Json.object();
    }
    JsonObjectBuilder lists = Json.object();
    RightsFormat.lists(rights).forEach((name, items) -> lists.add(name, Json.strings(items)));
    return Json.object().add(FIELD, lists);
  }

  /** Reads the field; empty if it is missing. A JSON null stands for unrestricted rights. */
  public static Optional<Rights> read(JsonFields user) {
    return user.isNull(FIELD)
        ? Optional.of(Rights.ALL)
        : user.object(FIELD, RightsFormat.LISTS).map(RightsJson::rights);
  }

  private static Rights rights(JsonFields fields) {
    Map<String, List<String>> lists = new HashMap<>();
    for (String name : RightsFormat.LISTS) {
      fields.texts(name, "strings").ifPresent(items -> lists.put(name, items));
    }
    return RightsFormat.of(lists);
  }
}
