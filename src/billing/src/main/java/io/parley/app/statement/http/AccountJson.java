package io.parley.app.statement.http;

import io.parley.api.text.Json;
import io.parley.app.statement.Account;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.http.ViewJson;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/** An account as clients see it. A count that is unknown is null. */
final class AccountJson {
  private AccountJson() {}

  /** For lists, which would grow with the number of sites. */
  static JsonObjectBuilder brief(Account account) {
    return of(account.total());
  }

  static JsonObjectBuilder bySite(Account account) {
    return brief(account)
        .add(
            "sites",
            Json.array(
                List.copyOf(account.bySite().keySet()),
                site ->
                    Json.object()
                        .add("site", ViewJson.text(site.equals(Account.OWN) ? null : site))
                        .addAll(of(account.of(site)))));
  }

  private static JsonObjectBuilder of(Fates fates) {
    JsonObjectBuilder json = Json.object();
    fates
        .received()
        .ifPresentOrElse(count -> json.add("received", count), () -> json.addNull("received"));
    for (Fate fate : Fate.values()) {
      if (fates.isKnown(fate)) {
        json.add(fate.label(), fates.count(fate));
      } else {
        json.addNull(fate.label());
      }
    }
    return json;
  }
}
