package io.parley.app.product;

import static io.parley.app.product.Disagreement.unless;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.JsonFields;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.replica.Entry;
import java.time.Duration;
import java.util.List;

/**
 * Erases a customer as an administrator would, and looks for the name everywhere. It also takes the
 * lines of statements, which the {@link Model} does not follow, so it must be a run's last step.
 */
record CustomerErasure(Company company, Model model, Excuses excuses) {
  void check() {
    Server node = company.hq.first();
    List<Model.Copy> first = model.copies.stream().filter(one -> one.stored > 0).limit(1).toList();
    if (first.isEmpty()) {
      return;
    }
    String key = first.getFirst().sale.key();
    byte[] body = "{\"key\":\"%s\",\"reason\":\"asked\"}".formatted(key).getBytes(UTF_8);
    company.clock.pass(Duration.ofSeconds(10));
    try {
      node.commit(
          new ErasureWrites(node.data, node.views, node.statements)
              .eraseKey(JsonFields.parse(body, ErasureWrites.KEY_FIELDS), "ann")
              .write(new Confirmation(true), false, null)
              .write());
    } catch (RequestException e) {
      unless(e.kind() == ProblemKind.INCOMPLETE, "a customer can be erased", e.getMessage());
      excuses.use("an erasure is refused, because it would be incomplete", first);
      return;
    }
    company.rest();
    for (Cluster cluster : company.clusters()) {
      for (Server one : cluster.nodes()) {
        List<String> left =
            NodeLog.all(one).stream()
                .flatMap(log -> log.entries().stream())
                .filter(entry -> names(entry, key))
                .map(entry -> entry.stream() + " " + new String(entry.payload(), UTF_8))
                .toList();
        unless(left.isEmpty(), "no entry names an erased customer", key, cluster.name, left);
      }
    }
    for (Server one : company.hq.nodes()) {
      requireAbsent(key, Answers.items(new Answers(one).totals("by=sale,key,site")), "a total");
    }
    requireAbsent(key, company.table(), "the table");
  }

  private static boolean names(Entry entry, String key) {
    return entry.hasBody()
        && (key.equals(entry.attributes().key())
            || new String(entry.payload(), UTF_8).contains('"' + key + '"'));
  }

  private static void requireAbsent(String key, List<Answers.Item> items, String where) {
    unless(
        items.stream().noneMatch(item -> item.key().equals(key)),
        where + " has no erased customer",
        key,
        items);
  }
}
