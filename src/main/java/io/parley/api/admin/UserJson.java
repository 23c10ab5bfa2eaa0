package io.parley.api.admin;

import io.parley.access.Role;
import io.parley.access.User;
import io.parley.api.text.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;

/** A user as administrators see it: without the password. */
final class UserJson {
  private UserJson() {}

  static JsonObjectBuilder of(User user) {
    JsonArrayBuilder roles = Json.array();
    user.roles().stream().sorted().map(Role::label).forEach(roles::add);
    JsonObjectBuilder json =
        Json.object()
            .add("name", user.name())
            .add("roles", roles)
            .add("scope", user.scope().label())
            .addAll(RightsJson.field(user.rights()));
    return user.needsPassword() ? json.add("needsPassword", true) : json;
  }
}
