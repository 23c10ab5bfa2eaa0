package io.parley.cli.view;

import io.parley.cli.remote.Api;
import picocli.CommandLine.Parameters;

/** A command about one period of a view. */
abstract class OnePeriod extends PeriodicView {
  @Parameters(
      index = "1",
      paramLabel = "PERIOD",
      description = "Such as 2027-01-05, 2027-W01, 2027-01 or 2027-Q1.")
  String period = "";

  final String periodPath() {
    return path() + "/periods/" + Api.segment("PERIOD", period);
  }
}
