package io.parley.bench;

import java.nio.file.Path;
import java.util.List;

/** Measures Parley and a baseline. */
@FunctionalInterface
interface Measurement {
  /** Runs once, in an empty folder of its own. */
  List<Row> run(Path folder) throws Exception;
}
