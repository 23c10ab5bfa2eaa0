package io.parley.cli.view;

import io.parley.cli.remote.Api;
import picocli.CommandLine.Parameters;

/** A command about one view. */
abstract class OneView extends ViewCommand {
  @Parameters(index = "0", paramLabel = "VIEW", description = "The view's name.")
  String name = "";

  final String path() {
    return "/views/" + Api.segment("VIEW", name);
  }
}
