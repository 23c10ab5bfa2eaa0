package io.parley.spring.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.testing.InMemoryCluster;
import io.parley.spring.JacksonCodecs;
import io.parley.spring.ParleyProperties;
import io.parley.spring.internal.session.SessionStore;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.session.web.http.SessionRepositoryFilter;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

class ParleyAutoConfigurationTest {
  private final WebApplicationContextRunner application =
      new WebApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  ParleyAutoConfiguration.class,
                  ParleyCacheAutoConfiguration.class,
                  ParleySessionAutoConfiguration.class,
                  SessionAutoConfiguration.class));

  @EnableCaching
  @Configuration(proxyBeanMethods = false)
  static class Caching {}

  record Item(String shortName) {}

  @Test
  void aTestGetsEverythingFromTheInMemoryCluster() {
    List<String> observed = new ArrayList<>();
    ObservationRegistry observations = ObservationRegistry.create();
    observations.observationConfig().observationHandler(context -> observed.add(context.getName()));
    application
        .withUserConfiguration(Caching.class)
        .withBean(ObservationRegistry.class, () -> observations)
        .withBean(
            JsonMapper.class,
            () ->
                JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .build())
        .withPropertyValues(
            "parley.in-memory=true",
            "parley.data=never-used",
            "spring.application.name=shop",
            "spring.session.timeout=5m",
            "parley.cache.timeout=1m",
            "parley.cache.time-to-live.prices=1m")
        .run(
            context -> {
              SessionStore sessions = context.getBean(SessionStore.class);
              assertEquals(
                  Duration.ofMinutes(5), sessions.createSession().getMaxInactiveInterval());
              sessions.save(sessions.createSession());
              context.getBean(CacheManager.class).getCache("prices").get("tea", () -> 3);
              assertEquals(Set.of("parley.session", "parley.cache"), Set.copyOf(observed));

              Parley other = context.getBean(InMemoryCluster.class).client("n2");
              assertEquals(List.of("shop.cache.prices", "shop.sessions"), other.listMaps(""));
              context
                  .getBean(Parley.class)
                  .register("item", context.getBean(JacksonCodecs.class).of(Item.class))
                  .put(new Item("tea"));
              assertEquals(
                  "{\"short_name\":\"tea\"}",
                  other.register("item", Codec.json()).get().orElseThrow().value());
              assertEquals(
                  "UP", context.getBean(HealthIndicator.class).health().getStatus().getCode());
            });
  }

  @Test
  void sessionsAndCachesCanBeLeftToOthers() {
    application
        .withUserConfiguration(Caching.class)
        .withBean(CacheManager.class, NoOpCacheManager::new)
        .withPropertyValues(
            "parley.url=http://127.0.0.1:1", "parley.token=t", "parley.session.enabled=false")
        .run(
            context -> {
              assertInstanceOf(NoOpCacheManager.class, context.getBean(CacheManager.class));
              assertEquals(Map.of(), context.getBeansOfType(SessionRepositoryFilter.class));
            });
  }

  @Test
  void wrongPropertiesStopTheStartAndAreNamed() {
    Map.of(
            List.<String>of(), "Set parley.data",
            List.of("parley.url=http://127.0.0.1:1"), "needs parley.token",
            List.of("parley.url=http://127.0.0.1:1", "parley.data=x"), "only one of",
            List.of("parley.in-memory=true", "spring.session.timeout=90d"),
                "parley.session.max-lifetime",
            List.of("parley.in-memory=true", "parley.session.max-wait=1ms"),
                "parley.session.max-wait")
        .forEach(
            (properties, words) ->
                application
                    .withPropertyValues(properties.toArray(String[]::new))
                    .run(
                        context -> {
                          String message = context.getStartupFailure().getMessage();
                          assertTrue(message.contains(words), message);
                        }));
  }

  @Test
  void aMisspeltPropertyOrACacheWithoutATimeToLiveStopsTheStart() {
    Map.of("parley.session.max-wiat=1s", "max-wiat", "spring.cache.cache-names=a", "time-to-live.a")
        .forEach(
            (property, words) ->
                application
                    .withUserConfiguration(Caching.class)
                    .withPropertyValues("parley.in-memory=true", property)
                    .run(
                        context -> {
                          String message =
                              NestedExceptionUtils.getRootCause(context.getStartupFailure())
                                  .getMessage();
                          assertTrue(message.contains(words), message);
                        }));
  }

  @Test
  void variablesSetTheTimeToLiveOfAnyCache() {
    Map<String, Object> variables =
        Map.of(
            "PARLEY_CACHE_TIME_TO_LIVE_TOP_ITEMS",
            "1m",
            "PARLEY_CACHE_TIMETOLIVE_USERPROFILES",
            "1m");
    application
        .withUserConfiguration(Caching.class)
        .withInitializer(
            context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addFirst(
                        new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
        .withPropertyValues(
            "parley.in-memory=true",
            "parley.cache.time-to-live.[a/b]=1m",
            "spring.cache.cache-names=top-items,userProfiles,a/b")
        .run(
            context -> assertEquals(3, context.getBean(CacheManager.class).getCacheNames().size()));
  }

  @Test
  void theNodeGetsItsSettingsInAnySpellingAndTheMisspeltOnes() {
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("parley.hazelcast.members[0]", "a")
            .withProperty("parley.hazelcast.members[1]", "b")
            .withProperty("parley.cluster.secretFile", "with, a comma")
            .withProperty("parley.cache.time-to-live.prices", "1m")
            .withProperty("parley.data", "data")
            .withProperty("parley.database", "misspelt");
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                Map.of(
                    "PARLEY_NODE_ID",
                    "n1",
                    "PARLEY_TOKEN_FILE",
                    "ignored",
                    "PARLEY_CLUSTER_PORT",
                    "tcp://ignored",
                    "PARLEY_HAZELCAST_MEMBER",
                    "misspelt")));
    ConfigurationPropertySources.attach(environment);
    assertEquals(
        Map.of(
            "parley.node-id",
            "n1",
            "parley.hazelcast.members",
            "a,b",
            "parley.cluster.secret-file",
            "with, a comma",
            "parley.hazelcast.member",
            "",
            "parley.database",
            ""),
        NodeSettings.of(
            environment,
            Set.of(
                "parley.node-id",
                "parley.hazelcast.members",
                "parley.cluster.secret-file",
                "parley.max-value")));
  }

  @Test
  void theMetadataDescribesEachProperty() {
    Path classes =
        Path.of(
            URI.create(
                ParleyProperties.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toString()));
    var properties =
        JsonMapper.shared()
            .readTree(classes.resolve("META-INF/spring-configuration-metadata.json"))
            .get("properties");
    assertTrue(properties.toString().contains("parley.session.max-wait"));
    properties.forEach(one -> assertTrue(one.has("description"), one::toString));
  }
}
