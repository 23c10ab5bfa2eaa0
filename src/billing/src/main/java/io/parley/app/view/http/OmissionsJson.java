package io.parley.app.view.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.app.view.Omissions;
import io.parley.app.view.Omissions.Doubt;
import jakarta.json.JsonObjectBuilder;
import org.jspecify.annotations.NullMarked;

/** Refuses an incomplete result, or says what an accepted one lacks. */
@NullMarked
public final class OmissionsJson {
  private OmissionsJson() {}

  /** Refuses totals with omissions, unless the request has {@code partial=true}. */
  public static void require(Omissions omissions, boolean partial, String view) {
    if (!partial && !omissions.isEmpty()) {
      throw refusal(omissions.describe("These totals", view));
    }
  }

  /** Clients add their own way to accept it to the member {@code omission}. */
  public static RequestException refusal(String omission) {
    return new RequestException(
        ProblemKind.INCOMPLETE,
        omission + " To accept a partial result, repeat the request with ?partial=true.",
        Json.object().add("omission", omission).build());
  }

  /** The members of a response. There are none if nothing is omitted. */
  public static JsonObjectBuilder of(Omissions omissions) {
    JsonObjectBuilder json = Json.object();
    if (omissions.isEmpty()) {
      return json;
    }
    JsonObjectBuilder omitted =
        Json.object()
            .add("rejected", omissions.rejected())
            .add("conflicts", omissions.conflicts())
            .add("expired", false);
    for (Doubt doubt : omissions.doubts()) {
      switch (doubt) {
        case BEHIND -> omitted.add("behind", true);
        case EXPIRED -> omitted.add("expired", true);
        case DEAD_LETTERS -> omitted.add("deadLetters", true);
        case UNKNOWN_KEY -> omitted.add("unknownKey", true);
        case MAY_COUNT_VOIDED -> omitted.add("mayCountVoided", true);
        case INCLUDES_ERASED -> json.add("includesErased", true);
      }
    }
    return json.add("omitted", omitted);
  }
}
