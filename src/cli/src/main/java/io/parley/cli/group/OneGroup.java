package io.parley.cli.group;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.NodeCommand;
import picocli.CommandLine.Parameters;

/** A command about one group. */
abstract class OneGroup extends NodeCommand {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Its name.")
  String name = "";

  final String path() {
    return "/groups/" + Api.segment("GROUP", name);
  }
}
