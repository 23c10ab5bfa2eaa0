package io.parley.client.cdi;

import io.parley.client.Parley;

/**
 * Fired once after each deployment or restart, when a node first responds as ready. A node on the
 * same server cannot be reached while that boots, so observe this in place of calling Parley at
 * startup:
 *
 * <pre>
 * void ready(&#64;Observes ParleyReady event) {
 *   event.parley().view("sales").define(definition);
 * }
 * </pre>
 *
 * <p>Observers run on a managed thread, and do not hold up the deployment. If one throws, all get
 * the event again after a pause.
 *
 * @since 1.1.0
 */
public final class ParleyReady {
  private final Parley parley;

  ParleyReady(Parley parley) {
    this.parley = parley;
  }

  /** The application's client. */
  public Parley parley() {
    return parley;
  }
}
