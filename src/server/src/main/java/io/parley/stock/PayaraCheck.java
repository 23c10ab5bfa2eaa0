package io.parley.stock;

import jakarta.annotation.Resources;
import java.lang.System.Logger.Level;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Logs the command that prepares a Payara without Hibernate or the datasource.
 *
 * <p>Payara fails on the persistence unit before it calls any listener or bean. But it first reads
 * the annotations of classes that declare resources, which initialises the enums they name.
 */
@Resources({})
@PayaraCheck.Initialises(PayaraCheck.Trigger.CHECK)
final class PayaraCheck {
  @Retention(RetentionPolicy.RUNTIME)
  @interface Initialises {
    Trigger value();
  }

  enum Trigger {
    CHECK;

    static {
      check();
    }
  }

  private PayaraCheck() {}

  private static void check() {
    String glassfish = System.getProperty("com.sun.aas.installRoot");
    List<String> missing = glassfish == null ? List.of() : missing();
    if (!missing.isEmpty()) {
      System.getLogger(PayaraCheck.class.getName())
          .log(
              Level.ERROR,
              "Parley cannot start without {0}. To add what is missing and deploy Parley, run:"
                  + " server-config/payara/deploy.sh {1}",
              String.join(" and ", missing),
              System.getProperty("com.sun.aas.productRoot", glassfish + "/.."));
    }
  }

  private static List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (PayaraCheck.class.getResource("/org/hibernate/Session.class") == null) {
      missing.add("Hibernate");
    }
    if (!hasDatasource()) {
      missing.add("the datasource jdbc/parley");
    }
    return missing;
  }

  /** Lists the names, because a lookup would create the pool under a temporary class loader. */
  private static boolean hasDatasource() {
    try {
      return Collections.list(new InitialContext().list("jdbc")).stream()
          .anyMatch(bound -> bound.getName().equals("parley"));
    } catch (NamingException | RuntimeException e) {
      return false;
    }
  }
}
