package io.parley.client.cdi;

import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * The readiness check of an application's background work. It is the one class that needs
 * MicroProfile Health.
 */
final class ClientHealth implements HealthCheck {
  private final Background background;

  private ClientHealth(Background background) {
    this.background = background;
  }

  static void add(AfterBeanDiscovery discovery, Background background) {
    discovery
        .<HealthCheck>addBean()
        .addType(HealthCheck.class)
        .addQualifier(Readiness.Literal.INSTANCE)
        .scope(Singleton.class)
        .createWith(context -> new ClientHealth(background));
  }

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response =
        HealthCheckResponse.named("parley-client").status(background.isRunning());
    for (BackgroundTask task : background.tasks()) {
      List<String> problems = task.problems();
      response.withData(task.name(), text(problems));
      if (!problems.isEmpty()) {
        response.down();
      }
    }
    // Its table is there so that the application can go on while rows wait.
    background.outbox().ifPresent(outbox -> response.withData("outbox", text(outbox.problems())));
    return response.build();
  }

  private static String text(List<String> problems) {
    return problems.isEmpty() ? "ok" : String.join("; ", problems);
  }
}
