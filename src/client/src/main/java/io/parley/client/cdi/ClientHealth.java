package io.parley.client.cdi;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.jspecify.annotations.Nullable;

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
    discovery.addBean(new Definition(new ClientHealth(background)));
  }

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response =
        HealthCheckResponse.named("parley-client").status(background.isRunning());
    for (BackgroundTask task : background.tasks()) {
      List<String> problems = task.problems();
      response.withData(task.name(), text(problems.isEmpty() ? task.warnings() : problems));
      if (!problems.isEmpty()) {
        response.down();
      }
    }
    // The outbox's problems are shown, but do not take the check down: its purpose is that the
    // application goes on while rows wait for the nodes.
    background.outbox().ifPresent(outbox -> response.withData("outbox", text(outbox.problems())));
    return response.build();
  }

  private static String text(List<String> problems) {
    return problems.isEmpty() ? "ok" : String.join("; ", problems);
  }

  /**
   * The check as a hand-written bean. Weld would put a bean from {@code addBean()} into this jar's
   * archive, where WildFly looks for no checks. It puts this one into the archive of its bean
   * class.
   */
  private record Definition(HealthCheck check) implements Bean<HealthCheck> {
    @Override
    public Class<?> getBeanClass() {
      return HealthCheck.class;
    }

    @Override
    public Set<Type> getTypes() {
      return Set.of(HealthCheck.class, Object.class);
    }

    @Override
    public Set<Annotation> getQualifiers() {
      return Set.of(Readiness.Literal.INSTANCE, Any.Literal.INSTANCE);
    }

    @Override
    public Class<? extends Annotation> getScope() {
      return Singleton.class;
    }

    @Override
    public @Nullable String getName() {
      return null;
    }

    @Override
    public Set<Class<? extends Annotation>> getStereotypes() {
      return Set.of();
    }

    @Override
    public Set<InjectionPoint> getInjectionPoints() {
      return Set.of();
    }

    @Override
    public boolean isAlternative() {
      return false;
    }

    @Override
    public HealthCheck create(CreationalContext<HealthCheck> context) {
      return check;
    }

    @Override
    public void destroy(HealthCheck instance, CreationalContext<HealthCheck> context) {}
  }
}
