package io.parley.spring.internal;

import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Parley;
import io.parley.spring.ParleyProperties;
import io.parley.spring.internal.bytes.Serialization;
import io.parley.spring.internal.session.CursorFilter;
import io.parley.spring.internal.session.SessionStore;
import jakarta.servlet.DispatcherType;
import java.time.Instant;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.session.autoconfigure.SessionProperties;
import org.springframework.boot.session.autoconfigure.SessionTimeout;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.session.MapSession;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.session.web.http.DefaultCookieSerializer;

/** Keeps a web application's sessions in Parley, unless it has another repository. */
@AutoConfiguration(
    after = ParleyAutoConfiguration.class,
    before = SessionAutoConfiguration.class,
    beforeName = "org.springframework.boot.session.autoconfigure.SessionsEndpointAutoConfiguration",
    afterName = {
      "org.springframework.boot.session.data.redis.autoconfigure.SessionDataRedisAutoConfiguration",
      "org.springframework.boot.session.jdbc.autoconfigure.JdbcSessionAutoConfiguration"
    })
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBooleanProperty(name = "parley.session.enabled", matchIfMissing = true)
@ConditionalOnMissingBean(SessionRepository.class)
@EnableConfigurationProperties(SessionProperties.class)
@Import(SpringHttpSessionConfiguration.class)
public final class ParleySessionAutoConfiguration {
  private static final String COOKIE = "server.servlet.session.cookie.";

  @Bean
  SessionStore sessionRepository(
      Parley parley,
      ParleyProperties properties,
      Environment environment,
      Serialization serialization,
      ObjectProvider<SessionTimeout> timeout,
      ObjectProvider<SessionIdGenerator> ids,
      ObjectProvider<ObservationRegistry> observations) {
    return new SessionStore(
        parley,
        new SessionStore.Options(
            ParleyAutoConfiguration.namespace(properties, environment),
            Optional.ofNullable(timeout.getIfAvailable())
                .map(SessionTimeout::getTimeout)
                .orElse(MapSession.DEFAULT_MAX_INACTIVE_INTERVAL),
            properties.session().maxLifetime(),
            properties.session().maxWait()),
        serialization,
        ids.getIfAvailable(UuidSessionIdGenerator::getInstance),
        observations.getIfAvailable(() -> ObservationRegistry.NOOP),
        Instant::now);
  }

  /** The cookie of the cursor goes wherever that of the session goes. */
  @Bean
  FilterRegistrationBean<CursorFilter> parleyCursorFilter(
      SessionProperties sessions, Environment environment) {
    DefaultCookieSerializer cookie = new DefaultCookieSerializer();
    cookie.setCookieName("PARLEY");
    cookie.setUseBase64Encoding(false);
    Binder binder = Binder.get(environment);
    binder.bind(COOKIE + "domain", String.class).ifBound(cookie::setDomainName);
    binder.bind(COOKIE + "path", String.class).ifBound(cookie::setCookiePath);
    binder.bind(COOKIE + "same-site", String.class).ifBound(cookie::setSameSite);
    binder.bind(COOKIE + "secure", Boolean.class).ifBound(cookie::setUseSecureCookie);
    binder.bind(COOKIE + "partitioned", Boolean.class).ifBound(cookie::setPartitioned);
    FilterRegistrationBean<CursorFilter> filter =
        new FilterRegistrationBean<>(new CursorFilter(cookie));
    filter.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC, DispatcherType.ERROR);
    filter.setOrder(Math.max(sessions.getServlet().getFilterOrder(), Integer.MIN_VALUE + 1) - 1);
    return filter;
  }
}
