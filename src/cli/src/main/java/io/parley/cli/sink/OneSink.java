package io.parley.cli.sink;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import java.net.http.HttpRequest;
import java.time.Duration;
import picocli.CommandLine.Parameters;

/** A command about one sink. */
abstract class OneSink extends NodeCommand {
  @Parameters(index = "0", paramLabel = "SINK", description = "The sink's name.")
  String name = "";

  final String path() {
    return "/sinks/" + Api.segment("SINK", name);
  }

  /**
   * Requests an action that is safe to repeat, and that may take the node as long as {@code work}.
   */
  final Fields post(String action, Duration work) {
    HttpRequest.Builder request = api().post(path() + "/" + action);
    return api().retrying(() -> api().send(request, work)).body();
  }
}
