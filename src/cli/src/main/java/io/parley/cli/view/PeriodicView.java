package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command about a view with statements. */
abstract class PeriodicView extends OneView {
  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "How long to wait for a view that is filling or closing (default: 1h).")
  Duration limit = Duration.ofHours(1);

  private @Nullable Filling filling;

  final Filling filling() {
    if (filling == null) {
      filling = new Filling(api(), terminal(), path(), limit);
    }
    return filling;
  }

  /** Waits for the view. */
  final Fields get(String path) {
    return filling().await(() -> api().send(api().request(path)).body());
  }
}
