package io.parley.api.admin;

import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.api.text.Json;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import io.parley.text.internal.Warning;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;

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

  /** Warns if a change lets a user read streams that its cursors have already passed. */
  static Optional<Warning> warning(Rights before, Rights after) {
    List<String> known = before.readStreams().stream().map(StreamPattern::text).toList();
    return known.isEmpty()
            || after.readStreams().stream().allMatch(one -> Patterns.anyCovers(known, one.text()))
        ? Optional.empty()
        : Optional.of(
            new Warning(
                "cursors-have-skipped",
                "this user's cursors have skipped the entries that it could not read until now. If a consumer needs those, start it again from the beginning"));
  }
}
