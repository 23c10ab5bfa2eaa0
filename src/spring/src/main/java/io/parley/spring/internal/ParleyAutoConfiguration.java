package io.parley.spring.internal;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.parley.client.Connection;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.testing.InMemoryCluster;
import io.parley.embedded.NodeStatus;
import io.parley.embedded.ParleyNode;
import io.parley.embedded.Peers;
import io.parley.spring.JacksonCodecs;
import io.parley.spring.ParleyProperties;
import io.parley.spring.internal.bytes.Serialization;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** Provides the {@link Parley} bean, and what Jackson and the actuator need. */
@AutoConfiguration
@EnableConfigurationProperties(ParleyProperties.class)
public final class ParleyAutoConfiguration {
  private static final String IN_MEMORY = "parley.in-memory";

  /** Leaves each of a few nodes some time, and is shorter than the usual limits of probes. */
  private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(3);

  /** Refuses misspelt names. The node does that for those directly below {@code parley}. */
  ParleyAutoConfiguration(Environment environment) {
    Map.<String, Class<?>>of(
            "parley.client", ParleyProperties.Client.class,
            "parley.session", ParleyProperties.Sessions.class,
            "parley.cache", ParleyProperties.Caches.class)
        .forEach(
            (prefix, type) ->
                Binder.get(environment)
                    .bind(
                        prefix,
                        Bindable.of(type),
                        new NoUnboundElementsBindHandler(
                            BindHandler.DEFAULT,
                            source ->
                                !(source.getUnderlyingSource()
                                    instanceof SystemEnvironmentPropertySource))));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnBooleanProperty(IN_MEMORY)
  @ConditionalOnClass(InMemoryCluster.class)
  @ConditionalOnMissingBean(Parley.class)
  static class InMemory {
    @Bean
    InMemoryCluster parleyCluster() {
      return InMemoryCluster.start(3);
    }

    @Bean
    Parley parley(InMemoryCluster cluster) {
      return cluster.client();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Conditional(HasFolder.class)
  @ConditionalOnMissingBean(Parley.class)
  static class Embedded {
    @Bean
    @ConditionalOnMissingBean
    ParleyNode parleyNode(ParleyProperties properties, ConfigurableEnvironment environment) {
      if (!properties.url().isEmpty()) {
        throw new IllegalArgumentException("Set only one of parley.url and parley.data");
      }
      ParleyNode.Builder builder =
          ParleyNode.builder(Path.of(Objects.requireNonNull(properties.data())));
      NodeSettings.of(environment, builder.settingNames()).forEach(builder::set);
      return builder
          .set("parley.client.timeout", properties.client().timeout().toString())
          .set("parley.client.level", properties.client().level())
          .start();
    }

    @Bean
    Parley parley(ParleyNode node) {
      return node.client();
    }
  }

  static final class HasFolder implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      return StringUtils.hasText(environment.getProperty("parley.data"))
          && !environment.getProperty(IN_MEMORY, Boolean.class, false);
    }
  }

  @Bean
  @ConditionalOnMissingBean
  Parley parley(ParleyProperties properties, ObjectProvider<SslBundles> bundles) {
    if (properties.inMemory()) {
      throw new IllegalStateException(IN_MEMORY + " needs the dependency io.parley:parley-testing");
    }
    List<URI> urls = properties.url();
    if (urls.isEmpty()) {
      throw new IllegalArgumentException(
          "Set parley.data to the folder of an embedded node, or parley.url to the addresses of nodes");
    }
    Connection connection =
        Parley.at(urls.getFirst(), urls.stream().skip(1).toArray(URI[]::new))
            .timeout(properties.client().timeout())
            .level(ReplicationLevel.parse(properties.client().level()));
    String token = properties.token();
    if (token != null && !token.isBlank()) {
      connection = connection.token(token::strip);
    } else if (properties.user() != null && properties.password() != null) {
      connection = connection.login(properties.user(), properties.password());
    } else {
      throw new IllegalArgumentException(
          "parley.url needs parley.token, or parley.user and parley.password");
    }
    if (properties.sslBundle() != null) {
      connection =
          connection.tls(bundles.getObject().getBundle(properties.sslBundle()).createSslContext());
    }
    return connection.connect();
  }

  @Bean
  Serialization parleySerialization(ParleyProperties properties, ApplicationContext context) {
    List<String> allowed = new ArrayList<>(properties.allowedClasses());
    if (AutoConfigurationPackages.has(context)) {
      AutoConfigurationPackages.get(context).forEach(name -> allowed.add(name + ".**"));
    }
    return new Serialization(allowed, context.getClassLoader());
  }

  static String namespace(ParleyProperties properties, Environment environment) {
    return Objects.requireNonNullElse(
        properties.namespace(), environment.getProperty("spring.application.name", "spring"));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(JsonMapper.class)
  static class Jackson {
    @Bean
    @ConditionalOnMissingBean
    JacksonCodecs parleyCodecs(ObjectProvider<JsonMapper> mapper) {
      return new JacksonCodecs(mapper.getIfAvailable(JsonMapper::shared));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static class Healthy {
    @Bean
    @ConditionalOnEnabledHealthIndicator("parley")
    @ConditionalOnMissingBean(name = "parleyHealthIndicator")
    HealthIndicator parleyHealthIndicator(Parley parley, ObjectProvider<ParleyNode> embedded) {
      ParleyNode node = embedded.getIfUnique();
      if (node != null) {
        return () -> {
          NodeStatus status = node.status();
          return (status.isReady() ? Health.up() : Health.down())
              .withDetail("problems", status.problems())
              .withDetail("warnings", status.warnings())
              .build();
        };
      }
      return () -> {
        try {
          return (parley.withTimeout(HEALTH_TIMEOUT).isReady() ? Health.up() : Health.down())
              .build();
        } catch (RefusedException e) {
          return Health.down(e).build();
        }
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class Metrics {
    @Bean
    MeterBinder parleyNodeMetrics(ObjectProvider<ParleyNode> embedded) {
      Map<String, ToDoubleFunction<ParleyNode>> gauges =
          Map.of(
              "parley.node.ready", node -> node.isReady() ? 1 : 0,
              "parley.node.warnings", node -> node.status().warnings().size(),
              "parley.node.peers.unreachable",
                  node ->
                      peers(node).filter(peer -> peer.state() == Peers.State.UNREACHABLE).count(),
              "parley.node.peers.behind",
                  node -> peers(node).mapToLong(Peers.Peer::behind).max().orElse(0));
      return registry ->
          embedded.ifUnique(
              node ->
                  gauges.forEach(
                      (name, read) -> Gauge.builder(name, node, read).register(registry)));
    }

    private static Stream<Peers.Peer> peers(ParleyNode node) {
      return node.peers().list().stream().filter(peer -> peer.state() != Peers.State.REMOVED);
    }
  }
}
