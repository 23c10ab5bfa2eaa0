package io.parley.it.billing;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Closes days at headquarters, and keeps an invoice for each final statement. Thread-safe. */
@NullMarked
final class Bookkeeper {
  static final String PERIODS = "/views/sales/periods";

  record Invoice(String day, int number, String id, String opened, JsonObject values) {
    static Invoice of(JsonObject statement) {
      return new Invoice(
          statement.getString("period"),
          statement.getInt("number"),
          statement.getString("id"),
          statement.getString("opened"),
          statement.getJsonObject("values"));
    }
  }

  private final NodeClient hq;
  private final Set<Invoice> invoices = new HashSet<>();

  Bookkeeper(NodeClient hq) {
    this.hq = hq;
  }

  /** Returns nothing if either node is down, or if the statement is not final yet. */
  synchronized Optional<Invoice> tryToClose(LocalDate day) {
    try {
      NodeClient.Answer response = hq.call("POST", PERIODS + "/" + day + "/statements", null, null);
      assertNotEquals(500, response.status(), response.body());
      if (response.status() > 201 || !response.json().getString("status").equals("final")) {
        return Optional.empty();
      }
      Invoice invoice = Invoice.of(response.json());
      invoices.add(invoice);
      return Optional.of(invoice);
    } catch (UncheckedIOException e) {
      return Optional.empty();
    }
  }

  Invoice close(LocalDate day) {
    return eventually(day + " closes", () -> tryToClose(day), Optional::isPresent).orElseThrow();
  }

  synchronized Set<Invoice> invoices() {
    return Set.copyOf(invoices);
  }

  /** Withdraws the invoices whose statements a restore may take. Headquarters must be down. */
  synchronized void withdrawAllBut(Set<Invoice> kept) {
    invoices.retainAll(kept);
  }
}
