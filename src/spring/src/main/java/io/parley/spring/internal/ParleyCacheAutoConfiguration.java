package io.parley.spring.internal;

import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Parley;
import io.parley.spring.ParleyProperties;
import io.parley.spring.internal.bytes.Serialization;
import io.parley.spring.internal.cache.ParleyCacheManager;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Keeps the caches in Parley, if caching is enabled and no other provider is chosen. */
@AutoConfiguration(
    after = ParleyAutoConfiguration.class,
    beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnBean(CacheAspectSupport.class)
@ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
@Conditional(ParleyCacheAutoConfiguration.NoType.class)
public final class ParleyCacheAutoConfiguration {
  static final class NoType implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !context.getEnvironment().containsProperty("spring.cache.type");
    }
  }

  @Bean
  CacheManager cacheManager(
      Parley parley,
      ParleyProperties properties,
      Environment environment,
      Serialization serialization,
      ObjectProvider<ObservationRegistry> observations) {
    return new ParleyCacheManager(
        parley,
        ParleyAutoConfiguration.namespace(properties, environment),
        properties.cache(),
        Binder.get(environment),
        serialization,
        observations.getIfAvailable(() -> ObservationRegistry.NOOP));
  }
}
