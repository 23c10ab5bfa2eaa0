package io.parley.app.product;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** All that one node reports, by the request. It leaves out what depends on the clock. */
record Figures(Map<String, Object> byRequest) {
  static Figures of(Server node, List<String> days) {
    Answers answers = new Answers(node);
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("totals", answers.totals("by=sale,key,site&window=day"));
    all.put("search", places(answers.search()));
    all.put("rejected", places(answers.rejected()));
    all.put("periods", answers.periods().stream().map(one -> one.getString("period")).toList());
    for (String day : days) {
      Map<String, JsonValue> period = new LinkedHashMap<>(answers.period(day));
      period.keySet().removeAll(Set.of("state", "due", "overdue", "missing"));
      all.put("period " + day, period);
    }
    answers.totalsWithoutPeriods().ifPresent(totals -> all.put("periodless", totals));
    return new Figures(all);
  }

  private static List<String> places(List<JsonObject> entries) {
    return entries.stream()
        .map(
            one ->
                "%s/%s %s"
                    .formatted(
                        one.getString("origin"), one.get("sequence"), one.getString("outcome", "")))
        .toList();
  }

  void require(Figures other, String rule) {
    byRequest.forEach(
        (request, answer) -> {
          Object given = other.byRequest.get(request);
          Disagreement.unless(answer.equals(given), rule, request, "\n", answer, "\n", given);
        });
  }
}
