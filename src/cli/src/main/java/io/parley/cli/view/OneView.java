package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.PlainCommand;
import picocli.CommandLine.Parameters;

/** A command about one view. */
public abstract class OneView extends PlainCommand {
  @Parameters(index = "0", paramLabel = "VIEW", description = "The view's name.")
  protected String name = "";

  protected final String path() {
    return "/views/" + Api.segment("VIEW", name);
  }
}
