package io.parley.persistence;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import java.util.Map;
import javax.sql.DataSource;

/** The persistence unit, for tests and benchmarks without a server. */
public final class LocalUnit {
  private LocalUnit() {}

  /**
   * Builds the persistence unit {@code parley} over a data source, without a server. The caller
   * closes it.
   *
   * <p>Use H2's own connection pool only in tests. That pool defeats the driver's per-connection
   * cache, so the provider queries the database again after each statement. This costs several
   * times as much as the statement.
   */
  public static EntityManagerFactory open(DataSource dataSource) {
    return Persistence.createEntityManagerFactory(
        "parley",
        Map.of(
            "jakarta.persistence.transactionType",
            "RESOURCE_LOCAL",
            // Set this too, or the provider looks up the name in persistence.xml.
            "jakarta.persistence.jtaDataSource",
            dataSource,
            "jakarta.persistence.nonJtaDataSource",
            dataSource));
  }
}
