package io.parley.stock;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.msc.service.Service;
import org.jboss.msc.service.ServiceActivator;
import org.jboss.msc.service.ServiceActivatorContext;
import org.jboss.msc.service.ServiceBuilder;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.StartContext;
import org.jboss.msc.service.StopContext;

/**
 * Binds {@code java:/jdbc/parley} to the embedded database, if the server has no such datasource
 * and {@link FallbackPolicy} allows it. WildFly calls this while it installs the deployment.
 *
 * <p>Looking the name up at runtime would not do. Only a declared dependency makes WildFly start a
 * configured datasource before the node, and stop it after the node's last commit.
 */
public final class FallbackActivator implements ServiceActivator {
  private static final System.Logger LOG = System.getLogger(FallbackActivator.class.getName());

  /** WildFly has a service for each JNDI name. */
  private static final ServiceName JDBC =
      ServiceName.JBOSS.append("naming", "context", "java", "jdbc");

  private static final ServiceName WANTED = JDBC.append("parley");

  /** Declared in jboss-web.xml. */
  private static final ServiceName EMBEDDED = JDBC.append("embedded-parley");

  @Override
  public void activate(ServiceActivatorContext context) {
    if (context.getServiceRegistry().getService(WANTED) != null) {
      return;
    }
    Config config = ConfigProvider.getConfig(getClass().getClassLoader());
    Optional<String> refusal =
        new FallbackPolicy(
                name -> config.getOptionalValue(name, String.class),
                directory("config"),
                directory("base").resolve("deployments"),
                directory("data"))
            .refusal();
    if (refusal.isPresent()) {
      // No exception: the deployment still starts if its datasource is only late.
      LOG.log(
          Level.ERROR,
          "The datasource java:/jdbc/parley is not available, and Parley will not use its embedded"
              + " database, because {0}",
          refusal.get());
      return;
    }
    LOG.log(
        Level.WARNING,
        "There is no datasource java:/jdbc/parley, so Parley runs as a single node on the embedded"
            + " H2 database {0}. Before you open the server to a network or form a cluster, {1}",
        directory("data").resolve(FallbackPolicy.DATABASE_FILE),
        FallbackPolicy.CONFIGURE);
    ServiceBuilder<?> builder = context.getServiceTarget().addService();
    builder.setInstance(new Alias(builder.requires(EMBEDDED), builder.provides(WANTED))).install();
  }

  static Path directory(String kind) {
    return Path.of(System.getProperty("jboss.server." + kind + ".dir"));
  }

  @SuppressWarnings("deprecation") // JNDI lookups call getValue, which the newer interface lacks.
  private record Alias(Supplier<Object> from, Consumer<Object> to) implements Service<Object> {
    @Override
    public Object getValue() {
      return from.get();
    }

    @Override
    public void start(StartContext context) {
      to.accept(from.get());
    }

    @Override
    public void stop(StopContext context) {}
  }
}
