package io.parley.client.cdi;

import io.parley.client.Parley;
import java.util.List;
import java.util.function.Consumer;

/** Waits for a node, and then fires {@link ParleyReady}. */
final class ReadyTask extends BackgroundTask {
  private final Parley parley;
  private final Consumer<ParleyReady> observers;
  private volatile List<String> problems = List.of("No node is ready yet");

  ReadyTask(Parley parley, Consumer<ParleyReady> observers) {
    this.parley = parley;
    this.observers = observers;
  }

  @Override
  boolean attempt() throws InterruptedException {
    try {
      for (int polls = 1; !parley.isReady(); polls++) {
        if (isClosedWithin(1)) {
          return true;
        }
        if (polls % 60 == 0) {
          LOG.log(
              System.Logger.Level.WARNING,
              "ParleyReady is not fired yet, because no node is ready. Check parley.client.nodes");
        }
      }
      observers.accept(new ParleyReady(parley));
      problems = List.of();
      return true;
    } catch (RuntimeException e) {
      problems = List.of(e.toString());
      LOG.log(System.Logger.Level.WARNING, "ParleyReady has failed, and is tried again", e);
      return false;
    }
  }

  @Override
  String name() {
    return "ParleyReady";
  }

  @Override
  List<String> problems() {
    return problems;
  }
}
