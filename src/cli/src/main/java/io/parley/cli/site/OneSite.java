package io.parley.cli.site;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.PlainCommand;
import picocli.CommandLine.Parameters;

/** A command about one site. */
abstract class OneSite extends PlainCommand {
  @Parameters(index = "0", paramLabel = "SITE", description = "The site's name.")
  String name = "";

  final String path() {
    return "/sites/" + Api.segment("SITE", name);
  }
}
