package io.parley.app.view.http;

import io.parley.api.csv.CsvRequest;
import org.jspecify.annotations.NullMarked;

/** A query's CSV, for the tests of other packages. */
@NullMarked
public final class CsvTables {
  private CsvTables() {}

  public static CsvRequest.Table totals(ViewQuery query) {
    return new ViewCsv(query).totals();
  }

  public static CsvRequest.Table entries(ViewQuery query) {
    return new ViewCsv(query).entries();
  }
}
